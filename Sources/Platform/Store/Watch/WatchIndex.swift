internal import Core
internal import MVCC

/// An index of watchers by key range. Finds those for a key without scanning the others.
///
/// Watchers of the same range form a group. Single-key groups are looked up by key. The others are sorted by their
/// start, and each records the farthest end among itself and its predecessors. A search goes backwards from the last
/// group that starts at or before the key, and stops when no earlier range reaches the key.
struct WatchIndex {
    private struct Group {
        let range: KeyRange
        /// The watcher IDs in ascending order, which is the order of delivery.
        var watchers: [UInt64]
        /// The farthest end of this group's range and of all before it.
        var reach: KeyRange.End
    }

    private var singles: [[UInt8]: [UInt64]] = [:]
    private var groups: [Group] = []

    /// Adds a watcher of a range.
    mutating func insert(_ watcher: UInt64, _ range: KeyRange) {
        if case .single = range.end {
            Self.insert(watcher, into: &self.singles[range.start, default: []])
            return
        }
        let place = self.place(of: range)
        if place == self.groups.count || self.groups[place].range != range {
            self.groups.insert(Group(range: range, watchers: [], reach: range.end), at: place)
            self.renewReach(from: place)
        }
        Self.insert(watcher, into: &self.groups[place].watchers)
    }

    /// Removes a watcher of a range.
    mutating func remove(_ watcher: UInt64, _ range: KeyRange) {
        if case .single = range.end {
            self.singles[range.start]?.removeAll { $0 == watcher }
            if self.singles[range.start]?.isEmpty == true { self.singles[range.start] = nil }
            return
        }
        let place = self.place(of: range)
        guard place < self.groups.count, self.groups[place].range == range else { return }
        self.groups[place].watchers.removeAll { $0 == watcher }
        guard self.groups[place].watchers.isEmpty else { return }
        self.groups.remove(at: place)
        self.renewReach(from: place)
    }

    /// Calls `body` for each range that contains the key, with the range's watchers.
    func visit(_ key: [UInt8], _ body: (KeyRange, [UInt64]) -> Void) {
        if let watchers = self.singles[key] { body(KeyRange(key: key), watchers) }
        var place = self.groups.partitionPoint { !key.lexicographicallyPrecedes($0.range.start) }
        while place > 0 {
            place -= 1
            if case .before(let end) = self.groups[place].reach, !key.lexicographicallyPrecedes(end) { return }
            let group = self.groups[place]
            if group.range.contains(key) { body(group.range, group.watchers) }
        }
    }

    // MARK: Parts

    private static func insert(_ watcher: UInt64, into watchers: inout [UInt64]) {
        // IDs are assigned in ascending order, so the new one nearly always goes last.
        let place = watchers.lastIndex { $0 < watcher }.map { $0 + 1 } ?? 0
        watchers.insert(watcher, at: place)
    }

    private mutating func renewReach(from place: Int) {
        for index in place..<max(place, self.groups.count) {
            let own = self.groups[index].range.end
            let reach = index == 0 ? own : Self.farther(self.groups[index - 1].reach, own)
            self.groups[index].reach = reach
        }
    }

    /// The position, or insertion point, of a multi-key range.
    private func place(of range: KeyRange) -> Int {
        self.groups.partitionPoint { Self.precedes($0.range, range) }
    }

    private static func precedes(_ left: KeyRange, _ right: KeyRange) -> Bool {
        if left.start != right.start { return left.start.lexicographicallyPrecedes(right.start) }
        return left.end != right.end && Self.farther(left.end, right.end) == right.end
    }

    private static func farther(_ left: KeyRange.End, _ right: KeyRange.End) -> KeyRange.End {
        switch (left, right) {
        case (.before(let one), .before(let other)): one.lexicographicallyPrecedes(other) ? right : left
        case (.unbounded, _), (_, .single): left
        case (.single, _), (_, .unbounded): right
        }
    }
}
