internal import NIOCore

/// A client for the API server of any Kubernetes cluster.
///
/// Make one and share it: copies use the same connections, which close when the last copy is gone. Built-in kinds
/// travel as protobuf, and all others as JSON.
///
/// A call throws `StatusError` if the server refuses it, `ObjectCodingError` if an object does not fit its type, and
/// ``ClientError`` if there is no answer.
///
/// ```swift
/// let client = try KubernetesClient()
/// for pod in try await client.list(CoreV1.Pod.self, namespace: "default").items {
///     print(pod.metadata.name, pod.status.phase)
/// }
/// ```
public struct KubernetesClient: Sendable {
    /// The transport that sends the requests.
    package let transport: any APITransport
    /// The metrics of the component that this client belongs to, among them those of its requests.
    package let metrics: MetricRegistry
    /// The logger for retries, the server's warnings, and objects that are skipped.
    package let logger: Logger
    /// Nil for Martlet's components, whose requests must never go to a namespace that they have not named.
    private(set) var defaultNamespace: String?
    private(set) var speaksJSON = false

    /// True if a built-in object may come as an `UnreadableObject`. Martlet's components read messages without checking
    /// their schema, and its server accepts no such objects.
    var allowsStandIns: Bool { self.defaultNamespace != nil }

    /// The namespace of the kubeconfig's context or of the pod. Calls for a single object use it if they name none.
    public var namespace: String { self.defaultNamespace ?? "default" }

    /// A client whose calls for any kind use JSON, and return each object whole as an `Unstructured.Object`. In
    /// protobuf, only the metadata of custom objects can be had.
    package var inJSON: KubernetesClient {
        var client = self
        client.speaksJSON = true
        return client
    }

    /// A client on any transport.
    package init(transport: any APITransport, namespace: String? = nil, logger: Logger = Logger(label: "kubernetes")) {
        self.transport = transport
        self.metrics = MetricRegistry()
        self.logger = logger
        self.defaultNamespace = namespace
    }

    /// Creates a client for the cluster that kubectl would use or, in a pod without a kubeconfig, for the pod's own.
    /// - Parameter logger: The logger for retries, the server's warnings, and objects that are skipped.
    /// - Throws: ``ClientError`` if there is no usable configuration.
    public init(logger: Logger = Logger(label: "kubernetes")) throws {
        try self.init(ClientConfiguration(), logger: logger)
    }

    /// Creates a client, which connects at its first request.
    /// - Parameters:
    ///   - configuration: The server and the credentials.
    ///   - logger: The logger for retries, the server's warnings, and objects that are skipped.
    /// - Throws: Nothing for a configuration from a public initializer. Its credentials are first used by the first
    ///   request, which throws their errors.
    public init(_ configuration: ClientConfiguration, logger: Logger = Logger(label: "kubernetes")) throws {
        self.metrics = configuration.metrics
        self.logger = logger
        // Martlet's components renew their credentials and repeat their requests by themselves.
        guard let profile = configuration.profile else {
            self.transport = try HTTPAPITransport(configuration, logger: logger)
            return
        }
        let renewing = RenewingTransport(timeout: configuration.requestTimeout, logger: logger) {
            var current = configuration
            var renewed = try profile.connect()
            current.tls = renewed.configuration.tls
            current.token = renewed.configuration.token
            renewed.configuration = current
            return renewed
        }
        self.transport = RetryingTransport(
            renewing,
            server: profile.server,
            retriesMax: configuration.retriesMax,
            logger: logger
        )
        self.defaultNamespace = configuration.namespace
    }

    /// Reads an object or one of its subresources.
    package func get(
        _ resource: GroupVersionResource,
        namespace: String?,
        name: String,
        subresource: String? = nil
    ) async throws -> Message {
        try await self.object(
            APIRequest(.get, resource, namespace: namespace, name: name, subresource: subresource)
        )
    }

    /// Lists objects: of all namespaces when `namespace` is nil. One page when `options.limit` is set.
    /// - Parameter transform: trims each object. In protobuf it does so before the next one is decoded.
    package func list(
        _ resource: GroupVersionResource,
        namespace: String?,
        _ options: ListOptions = ListOptions(),
        transform: @escaping SharedInformers.Transform = { $0 }
    ) async throws -> ObjectList<Message> {
        var request = APIRequest(.list, resource, namespace: namespace)
        request.query = options.query
        let page =
            if self.speaksJSON {
                try await ResponseReader.list(json: Self.value(self.jsonText(request), objectDepth: 3))
                    .map { transform($0) }
            } else {
                try await ResponseReader.list(
                    self.stream(request),
                    allowsStandIns: self.allowsStandIns,
                    transform: transform
                )
            }
        guard page.continueToken.isEmpty || page.continueToken != options.continueToken else {
            throw ClientError(.malformedResponse, "read a list: the server has sent the same page again")
        }
        return page
    }

