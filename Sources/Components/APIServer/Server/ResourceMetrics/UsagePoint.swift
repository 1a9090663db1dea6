internal import Core

/// A usage sample of a node or container at one point in time.
struct UsagePoint: Hashable, Sendable {
    /// The name of a kubelet metric, without the prefix `node_` or `container_`.
    enum Measure: String {
        case processorSeconds = "cpu_usage_seconds_total"
        case workingSetBytes = "memory_working_set_bytes"
        case startSeconds = "start_time_seconds"
    }

    /// The start time, when usage was zero; the distant past if unknown.
    var start = Instant(nanosecondsSinceEpoch: .min)
    /// The timestamp of the CPU time reading.
    var time: Instant
    var processorNanoseconds: UInt64 = 0
    var workingSetBytes: UInt64 = 0

    /// True if both CPU time and memory are nonzero, as they are for anything that runs.
    var isComplete: Bool { self.processorNanoseconds > 0 && self.workingSetBytes > 0 }

    /// Records a sample. A value that is out of range for its measure is ignored.
    mutating func note(_ measure: Measure, _ sample: MetricsSample) {
        switch measure {
        case .processorSeconds:
            guard let nanoseconds = UInt64(exactly: (sample.value * 1e9).rounded(.down)) else { return }
            self.processorNanoseconds = nanoseconds
            if let time = sample.time { self.time = time }
        case .workingSetBytes:
            if let bytes = UInt64(exactly: sample.value.rounded(.down)) { self.workingSetBytes = bytes }
        case .startSeconds:
            guard let nanoseconds = Int64(exactly: (sample.value * 1e9).rounded(.down)) else { return }
            self.start = Instant(nanosecondsSinceEpoch: nanoseconds)
        }
    }
}
