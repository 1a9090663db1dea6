/// A set of completion indexes as jobs write it: `1,3-5,7`. It is kept as ranges, since a job may have very many.
struct IndexSet: Hashable {
    private var ranges = RangeSet<Int>()

    init() {}

    init(_ indexes: some Sequence<Int>) {
        for index in indexes { self.insert(index) }
    }

    /// Reads the text; what is no range, or not below `limit`, is passed over.
    init(_ text: String, limit: Int) {
        var runs: [Range<Int>] = []
        for part in text.split(separator: ",") {
            let ends = part.split(separator: "-").compactMap { Int($0) }
            guard let first = ends.first, let last = ends.last, first >= 0, first <= last, first < limit else {
                continue
            }
            runs.append(first..<min(last, limit - 1) + 1)
        }
        // Inserting the runs one by one takes quadratic time if the text has them in descending order.
        self.ranges = RangeSet(runs)
    }

    var count: Int { self.ranges.ranges.reduce(0) { $0 + $1.count } }

    func contains(_ index: Int) -> Bool { self.ranges.contains(index) }

    mutating func insert(_ index: Int) { self.ranges.insert(contentsOf: index..<index + 1) }

    func union(_ other: IndexSet) -> IndexSet {
        var union = self
        union.ranges.formUnion(other.ranges)
        return union
    }

    func intersection(_ other: IndexSet) -> IndexSet {
        var common = self
        common.ranges.formIntersection(other.ranges)
        return common
    }

    /// The first indexes below `limit` that are not in the set, `count` at most.
    func missing(below limit: Int, atMost count: Int) -> [Int] {
        guard limit > 0, count > 0 else { return [] }
        let free = RangeSet(0..<limit).subtracting(self.ranges)
        return Array(free.ranges.lazy.joined().prefix(count))
    }

    /// The text; runs of more than two are joined by a hyphen.
    var text: String {
        self.ranges.ranges.map { run in
            let last = run.upperBound - 1
            return switch run.count {
            case 1: "\(last)"
            case 2: "\(run.lowerBound),\(last)"
            default: "\(run.lowerBound)-\(last)"
            }
        }.joined(separator: ",")
    }
}
