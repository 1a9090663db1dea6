internal import NIOCore

/// The unsent data of a server connection after a flush. Reports it to the registry, and drives the timeout within
/// which the peer must read. If the peer keeps reading there is no backlog, and this costs one comparison. Confined to
/// the connection's event loop.
final class ConnectionBacklog {
    private let connections: ConnectionRegistry
    private let id: ObjectIdentifier
    private let eventLoop: any EventLoop
    private let tick: TimeAmount
    private let didTick: () -> Void
    private var bytes = 0
    private var timer: Scheduled<Void>?

    /// - Parameter didTick: called again and again while there is a backlog.
    init(_ channel: any Channel, _ server: ServerConnectionContext, didTick: @escaping () -> Void) {
        self.connections = server.connections
        self.id = ObjectIdentifier(channel)
        self.eventLoop = channel.eventLoop
        self.tick = StallTimeout.tick(for: server.limits.stallTimeout)
        self.didTick = didTick
    }

    /// Records the number of unsent bytes.
    /// - Parameter hasSent: whether any bytes were sent since the last update.
    func update(_ bytes: Int, hasSent: Bool) {
        guard bytes != self.bytes || hasSent && bytes > 0 else { return }
        self.bytes = bytes
        self.connections.update(unsentBytes: bytes, on: self.id, hasSent: hasSent)
        self.schedule()
    }

    /// Must be called when the connection is gone.
    func stop() {
        self.timer?.cancel()
        self.timer = nil
        self.bytes = 0
    }

    private func schedule() {
        guard self.bytes > 0, self.timer == nil else { return }
        self.timer = self.eventLoop.assumeIsolated().scheduleTask(in: self.tick) {
            self.timer = nil
            self.didTick()
            self.schedule()
        }
    }
}
