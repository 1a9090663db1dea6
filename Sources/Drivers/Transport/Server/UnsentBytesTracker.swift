/// Accounts for the unsent bytes of a server's connections and decides which to drop, so that memory stays bounded with
/// slow readers. Time is a tick count.
///
/// A peer that reads now and then is never dropped: a slow reader delays only its own handlers.
struct UnsentBytesTracker {
    typealias ID = ObjectIdentifier

    /// The limits on unsent bytes.
    struct Limits {
        var connectionBytesMax: Int
        /// The limit for all connections together.
        var bytesMax: Int
    }

    private struct Account {
        var bytes = 0
        /// The update count at which the peer last read, or first had data pending.
        var takenAt: UInt64
        /// The number of ticks in which the peer read nothing while a limit was exceeded.
        var idleTicks = 0
    }

    private let limits: Limits
    private var accounts: [ID: Account] = [:]
    private var updates: UInt64 = 0
    private(set) var bytes = 0

    init(limits: Limits) {
        self.limits = limits
    }

    /// Records a connection's unsent bytes.
    /// - Parameter hasSent: whether its peer has read any since the last update.
    /// - Returns: whether a limit is exceeded. If so, call `tick` until it reports otherwise.
    @discardableResult
    mutating func update(_ id: ID, bytes: Int, hasSent: Bool) -> Bool {
        self.updates += 1
        var account = self.accounts[id] ?? Account(takenAt: self.updates)
        self.bytes += bytes - account.bytes
        account.bytes = bytes
        if hasSent {
            account.takenAt = self.updates
            account.idleTicks = 0
        }
        self.accounts[id] = bytes == 0 ? nil : account
        return bytes > self.limits.connectionBytesMax || self.bytes > self.limits.bytesMax
    }

    /// Counts a tick.
    /// - Returns: the connections to drop, longest stalled first, which the tracker forgets; and whether a limit is
    ///   still exceeded.
    mutating func tick() -> (dropped: [ID], isTooMuch: Bool) {
        var dropped = [ID]()
        var isTooMuch = false
        var left = self.bytes
        for (id, account) in self.accounts.sorted(by: { $0.value.takenAt < $1.value.takenAt }) {
            guard account.bytes > self.limits.connectionBytesMax || left > self.limits.bytesMax else { continue }
            left -= account.bytes
            if account.idleTicks == StallTimeout.ticks {
                dropped.append(id)
                self.update(id, bytes: 0, hasSent: false)
            } else {
                self.accounts[id]?.idleTicks += 1
                isTooMuch = true
            }
        }
        return (dropped, isTooMuch)
    }
}
