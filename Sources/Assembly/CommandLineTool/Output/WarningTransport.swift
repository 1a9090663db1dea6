internal import KubernetesClient
internal import Synchronization

/// Prints the server's warnings, each distinct text once.
final class WarningTransport: APITransport {
    private let transport: HTTPAPITransport
    private let terminal: any OutputStreams
    private let shown = Mutex<Set<String>>([])

    init(_ transport: HTTPAPITransport, terminal: any OutputStreams) {
        self.transport = transport
        self.terminal = terminal
    }

    func send(_ request: APIRequest) async throws -> APIResponse {
        let response = try await self.transport.send(request)
        for text in response.warnings where self.shown.withLock({ $0.insert(text).inserted }) {
            self.terminal.writeError("Warning: \(text)\n")
        }
        return response
    }

    func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        try await self.transport.upgrade(request, subprotocols: subprotocols)
    }

    func shutdown() async {
        await self.transport.shutdown()
    }
}
