internal import Core
internal import Logging
internal import RPC
internal import Transport

/// A key management plugin: a gRPC service on a unix socket (KMS v2).
final class KMSPlugin: Sendable {
    /// A KMS plugin's connection settings, from the configuration.
    struct Settings: Hashable, Sendable {
        var name: String
        /// The path of its socket.
        var socket: String
        /// Timeout of a call to the plugin.
        var timeout: Duration
    }

    /// A failed KMS plugin call, worded as by Go's gRPC, since messages show it.
    struct Failure: Error, CustomStringConvertible {
        var description: String

        init(_ status: GRPCStatus) {
            self.description = "rpc error: code = \(status.code.name) desc = \(status.message)"
        }
    }

    private static let pause = Duration.milliseconds(50)

    let settings: Settings
    private let http: HTTPClient
    private let client: GRPCClient
    /// Real time, whatever the server's clock: retries share one deadline with calls, which the transport times out.
    private let clock = SystemWallClock()

    init(_ settings: Settings, logger: Logger) throws {
        self.settings = settings
        self.http = try HTTPClient(endpoint: .unix(path: settings.socket), logger: logger)
        self.client = GRPCClient(http: self.http)
    }

    func status() async throws -> KMSV2.StatusResponse {
        try await self.call(KMSV2.KeyManagementService.status, KMSV2.StatusRequest())
    }

    func encrypt(_ plain: [UInt8], uid: String) async throws -> KMSV2.EncryptResponse {
        let request = KMSV2.EncryptRequest {
            $0.plaintext = plain
            $0.uid = uid
        }
        return try await self.call(KMSV2.KeyManagementService.encrypt, request)
    }

    func decrypt(_ source: EnvelopeSource, uid: String) async throws -> [UInt8] {
        let request = KMSV2.DecryptRequest {
            $0.ciphertext = source.encrypted
            $0.uid = uid
            $0.keyId = source.keyID
            $0.annotations = source.annotations
        }
        return try await self.call(KMSV2.KeyManagementService.decrypt, request).plaintext
    }

    func shutdown() async { await self.http.shutdown() }

    /// Calls the plugin. If it is not up yet or is restarting, the call is retried until the timeout.
    private func call<Request, Response>(
        _ method: RPCMethod<Request, Response>,
        _ request: Request
    ) async throws -> Response {
        let deadline = self.clock.steady() + self.settings.timeout
        while true {
            do {
                return try await self.client.call(method, request, timeout: deadline - self.clock.steady())
            } catch let status as GRPCStatus where status.wasNotSent {
                guard self.clock.steady() + Self.pause < deadline else {
                    let cause = "connection error: desc = \"transport: Error while dialing: \(status.message)\""
                    throw Failure(GRPCStatus(.deadlineExceeded, "latest balancer error: \(cause)"))
                }
                try await self.clock.sleep(for: Self.pause)
            } catch let status as GRPCStatus where status.code == .deadlineExceeded {
                throw Failure(GRPCStatus(.deadlineExceeded, "context deadline exceeded"))
            } catch let status as GRPCStatus {
                throw Failure(status)
            }
        }
    }
}
