internal import Raft

/// Recovers the entries that follow the last applied entry from a damaged WAL.
///
/// Damage before that entry is harmless and is skipped. After it, recovery stops at the first damage, because later
/// entries depend on the missing ones.
struct LogSalvage {
    private static let blockSize = 4096

    /// The first entry that is not applied.
    private let needed: LogIndex
    private var contents = LogContents()
    /// The hard state read after a damaged region, held until it is known whether anything needed is missing.
    private var hardStateBehindGap: HardState?
    private var hasGap = false
    private var isOver = false

    private init(needed: LogIndex) {
        self.needed = needed
    }

    /// Reads all segments that there are; changes nothing.
    static func read(_ disk: any Disk, after applied: LogIndex) throws(StorageError) -> LogContents {
        var salvage = LogSalvage(needed: applied.next)
        for sequence in try WriteAheadLog.sequences(on: disk) where !salvage.isOver {
            salvage.readSegment(try Self.bytes(of: try disk.open(SegmentHeader.name(sequence))))
        }
        return salvage.contents
    }

    /// Reads a whole file. Unreadable blocks are returned as zeros.
    private static func bytes(of file: any DiskFile) throws(StorageError) -> [UInt8] {
        let size = try file.size()
        if let bytes = try? file.read(at: 0, count: size) { return bytes }
        var bytes: [UInt8] = []
        while bytes.count < size {
            let block = (try? file.read(at: bytes.count, count: min(Self.blockSize, size - bytes.count))) ?? []
            bytes += block + Array(repeating: 0, count: min(Self.blockSize, size - bytes.count) - block.count)
        }
        return bytes
    }

    private mutating func readSegment(_ bytes: [UInt8]) {
        guard case .frame(let payload, let start) = LogFrame.examine(bytes, at: 0, salt: 0),
            let header = SegmentHeader(Array(bytes[payload]))
        else {
            // Without the segment's salt, its frames cannot be told from data that a client stored.
            self.hasGap = true
            return
        }
        let last = self.contents.entries.last.map { ($0.index, $0.term) } ?? self.contents.base
        // If two entries have the same index and term, all earlier entries match too.
        let follows = header.base == last
        if header.startsOver || (!follows && header.base.index < self.needed) {
            // The earlier segments are void or not needed.
            self.begin(after: header.base, header.hardState)
        } else {
            self.hasGap = !follows
            if follows { self.contents.hardState = header.hardState }
        }
        var position = start
        while !self.isOver {
            if case .frame(let payload, let next) = LogFrame.examine(bytes, at: position, salt: header.salt) {
                for record in LogRecord.decode(Array(bytes[payload])) ?? [] { self.take(record) }
                position = next
                continue
            }
            // Frames begin at multiples of 16, and never with a header of zeros.
            guard let written = Zeros.end(in: bytes.dropFirst(position + LogFrame.headerSize)),
                let next = LogFrame.next(in: bytes, from: written / 16 * 16, salt: header.salt)
            else { return }
            self.hasGap = true
            position = next
        }
    }

    private mutating func begin(after base: (index: LogIndex, term: Term), _ hardState: HardState) {
        self.contents = LogContents()
        self.contents.base = base
        self.contents.hardState = hardState
        self.hardStateBehindGap = nil
        self.hasGap = false
    }

    private mutating func take(_ record: LogRecord) {
        if self.hasGap {
            switch record {
            case .hardState(let state):
                self.hardStateBehindGap = state
                return
            case .entry(let entry):
                guard entry.index <= self.needed else {
                    self.isOver = true
                    return
                }
                self.begin(after: (entry.index.previous, Term(0)), self.hardStateBehindGap ?? self.contents.hardState)
            }
        }
        if !self.isOver, !self.contents.take(record) { self.isOver = true }
    }
}
