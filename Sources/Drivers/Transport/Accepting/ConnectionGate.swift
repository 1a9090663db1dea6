internal import Core
internal import Linux
package import Logging
internal import Logs
package import NIOCore
internal import Synchronization

/// The connection limit that all listeners of a process share, as they share its file descriptors.
///
/// Anonymous and authenticated connections have separate quotas, so anonymous clients can only evict each other. A new
/// connection is always admitted, as anonymous, and is safe from such eviction once its client has authenticated.
///
/// State: `Mutex`; channels are closed after it is released.
package final class ConnectionGate: Sendable {
    private struct State {
        var nextID = 0
        var channels: [Int: any Channel] = [:]
        var anonymous = ConnectionQuota()
        var authenticated = ConnectionQuota()
    }

    /// The gate of this process.
    package static let shared = ConnectionGate { DescriptorLimit.current }

    private let descriptorLimit: @Sendable () -> Int
    private let state = Mutex(State())

    /// - Parameter descriptorLimit: asked for each connection, so that a change by prlimit(1) takes effect at once.
    package init(descriptorLimit: @escaping @Sendable () -> Int) {
        self.descriptorLimit = descriptorLimit
    }

    /// The quotas take at most five eighths of the descriptors; the rest is for files and outgoing connections. The
    /// fixed ceilings bound memory.
    static func limits(descriptors: Int) -> (anonymous: ConnectionQuota.Limits, authenticated: ConnectionQuota.Limits) {
        let anonymous = max(min(descriptors / 4, 2048), 2)
        let authenticated = max(min(descriptors / 8 * 3, 32_768), 1)
        return (.init(total: anonymous, perClient: anonymous / 2), .init(total: authenticated, perClient: .max))
    }

    /// Counts an accepted connection as anonymous until it closes or authenticates, and closes others if it needs the
    /// room. Call it on the channel's event loop.
    @discardableResult
    package func admit(_ channel: any Channel, logger: Logger) -> AcceptedConnection {
        // The port is part of the name, so that a flood on one port spares the same address's connections to others.
        let source = channel.remoteAddress?.peerAddress.map { "\($0) on port \(channel.localAddress?.port ?? 0)" }
        return self.admit(channel, from: source ?? "Unix socket", logger: logger)
    }

    /// Counts any channel as a connection from the given source.
    func admit(_ channel: any Channel, from source: String, logger: Logger) -> AcceptedConnection {
        let limits = Self.limits(descriptors: self.descriptorLimit()).anonymous
        let (id, evicted) = self.state.withLock { state in
            state.nextID += 1
            state.channels[state.nextID] = channel
            return (state.nextID, state.anonymous.add(state.nextID, of: source, within: limits))
        }
        channel.closeFuture.whenComplete { _ in self.remove(id) }
        self.close(evicted, logger: logger)
        return AcceptedConnection(gate: self, id: id, source: source, logger: logger)
    }

    /// Moves a connection to the quota of authenticated ones, unless it is there already or has been closed.
    func authenticate(_ id: Int, as client: String, logger: Logger) {
        let limits = Self.limits(descriptors: self.descriptorLimit()).authenticated
        let evicted = self.state.withLock { state in
            state.anonymous.remove(id) ? state.authenticated.add(id, of: client, within: limits) : []
        }
        self.close(evicted, logger: logger)
    }

    private func remove(_ id: Int) {
        self.state.withLock { state in
            state.channels[id] = nil
            state.anonymous.remove(id)
            state.authenticated.remove(id)
        }
    }

    private func close(_ evicted: [(id: Int, client: String)], logger: Logger) {
        guard let client = evicted.first?.client else { return }
        let channels = self.state.withLock { state in evicted.compactMap { state.channels[$0.id] } }
        for channel in channels { channel.eventLoop.execute { channel.abort() } }
        let cause = "too many connections for \(self.descriptorLimit()) descriptors: closing the oldest of \(client)"
        logger.failed(to: "keep all connections", cause: cause, logAfter: .zero)
    }
}
