internal import KubernetesAPI
package import Wire

/// A cache index: a name, and a function that returns an object's index values.
package struct ObjectIndex: Sendable {
    /// The index name used in lookups.
    package let name: String
    /// The values that an object is found by.
    package let values: @Sendable (Message) -> [String]

    /// Defines an index.
    package init(_ name: String, values: @escaping @Sendable (Message) -> [String]) {
        self.name = name
        self.values = values
    }

    /// Indexes objects by namespace.
    package static let namespace = ObjectIndex("namespace") { message in
        let metadata: MetaV1.ObjectMeta = message[1]
        return [metadata.namespace]
    }

    /// Indexes objects by the UID of each owner.
    package static let owner = ObjectIndex("owner") { message in
        let metadata: MetaV1.ObjectMeta = message[1]
        return metadata.ownerReferences.map(\.uid)
    }

    /// Indexes objects by their own UID.
    package static let uid = ObjectIndex("uid") { message in
        let metadata: MetaV1.ObjectMeta = message[1]
        return [metadata.uid]
    }

    /// Indexes pods by the node that they are bound to; "" for unbound pods.
    package static let nodeName = ObjectIndex("nodeName") { message in
        message.schema == CoreV1.Pod.schema ? [CoreV1.Pod(underlying: message).spec.nodeName] : []
    }
}
