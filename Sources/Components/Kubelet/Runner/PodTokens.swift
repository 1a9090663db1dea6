internal import Core
internal import KubernetesAPI
internal import Synchronization

/// The service account tokens of one pod. Each is cached until it is due for renewal or the clock is stepped.
final class PodTokens: Sendable {
    private struct Known {
        var token: PayloadBuilder.Token
        /// The wall clock's lead over the steady clock when the token was issued.
        var lead: Duration
    }

    private let tokens = Mutex<[CoreV1.ServiceAccountTokenProjection: Known]>([:])

    func token(
        for pod: CoreV1.Pod,
        _ projection: CoreV1.ServiceAccountTokenProjection,
        _ tools: PodTools
    ) async throws -> PayloadBuilder.Token {
        try await self.token(projection, tools.context.clockWatcher) {
            try await tools.cluster.token(for: pod, projection)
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
        let new = try await ask()
        let token = PayloadBuilder.Token(
            text: new.text,
            refreshAt: clock.steady() + new.renewAfter,
            expiration: new.expiration
        )
        self.tokens.withLock { $0[projection] = Known(token: token, lead: clock.lead) }
        return token
    }
}
