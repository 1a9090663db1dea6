internal import Logs
internal import Synchronization
internal import Transport

/// The transport of the library's users. It repeats the requests for which that is safe, logs the server's warnings,
/// and turns the errors of the layers below into `ClientError`s. State: `Mutex`.
final class RetryingTransport: APITransport {
    /// The number of warnings that are remembered, so that each is logged once.
    private static let warningsMax = 256

    private let base: any APITransport
    private let server: String
    private let retriesMax: Int
    private let clock: any WallClock
    private let logger: Logger
    private let warnings = Mutex(TextSet())

    init(
        _ base: any APITransport,
        server: String,
        retriesMax: Int,
        clock: any WallClock = SystemWallClock(),
        logger: Logger
    ) {
        self.base = base
        self.server = server
        self.retriesMax = retriesMax
        self.clock = clock
        self.logger = logger
    }

    func send(_ request: APIRequest) async throws -> APIResponse {
        // Watches have a backoff of their own.
        var retriesLeft = request.verb == .watch ? 0 : self.retriesMax
        var backoff = Backoff(first: .milliseconds(250), max: .seconds(30))
        while true {
            var pause = backoff.next() * Double.random(in: 0.75...1)
            let cause: String
            do {
                let response = try await self.base.send(request)
                let isBusy = Self.mayRepeat(request, after: response)
                if !isBusy { self.logger.succeeded(to: "reach the API server", self.server) }
                if response.status == 404, response.contentType.hasPrefix("text/plain"), !request.resource.group.isEmpty
                {
                    let name = "\(request.resource.groupResource) in version \(request.resource.version)"
                    throw StatusError(.notFound, "the server does not serve \(name): is its CRD installed?")
                }
                guard isBusy, retriesLeft > 0 else { return self.handOver(response) }
                pause = max(pause, response.retryAfter ?? .zero)
                cause = "it answers with status \(response.status)"
            } catch let error as TransportError {
                guard retriesLeft > 0, Self.mayRepeat(request, after: error) else {
                    throw ClientError(error, server: self.server)
                }
                cause = error.description
            }
            self.logger.failed(to: "reach the API server", self.server, cause: cause, logAfter: .zero)
            try await self.clock.sleep(for: min(pause, backoff.max))
            retriesLeft = retriesLeft - 1
        }
    }

    func upgrade(_ request: APIRequest, subprotocols: [String]) async throws -> UpgradedConnection {
        try await ClientError.converting(server: self.server) {
            try await self.base.upgrade(request, subprotocols: subprotocols)
        }
    }

    func shutdown() async { await self.base.shutdown() }

    private static func mayRepeat(_ request: APIRequest, after response: APIResponse) -> Bool {
        switch response.status {
        // A disruption budget refuses an eviction with this status.
        case 429: request.subresource != "eviction"
        case 502, 503, 504: request.verb.method == "GET" || (response.status == 503 && response.retryAfter != nil)
        default: false
        }
    }

    private static func mayRepeat(_ request: APIRequest, after error: TransportError) -> Bool {
        switch error.code {
        case .connectFailed, .refused: error.handshakeProblem == nil
        case .connectionLost, .streamReset: request.verb.method == "GET"
        default: false
        }
    }

    private func handOver(_ response: APIResponse) -> APIResponse {
        for text in response.warnings {
            let isNew = self.warnings.withLock { known in
                if known.count >= Self.warningsMax { known = TextSet() }
                return known.insert(text).inserted
            }
            if isNew { self.logger.warning("the API server warns", metadata: ["warning": "\(text)"]) }
        }
        var converted = response
        converted.body = APIBody {
            try await ClientError.converting(server: self.server) { try await response.body.next() }
        }
        return converted
    }
}

extension ClientError {
    fileprivate init(_ error: TransportError, server: String) {
        switch (error.handshakeProblem, error.code) {
        case (.untrustedCertificate(let reason), _):
            self.init(.invalidConfiguration, "the certificate of \(server) is not trusted: \(reason)")
        case (.plainText, _), (_, .badCredentials): self.init(.invalidConfiguration, server, cause: error)
        case (_, .connectFailed), (_, .refused): self.init(.unreachable, server, cause: error)
        default: self.init(.interrupted, server, cause: error)
        }
    }

    /// Runs `body`, and throws a `ClientError` in place of its `TransportError`.
    static func converting<Result>(server: String, _ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch let error as TransportError {
            throw ClientError(error, server: server)
        }
    }
}
