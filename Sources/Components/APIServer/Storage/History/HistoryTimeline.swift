internal import Core

/// The journal's segments in the order of their revisions, and the part of them that is retained. It does no I/O.
struct HistoryTimeline: Sendable {
    /// A segment in the store, or one that this server has yet to write.
    struct Part: Sendable {
        var summary: JournalSegment.Summary
        var key: [UInt8] = []
        var unwritten: JournalSegment?
    }

    /// The retained parts, of which there is at least one. The history begins where the first one ends.
    private(set) var parts: [Part]
    /// The parts before those, which can be deleted.
    private(set) var expired: [Part]

    /// - Parameters:
    ///   - beginning: the revision before which nothing is retained.
    ///   - present: the store's current revision and the current time, which become the last part.
    init(_ parts: [Part], from beginning: Int64, present: JournalSegment.Point, retention: HistoryRetention) {
        let last = JournalSegment(at: present)
        let sorted =
            parts.filter { $0.summary.last.revision <= present.revision }
            .sorted { $0.summary.last.revision < $1.summary.last.revision }
            + [Part(summary: last.summary, unwritten: last)]
        var bytes: Int64 = 0
        let start = sorted.indices.reversed().first { index in
            let summary = sorted[index].summary
            let isFirst = index > 0 && sorted[index - 1].summary.last.revision < beginning
            let age = present.time - summary.last.time
            bytes = bytes.plus(summary.bytes)
            return isFirst || bytes > retention.bytesMax || age >= retention.duration
        }
        self.parts = Array(sorted[(start ?? 0)...])
        self.expired = Array(sorted[..<(start ?? 0)])
    }

    /// The earliest state that can be read.
    var oldest: JournalSegment.Point { self.parts[0].summary.last }
    var newest: JournalSegment.Point { self.parts[self.parts.count - 1].summary.last }

    /// The approximate size of the retained versions.
    var bytes: Int64 { self.parts.dropFirst().reduce(0) { $0.plus($1.summary.bytes) } }

    /// Lets the history begin at a later part, because somebody else has compacted the store.
    mutating func begin(at index: Int) {
        self.expired += self.parts[..<index]
        self.parts.removeFirst(index)
    }

    /// The last point that the summaries alone place at or before a time; nil if the history begins later.
    func point(at time: Instant) -> JournalSegment.Point? {
        self.parts.last { $0.summary.last.time <= time }?.summary.last
    }
}
