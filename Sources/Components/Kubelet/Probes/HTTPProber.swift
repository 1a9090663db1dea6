internal import Core
internal import Logging
internal import Transport

/// Sends the HTTP requests of probes and lifecycle hooks to a container.
struct HTTPProber: Sendable {
    /// The result of an HTTP request.
    enum Answer: Hashable, Sendable {
        case status(Int)
        /// There was no response. The text gives the reason, worded as by Kubernetes' kubelet.
        case failure(String)
        /// The request could not be sent at all.
        case error(String)
    }

    let clock: any WallClock
    let logger: Logger

    private static let bodyBytesMax = 10 * 1024
    private static let redirectionsMax = 10

    /// Runs an HTTP probe: any status from 200 to 399 is a success.
    func run(_ request: HTTPProbeRequest, timeout: Duration) async -> ProbeOutcome {
        switch await self.ask(request, timeout: timeout) {
        case .status(let status) where (200..<400).contains(status): .success
        case .status(let status): .failure("HTTP probe failed with statuscode: \(status)")
        case .failure(let text): .failure(text)
        case .error(let text): .error(text)
        }
    }

    /// Follows redirections as long as they stay on the host.
    func ask(_ first: HTTPProbeRequest, timeout: Duration) async -> Answer {
        var request = first
        let deadline = self.clock.steady() + timeout
        for _ in 0..<Self.redirectionsMax {
            let (answer, location) = await self.exchange(request, timeout: deadline - self.clock.steady())
            guard let location, let next = request.redirected(to: location) else { return answer }
            request = next
        }
        return .failure("Get \"\(request.url)\": stopped after \(Self.redirectionsMax) redirects")
    }

    private func exchange(
        _ request: HTTPProbeRequest,
        timeout: Duration
    ) async -> (answer: Answer, location: String?) {
        var options = HTTPClientOptions()
        options.version = .http1
        options.connectTimeout = timeout
        options.connectionsMax = 1
        do {
            let client = try HTTPClient(
                endpoint: .tcp(host: request.host, port: request.port),
                // Probes do not verify the container's certificate.
                tls: request.isSecure ? TLSClientConfiguration(trust: .anyone) : nil,
                options: options,
                logger: self.logger
            )
            let result = await self.exchange(request, with: client, timeout: timeout)
            await client.shutdown()
            return result
        } catch {
            return (.error("\(error)"), nil)
        }
    }

    private func exchange(
        _ request: HTTPProbeRequest,
        with client: HTTPClient,
        timeout: Duration
    ) async -> (answer: Answer, location: String?) {
        do {
            let response = try await client.execute(request.head, timeout: timeout)
            _ = try? await response.body.collect(upTo: Self.bodyBytesMax)
            let isRedirection = [301, 302, 303, 307, 308].contains(response.status)
            return (.status(response.status), isRedirection ? response.headers.first("location") : nil)
        } catch let error as TransportError {
            return (.failure("Get \"\(request.url)\": \(Self.reason(error, request))"), nil)
        } catch {
            return (.error("\(error)"), nil)
        }
    }

    /// Returns the failure message, worded as by Kubernetes' kubelet.
    private static func reason(_ error: TransportError, _ request: HTTPProbeRequest) -> String {
        switch error.code {
        case .timedOut: "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
        case .connectFailed: "dial tcp \(request.address): connect: connection refused"
        case .connectionLost: "EOF"
        default: error.message
        }
    }
}
