internal import Core
internal import KubernetesClient
internal import Logging
internal import NIOCore
internal import Transport

/// Passes requests on to the API server with the user's credentials; serves files beside.
final class ProxyHandler: HTTPHandler {
    private let configuration: ClientConfiguration
    private let requests: HTTPClient
    private let upgrades: HTTPClient
    private let filter: ProxyFilter?
    /// The API's path prefix. Like the other prefix, it ends with a slash.
    private let prefix: String
    private let serverPath: String
    private let files: (prefix: String, server: FileServer)?

    init(
        _ configuration: ClientConfiguration,
        filter: ProxyFilter?,
        prefix: String,
        appendsServerPath: Bool,
        files: (prefix: String, server: FileServer)?
    ) throws {
        var logger = Logger(label: "mctl")
        logger.logLevel = .critical
        let endpoint = configuration.endpoint
        let tls = configuration.tls
        var options = HTTPClientOptions(proxy: configuration.proxy)
        options.version = .http1
        self.upgrades = try HTTPClient(endpoint: endpoint, tls: tls, options: options, logger: logger)
        // The protocol is negotiated, because the server need not be Martlet.
        options.version = tls == nil ? .http1 : .negotiated
        options.connectionsMax = 1024
        self.requests = try HTTPClient(endpoint: endpoint, tls: tls, options: options, logger: logger)
        self.configuration = configuration
        self.filter = filter
        self.prefix = prefix
        self.serverPath = appendsServerPath ? configuration.pathPrefix : ""
        self.files = files
    }

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        do {
            try await self.answer(request, response)
        } catch {
            try? await FileServer.refuse(500, text: "\(error)", to: response)
        }
    }

    private func answer(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async throws {
        let target = request.head.path
        let path = String(target.prefix { $0 != "?" })
        if let files = self.files, path.hasPrefix(files.prefix) {
            let below = PercentEncoding.decode(path.dropFirst(files.prefix.count))
            return try await files.server.answer(below, response)
        }
        guard path.hasPrefix(self.prefix) else {
            return try await FileServer.refuse(404, text: "404 page not found", to: response)
        }
        // The prefix is stripped, except that kubectl keeps one that is part of the API's own paths.
        let isOwn = self.prefix.hasPrefix("/api")
        let asked = isOwn ? target : "/" + target.dropFirst(self.prefix.count)
        let judged = isOwn ? path : "/" + path.dropFirst(self.prefix.count)
        if let filter = self.filter,
            !filter.accepts(method: request.head.method, path: judged, authority: request.head.authority)
        {
            return try await FileServer.refuse(403, text: "Forbidden", to: response)
        }
        request.connection?.didAuthenticate()
        var request = request
        if let token = self.configuration.token, request.head.headers.first("authorization") == nil {
            request.head.headers.append("authorization", "Bearer \(token)")
        }
        if request.head.headers.first("impersonate-user") == nil {
            for (name, value) in self.configuration.headers { request.head.headers.append(name, value) }
        }
        try await UpgradeProxy.forward(
            request,
            response,
            to: UpgradeProxy.upgrade(request.head.headers) == nil ? self.requests : self.upgrades,
            method: request.head.method,
            path: self.serverPath + asked
        )
    }
}
