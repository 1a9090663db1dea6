internal import ClientSession
internal import Core
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Synchronization
internal import Transport

/// A command's transport. It connects at the first request, so that a command without one needs no cluster.
/// It prints the server's warnings, each text once. State: `Mutex`.
final class SessionTransport: APITransport {
    private let profile: ClientProfile
    private let logsRequests: Bool
    private let terminal: any OutputStreams
    private let shown = Mutex(TextSet())
    private let base: RenewingTransport

    init(_ profile: ClientProfile, logsRequests: Bool, terminal: any OutputStreams) {
        self.profile = profile
        self.logsRequests = logsRequests
        self.terminal = terminal
        var logger = Logger(label: "mctl")
        logger.logLevel = .error
        self.base = RenewingTransport(logger: logger) { try profile.connect() }
    }

    func send(_ request: APIRequest) async throws -> APIResponse {
        let response: APIResponse
        do {
            response = try await self.base.send(request)
        } catch let error as ClientError {
            throw CommandError(wording: error)
        } catch let error as TransportError where error.code == .connectFailed {
            throw CommandError(
                "\(self.profile.server): \(Self.cause(of: error))",
                prefix: "Unable to connect to the server: "
            )
        }
        if self.logsRequests {
            self.terminal.writeError(
                LogLine.info("\(request.verb.method) \(self.profile.server)\(request.path) \(response.status)")
            )
        }
        // Only searches through all types ask for metadata alone, and nobody has chosen the deprecated ones among them.
        guard request.accept?.contains("PartialObjectMetadata") != true else { return response }
        for text in response.warnings where self.shown.withLock({ $0.insert(text).inserted }) {
            self.terminal.writeError("Warning: \(TerminalStyle.harmless(text))\n")
        }
        return response
    }

    func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        try await self.base.upgrade(request, subprotocols: subprotocols)
    }

    func shutdown() async {
        await self.base.shutdown()
    }

    /// Returns the gist of a failure to connect, which the libraries bury in their own terms.
    private static func cause(of error: TransportError) -> String {
        if let failure = error.tlsFailure { return failure }
        let text = "\(error.cause ?? error)"
        return text.between("errno: ", ")").flatMap { Int32($0) }.map { ErrorNumber.text($0).lowercased() } ?? text
    }
}
