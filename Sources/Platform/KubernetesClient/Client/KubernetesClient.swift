package import Core
package import KubernetesAPI
package import Logging
internal import NIOCore
package import Wire

/// A client for an API server. The calls in this file take objects of any kind as messages; those in
/// `KubernetesClient+Typed` take typed objects.
///
/// Every call throws `StatusError` if the server rejects it, and `TransportError` if the server is unreachable.
package struct KubernetesClient: Sendable {
    /// The transport that sends the requests.
    package let transport: any APITransport
    /// The metrics of the component that this client belongs to, among them those of its requests.
    package let metrics: MetricRegistry

    /// A client on any transport.
    package init(transport: any APITransport) {
        self.transport = transport
        self.metrics = MetricRegistry()
    }

    /// A client over HTTP/2.
    package init(_ configuration: ClientConfiguration, logger: Logger) throws {
        self.transport = try HTTPAPITransport(configuration, logger: logger)
        self.metrics = configuration.metrics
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
    package func list(
        _ resource: GroupVersionResource,
        namespace: String?,
        _ options: ListOptions = ListOptions()
    ) async throws -> ObjectList<Message> {
        var request = APIRequest(.list, resource, namespace: namespace)
        request.query = options.query
        return try ResponseReader.list(try await self.object(request))
    }

    /// Watches objects: of all namespaces when `namespace` is nil.
    package func watch(
        _ resource: GroupVersionResource,
        namespace: String?,
        _ options: WatchOptions
    ) async throws -> WatchStream<Message> {
        WatchStream(try await self.openWatch(resource, namespace: namespace, options).body) { $0 }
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
        request.body = Self.body(object)
        return try await self.object(request)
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
        request.body = Self.body(object)
        return try await self.object(request)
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
        var request = APIRequest(.delete, resource, namespace: namespace, name: name)
        request.body = Self.body(options.message.underlying)
        return try await self.object(request)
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
        request.body = Self.body(options.message.underlying)
        _ = try await self.object(request)
    }

    /// Sends a request whose response is not an object, and returns its body as a stream.
    package func stream(_ request: APIRequest) async throws -> APIBody {
        let response = try await self.transport.send(request)
        guard response.status == 200 else {
            throw ResponseReader.refusal(response, try await ResponseReader.bytes(response))
        }
        return response.body
    }

    /// Upgrades a request to WebSocket with one of the subprotocols, for exec, attach and port-forward.
    package func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        try await self.transport.upgrade(request, subprotocols: subprotocols)
    }

    /// Closes all connections.
    package func shutdown() async {
        await self.transport.shutdown()
    }

    func openWatch(
        _ resource: GroupVersionResource,
        namespace: String?,
        _ options: WatchOptions
    ) async throws -> APIResponse {
        var request = APIRequest(.watch, resource, namespace: namespace)
        request.query = options.query
        let response = try await self.transport.send(request)
        guard response.status == 200 else {
            throw ResponseReader.refusal(response, try await ResponseReader.bytes(response))
        }
        return response
    }

    private func object(_ request: APIRequest) async throws -> Message {
        try await ResponseReader.object(try await self.transport.send(request))
    }

    private static func body(_ message: Message) -> ByteBuffer {
        ByteBuffer(bytes: ObjectEnvelope(message).bytes())
    }
}
