internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Synchronization

/// The service account tokens of one pod. Each is cached until it is due for renewal or the clock is stepped. If
/// the renewal fails, it is used for as long as it is valid.
final class PodTokens: Sendable {
    private struct Known {
        var token: PayloadBuilder.Token
        /// The wall clock's lead over the steady clock when the token was issued.
        var lead: Duration
    }

    /// The time after which a failed renewal is repeated.
    private static let retryDelay = Duration.seconds(20)

    private let tokens = Mutex<[CoreV1.ServiceAccountTokenProjection: Known]>([:])

    func token(
        for pod: CoreV1.Pod,
        _ projection: CoreV1.ServiceAccountTokenProjection,
        _ tools: PodTools
    ) async throws -> PayloadBuilder.Token {
        try await self.token(projection, tools.context.clockWatcher) {
            do {
                let token = try await tools.cluster.token(for: pod, projection)
                tools.context.logger.succeeded(to: "renew service account tokens")
                return token
            } catch {
                // The failure of a first request is logged with its pod's volume.
                if self.tokens.withLock({ $0[projection] != nil }) {
                    tools.context.logger.failed(to: "renew service account tokens", cause: error)
                }
                throw error
            }
        }
    }

    /// - Parameter ask: requests a new token.
    func token(
        _ projection: CoreV1.ServiceAccountTokenProjection,
        _ clock: ClockWatcher,
        ask: () async throws -> (text: String, renewAfter: Duration, expiration: MetaV1.Time)
    ) async throws -> PayloadBuilder.Token {
        let known = self.tokens.withLock { $0[projection] }
        if let known, known.token.refreshAt > clock.steady(), !clock.wasSet(since: known.lead) {
            return known.token
        }
        let new: (text: String, renewAfter: Duration, expiration: MetaV1.Time)
        do {
            new = try await ask()
        } catch {
            guard var token = known?.token else { throw OperationError("failed to fetch token: \(error)") }
            guard token.expiration.instant > clock.clock.now() else {
                throw OperationError("token expired and refresh failed: \(error)")
            }
            token.refreshAt = clock.steady() + Self.retryDelay
            return token
        }
        let token = PayloadBuilder.Token(
            text: new.text,
            refreshAt: clock.steady() + new.renewAfter,
            expiration: new.expiration
        )
        self.tokens.withLock { $0[projection] = Known(token: token, lead: clock.lead) }
        return token
    }
}
