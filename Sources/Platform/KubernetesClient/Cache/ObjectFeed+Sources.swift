/// The requests and encodings that a feed can read.
extension ObjectFeed {
    /// The page size of the feeds of whole resources, which never hold more than a page of whole objects.
    package static var smallPageSize: Int { 500 }

    /// A feed of a scope, which is listed in pages of `pageSize` objects, or at once if that is 0.
    /// - Parameter transform: trims each object as it arrives.
    package init(
        _ scope: InformerScope,
        pageSize: Int = 0,
        client: KubernetesClient,
        transform: @escaping SharedInformers.Transform = { $0 },
        digest: @escaping @Sendable (Message) -> Digest
    ) {
        self.scope = scope
        self.pageSize = pageSize
        let client = scope.customType == nil ? client : client.inJSON
        self.page = { options in
            let page = try await client.list(scope.resource, namespace: scope.namespace, options, transform: transform)
            return try await page.map { digest($0) }
        }
        self.watch = { options in
            var events = try await client.watch(scope.resource, namespace: scope.namespace, options).makeAsyncIterator()
            return {
                switch try await events.next() {
                case .added(let object), .modified(let object):
                    (Self.version(of: object), .upsert(digest(transform(object))))
                case .deleted(let object): (Self.version(of: object), .remove(digest(transform(object))))
                case .bookmark(let version, _): (version, nil)
                case nil: nil
                }
            }
        }
    }

    /// A feed of all objects of a built-in type.
    package init<T: BuiltInObject>(
        of type: T.Type,
        client: KubernetesClient,
        digest: @escaping @Sendable (T) -> Digest
    ) throws {
        let scope = InformerScope(T.resource)
        self.init(scope, pageSize: Self.smallPageSize, client: client) { digest(T(underlying: $0)) }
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
        self.watch = { options in
            var request = APIRequest(.watch, scope.resource, namespace: scope.namespace)
            request.query = options.query
            request.accept = accept
            return Self.read(try await client.jsonEvents(request), digest: digest)
        }
    }

    private static func read(_ events: JSONEvents, digest: @escaping (JSONValue) -> Digest) -> Events {
        var events = events.makeAsyncIterator()
        return {
            guard let event = try await events.next() else { return nil }
            guard let object = event["object"] else { return (nil, nil) }
            let row = object["kind"] == "Table" ? object["rows"]?.array?.last?["object"] : nil
            let version = (row?["metadata"] ?? object["metadata"])?["resourceVersion"]?.string
            let change: Change? =
                switch event["type"]?.string {
                case "ADDED", "MODIFIED": .upsert(digest(object))
                case "DELETED": .remove(digest(object))
                default: nil
                }
            return (version, change)
        }
    }

    private static func version(of object: Message) -> String {
        guard case .message(let metadata) = object[ObjectMetadata.field],
            case .string(let version) = metadata[FieldNumber.ObjectMeta.resourceVersion]
        else { return "" }
        return version
    }
}