    /// Watches objects: of all namespaces when `namespace` is nil.
    package func watch(
        _ resource: GroupVersionResource,
        namespace: String?,
        _ options: WatchOptions
    ) async throws -> WatchStream<Message> {
        WatchStream(try await self.openWatch(resource, namespace: namespace, options), client: self) { $0 }
    }

    /// Creates an object, or with `subresource` and `name` a subresource such as a binding.
    @discardableResult
    package func create(
        _ object: Message,
        in resource: GroupVersionResource,
        namespace: String?,
        name: String? = nil,
        subresource: String? = nil,
        _ options: WriteOptions = WriteOptions()
    ) async throws -> Message {
        var request = APIRequest(.create, resource, namespace: namespace, name: name, subresource: subresource)
        request.query = options.query
        return try await self.send(object, by: request)
    }

    /// Replaces an object or one of its subresources. If its resource version is set, it must be the current one.
    @discardableResult
    package func update(
        _ object: Message,
        in resource: GroupVersionResource,
        namespace: String?,
        name: String,
        subresource: String? = nil,
        _ options: WriteOptions = WriteOptions()
    ) async throws -> Message {
        var request = APIRequest(.update, resource, namespace: namespace, name: name, subresource: subresource)
        request.query = options.query
        return try await self.send(object, by: request)
    }

    /// Patches an object. The patch is JSON, or YAML for server-side apply.
    @discardableResult
    package func patch(
        _ resource: GroupVersionResource,
        namespace: String?,
        name: String,
        type: PatchType,
        bytes: [UInt8],
        subresource: String? = nil,
        options: WriteOptions = WriteOptions()
    ) async throws -> Message {
        let verb = APIVerb.patch(type)
        var request = APIRequest(verb, resource, namespace: namespace, name: name, subresource: subresource)
        request.query = options.query
        request.body = ByteBuffer(bytes: bytes)
        return try await self.object(request)
    }

    /// Deletes an object. Returns the object as it now is while finalizers or a grace period keep it, else a `Status`.
    @discardableResult
    package func delete(
        _ resource: GroupVersionResource,
        namespace: String?,
        name: String,
        _ options: DeleteOptions = DeleteOptions()
    ) async throws -> Message {
        let request = APIRequest(.delete, resource, namespace: namespace, name: name)
        return try await self.send(options.message.underlying, by: request)
    }

    /// Deletes all objects that match `selection`.
    package func deleteCollection(
        _ resource: GroupVersionResource,
        namespace: String?,
        selection: ListOptions = ListOptions(),
        _ options: DeleteOptions = DeleteOptions()
    ) async throws {
        var request = APIRequest(.deleteCollection, resource, namespace: namespace)
        request.query = selection.query
        request.body = self.encoded(options.message.underlying)
        let body = try await self.stream(self.speaksJSON ? Self.speakingJSON(request) : request)
        // The answer lists all deleted objects, which may be more than this process has room for.
        while try await body.next() != nil {}
    }

    /// Sends a request whose response is not an object, and returns its body as a stream.
    package func stream(_ request: APIRequest) async throws -> APIBody {
        let response = try await self.transport.send(request)
        guard (200..<300).contains(response.status) else {
            throw ResponseReader.error(for: response, body: try await ResponseReader.bytes(response.body))
        }
        return response.body
    }

    /// Sends a request and returns the whole body of its response, which may have at most 1 GiB.
    package func bytes(_ request: APIRequest) async throws -> [UInt8] {
        try await ResponseReader.bytes(self.stream(request))
    }

    /// Upgrades a request to WebSocket with one of the subprotocols, for exec, attach and port-forward.
    package func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        try await self.transport.upgrade(request, subprotocols: subprotocols)
    }

    /// Closes the connections of this client and its copies now. No request may follow.
    public func shutdown() async {
        await self.transport.shutdown()
    }

    func openWatch(
        _ resource: GroupVersionResource,
        namespace: String?,
        _ options: WatchOptions
    ) async throws -> APIBody {
        var request = APIRequest(.watch, resource, namespace: namespace)
        request.query = options.query
        return try await self.stream(self.speaksJSON ? Self.speakingJSON(request) : request)
    }

    private func object(_ request: APIRequest) async throws -> Message {
        if self.speaksJSON { return ResponseReader.object(json: try await self.json(request)) }
        return try await ResponseReader.object(
            try await self.transport.send(request),
            allowsStandIns: self.allowsStandIns
        )
    }

    private func send(_ body: Message, by request: APIRequest) async throws -> Message {
        var request = request
        if var custom = body.unstructured {
            // One type may stand for several versions of its resource.
            let group = request.resource.group
            let version = request.resource.version
            if custom.apiVersion.hasPrefix(group + "/") { custom.apiVersion = "\(group)/\(version)" }
            request.setBody(json: custom.json)
            return try await self.inJSON.object(request)
        }
        request.body = self.encoded(body)
        return try await self.object(request)
    }

    private func encoded(_ body: Message) -> ByteBuffer {
        ByteBuffer(bytes: self.speaksJSON ? body.jsonValue.encoded : ObjectEnvelope(body).bytes())
    }
}
