internal import Core

/// The last two points of a node or a container, between which its rate is taken. The rules are metrics-server's.
struct UsageTrack: Hashable, Sendable {
    /// The ages at which a container is measured from its start: it did not exist at the last reading, but its first
    /// seconds alone would say little.
    private static let youth = Duration.seconds(10)..<UsageRounds.interval

    private let last: UsagePoint
    private let previous: UsagePoint?

    /// - Parameter known: the previous track of the node, or of a container of this name.
    init(_ point: UsagePoint, after known: UsageTrack?) {
        self.last = point
        if Self.youth.contains(point.time - point.start) {
            self.previous = UsagePoint(start: point.start, time: point.start)
        } else if let known, point.start < known.last.time {
            // The same reading may come twice from a kubelet that measures now and then.
            let candidate = known.last.time < point.time ? known.last : known.previous
            self.previous = candidate.flatMap { $0.time < point.time ? $0 : nil }
        } else {
            self.previous = nil
        }
    }

    /// True if there are two samples to form a window.
    var hasWindow: Bool { self.previous != nil }

    /// The usage; nil while there is only one sample, or after the counter was reset.
    var usage: Usage? {
        guard let previous = self.previous, self.last.start >= previous.start,
            self.last.processorNanoseconds >= previous.processorNanoseconds
        else { return nil }
        let window = self.last.time - previous.time
        let used = Double(self.last.processorNanoseconds - previous.processorNanoseconds)
        return Usage(
            time: self.last.time,
            window: window,
            processorNanos: Int64(exactly: (used / (Double(window.nanoseconds) / 1e9)).rounded(.down)) ?? .max,
            workingSetBytes: Int64(clamping: self.last.workingSetBytes)
        )
    }
}
