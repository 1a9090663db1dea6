package import Linux

/// The capacity and available amount of each node resource that may run out.
struct NodeUsage: Hashable, Sendable {
    struct Reading: Hashable, Sendable {
        /// Free units: bytes, inodes or processes.
        var available: Int64
        /// The total number of units.
        var capacity: Int64
    }

    var readings: [EvictionSignal: Reading] = [:]
}

extension EvictionThreshold {
    /// True if the available amount is below the threshold, plus the minimum reclaim if `withReclaim` is set.
    func isMet(by reading: NodeUsage.Reading, withReclaim: Bool = false) -> Bool {
        var limit = self.value.units(of: reading.capacity)
        if withReclaim { limit += self.minReclaim?.units(of: reading.capacity) ?? 0 }
        return reading.available < limit
    }

    /// True if this is a threshold of disk space or inodes, and it would be met on a file system of this usage.
    package func isMet(on disk: FileSystemUsage) -> Bool {
        let available = self.signal.isBytes ? disk.availableBytes : disk.inodesFree
        let capacity = self.signal.isBytes ? disk.capacityBytes : disk.inodes
        let reading = NodeUsage.Reading(available: Int64(clamping: available), capacity: Int64(clamping: capacity))
        return self.signal.pressure == .disk && capacity > 0 && self.isMet(by: reading)
    }
}
