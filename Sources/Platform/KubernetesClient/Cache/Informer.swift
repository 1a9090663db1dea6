/// The cached objects of one type, which ``SharedInformers`` keeps up to date. Reading them sends no request.
///
/// Objects that do not fit the type are left out, and ``undecodable`` names them.
public struct Informer<T: KubernetesObject>: Sendable {
    private let informers: SharedInformers
    private let scope: InformerScope

    init(_ informers: SharedInformers, _ scope: InformerScope) {
        self.informers = informers
        self.scope = scope
    }

    private var store: ObjectStore { self.informers.world[self.scope] }

    /// The number of objects, with those that do not fit the type.
    public var count: Int { self.store.count }

    /// The metadata and the flaw of each object that exists, but does not fit the type.
    public var undecodable: [ObjectCodingError] { self.store.cached(namespace: nil).compactMap(\.error) }

    /// The resource that the objects come from; nil before the first list, and while a custom resource's
    /// CustomResourceDefinition is not installed.
    public var servedResource: GroupVersionResource? { self.store.servedResource }

    /// Returns the object with a name; nil if there is none.
    public func get(_ key: ObjectKey) -> T? { self.store.cached(key)?.value(as: T.self) }

    /// Returns all objects, or those of a namespace, in the order of their keys.
    public func list(namespace: String? = nil) -> [T] {
        self.store.cached(namespace: namespace).compactMap { $0.value(as: T.self) }
    }

    /// Returns the objects that an index finds by a value, in the order of their keys.
    ///
    /// Unless the informer was made with this index, the call looks at all objects.
    public func list(by index: ObjectIndex, _ value: String) -> [T] {
        self.store.cached(by: index, value).compactMap { $0.value(as: T.self) }
    }

    /// Registers a handler for each later change. If the informers do not run yet, it also gets every existing object.
    /// - Parameter handler: Takes the object before and after the change. Each is nil if the object does not exist or
    ///   does not fit the type. The watch waits for the handler, which should therefore only note what there is to do.
    public func onChange(_ handler: @escaping @Sendable (_ old: T?, _ new: T?) -> Void) {
        self.informers.onChange(self.scope) { handler($0.old(as: T.self), $0.new(as: T.self)) }
    }
}
