internal import Core
internal import Identity
internal import Synchronization

/// A file with a bearer token that others renew, as kubelets do with those of pods. State: `Mutex`.
final class TokenFile: Sendable {
    private struct State {
        var token: String
        var readAt: Instant
    }

    private let path: String
    private let interval: Duration
    private let clock: any WallClock
    private let state: Mutex<State>

    /// - Parameters:
    ///   - token: what the file has just said.
    ///   - interval: how long that counts.
    init(path: String, token: String, interval: Duration = .seconds(10), clock: any WallClock = SystemWallClock()) {
        self.path = path
        self.interval = interval
        self.clock = clock
        self.state = Mutex(State(token: token, readAt: clock.steady()))
    }

    /// The token as it is now; the last one while the file cannot be read.
    var token: String {
        self.state.withLock { state in
            let now = self.clock.steady()
            if now - state.readAt >= self.interval {
                state = State(token: (try? Kubeconfig.token(path: self.path)) ?? state.token, readAt: now)
            }
            return state.token
        }
    }
}
