/// An index of a cache, which finds objects by a value without looking at all of them.
public struct ObjectIndex: Sendable {
    /// The name, which tells the indexes of one cache apart.
    public let name: String
    /// The values that an object is found by.
    let values: @Sendable (CachedObject) -> [String]

    /// Defines an index.
    /// - Parameters:
    ///   - name: A name that no other index of the type has.
    ///   - type: The type of the objects.
    ///   - values: Returns the values that an object is found by. It must depend on nothing but the object.
    public init<T: KubernetesObject>(_ name: String, of type: T.Type, values: @escaping @Sendable (T) -> [String]) {
        self.name = name
        self.values = { $0.value(as: T.self).map(values) ?? [] }
    }

    /// Defines an index for objects of any kind.
    package init(_ name: String, values: @escaping @Sendable (Message) -> [String]) {
        self.name = name
        self.values = { values($0.message) }
    }

    /// Returns the values that an object is found by.
    package func values(of object: Message) -> [String] { self.values(CachedObject(object)) }

    /// Indexes objects by namespace.
    package static let namespace = ObjectIndex("namespace") { message in
        let metadata = ObjectMetadata.of(message)
        return [metadata.namespace]
    }

    /// Indexes objects by the UID of each owner.
    public static let owner = ObjectIndex("owner") { message in
        let metadata = ObjectMetadata.of(message)
        return metadata.ownerReferences.map(\.uid)
    }

    /// Indexes objects by their own UID.
    public static let uid = ObjectIndex("uid") { message in
        let metadata = ObjectMetadata.of(message)
        return [metadata.uid]
    }

    /// Indexes pods by the node that they are bound to; "" for unbound pods.
    public static let nodeName = ObjectIndex("nodeName") { message in
        message.schema == CoreV1.Pod.schema ? [CoreV1.Pod(underlying: message).spec.nodeName] : []
    }
}
