internal import Logging
internal import Synchronization

/// A connection's place in the `ConnectionGate`. State: one atomic flag.
package final class AcceptedConnection: Sendable {
    /// The peer's address and the port that it connected to.
    let source: String
    private let gate: ConnectionGate
    private let id: Int
    private let logger: Logger
    private let isAuthenticated = Atomic(false)

    init(gate: ConnectionGate, id: Int, source: String, logger: Logger) {
        self.gate = gate
        self.id = id
        self.source = source
        self.logger = logger
    }

    /// Protects the connection from being closed to make room for anonymous ones. Only the first call counts, and later
    /// ones are cheap enough for every request.
    /// - Parameter user: the name under which the client's connections are counted; nil for its source address.
    package func didAuthenticate(as user: String? = nil) {
        guard !self.isAuthenticated.exchange(true, ordering: .relaxed) else { return }
        self.gate.authenticate(self.id, as: user.map { "user \($0)" } ?? self.source, logger: self.logger)
    }
}
