internal import Core
internal import Dashboard
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
package import Logging
internal import Transport

/// The backend of the dashboard that the API server serves. It has no rights of its own: each request goes to the API
/// server with the user's token.
package struct ServedDashboard: DashboardBackend {
    /// The path of this program, as mctl. The child of a confined process may not follow its parent's link in /proc.
    package static let program = "/proc/self/exe"
    private static let outputBytesMax = 8 << 20

    private let connections: HTTPAPITransport
    private let cluster: JSONValue

    /// - Parameter port: the API server's port on this machine.
    package init(port: Int, caPEM: String, logger: Logger) throws {
        let tls = TLSClientConfiguration(trust: .authorities(pem: caPEM))
        let configuration = ClientConfiguration(
            endpoint: .tcp(host: "127.0.0.1", port: port),
            tls: tls,
            userAgent: "martlet-dashboard"
        )
        self.connections = try HTTPAPITransport(configuration, logger: logger)
        self.cluster = [
            "server": .string("https://127.0.0.1:\(port)"),
            "certificate-authority-data": .string(Base64.encode(Array(caPEM.utf8))),
        ]
    }

    func client(for token: String) -> KubernetesClient { KubernetesClient(transport: self.connections.bearing(token)) }

    /// A tool has a process of its own, because `why` holds whole namespaces in memory, and no object may take the API
    /// server down.
    func run(_ tool: DashboardTool, _ arguments: [String], token: String) async throws -> [UInt8] {
        let kubeconfig: JSONValue = [
            "clusters": [["name": "own", "cluster": self.cluster]],
            "users": [["name": "own", "user": ["token": .string(token)]]],
            "contexts": [["name": "own", "context": ["cluster": "own", "user": "own"]]], "current-context": "own",
        ]
        let outcome = try await Program(path: Self.program).outcome(
            ["mctl", tool.rawValue, "--kubeconfig=/dev/stdin"] + arguments,
            input: kubeconfig.text,
            outputBytesMax: Self.outputBytesMax
        )
        // With the status 2, `why` says that something is unwell.
        guard [0, 2].contains(outcome.status) else {
            throw StatusError.badRequest(String(decoding: outcome.errors, as: UTF8.self))
        }
        return outcome.output
    }
}
