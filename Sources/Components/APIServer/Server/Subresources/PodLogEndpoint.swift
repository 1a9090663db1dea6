internal import Core
internal import KubernetesAPI
internal import Logging
internal import NIOCore
internal import Transport

/// Passes a container's log on from the kubelet that keeps it.
struct PodLogEndpoint: Sendable {
    private static let flags = ["follow", "previous", "timestamps"]
    private static let values = ["sinceSeconds", "sinceTime", "tailLines", "limitBytes"]
    private static let errorBytesMax = 64 * 1024

    let stored: StoredObjects
    let kubelets: KubeletConnections

    func respond(_ call: ResourceCall) async throws -> ServerResponse {
        try Self.check(call.query, call.name)
        guard let pod = try await self.stored.find(CoreV1.Pod.self, namespace: call.namespace, name: call.name) else {
            throw StatusError.notFound(call.groupResource, call.name)
        }
        let container = try RequestedContainer.choose(of: pod, call.query["container"])
        // Nothing has run yet, so there is nothing to read.
        guard !pod.spec.nodeName.isEmpty else { return ServerResponse(status: 204, body: .whole(ByteBuffer())) }
        guard let node = try await self.stored.find(CoreV1.Node.self, name: pod.spec.nodeName) else {
            throw StatusError.notFound(GroupResource(group: "", resource: "nodes"), pod.spec.nodeName)
        }
        let client = try await self.kubelets.client(of: node)
        var path = "/containerLogs/\(pod.metadata.namespace)/\(pod.metadata.name)/\(container)"
        let flags = Self.flags.filter(call.query.flag).map { $0 + "=true" }
        let values = Self.values.compactMap { name in
            call.query[name].map { "\(name)=\(PercentEncoding.encode($0))" }
        }
        let query = flags + values
        if !query.isEmpty { path += "?" + query.joined(separator: "&") }
        let answer = try await self.open(client, path: path, node: node.metadata.name)
        guard answer.status == 200 else { throw try await Self.failure(answer) }
        return ServerResponse(
            headers: ["content-type": "text/plain"],
            body: .stream(.bytes) { stream in
                for try await chunk in answer.body { try await stream.write(chunk) }
            }
        )
    }

    /// Validates the log options in the query.
    private static func check(_ query: QueryParameters, _ name: String) throws {
        func number(_ name: String) throws -> Int64? {
            guard let text = query[name] else { return nil }
            if let number = Int64(text) { return number }
            throw StatusError.badRequest("strconv.ParseInt: parsing \(GoSyntax.quoted(text)): invalid syntax")
        }
        var errors: [FieldError] = []
        if let lines = try number("tailLines"), lines < 0 {
            errors.append(.invalid("tailLines", .integer(lines), "must be greater than or equal to 0"))
        }
        if let bytes = try number("limitBytes"), bytes < 1 {
            errors.append(.invalid("limitBytes", .integer(bytes), "must be greater than 0"))
        }
        if let seconds = try number("sinceSeconds") {
            if query["sinceTime"] != nil {
                errors.append(.forbidden("[]", "at most one of `sinceTime` or `sinceSeconds` may be specified"))
            } else if seconds < 1 {
                errors.append(.invalid("sinceSeconds", .integer(seconds), "must be greater than 0"))
            }
        }
        guard errors.isEmpty else {
            throw StatusError.invalid(GroupKind(group: "", kind: "PodLogOptions"), name, errors)
        }
    }

    private func open(_ client: HTTPClient, path: String, node: String) async throws -> HTTPClientResponse {
        do {
            return try await client.execute(HTTPRequestHead(method: "GET", path: path))
        } catch let error as TransportError {
            throw StatusError.internalError("get the log from the kubelet of node \(node): \(error)")
        }
    }

    private static func failure(_ answer: HTTPClientResponse) async throws -> StatusError {
        let bytes = try await answer.body.collect(upTo: Self.errorBytesMax)
        let text = String(buffer: bytes).split(separator: "\n").joined(separator: "\n")
        switch answer.status {
        case 400: return .badRequest(text)
        case 404: return StatusError(.notFound, text)
        default: return StatusError(.internalError, text, code: answer.status >= 500 ? answer.status : 500)
        }
    }
}
