internal import Core
internal import Logging
internal import RPC
internal import Transport

/// Asks a container's gRPC health service.
struct GRPCProber: Sendable {
    let logger: Logger

    func run(host: String, port: Int, service: String, timeout: Duration) async -> ProbeOutcome {
        do {
            let endpoint = HTTPEndpoint.tcp(host: host, port: port)
            let http = try HTTPClient(endpoint: endpoint, logger: self.logger)
            let outcome = await self.ask(GRPCClient(http: http), service, at: endpoint.description, timeout: timeout)
            await http.shutdown()
            return outcome
        } catch {
            return .error("\(error)")
        }
    }

    private func ask(
        _ client: GRPCClient,
        _ service: String,
        at address: String,
        timeout: Duration
    ) async -> ProbeOutcome {
        do {
            let request = GRPCHealth.HealthCheckRequest { $0.service = service }
            let answer = try await client.call(GRPCHealth.Health.check, request, timeout: timeout)
            if answer.status == .serving { return .success }
            return .failure("service unhealthy (responded with \"\(Self.name(of: answer.status))\")")
        } catch let error as GRPCStatus {
            let text = Self.text(error, address: address, timeout: timeout)
            return error.code == .deadlineExceeded ? .timeout(text) : .failure(text)
        } catch {
            return .error("\(error)")
        }
    }

    private static func name(of status: GRPCHealth.HealthCheckResponse.ServingStatus) -> String {
        switch status {
        case .unknown: "UNKNOWN"
        case .serving: "SERVING"
        case .notServing: "NOT_SERVING"
        case .serviceUnknown: "SERVICE_UNKNOWN"
        default: "\(status.rawValue)"
        }
    }

    /// Returns the failure message, worded as by Kubernetes' kubelet.
    private static func text(_ error: GRPCStatus, address: String, timeout: Duration) -> String {
        let limit = DurationText.rounded(timeout)
        switch error.code {
        case .unimplemented:
            return "error: this server does not implement the grpc health protocol (grpc.health.v1.Health): "
                + error.message
        case .deadlineExceeded: return "timeout: health rpc did not complete within \(limit)"
        case .unavailable:
            return "timeout: failed to connect service \"\(address)\" within \(limit): context deadline exceeded"
        default:
            return "error: health rpc probe failed: rpc error: code = \(error.code.name) desc = \(error.message)"
        }
    }
}
