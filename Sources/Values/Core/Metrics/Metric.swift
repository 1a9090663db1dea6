internal import Synchronization

/// A metric family that any thread may update: a `Metric<Int>` is a counter or a gauge. `MetricRegistry` makes it.
///
/// A series is named by its label values, in the order of the family's label names. They must come from a bounded set,
/// never from a client. Nothing is formatted before a scrape. State: `Mutex`.
package final class Metric<Value: Sendable>: Sendable {
    /// The number of series from which no further ones are added.
    package static var seriesMax: Int { 65_536 }

    private let labelNames: [String]
    private let initial: Value
    private let series: Mutex<[[String]: Value]>

    /// A family without labels has its only series from the start, so that its first increase shows in a rate.
    init(labelNames: [String], initial: Value) {
        self.labelNames = labelNames
        self.initial = initial
        self.series = Mutex(labelNames.isEmpty ? [[]: initial] : [:])
    }

    /// Removes the series for whose label values and value `isGone` returns true.
    package func removeAll(where isGone: ([String], Value) -> Bool) {
        self.series.withLock { series in series = series.filter { !isGone($0.key, $0.value) } }
    }

    /// The series with their formatted labels.
    var samples: [(labels: String, Value)] {
        self.series.withLock { $0 }.map { values, value in
            (zip(self.labelNames, values).map { MetricsWriter.label($0, $1) }.joined(separator: ","), value)
        }
    }

    private func update(_ labels: [String], _ change: (inout Value) -> Void) {
        precondition(labels.count == self.labelNames.count, "a series has one value for each label")
        self.series.withLock { series in
            guard series.count < Self.seriesMax || series[labels] != nil else { return }
            change(&series[labels, default: self.initial])
        }
    }
}

extension Metric where Value == Int {
    /// Adds to a counter or a gauge.
    package func add(_ amount: Int = 1, to labels: [String] = []) { self.update(labels) { $0 &+= amount } }

    /// Sets a gauge.
    package func set(_ value: Int, for labels: [String] = []) { self.update(labels) { $0 = value } }
}

extension Metric where Value == Histogram {
    /// Records a value.
    package func record(_ value: Double, for labels: [String] = []) { self.update(labels) { $0.record(value) } }

    /// Records a duration in seconds.
    package func record(_ duration: Duration, for labels: [String] = []) {
        self.update(labels) { $0.record(duration) }
    }

    /// Runs `body`, and records how long it took to return or to throw.
    package func time<Result, Failure: Error>(
        for labels: [String] = [],
        _ body: () async throws(Failure) -> Result
    ) async throws(Failure) -> Result {
        let start = ContinuousClock.now
        defer { self.record(ContinuousClock.now - start, for: labels) }
        return try await body()
    }
}
