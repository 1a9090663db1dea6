/// The capacity and available amount of each node resource that may run out.
struct NodeUsage: Hashable, Sendable {
    struct Reading: Hashable, Sendable {
        /// Free units: bytes, inodes or processes.
        var available: Int64
        /// All units.
        var capacity: Int64
    }

    var readings: [EvictionSignal: Reading] = [:]
}
