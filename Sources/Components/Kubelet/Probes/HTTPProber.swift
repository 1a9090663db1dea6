internal import Core
internal import Logging
internal import NIOCore
internal import Transport

/// Sends the HTTP requests of probes and lifecycle hooks to a container.
struct HTTPProber: Sendable {
    /// A container's response.
    struct Response: Sendable {
        var status: Int
        /// The target of a redirection.
        var location: String?
        /// The beginning of the body, or the reason why it could not be read.
        var body: Result<String, OperationError>
    }

    /// A request that got no response.
    struct Failure: Error, Sendable {
        enum Kind { case timeout, plainText, other }

        var kind: Kind
        /// The reason, worded as by Kubernetes' kubelet.
        var message: String

        init(_ kind: Kind, of request: HTTPProbeRequest, reason: String) {
            self.kind = kind
            self.message = "Get \"\(request.url)\": \(reason)"
        }
    }

    let clock: any WallClock
    let logger: Logger

    private static let bodyBytesMax = 10 * 1024
    private static let redirectionsMax = 10

    /// Runs an HTTP probe: any status from 200 to 399 is a success.
    func run(_ request: HTTPProbeRequest, timeout: Duration) async -> ProbeOutcome {
        let response: Response
        switch await self.ask(request, timeout: timeout) {
        case .success(let found): response = found
        case .failure(let error): return error.kind == .timeout ? .timeout(error.message) : .failure(error.message)
        }
        switch (response.status, response.body) {
        case (_, .failure(let error)): return .error("\(error)")
        case (200..<300, _): return .success
        case (300..<400, .success(let body)): return .warning("Probe terminated redirects, Response body: \(body)")
        default: return .failure("HTTP probe failed with statuscode: \(response.status)")
        }
    }

    /// Follows redirections as long as they stay on the host.
    func ask(_ first: HTTPProbeRequest, timeout: Duration) async -> Result<Response, Failure> {
        var request = first
        let deadline = self.clock.steady() + timeout
        for _ in 0..<Self.redirectionsMax {
            let response: Response
            do {
                response = try await self.exchange(request, timeout: deadline - self.clock.steady())
            } catch {
                return .failure(Self.failure(error, of: request, isOverdue: self.clock.steady() >= deadline))
            }
            guard let next = response.location.flatMap(request.redirected) else { return .success(response) }
            request = next
        }
        return .failure(Failure(.other, of: request, reason: "stopped after \(Self.redirectionsMax) redirects"))
    }

    private func exchange(_ request: HTTPProbeRequest, timeout: Duration) async throws -> Response {
        var options = HTTPClientOptions()
        options.version = .http1
        options.connectTimeout = timeout
        options.connectionsMax = 1
        let client = try HTTPClient(
            endpoint: .tcp(host: request.host, port: request.port),
            // Probes do not verify the container's certificate.
            tls: request.isSecure ? TLSClientConfiguration(trust: .anyone) : nil,
            options: options,
            logger: self.logger
        )
        // Off the loop, each step of the exchange would wake another thread.
        return try await TransportLoops.shared.any().host {
            try await client.shuttingDown {
                let answer = try await client.execute(request.head, timeout: timeout)
                let isRedirection = [301, 302, 303, 307, 308].contains(answer.status)
                let location = isRedirection ? answer.headers.first("location") : nil
                let body = await Self.beginning(of: answer.body)
                return Response(status: answer.status, location: location, body: body)
            }
        }
    }

    private static func beginning(of body: HTTPBody) async -> Result<String, OperationError> {
        var bytes: [UInt8] = []
        do {
            while bytes.count < Self.bodyBytesMax, let chunk = try await body.next() {
                bytes += chunk.readableBytesView.prefix(Self.bodyBytesMax - bytes.count)
            }
            return .success(String(decoding: bytes, as: UTF8.self))
        } catch let error as TransportError where error.code == .timedOut {
            let text = "context deadline exceeded (Client.Timeout or context cancellation while reading body)"
            return .failure(OperationError(text))
        } catch {
            return .failure(OperationError("unexpected EOF"))
        }
    }

    /// - Parameter isOverdue: true if the request's time is up, which also ends an attempt to connect.
    private static func failure(_ error: any Error, of request: HTTPProbeRequest, isOverdue: Bool) -> Failure {
        guard let error = error as? TransportError else { return Failure(.other, of: request, reason: "\(error)") }
        if error.code == .timedOut || isOverdue {
            let reason = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            return Failure(.timeout, of: request, reason: reason)
        }
        if error.handshakeProblem == .plainText {
            return Failure(.plainText, of: request, reason: "http: server gave HTTP response to HTTPS client")
        }
        return Failure(.other, of: request, reason: error.code == .connectionLost ? "EOF" : "\(error)")
    }
}
