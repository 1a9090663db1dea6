/// Logical CPUs, written as the kernel writes them: `0-3,8`.
package struct CPUSet: Hashable, Sendable, CustomStringConvertible {
    package var ids: Set<Int>

    package init(_ ids: some Sequence<Int> = []) { self.ids = Set(ids) }

    /// Parses a CPU list; returns nil if it is malformed.
    package init?(_ text: String) {
        self.ids = []
        let trimmed = text.filter { !$0.isWhitespace }
        guard !trimmed.isEmpty else { return }
        for item in trimmed.split(separator: ",", omittingEmptySubsequences: false) {
            let ends = item.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
            guard ends.count <= 2, let first = ends.first ?? nil, let last = ends.last ?? nil, first >= 0,
                last >= first, last < Self.idMax
            else { return nil }
            self.ids.formUnion(first...last)
        }
    }

    /// An upper bound for CPU IDs, higher than any kernel supports.
    private static let idMax = 65_536

    package var isEmpty: Bool { self.ids.isEmpty }
    package var count: Int { self.ids.count }
    package func union(_ other: CPUSet) -> CPUSet { CPUSet(self.ids.union(other.ids)) }
    package func subtracting(_ other: CPUSet) -> CPUSet { CPUSet(self.ids.subtracting(other.ids)) }
    package func intersection(_ other: CPUSet) -> CPUSet { CPUSet(self.ids.intersection(other.ids)) }
    package func isSubset(of other: CPUSet) -> Bool { self.ids.isSubset(of: other.ids) }

    package var description: String {
        var ranges: [(first: Int, last: Int)] = []
        for id in self.ids.sorted() {
            if let last = ranges.last, last.last + 1 == id {
                ranges[ranges.count - 1].last = id
            } else {
                ranges.append((id, id))
            }
        }
        return ranges.map { $0.first == $0.last ? "\($0.first)" : "\($0.first)-\($0.last)" }.joined(separator: ",")
    }
}
