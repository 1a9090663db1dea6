internal import ArgumentParser
internal import ClientSession
internal import KubernetesClient
internal import Linux
internal import Logging
internal import NIOCore
internal import Transport

/// `mctl proxy`: the API, with the user's credentials, for programs of this machine.
struct ProxyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "proxy",
        abstract: "Serve the API on a local port, with your credentials."
    )

    private static let defaultPort = 8001

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @Option(name: [.short, .long], help: "The port to listen on; 0: any that is free.") var port = defaultPort
    @Option(name: .long, help: "The IP address to listen on.") var address = "127.0.0.1"
    @Option(name: [.short, .long], help: "A unix socket to listen on instead.") var unixSocket = ""
    @Option(name: .long, help: "URL path prefix for the proxied API.") var apiPrefix = "/"
    @Option(name: [.short, .long], help: "A directory whose files are served too.") var www = ""
    @Option(name: [.customShort("P"), .long], help: "URL path prefix for the files of --www.") var wwwPrefix =
        "/static/"
    @Option(name: .long, help: "Regular expressions of paths to accept.") var acceptPaths = "^.*"
    @Option(name: .long, help: "Regular expressions of paths to reject, even if accepted.")
    var rejectPaths = "^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach,^/api/.*/nodes/.*/proxy/run"
    @Option(name: .long, help: "Regular expressions of hosts to accept.")
    var acceptHosts = "^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$"
    @Option(name: .long, help: "Regular expressions of methods to reject.") var rejectMethods = "^$"
    @Flag(name: .long, help: "Accept all requests: dangerous where others reach the port.") var disableFilter = false
    @Flag(name: .long, help: "Put the path of the context's server before each request's.") var appendServerPath = false

    func run(_ session: Session) async throws {
        guard UInt16(exactly: self.port) != nil else {
            throw CommandError("listen tcp: address \(self.port): invalid port")
        }
        guard self.unixSocket.isEmpty || self.port == Self.defaultPort else {
            throw CommandError("cannot set --unix-socket and --port at the same time")
        }
        if self.disableFilter, self.unixSocket.isEmpty {
            session.terminal.writeError(
                LogLine.warning(
                    "Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious"
                )
            )
        }
        if !self.disableFilter, self.rejectPaths.isEmpty || self.rejectMethods.isEmpty {
            session.terminal.writeError(
                LogLine.warning(
                    "Request filter has been relaxed, your proxy may be vulnerable to attacks, please be cautious"
                )
            )
        }
        let handler = try ProxyHandler(
            session.profile.connect().configuration,
            filter: self.disableFilter ? nil : try self.filter,
            prefix: Self.closed(self.apiPrefix),
            appendsServerPath: self.appendServerPath,
            files: self.www.isEmpty ? nil : (Self.closed(self.wwwPrefix), FileServer(directory: self.www))
        )
        let endpoint: HTTPEndpoint =
            self.unixSocket.isEmpty ? .tcp(host: self.address, port: self.port) : .unix(path: self.unixSocket)
        var logger = Logger(label: "mctl")
        logger.logLevel = .critical
        DescriptorLimit.raise()
        let server = try HTTPServer(addresses: [endpoint], logger: logger, handler: handler)
        do {
            try await server.bind()
        } catch let error as TransportError {
            throw CommandError("listen \(self.place): bind: \(Self.cause(error))")
        }
        if !self.unixSocket.isEmpty { try Files.setMode(self.unixSocket, 0o700) }
        for address in server.boundAddresses { session.terminal.write("Starting to serve on \(Self.shown(address))\n") }
        try await server.run()
    }

    private var filter: ProxyFilter {
        get throws {
            try ProxyFilter(
                acceptPaths: self.acceptPaths,
                rejectPaths: self.rejectPaths,
                acceptHosts: self.acceptHosts,
                rejectMethods: self.rejectMethods
            )
        }
    }

    private var place: String {
        if !self.unixSocket.isEmpty { return "unix \(self.unixSocket)" }
        return "tcp " + HTTPEndpoint.tcp(host: self.address, port: self.port).description
    }

    private static func closed(_ prefix: String) -> String { prefix.hasSuffix("/") ? prefix : prefix + "/" }

    private static func shown(_ address: HTTPEndpoint) -> String {
        if case .unix(let path) = address { return path }
        return address.description
    }

    private static func cause(_ error: TransportError) -> String {
        (error.cause as? IOError).map { ErrorNumber.text($0.errnoCode).lowercased() }
            ?? error.cause.map { "\($0)" } ?? error.message
    }
}
