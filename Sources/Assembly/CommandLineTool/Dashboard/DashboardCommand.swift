internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Dashboard
internal import Glibc
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Signals
internal import Synchronization
internal import Transport

/// `mctl dashboard`: serves the dashboard on a loopback port, with the user's credentials, and opens it.
struct DashboardCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "dashboard",
        abstract: "Open the dashboard in your browser, with your own rights.",
        discussion:
            "For a cluster on another machine, run it there and forward its port: ssh -L 8002:localhost:8002 HOST"
    )

    private static let usualPort = 8002

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Option(name: .shortAndLong, help: "The port to listen on; by default 8002, or any that is free.") var port: UInt16?
    @Flag(inversion: .prefixedNo, help: "Open the page with $BROWSER or xdg-open.") var browser = true
    @Option(help: ArgumentHelp("A directory to serve the pages from, while you work on them.", visibility: .hidden))
    var www: String?

    func run(_ session: Session) async throws {
        // Wrong credentials show here, and a credential plugin can still prompt.
        _ = try await session.client.json(APIRequest(path: "/version"))
        let backend = LocalDashboard(session: session, global: self.global)
        let signals = await SignalTrap.stream(of: SIGINT, SIGTERM, SIGHUP)
        let server: HTTPServer
        do {
            server = try await self.listen(on: self.port.map(Int.init) ?? Self.usualPort, backend)
        } catch is TransportError where self.port == nil {
            server = try await self.listen(on: 0, backend)
            session.terminal.writeError(
                "Warning: another program has port \(Self.usualPort). Do not enter the code there; with ssh, use "
                    + "-L \(Self.usualPort):localhost:\(backend.port)\n"
            )
        } catch is TransportError {
            throw CommandError("cannot listen on port \(self.port ?? 0); choose another one with --port")
        }
        let url = "http://127.0.0.1:\(backend.port)/"
        session.terminal.write(lines: ["The dashboard is at \(url)", "Sign-in code: \(backend.code)"])
        let launcher = self.browser ? BrowserLauncher() : nil
        defer { launcher?.remove() }
        do {
            try launcher?.open(url + "open", token: backend.code)
        } catch {
            session.terminal.writeError(
                "No browser was opened (\(error)). Open that address yourself, and enter the code.\n"
            )
        }
        if TerminalStyle.errors.isLive { session.terminal.writeError("Press Ctrl-C to stop.\n") }
        let serving = Task { try await server.run() }
        for await _ in signals { break }
        serving.cancel()
        // The handlers of open terminals still have to end their shells.
        _ = await serving.result
    }

    private func listen(on port: Int, _ backend: LocalDashboard) async throws -> HTTPServer {
        var logger = Logger(label: "mctl")
        logger.logLevel = .critical
        let handler = DashboardHandler(
            .local { backend.port },
            backend: backend,
            context: backend.session.profile.name,
            namespace: backend.session.namespace,
            directory: self.www
        )
        var limits = HTTPLimits()
        // The streams of open pages never end by themselves.
        limits.drainTimeout = .zero
        let address = HTTPEndpoint.tcp(host: "127.0.0.1", port: port)
        let server = try HTTPServer(addresses: [address], limits: limits, logger: logger, handler: handler)
        if case .tcp(_, let bound)? = try await server.bind().first { backend.port = bound }
        return server
    }
}
