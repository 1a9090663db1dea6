internal import Core
internal import Linux
internal import NIOCore
internal import Transport

/// Serves the access log and the metrics of the node's ingress proxy, which has no authenticated port of its own.
///
/// The parameter `origin=KIND:NAMESPACE:NAME:` chooses one Ingress or route.
struct IngressEndpoint {
    let context: KubeletContext

    /// Answers `/metrics/ingress`.
    func metrics(_ target: RequestTarget, _ response: HTTPResponseWriter) async throws {
        guard let (page, worker) = try? await self.context.configuration.ingressMetrics?(target.query["origin"]) else {
            return try await KubeletHandler.reply(
                response,
                status: 503,
                text: "no ingress proxy answers on this node\n"
            )
        }
        let headers: HTTPHeaders = ["content-type": MetricsWriter.contentType, "x-martlet-worker": worker]
        try await response.respond(status: 200, headers: headers, body: ByteBuffer(string: page.text))
    }

    /// Answers `/ingressLogs`, which has the parameters of a container's log. The client takes the tail, because only
    /// it sees the lines of all nodes.
    func log(_ target: RequestTarget, _ response: HTTPResponseWriter) async throws {
        guard let path = self.context.configuration.ingressLogPath, Files.exists(path) else {
            return try await KubeletHandler.reply(response, status: 404, text: "this node has no access log\n")
        }
        var options: LogOptions
        do {
            options = try LogOptions(query: target.query, now: self.context.clock.now())
        } catch {
            return try await KubeletHandler.reply(response, status: 400, text: "\(error)\n")
        }
        options.tailLines = nil
        options.streamPrefix = target.query["origin"] ?? ""
        try await response.sendHead(status: 200, headers: ["content-type": "text/plain; charset=utf-8"])
        for file in [path + ".1", path] where Files.exists(file) {
            let reader = LogReader(options: options, clock: self.context.clock) { file == path }
            let log = try await ContainerLogFile(ContainerLogFile.Place(file, depth: 1))
            try await reader.read(log) { try await response.write(ByteBuffer(bytes: $0)) }
        }
        try await response.finish()
    }
}
