internal import Core
internal import Documents
internal import Identity
package import KubernetesClient
package import Logging
package import NIOCore
internal import NodeTunnel
internal import Reporting
internal import Supervision
package import Transport

/// Calls the nodes' endpoints for administrators through the API server, with bodies of any size.
package struct MaintenanceClient: Sendable {
    fileprivate let http: HTTPClient

    /// Runs `body` with both clients of an administrator who has a client certificate, and then closes them.
    package static func with(
        kubeconfig: String,
        logger: Logger,
        _ body: (KubernetesClient, MaintenanceClient) async throws -> Void
    ) async throws {
        let configuration = try ClientConfiguration(Kubeconfig.connection(at: kubeconfig), userAgent: "martlet")
        let client = try KubernetesClient(configuration, logger: logger)
        let http = try HTTPClient(endpoint: configuration.endpoint, tls: configuration.tls, logger: logger)
        try await client.shutdown { try await http.shuttingDown { try await body(client, Self(http: http)) } }
    }

    /// Sends a request without a body, and returns the body of the answer.
    @discardableResult
    package func send(_ method: String, _ path: String, on node: String) async throws -> HTTPBody {
        try await Self.checked(self.http.execute(Self.head(method, path, on: node)), from: node)
    }

    /// Sends a body as it arrives from elsewhere.
    /// - Parameter didSend: gets the number of bytes so far.
    package func put(
        _ body: some AsyncSequence<ByteBuffer, any Error>,
        at path: String,
        on node: String,
        didSend: (Int) -> Void = { _ in }
    ) async throws {
        let exchange = try await self.http.open(Self.head("PUT", path, on: node))
        var count = 0
        for try await bytes in body {
            // A node that refuses the rest says why in its answer.
            guard (try? await exchange.body.write(bytes)) != nil else { break }
            count += bytes.readableBytes
            didSend(count)
        }
        try? await exchange.body.finish()
        _ = try await Self.checked(exchange.response(), from: node)
    }

    private static func head(_ method: String, _ path: String, on node: String) -> HTTPRequestHead {
        let path = "/api/v1/nodes/\(node)/proxy/\(NodeMaintenance.segment)/\(path)"
        return HTTPRequestHead(method: method, path: path, headers: [NodeMaintenance.header: node])
    }

    private static func checked(_ response: HTTPClientResponse, from node: String) async throws -> HTTPBody {
        guard response.status != 200 else { return response.body }
        let text = String(buffer: try await response.body.collect(upTo: 1 << 16)).trimmed
        let message = (try? JSONParser.parse(text))?["message"]?.string ?? text
        let hint = response.status == 404 ? " (it may run an earlier version, or have that part turned off)" : ""
        throw BootstrapError(.notReady, "the node \(node) answers: \(message)\(hint)")
    }
}
