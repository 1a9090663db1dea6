/// The leases that are granted, and the keys attached to them: replicated state, changed only by applying commands.
package struct LeaseTable: Sendable {
    private struct Lease: Sendable {
        var timeToLive: Int64
        var remaining: Int64 = 0
        var keys = LeaseKeys()
    }

    private var leases: [Int64: Lease] = [:]

    /// Creates an empty set of leases.
    package init() {}

    /// The identifiers of all leases, ascending.
    package var ids: [Int64] { self.leases.keys.sorted() }

    /// True if the lease exists.
    package func contains(_ id: Int64) -> Bool { self.leases[id] != nil }

    /// The time to live that was granted, in seconds; nil if there is no such lease.
    package func timeToLive(of id: Int64) -> Int64? { self.leases[id]?.timeToLive }

    /// Returns the remaining TTL in seconds at the last checkpoint; 0 for the full TTL or an unknown lease.
    package func remaining(of id: Int64) -> Int64 { self.leases[id]?.remaining ?? 0 }

    /// The keys attached to a lease, in order.
    package func keys(of id: Int64) -> [[UInt8]] { self.leases[id]?.keys.sorted ?? [] }

    /// Adds a lease.
    package mutating func grant(_ id: Int64, timeToLive: Int64, remaining: Int64 = 0) {
        self.leases[id] = Lease(timeToLive: timeToLive, remaining: remaining)
    }

    /// Sets a lease's remaining TTL; 0 means the full TTL.
    package mutating func setRemaining(_ seconds: Int64, of id: Int64) {
        self.leases[id]?.remaining = seconds
    }

    /// Removes a lease and its list of attached keys.
    package mutating func remove(_ id: Int64) {
        self.leases[id] = nil
    }

    /// Moves a key from the lease `old` to the lease `new`; 0 means no lease.
    package mutating func move(_ key: [UInt8], from old: Int64, to new: Int64) {
        guard old != new else { return }
        if old != 0 { self.leases[old]?.keys.remove(key) }
        if new != 0 { self.leases[new]?.keys.insert(key) }
    }
}
