package import Raft

/// The replicated log on disk: segments of frames, each appended and synced as one group.
///
/// Use it from one thread at a time. After an error it must not be used again, because the disk's state is unknown. The
/// exception is `.full`: the same append may be retried when there is room.
package final class WriteAheadLog {
    /// The segment size and the source of segment salts.
    package struct Settings: Sendable {
        /// The number of bytes preallocated for a new segment.
        package var segmentSize: Int
        /// Draws the salts.
        package var drawSalt: @Sendable () -> UInt64

        /// Creates settings. The segment size is at least 4,096 bytes.
        package init(
            segmentSize: Int = 16 << 20,
            drawSalt: @escaping @Sendable () -> UInt64 = { .random(in: 1 ... .max) }
        ) {
            self.segmentSize = max(segmentSize, 4096)
            self.drawSalt = drawSalt
        }
    }

    private struct Segment {
        var header: SegmentHeader
        var file: any DiskFile
        var size: Int
        /// The offset for the next frame.
        var end: Int
        /// The offset up to which zeros were written ahead of the frames.
        var zeroed = 0
    }

    /// The maximum retained size of the scratch buffer for group commits.
    private static let scratchBytesMax = 8 << 20
    /// The bytes of zeros that are written ahead at a time.
    private static let zeroedBytes = 128 << 10
    private static let zeroPage = [UInt8](repeating: 0, count: 4096)

    private let disk: any Disk
    private let settings: Settings
    /// The older segments. `lastIndex` is the next segment's base, an upper bound of the segment's last entry.
    private var sealed: [(sequence: UInt64, lastIndex: LogIndex)] = []
    private var active: Segment
    private var last: (index: LogIndex, term: Term)
    private var hardState: HardState
    private var waiting: HardState?
    /// A reusable buffer for the next group commit.
    private var scratch: [UInt8] = []

    private init(
        disk: any Disk,
        settings: Settings,
        sealed: [(sequence: UInt64, lastIndex: LogIndex)],
        active: Segment,
        contents: LogContents
    ) {
        self.disk = disk
        self.settings = settings
        self.sealed = sealed
        self.active = active
        self.last = (contents.lastIndex, contents.entries.last?.term ?? contents.base.term)
        self.hardState = contents.hardState
    }

    /// Opens the log in a directory, or starts one there, and reads what it holds.
    ///
    /// The rest of a write that a crash interrupted is cleared away; it was never acknowledged. Any other damage is
    /// refused with `.corrupt`, naming file and offset: entries are never skipped.
    /// - Parameter mayBegin: false if the log is known to exist, so that its absence is damage too.
    package static func open(
        _ disk: any Disk,
        settings: Settings = Settings(),
        mayBegin: Bool = true
    ) throws(StorageError) -> (log: WriteAheadLog, contents: LogContents) {
        let sequences = try Self.sequences(on: disk)
        var contents = LogContents()
        var sealed: [(sequence: UInt64, lastIndex: LogIndex)] = []
        var active: Segment?
        var needsSegment = !mayBegin
        for (position, sequence) in sequences.enumerated() {
            let name = SegmentHeader.name(sequence)
            try Self.checkFollows(sequences.prefix(position), name)
            let file = try disk.open(name)
            let bytes = try file.read(at: 0, count: try file.size())
            let isLast = position == sequences.count - 1
            let scan = try SegmentScan.read(
                bytes,
                name: name,
                isLast: isLast,
                into: &contents,
                isFirst: position == 0
            )
            guard let scan else {
                // An interrupted creation cannot explain this if the segment is known to have been complete.
                guard !needsSegment else { throw .corrupt(name, at: 0, "the segment is empty") }
                try disk.remove(name)
                break
            }
            needsSegment = scan.isContinued
            // Every segment keeps room for its end mark.
            guard scan.isContinued || scan.end + LogFrame.headerSize <= bytes.count else {
                throw .corrupt(name, at: bytes.count, "the file is truncated")
            }
            if let before = active { sealed.append((before.header.sequence, scan.header.base.index)) }
            active = Segment(header: scan.header, file: file, size: bytes.count, end: scan.end)
            if let torn = scan.torn {
                // Recovery knows a torn frame by its sectors of zeros, so the next frame must be written over zeros.
                try file.write(Array(repeating: 0, count: torn.count), at: torn.lowerBound)
                contents.tornBytes = torn.count
            }
            guard isLast else { continue }
            // What was read must be durable from here on. A process killed between write and sync left it in the page
            // cache, and after a failed sync the kernel treats it as written unless it is written again.
            try file.write(Array(bytes[scan.last]), at: scan.last.lowerBound)
            try file.sync()
            try disk.sync()
        }
        guard !needsSegment else {
            let missing = active.map { SegmentHeader.name($0.header.sequence + 1) } ?? "*.wal"
            throw StorageError(.corrupt, "\(missing) is missing")
        }
        let first: Segment
        if let active {
            first = active
        } else {
            let header = SegmentHeader(
                sequence: 1,
                salt: settings.drawSalt(),
                base: contents.base,
                hardState: contents.hardState
            )
            first = try Self.makeSegment(disk, settings: settings, header: header, payload: 0)
        }
        let log = WriteAheadLog(disk: disk, settings: settings, sealed: sealed, active: first, contents: contents)
        return (log, contents)
    }

    /// True if the directory has a segment.
    package static func exists(on disk: any Disk) throws(StorageError) -> Bool {
        try !Self.sequences(on: disk).isEmpty
    }

    static func sequences(on disk: any Disk) throws(StorageError) -> [UInt64] {
        try disk.names().compactMap { SegmentHeader.sequence(ofName: $0) }.sorted()
    }

    /// Throws if a segment is missing between those `before` and the one of that name.
    static func checkFollows(_ before: some Collection<UInt64>, _ name: String) throws(StorageError) {
        guard let last = before.max(), SegmentHeader.name(last + 1) != name else { return }
        throw StorageError(.corrupt, "\(SegmentHeader.name(last + 1)) is missing before \(name)")
    }

    private static func makeSegment(
        _ disk: any Disk,
        settings: Settings,
        header: SegmentHeader,
        payload: Int
    ) throws(StorageError) -> Segment {
        let file = try disk.open(SegmentHeader.name(header.sequence))
        let frame = LogFrame.encode(header.encoded(), salt: 0, offset: 0)
        let size = max(settings.segmentSize, frame.count + Self.room(forPayload: payload))
        do throws(StorageError) {
            // Appends then leave the file's size alone, which their syncs would otherwise have to write too.
            try file.allocate(size)
        } catch {
            // Free the partly allocated space, so that other writers can go on.
            if error.code == .full { try disk.remove(SegmentHeader.name(header.sequence)) }
            throw error
        }
        try file.write(frame, at: 0)
        try file.sync()
        // Syncing a file does not make its name durable (fsync(2)).
        try disk.sync()
        return Segment(header: header, file: file, size: size, end: frame.count)
    }

    /// The bytes that a segment must have left for a frame, which the end mark may follow.
    private static func room(forPayload count: Int) -> Int {
        LogFrame.size(ofPayload: count) + LogFrame.headerSize
    }

    /// Appends a group in one write and makes it durable.
    ///
    /// A hard state alone that need not be durable (`mustSync` false) waits for the next group: frames that are not
    /// synced one by one could be torn in the middle, which would look like damage.
    ///
    /// Returns how long the disk took to sync; nil if there was nothing to write.
    @discardableResult
    package func append(
        hardState: HardState?,
        entries: [LogEntry],
        mustSync: Bool
    ) throws(StorageError) -> Duration? {
        let hardState = hardState ?? self.waiting
        try self.checkOrder(of: entries)
        if let hardState { self.checkInvariants(of: hardState, lastIndex: entries.last?.index ?? self.last.index) }
        guard mustSync || !entries.isEmpty else {
            self.waiting = hardState
            return nil
        }
        guard hardState != nil || !entries.isEmpty else { return nil }
        // Keep the hard state until it is written: the disk may be full.
        self.waiting = hardState
        // Reuse one buffer, unless a group was large: fresh memory costs more than filling it.
        var frame: [UInt8] = []
        swap(&frame, &self.scratch)
        frame.removeAll(keepingCapacity: frame.capacity <= Self.scratchBytesMax)
        frame.append(contentsOf: repeatElement(0, count: LogFrame.headerSize))
        frame.reserveCapacity(LogFrame.headerSize + entries.reduce(48) { $0 + $1.data.count + 22 })
        // One frame holds both, so no crash can keep a commit index without the entries that it covers.
        if let hardState { LogRecord.hardState(hardState).encode(into: &frame) }
        for entry in entries { LogRecord.entry(entry).encode(into: &frame) }
        let payload = frame.count - LogFrame.headerSize
        if self.active.end + Self.room(forPayload: payload) > self.active.size { try self.roll(payload: payload) }
        // This must follow the roll, since the checksum covers the segment's salt and the frame's offset.
        LogFrame.seal(&frame, salt: self.active.header.salt, offset: self.active.end)
        precondition(self.active.end + frame.count < self.active.size, "a frame and the end mark fit into the segment")
        try self.zeroAhead(ofFrame: frame.count)
        try self.active.file.write(frame, at: self.active.end)
        let start = ContinuousClock.now
        try self.active.file.sync()
        let duration = ContinuousClock.now - start
        // The position moves only now, so that an append that found the disk full is repeated at the same offset.
        self.active.end += frame.count
        self.scratch = frame
        self.waiting = nil
        if let hardState { self.hardState = hardState }
        if let entry = entries.last { self.last = (entry.index, entry.term) }
        return duration
    }

    /// Traps unless the entries are contiguous, leave no gap and replace nothing that is committed, which Raft ensures
    /// for any input. Their terms are a leader's word, so one that goes back is an error.
    private func checkOrder(of entries: [LogEntry]) throws(StorageError) {
        guard let first = entries.first else { return }
        let committed = self.hardState.commitIndex
        precondition(first.index <= self.last.index.next, "entry \(first.index) is written after \(self.last.index)")
        precondition(first.index > committed, "entry \(first.index) is replaced, but \(committed) is committed")
        var term = first.index == self.last.index.next ? self.last.term : first.term
        var index = first.index
        for entry in entries {
            precondition(entry.index == index, "entry \(entry.index) is written in the place of \(index)")
            guard entry.term >= term else {
                throw StorageError(.corrupt, "entry \(index) of term \(entry.term) would follow one of term \(term)")
            }
            term = entry.term
            index = index.next
        }
    }

    /// Traps if a hard state goes back behind the one on disk, changes its vote, or commits what the log lacks.
    private func checkInvariants(of next: HardState, lastIndex: LogIndex) {
        let stored = self.hardState
        let committed = next.commitIndex
        precondition(next.term >= stored.term, "term \(next.term) is written after term \(stored.term)")
        let keepsVote = next.term > stored.term || stored.vote == nil || next.vote == stored.vote
        precondition(keepsVote, "the vote of term \(stored.term) is changed")
        precondition(committed >= stored.commitIndex, "commit \(committed) is written after \(stored.commitIndex)")
        precondition(committed <= lastIndex, "commit \(committed) is written to a log that ends at \(lastIndex)")
    }

    /// Overwrites the zeros after the next frame with zeros. The first write to a preallocated block changes the file's
    /// metadata, so its sync has to wait for the journal too. This makes one sync do that for many blocks.
    private func zeroAhead(ofFrame count: Int) throws(StorageError) {
        // Large groups would lose more by writing every block twice.
        guard count <= Self.zeroedBytes / 8, self.active.end + count > self.active.zeroed else { return }
        let page = Self.zeroPage.count
        let start = (self.active.end + count + page - 1) / page * page
        let end = start + Self.zeroedBytes
        guard end <= self.active.size else { return }
        // After one large write the kernel would cache these pages as a unit, and each frame would dirty all of them.
        for offset in stride(from: start, to: end, by: page) { try self.active.file.write(Self.zeroPage, at: offset) }
        self.active.zeroed = end
    }

    /// Removes the sealed segments that hold no entry after `index`.
    package func release(through index: LogIndex) throws(StorageError) {
        let count = self.sealed.prefix { $0.lastIndex <= index }.count
        guard count > 0 else { return }
        // The oldest goes first, since recovery takes a gap between segments for damage.
        for segment in self.sealed.prefix(count) { try self.disk.remove(SegmentHeader.name(segment.sequence)) }
        self.sealed.removeFirst(count)
        try self.disk.sync()
    }

    /// Discards the log and restarts it after a snapshot that covers everything up to `base`.
    ///
    /// A crash midway leaves either the old log, which the state is ahead of, or the new one. Without a new hard state
    /// the last one is kept, because a vote must not be forgotten.
    package func startOver(base: (index: LogIndex, term: Term), hardState: HardState?) throws(StorageError) {
        var hardState = hardState ?? self.waiting ?? self.hardState
        // A snapshot holds only committed entries.
        hardState.commitIndex = max(hardState.commitIndex, base.index)
        self.checkInvariants(of: hardState, lastIndex: base.index)
        let header = SegmentHeader(
            sequence: self.active.header.sequence + 1,
            salt: self.settings.drawSalt(),
            base: base,
            hardState: hardState,
            startsOver: true
        )
        // The new segment is durable before the old ones go, so the term and the vote are on disk at all times.
        let next = try Self.makeSegment(self.disk, settings: self.settings, header: header, payload: 0)
        let void = self.sealed.map(\.sequence) + [self.active.header.sequence]
        self.sealed = []
        self.active = next
        self.last = base
        self.hardState = hardState
        self.waiting = nil
        for sequence in void { try self.disk.remove(SegmentHeader.name(sequence)) }
        try self.disk.sync()
    }

    /// The number of segments.
    package var segmentCount: Int { self.sealed.count + 1 }

    /// The name of the segment that takes the appends, if it has been deleted since it was opened.
    package var removedSegment: String? {
        self.active.file.isRemoved ? SegmentHeader.name(self.active.header.sequence) : nil
    }

    private func roll(payload: Int) throws(StorageError) {
        // Recovery assumes that every segment but the last is complete.
        try self.active.file.sync()
        // The header repeats the hard state, so that the vote survives the release of the segments before it.
        let header = SegmentHeader(
            sequence: self.active.header.sequence + 1,
            salt: self.settings.drawSalt(),
            base: self.last,
            hardState: self.hardState
        )
        let next = try Self.makeSegment(self.disk, settings: self.settings, header: header, payload: payload)
        self.sealed.append((self.active.header.sequence, self.last.index))
        let former = exchange(&self.active, with: next)
        try Self.markEnd(of: former)
    }

    /// Writes the end mark of a segment whose successor is durable. Without it, a log that has lost its last segment
    /// would look like an intact, shorter one. If the disk is full, the segment stays unmarked.
    private static func markEnd(of segment: Segment) throws(StorageError) {
        let mark = LogFrame.encode([], salt: segment.header.salt, offset: segment.end)
        do throws(StorageError) {
            try segment.file.write(mark, at: segment.end)
        } catch {
            guard error.code == .full else { throw error }
            return
        }
        try segment.file.sync()
    }
}
