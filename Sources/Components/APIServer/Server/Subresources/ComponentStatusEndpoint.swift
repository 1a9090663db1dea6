internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Store
internal import Transport

/// Serves the deprecated `componentstatuses`, the health of the control plane's components. Nothing is stored.
struct ComponentStatusEndpoint: Sendable {
    /// The health check ports of the scheduler and controller manager, with Kubernetes' names and numbers.
    private static let ports = ["controller-manager": 10_257, "scheduler": 10_259]
    private static let store = "etcd-0"
    private static let timeout = Duration.seconds(20)

    let servers: RemoteServers
    let store: any KeyValueStore
    /// The health of scheduler and controllers, where they run on this node.
    let health: (@Sendable () -> [(name: String, failure: String?)])?

    func respond(_ request: ServerRequest, _ definition: ResourceDefinition) async throws -> ServerResponse {
        guard let verb = Verb(rawValue: request.info.verb), definition.verbs.contains(verb),
            request.info.subresource.isEmpty
        else { throw StatusError.methodNotAllowed }
        guard let representation = Negotiation.choose(request, forms: [.table, .partialMetadata]) else {
            throw Negotiation.notAcceptable(request)
        }
        try Negotiation.check(representation.form, of: request, for: definition)
        request.notes.warn("v1 ComponentStatus is deprecated in v1.19+")
        let names = Self.ports.keys.sorted() + [Self.store]
        var response = ServerResponse(body: .whole(ByteBuffer()))
        if request.info.name.isEmpty {
            let writer = ListWriter(definition: definition, representation: representation, now: request.time)
            var items: [Message] = []
            for name in names { items.append(await self.status(of: name).underlying) }
            response.body = .whole(writer.list(items.map(writer.item), MetaV1.ListMeta()))
        } else {
            let name = request.info.name
            guard names.contains(name) else {
                throw StatusError.notFound(GroupResource(group: "", resource: "componentstatus"), name)
            }
            let status = await self.status(of: name).underlying
            response.body = .whole(ByteBuffer(bytes: definition.encode(status, representation, now: request.time)))
        }
        response.headers.append("content-type", representation.contentType(isStream: false))
        return response
    }

    private func status(of name: String) async -> CoreV1.ComponentStatus {
        let failure = await self.failure(of: name)
        return CoreV1.ComponentStatus {
            $0.metadata.name = name
            $0.conditions = [
                CoreV1.ComponentCondition {
                    $0.type = .healthy
                    $0.status = failure == nil ? .true : .false
                    $0.message = failure ?? "ok"
                }
            ]
        }
    }

    /// The component's health check failure; nil when it is healthy.
    private func failure(of name: String) async -> String? {
        guard let port = Self.ports[name] else {
            do {
                _ = try await self.store.currentRevision()
                return nil
            } catch {
                return "\(error)"
            }
        }
        if let health = self.health { return health().first { $0.name == name }?.failure }
        let url = "https://127.0.0.1:\(port)/healthz"
        do {
            var peer = RemoteServers.Peer(url: try HTTPURL(remote: url))
            peer.trustsAnyone = true
            let answer = try await self.servers.send("GET", peer, timeout: Self.timeout)
            return (200..<400).contains(answer.status)
                ? nil : "HTTP probe failed with statuscode: \(answer.status)"
        } catch {
            return "Get \"\(url)\": \(error)"
        }
    }
}
