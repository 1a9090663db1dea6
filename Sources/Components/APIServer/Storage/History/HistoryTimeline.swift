internal import Core

/// The journal's segments in the order of their revisions, and the part of them that is retained. It does no I/O.
struct HistoryTimeline: Sendable {
    /// A segment in the store, or one that this server has yet to write.
    struct Part: Sendable {
        var summary: JournalSegment.Summary
        var key: [UInt8] = []
        var unwritten: JournalSegment?
        /// The size of the segment itself.
        var storedBytes: Int64 = 0
    }

    /// The retained parts, of which there is at least one. The history begins where the first one ends.
    private(set) var parts: [Part]
    /// The parts before those, which can be deleted.
    private(set) var expired: [Part]
    /// The revision before which nothing is retained, because the encryption keys have changed.
    let beginning: Int64
    private let archive: VersionArchive.Extent?
    private let retention: HistoryRetention

    /// - Parameter present: the store's current revision and the current time, which become the last part.
    init(
        _ parts: [Part],
        from beginning: Int64,
        archive: VersionArchive.Extent?,
        present: JournalSegment.Point,
        retention: HistoryRetention
    ) {
        let last = JournalSegment(at: present)
        let sorted =
            parts.filter { $0.summary.last.revision <= present.revision }
            .sorted { $0.summary.last.revision < $1.summary.last.revision }
            + [Part(summary: last.summary, unwritten: last)]
        let archived = archive?.revisions ?? 0..<0
        var journalBytes: Int64 = 0
        let start = sorted.indices.reversed().first { index in
            let point = sorted[index].summary.last
            let isFirst = index > 0 && sorted[index - 1].summary.last.revision < max(beginning, archived.lowerBound)
            if point.revision <= archived.upperBound { journalBytes += sorted[index].storedBytes }
            return isFirst || journalBytes > retention.archiveBytesMax
                || present.time - point.time >= retention.duration
        }
        self.parts = Array(sorted[(start ?? 0)...])
        self.expired = Array(sorted[..<(start ?? 0)])
        self.beginning = beginning
        self.archive = archive
        self.retention = retention
    }

    /// The earliest state that can be read.
    var oldest: JournalSegment.Point { self.parts[0].summary.last }
    var newest: JournalSegment.Point { self.parts[self.parts.count - 1].summary.last }

    /// The revisions of which only the archive has versions. From their end on, the store itself has all.
    var archived: Range<Int64> {
        self.oldest.revision..<max(self.oldest.revision, self.archive?.revisions.upperBound ?? 0)
    }

    /// The approximate size of the retained versions.
    var bytes: Int64 { self.completeParts.reduce(self.archivedBytes) { $0.plus($1.summary.bytes) } }

    /// The earliest revision from which the store can keep all versions within the limit of size.
    var affordableRevision: Int64 {
        var bytes = min(self.archivedBytes, self.retention.bytesMax / 2)
        let part = self.completeParts.reversed().first { part in
            bytes = bytes.plus(part.summary.bytes)
            return bytes > self.retention.bytesMax
        }
        return part?.summary.last.revision ?? self.archived.upperBound
    }

    private var completeParts: ArraySlice<Part> {
        let end = self.archived.upperBound
        return self.parts.drop { $0.summary.last.revision <= end }
    }

    /// The size of the archive, and of the journal of its revisions.
    private var archivedBytes: Int64 {
        guard let archive, !self.archived.isEmpty else { return 0 }
        return self.parts.dropFirst().dropLast(self.completeParts.count).reduce(archive.bytes) {
            $0.plus($1.storedBytes)
        }
    }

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
