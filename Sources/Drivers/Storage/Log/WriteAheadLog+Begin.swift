package import Raft

// Creation and repair of logs that start after a given entry.
extension WriteAheadLog {
    /// Creates an empty log that continues after `base`, for a member whose state came from elsewhere.
    ///
    /// The directory must not have a log. Open it with `open` afterwards.
    package static func begin(
        _ disk: any Disk,
        base: (index: LogIndex, term: Term),
        hardState: HardState,
        settings: Settings = Settings()
    ) throws(StorageError) {
        let name = SegmentHeader.name(1)
        guard try !disk.names().contains(name) else {
            throw StorageError(.inputOutput, "a WAL already exists: \(name)")
        }
        let header = SegmentHeader(sequence: 1, salt: settings.drawSalt(), base: base, hardState: hardState)
        try Self.make(header, entries: [], on: disk, settings: settings)
    }

    /// Reads a damaged log from after an applied entry up to the next damage. Changes nothing.
    package static func salvage(_ disk: any Disk, after applied: LogIndex) throws(StorageError) -> LogContents {
        try LogSalvage.read(disk, after: applied)
    }

    /// Replaces a possibly damaged log with a new one that has `entries` after `base`.
    ///
    /// The old segments are renamed to end in `.damaged` and are never read. A crash midway leaves them in place, with
    /// or without the new segment, and the call can be repeated.
    package static func replace(
        on disk: any Disk,
        base: (index: LogIndex, term: Term),
        hardState: HardState,
        entries: [LogEntry],
        settings: Settings = Settings()
    ) throws(StorageError) {
        let void = try Self.sequences(on: disk)
        let header = SegmentHeader(
            sequence: (void.last ?? 0) + 1,
            salt: settings.drawSalt(),
            base: base,
            hardState: hardState,
            startsOver: true
        )
        try Self.make(header, entries: entries, on: disk, settings: settings)
        for name in void.map(SegmentHeader.name) { try disk.rename(name, to: name + ".damaged") }
        try disk.sync()
    }

    /// Atomically creates a segment with all of its entries.
    private static func make(
        _ header: SegmentHeader,
        entries: [LogEntry],
        on disk: any Disk,
        settings: Settings
    ) throws(StorageError) {
        var bytes = LogFrame.encode(header.encoded(), salt: 0, offset: 0)
        if !entries.isEmpty {
            var payload: [UInt8] = []
            for entry in entries { LogRecord.entry(entry).encode(into: &payload) }
            bytes += LogFrame.encode(payload, salt: header.salt, offset: bytes.count)
        }
        let name = SegmentHeader.name(header.sequence)
        let file = try disk.open(name + ".new")
        try file.allocate(max(settings.segmentSize, bytes.count + LogFrame.headerSize))
        try file.write(bytes, at: 0)
        try file.sync()
        try disk.rename(name + ".new", to: name)
        try disk.sync()
    }
}
