/// A histogram: the number of observed values in each bucket.
package struct Histogram: Sendable {
    /// The upper bounds of the buckets, ascending. Larger values go into one extra bucket.
    package let bounds: [Double]
    package private(set) var counts: [Int]
    package private(set) var sum = 0.0

    package init(bounds: [Double]) {
        self.bounds = bounds
        self.counts = Array(repeating: 0, count: bounds.count + 1)
    }

    /// The default bounds of Prometheus' client libraries, in seconds.
    package static let standardBounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]

    /// Returns exponential bounds. They are multiplied step by step, so that they are rounded as Kubernetes' are.
    package static func bounds(from first: Double, factor: Double, count: Int) -> [Double] {
        Array(sequence(first: first) { $0 * factor }.prefix(count))
    }

    package var count: Int { self.counts.reduce(0, +) }

    package mutating func record(_ value: Double) {
        self.counts[self.bounds.firstIndex { value <= $0 } ?? self.bounds.count] += 1
        self.sum += value
    }

    /// Records a duration in seconds. A negative one, from a clock that was set back, counts as zero.
    package mutating func record(_ duration: Duration) {
        let (seconds, attoseconds) = duration.components
        self.record(max(0, Double(seconds) + Double(attoseconds) / 1e18))
    }
}
