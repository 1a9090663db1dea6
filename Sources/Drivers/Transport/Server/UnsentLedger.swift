/// Accounts for the unsent bytes of a server's connections and decides which to drop, so that memory stays bounded with
/// slow readers. Time is a tick count.
///
/// Nobody is dropped who takes something now and then: a slow reader makes its own handlers wait, and no others.
struct UnsentLedger {
    typealias ID = ObjectIdentifier

    /// The limits on unsent bytes.
    struct Limits {
        var connectionBytesMax: Int
        /// Of all connections together.
        var bytesMax: Int
    }

    private struct Account {
        var bytes = 0
        /// The update count at which the peer last read, or first had data pending.
        var takenAt: UInt64
        /// For how many ticks it has taken nothing while there was too much.
        var idleTicks = 0
    }

    private let limits: Limits
    private var accounts: [ID: Account] = [:]
    private var updates: UInt64 = 0
    private(set) var bytes = 0

    init(limits: Limits) {
        self.limits = limits
    }

    /// A connection holds so many bytes now.
    /// - Parameter hasSent: whether its peer has taken others since the last time.
    /// - Returns: whether there is too much: then `tick` is to be called until it says that there is not.
    @discardableResult
    mutating func update(_ id: ID, bytes: Int, hasSent: Bool) -> Bool {
        self.updates += 1
        var account = self.accounts[id] ?? Account(takenAt: self.updates)
        self.bytes += bytes - account.bytes
        account.bytes = bytes
        if hasSent { (account.takenAt, account.idleTicks) = (self.updates, 0) }
        self.accounts[id] = bytes == 0 ? nil : account
        return bytes > self.limits.connectionBytesMax || self.bytes > self.limits.bytesMax
    }

    /// Counts a tick.
    /// - Returns: the connections to drop, those first whose peers have taken nothing for longest, which are forgotten,
    ///   and whether there is still too much.
    mutating func tick() -> (dropped: [ID], isTooMuch: Bool) {
        var (dropped, isTooMuch, left) = ([ID](), false, self.bytes)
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
