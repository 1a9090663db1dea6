internal import Core
internal import MVCC

/// Values in the order of their keys. They lie in blocks, so that a change moves only its neighbours.
struct SortedValues: Sendable {
    private typealias Place = (block: Int, offset: Int)

    private static let blockMax = 512

    /// The blocks in key order. No block is empty.
    private var blocks: [[StoredValue]] = []

    /// The lower bound of a key: the position of the first value not before it.
    private func place(of key: [UInt8]) -> Place {
        let block = self.blocks.partitionPoint { $0.last?.key.lexicographicallyPrecedes(key) ?? true }
        guard block < self.blocks.count else { return (block, 0) }
        return (block, self.blocks[block].partitionPoint { $0.key.lexicographicallyPrecedes(key) })
    }

    private func holds(_ key: [UInt8], at place: Place) -> Bool {
        place.block < self.blocks.count && self.blocks[place.block][place.offset].key == key
    }

    /// Puts a value in the place of the one with the same key.
    mutating func set(_ value: StoredValue) {
        var place = self.place(of: value.key)
        if self.holds(value.key, at: place) {
            self.blocks[place.block][place.offset] = value
            return
        }
        if place.block == self.blocks.count {
            guard let last = self.blocks.last else {
                self.blocks = [[value]]
                return
            }
            place = (self.blocks.count - 1, last.count)
        }
        self.blocks[place.block].insert(value, at: place.offset)
        let count = self.blocks[place.block].count
        guard count > Self.blockMax else { return }
        let upper = Array(self.blocks[place.block][(count / 2)...])
        self.blocks[place.block].removeLast(upper.count)
        self.blocks.insert(upper, at: place.block + 1)
    }

    mutating func remove(_ key: [UInt8]) {
        let place = self.place(of: key)
        guard self.holds(key, at: place) else { return }
        self.blocks[place.block].remove(at: place.offset)
        if self.blocks[place.block].isEmpty { self.blocks.remove(at: place.block) }
    }

    func contains(_ key: [UInt8]) -> Bool { self.holds(key, at: self.place(of: key)) }

    /// The first values in a range that are wanted, `limit` at most (0: all).
    func values(in range: KeyRange, limit: Int, where isWanted: (StoredValue) -> Bool) -> [StoredValue] {
        var found: [StoredValue] = []
        let first = self.place(of: range.start)
        for block in first.block..<self.blocks.count {
            for value in self.blocks[block][(block == first.block ? first.offset : 0)...] {
                guard range.contains(value.key) else { return found }
                if isWanted(value) { found.append(value) }
                if limit > 0, found.count == limit { return found }
            }
        }
        return found
    }

    /// The number of values in a range.
    func count(in range: KeyRange) -> Int {
        let first = self.place(of: range.start)
        let end: Place
        switch range.end {
        case .single: return self.holds(range.start, at: first) ? 1 : 0
        case .before(let key): end = self.place(of: key)
        case .unbounded: end = (self.blocks.count, 0)
        }
        guard first < end else { return 0 }
        return self.blocks[first.block..<end.block].reduce(end.offset - first.offset) { $0 + $1.count }
    }
}
