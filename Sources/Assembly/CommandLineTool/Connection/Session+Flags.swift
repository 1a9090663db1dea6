internal import ClientSession
internal import KubernetesClient

extension Session {
    /// Runs `body` with the session that the flags and the kubeconfig describe, and closes it.
    static func with<Result>(_ options: GlobalOptions, _ body: (Session) async throws -> Result) async throws -> Result
    {
        let profile = try ClientProfile(options)
        let terminal = StandardTerminal()
        let transport = SessionTransport(profile, logsRequests: options.verbosity >= 6, terminal: terminal)
        let session = Session(
            client: KubernetesClient(transport: transport),
            profile: profile,
            chosenNamespace: options.namespace?.nonEmpty,
            terminal: terminal
        )
        do {
            let result = try await body(session)
            await transport.shutdown()
            return result
        } catch {
            await transport.shutdown()
            throw error
        }
    }
}
