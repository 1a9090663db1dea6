package import KubernetesAPI
package import KubernetesClient
internal import Wire

/// An API object that the cluster keeps as it should be: it is made when it is missing, and corrected when it differs.
package struct DesiredObject: Sendable {
    /// The annotation by which an administrator takes a role or a binding over, if it is "false".
    static let autoupdate = "rbac.authorization.kubernetes.io/autoupdate"

    /// The name of the object in the log.
    package let name: String
    /// Asks for the informers that `keep` reads, before they run.
    package let watch: @Sendable (ObjectReconciler) throws -> Void
    /// Makes one pass.
    package let keep: @Sendable (ObjectReconciler) async throws -> Void
    /// False if every control plane keeps it, and not only the store's leader.
    package private(set) var needsLeader = true

    package init(
        name: String,
        watch: @escaping @Sendable (ObjectReconciler) throws -> Void,
        keep: @escaping @Sendable (ObjectReconciler) async throws -> Void
    ) {
        self.name = name
        self.watch = watch
        self.keep = keep
    }

    /// The same object, kept by every control plane. The first to be upgraded may need it while another still leads.
    package var keptByAll: DesiredObject {
        var object = self
        object.needsLeader = false
        return object
    }
}

extension DesiredObject {
    /// Keeps an object.
    /// - Parameter correct: returns what an existing object should be, or nil if it must be deleted and made again.
    package init<T: BuiltInObject>(
        _ wanted: T,
        scope: ObjectReconciler.WatchScope = .object,
        correct: @escaping @Sendable (_ found: T) -> T?
    ) {
        self.init(name: wanted.objectMeta.name) {
            _ = try $0.cache(of: T.self, ObjectKey(wanted.objectMeta), scope: scope)
        } keep: {
            try await $0.keep(wanted, scope: scope, correct: correct)
        }
    }

    /// Keeps several objects, each only once those before it are right.
    package init(name: String, inOrder objects: [DesiredObject]) {
        self.init(name: name) { reconciler in
            for object in objects { try object.watch(reconciler) }
        } keep: { reconciler in
            for object in objects { try await object.keep(reconciler) }
        }
    }

    /// Makes an object whenever none has its name, and never changes one.
    /// - Parameter make: returns the object, given all others of its kind.
    package static func unlessPresent<T: BuiltInObject>(_ name: String, make: @escaping @Sendable ([T]) -> T)
        -> DesiredObject
    {
        let key = ObjectKey(name: name)
        return DesiredObject(name: name) {
            _ = try $0.cache(of: T.self, key)
        } keep: { reconciler in
            guard try reconciler.cache(of: T.self, key)?.get(key) == nil else { return }
            let all = try await reconciler.client.list(T.self).items
            if !all.contains(where: { $0.objectMeta.name == name }) { try await reconciler.client.create(make(all)) }
        }
    }
}

/// The client and the informers with which `DesiredObject`s are kept. An object that is correct in a cache needs no
/// request to the API server.
package struct ObjectReconciler: Sendable {
    /// The objects that one informer watches.
    package enum WatchScope: Sendable {
        case object
        /// All of a kind in a namespace, which saves watches where they are few and small.
        case namespace
    }

    package let client: KubernetesClient
    /// Nil for the pass at a start, which asks the API server.
    package var informers: SharedInformers?

    package init(client: KubernetesClient, informers: SharedInformers? = nil) {
        self.client = client
        self.informers = informers
    }

    /// Returns the informer that has an object; nil at a start.
    package func cache<T: BuiltInObject>(of type: T.Type, _ key: ObjectKey, scope: WatchScope = .object) throws
        -> Informer<T>?
    {
        switch scope {
        case .object: try self.informers?.informer(type, named: key)
        case .namespace: try self.informers?.informer(namespace: key.namespace.nonEmpty)
        }
    }

    /// Creates an object, or corrects the existing one, and returns it. It reads before it creates, because creating a
    /// Service that already exists would fail for its cluster IP instead of with AlreadyExists.
    @discardableResult
    package func keep<T: BuiltInObject>(_ wanted: T, scope: WatchScope = .object, correct: (T) -> T?) async throws -> T
    {
        let key = ObjectKey(wanted.objectMeta)
        let cached = try self.cache(of: T.self, key, scope: scope)?.get(key)
        if let cached, correct(cached)?.underlying == cached.underlying { return cached }
        do {
            let found = try await self.client.get(T.self, namespace: key.namespace.nonEmpty, name: key.name)
            if let right = correct(found) {
                return right.underlying == found.underlying ? found : try await self.client.update(right)
            }
            try await self.client.delete(T.self, namespace: key.namespace.nonEmpty, name: key.name)
        } catch let error as StatusError where error.isNotFound {
            // The object is created below.
        }
        return try await self.client.create(wanted)
    }
}
