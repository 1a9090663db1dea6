internal import Core

/// A union of key ranges, for testing whether it contains every key of another range.
struct RangeCover: Hashable, Sendable {
    /// A half-open key interval. A nil `end` means that it is unbounded.
    private struct Stretch: Hashable {
        var start: [UInt8]
        var end: [UInt8]?

        init(_ range: KeyRange) {
            self.start = range.start
            self.end =
                switch range.end {
                case .single: range.start + [0]
                case .before(let end): end
                case .unbounded: nil
                }
        }
    }

    /// The intervals, sorted; no two overlap or touch.
    private var stretches: [Stretch] = []

    init(_ ranges: [KeyRange]) {
        let sorted = ranges.filter { !$0.isEmpty }.map { Stretch($0) }
            .sorted { $0.start.lexicographicallyPrecedes($1.start) }
        for stretch in sorted {
            guard let last = self.stretches.last, Self.reaches(last.end, stretch.start) else {
                self.stretches.append(stretch)
                continue
            }
            // This interval overlaps or touches the previous one, so the two are merged.
            if let end = last.end, stretch.end == nil || !Self.reaches(end, stretch.end ?? []) {
                self.stretches[self.stretches.count - 1].end = stretch.end
            }
        }
    }

    /// True if every key of the range is covered. An empty range is covered if its start is.
    func covers(_ range: KeyRange) -> Bool {
        let wanted = Stretch(range)
        // Find the last interval that starts at or before the range's start.
        let place = self.stretches.partitionPoint { !wanted.start.lexicographicallyPrecedes($0.start) }
        guard place > 0 else { return false }
        let candidate = self.stretches[place - 1]
        guard let end = candidate.end else { return true }
        guard let wantedEnd = wanted.end, wanted.start.lexicographicallyPrecedes(end) else { return false }
        return Self.reaches(end, wantedEnd)
    }

    /// True if an interval that ends at `end` reaches up to `key`.
    private static func reaches(_ end: [UInt8]?, _ key: [UInt8]) -> Bool {
        end.map { !$0.lexicographicallyPrecedes(key) } ?? true
    }
}
