internal import ArgumentParser
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl version`.
struct ClientVersionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Print the client and server version information."
    )

    /// The part that needs a kubeconfig.
    private struct OfServer: SessionCommand {
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let version = try await session.client.json(APIRequest(path: "/version"))
            session.terminal.write("Server Version: \(version["gitVersion"]?.string ?? "")\n")
        }
    }

    @OptionGroup private var server: OfServer
    @Flag(name: .long, help: "Print the client's version only; no server is needed.") var client = false

    func run() async throws {
        StandardTerminal().write("Client Version: \(ProductVersion.kubernetes)\n")
        if !self.client { try await self.server.run() }
    }
}
