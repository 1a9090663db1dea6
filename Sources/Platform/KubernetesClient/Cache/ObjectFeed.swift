package import Core
package import Documents
package import KubernetesAPI
package import Logging
package import Wire

/// A list and watch without a cache, for a reader that keeps its own digest of each object. Use it if the objects are
/// too many to hold, or are custom resources, of which informers have only the metadata.
package struct ObjectFeed<Digest: Sendable>: Sendable {
    /// A change to the collection.
    package enum Change: Sendable {
        /// The complete list, which replaces all earlier objects. It is empty if the resource is not served.
        case replace([Digest])
        case upsert(Digest)
        /// The last state of a deleted object.
        case remove(Digest)
    }

    private typealias Receiver = (_ version: String, Change?) -> Void

    private let scope: InformerScope
    private let page: @Sendable (ListOptions) async throws -> ObjectList<Digest>
    private let watch: @Sendable (WatchOptions, Receiver) async throws -> Void

    /// A feed of a built-in type.
    package init<T: TypedMessage>(
        of type: T.Type,
        labelSelector: String = "",
        client: KubernetesClient,
        digest: @escaping @Sendable (T) -> Digest
    ) throws {
        let resource = try KubernetesClient.resource(of: T.self)
        self.scope = InformerScope(resource, labelSelector: labelSelector)
        self.page = { try await client.list(resource, namespace: nil, $0).compactMap { digest(T(underlying: $0)) } }
        self.watch = { options, receive in
            for try await event in try await client.watch(resource, namespace: nil, options) {
                switch event {
                case .added(let object), .modified(let object):
                    let typed = T(underlying: object)
                    receive(typed.objectMeta.resourceVersion, .upsert(digest(typed)))
                case .deleted(let object):
                    let typed = T(underlying: object)
                    receive(typed.objectMeta.resourceVersion, .remove(digest(typed)))
                case .bookmark(let version, _):
                    receive(version, nil)
                }
            }
        }
    }

    /// A feed of a custom resource, in JSON.
    package init(
        of resource: GroupVersionResource,
        client: KubernetesClient,
        digest: @escaping @Sendable (JSONValue) -> Digest
    ) {
        self.scope = InformerScope(resource)
        self.page = { options in
            var request = APIRequest(.list, resource)
            request.query = options.query
            let list = try await client.json(request)
            return ObjectList(
                items: (list["items"]?.array ?? []).map(digest),
                resourceVersion: list["metadata"]?["resourceVersion"]?.string ?? "",
                continueToken: list["metadata"]?["continue"]?.string ?? ""
            )
        }
        self.watch = { options, receive in
            var request = APIRequest(.watch, resource)
            request.query = options.query
            for try await event in try await client.jsonEvents(request) {
                guard let object = event["object"], let version = object["metadata"]?["resourceVersion"]?.string
                else { continue }
                switch event["type"]?.string {
                case "ADDED", "MODIFIED": receive(version, .upsert(digest(object)))
                case "DELETED": receive(version, .remove(digest(object)))
                default: receive(version, nil)
                }
            }
        }
    }

    /// Passes the list and then every change to `handle`, in order, until cancelled.
    package func run(clock: any WallClock, seed: UInt64, logger: Logger, handle: (Change) -> Void) async throws {
        var reflector = Reflector(seed: seed)
        while true {
            try Task.checkCancellation()
            do {
                switch reflector.next(now: clock.steady()) {
                case .pause(let until):
                    try await clock.sleep(for: until - clock.steady())
                case .list:
                    let list = try await self.list()
                    reflector.listed(resourceVersion: list.resourceVersion)
                    handle(.replace(list.items))
                case .watch(let version):
                    var options = WatchOptions(labelSelector: self.scope.labelSelector, resourceVersion: version)
                    options.timeoutSeconds = 300 + Int(seed % 300)
                    try await self.watch(options) { version, change in
                        _ = reflector.received(.bookmark(resourceVersion: version, endsInitialEvents: false))
                        if let change { handle(change) }
                    }
                    reflector.watchEnded(now: clock.steady())
                }
            } catch {
                try Task.checkCancellation()
                let status = error as? StatusError
                let isUnserved = status?.isNotFound ?? false
                if isUnserved { handle(.replace([])) }
                reflector.failed(isExpired: isUnserved || status?.isExpired == true, now: clock.steady())
                logger.debug(
                    "list or watch failed",
                    metadata: [LogKey.resource: "\(self.scope.resource)", LogKey.error: "\(error)"]
                )
            }
        }
    }

    /// Lists page by page, so that no more than a page of whole objects is ever held.
    private func list() async throws -> ObjectList<Digest> {
        var options = ListOptions(labelSelector: self.scope.labelSelector)
        options.limit = 500
        var list = try await self.page(options)
        while !list.continueToken.isEmpty {
            options.continueToken = list.continueToken
            let next = try await self.page(options)
            list.items += next.items
            list.continueToken = next.continueToken
        }
        return list
    }
}
