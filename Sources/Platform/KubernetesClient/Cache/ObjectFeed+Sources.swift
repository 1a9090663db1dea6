package import Documents
package import KubernetesAPI
package import Wire

/// The requests and encodings that a feed can read.
extension ObjectFeed {
    /// The page size of the feeds of whole resources, which never hold more than a page of whole objects.
    private static var smallPageSize: Int { 500 }

    /// A feed of a scope, which is listed in pages of `pageSize` objects, or at once if that is 0.
    package init(
        _ scope: InformerScope,
        pageSize: Int = 0,
        client: KubernetesClient,
        digest: @escaping @Sendable (Message) -> Digest
    ) {
        self.scope = scope
        self.pageSize = pageSize
        self.page = { options in
            var list = try await client.list(scope.resource, namespace: scope.namespace, options)
            // Siblings have similar names, and so are neighbors.
            for place in list.items.indices.dropFirst() where list.items.count >= Message.sharedCountMin {
                list.items[place] = list.items[place].sharingStorage(with: list.items[place - 1])
            }
            return list.compactMap(digest)
        }
        self.watch = { options, receive in
            let events = try await client.watch(scope.resource, namespace: scope.namespace, options)
            guard receive(nil, nil) else { return }
            for try await event in events {
                let goesOn =
                    switch event {
                    case .added(let object), .modified(let object):
                        receive(Self.version(of: object), .upsert(digest(object)))
                    case .deleted(let object): receive(Self.version(of: object), .remove(digest(object)))
                    case .bookmark(let version, _): receive(version, nil)
                    }
                guard goesOn else { return }
            }
        }
    }

    /// A feed of all objects of a built-in type.
    package init<T: TypedMessage>(
        of type: T.Type,
        client: KubernetesClient,
        digest: @escaping @Sendable (T) -> Digest
    ) throws {
        let scope = InformerScope(try KubernetesClient.resource(of: T.self))
        self.init(scope, pageSize: Self.smallPageSize, client: client) { digest(T(underlying: $0)) }
    }

    /// A feed of a custom resource, in JSON.
    package init(
        of resource: GroupVersionResource,
        client: KubernetesClient,
        digest: @escaping @Sendable (JSONValue) -> Digest
    ) {
        self.scope = InformerScope(resource)
        self.pageSize = Self.smallPageSize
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
            try await Self.read(client.jsonEvents(request), digest: digest, into: receive)
        }
    }

    /// A feed in JSON whose lists are empty: the watch that follows one begins with an event for every object.
    /// - Parameter accept: the media types of the events, for example to ask for tables; nil for the objects.
    package init(
        eventsOf scope: InformerScope,
        accept: String?,
        client: KubernetesClient,
        digest: @escaping @Sendable (JSONValue) -> Digest
    ) {
        self.scope = scope
        self.pageSize = 0
        self.page = { _ in ObjectList(items: [], resourceVersion: "") }
        self.watch = { options, receive in
            var request = APIRequest(.watch, scope.resource, namespace: scope.namespace)
            request.query = options.query
            request.accept = accept
            try await Self.read(client.jsonEvents(request), digest: digest, into: receive)
        }
    }

    private static func read(_ events: JSONEvents, digest: (JSONValue) -> Digest, into receive: Receiver) async throws {
        guard receive(nil, nil) else { return }
        for try await event in events {
            guard let object = event["object"] else { continue }
            let row = object["kind"] == "Table" ? object["rows"]?.array?.last?["object"] : nil
            let version = (row?["metadata"] ?? object["metadata"])?["resourceVersion"]?.string
            let change: Change? =
                switch event["type"]?.string {
                case "ADDED", "MODIFIED": .upsert(digest(object))
                case "DELETED": .remove(digest(object))
                default: nil
                }
            guard receive(version, change) else { return }
        }
    }

    private static func version(of object: Message) -> String {
        guard case .message(let metadata) = object[1], case .string(let version) = metadata[6] else { return "" }
        return version
    }
}
