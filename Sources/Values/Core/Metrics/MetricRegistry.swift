internal import Synchronization

/// The metrics of one page, such as a component's `/metrics`. Components that share a process each have their own.
///
/// Declaring a name again returns the existing family, so a part that restarts goes on counting. State: `Mutex`.
package final class MetricRegistry: Sendable {
    /// Adds families to a page during a scrape.
    package typealias Collector = @Sendable (inout MetricsWriter) -> Void

    private struct Entry {
        var metric: (any Sendable)?
        var collector: Collector
    }

    private let entries = Mutex<[String: Entry]>([:])

    package init() {}

    /// Declares a counter with the given label names.
    package func counter(_ name: String, help: String, labels: [String] = []) -> Metric<Int> {
        self.declare(name, labels: labels, initial: 0) { $0.add(name, .counter, help, $1.samples) }
    }

    /// Declares a gauge with the given label names.
    package func gauge(_ name: String, help: String, labels: [String] = []) -> Metric<Int> {
        self.declare(name, labels: labels, initial: 0) { $0.add(name, .gauge, help, $1.samples) }
    }

    /// Declares a histogram with the given label names and upper bounds of its buckets.
    package func histogram(_ name: String, help: String, labels: [String] = [], bounds: [Double]) -> Metric<Histogram> {
        self.declare(name, labels: labels, initial: Histogram(bounds: bounds)) { $0.add(name, help, $1.samples) }
    }

    /// Has `collector` called at every scrape, for values that are kept elsewhere. It replaces the former collector of
    /// that name; nil only removes that one.
    package func collect(_ name: String, _ collector: Collector?) {
        self.entries.withLock { $0[name] = collector.map { Entry(metric: nil, collector: $0) } }
    }

    /// Adds all metrics to a page, in the order of their names.
    package func write(to writer: inout MetricsWriter) {
        for (_, entry) in self.entries.withLock({ $0 }).sorted(by: { $0.key < $1.key }) { entry.collector(&writer) }
    }

    private func declare<Value>(
        _ name: String,
        labels: [String],
        initial: Value,
        write: @escaping @Sendable (inout MetricsWriter, Metric<Value>) -> Void
    ) -> Metric<Value> {
        self.entries.withLock { entries in
            if let known = entries[name]?.metric as? Metric<Value> { return known }
            let metric = Metric(labelNames: labels, initial: initial)
            entries[name] = Entry(metric: metric) { write(&$0, metric) }
            return metric
        }
    }
}
