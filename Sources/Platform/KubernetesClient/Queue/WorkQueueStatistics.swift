/// The `workqueue_` metrics of one `WorkQueue`.
package struct WorkQueueStatistics: Sendable {
    private static let noDurations = Histogram(bounds: Histogram.bounds(from: 1e-8, factor: 10, count: 10))

    var adds = 0
    var retries = 0
    var depth = 0
    var waits = Self.noDurations
    var work = Self.noDurations
    /// The time so far of each key that is being worked on.
    var unfinishedSeconds: [Double] = []

    /// Adds the metrics of a component's queues to a page.
    package static func write(_ queues: [(name: String, statistics: Self)], to writer: inout MetricsWriter) {
        func each<Value>(_ value: (Self) -> Value) -> [(labels: String, Value)] {
            queues.map { (MetricsWriter.label("name", $0.name), value($0.statistics)) }
        }
        writer.add("workqueue_adds_total", .counter, "Keys that were queued.", each { $0.adds })
        writer.add("workqueue_depth", .gauge, "Keys that wait.", each { $0.depth })
        writer.add(
            "workqueue_longest_running_processor_seconds",
            .gauge,
            "Time so far of the oldest work under way.",
            each { $0.unfinishedSeconds.max() ?? 0 }
        )
        writer.add("workqueue_queue_duration_seconds", "Time for which keys waited.", each { $0.waits })
        writer.add("workqueue_retries_total", .counter, "Keys that were queued after a failure.", each { $0.retries })
        writer.add(
            "workqueue_unfinished_work_seconds",
            .gauge,
            "Time so far of all work under way.",
            each { $0.unfinishedSeconds.reduce(0, +) }
        )
        writer.add("workqueue_work_duration_seconds", "Time of the work on a key.", each { $0.work })
    }
}
