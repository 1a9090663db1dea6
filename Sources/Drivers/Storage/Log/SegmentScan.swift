internal import Raft

/// Reads one segment from its beginning to its end, and tells an interrupted write from damage.
struct SegmentScan {
    var header: SegmentHeader
    /// The offset for the next frame.
    var end: Int
    /// The byte range of the last frame; that of the header frame if there is no other.
    var last: Range<Int>
    /// The byte range of a torn write, which must be cleared first.
    var torn: Range<Int>?
    /// True if the last frame is the end mark, so that another segment must follow.
    var isContinued = false

    /// Reads a segment into `contents`. Returns nil if its creation was interrupted, which is allowed only for the last
    /// one. Throws `.corrupt`, naming file and offset, for anything that an interrupted write can not explain.
    static func read(
        _ bytes: [UInt8],
        name: String,
        isLast: Bool,
        into contents: inout LogContents,
        isFirst: Bool
    ) throws(StorageError) -> SegmentScan? {
        guard let (header, start) = try Self.readHeader(bytes, name: name, isLast: isLast) else { return nil }
        guard SegmentHeader.sequence(ofName: name) == header.sequence else {
            throw .corrupt(name, at: 0, "header names segment \(header.sequence)")
        }
        if isFirst || header.startsOver {
            contents.base = header.base
            contents.entries = []
            contents.hardState = header.hardState
        }
        guard header.base.index == contents.lastIndex else {
            throw .corrupt(name, at: 0, "it follows entry \(header.base.index), not entry \(contents.lastIndex)")
        }
        var scan = SegmentScan(header: header, end: start, last: 0..<start, torn: nil)
        try scan.readFrames(bytes, name: name, isLast: isLast, into: &contents)
        return scan
    }

    private static func readHeader(
        _ bytes: [UInt8],
        name: String,
        isLast: Bool
    ) throws(StorageError) -> (SegmentHeader, Int)? {
        // The first frame is sealed with salt 0, for the segment's own salt stands in it.
        if case .frame(let payload, let next) = LogFrame.examine(bytes, at: 0, salt: 0) {
            guard let header = SegmentHeader(Array(bytes[payload])) else {
                throw .corrupt(name, at: 0, "not a segment of this format")
            }
            return (header, next)
        }
        // Nothing is written behind the header before it is durable.
        let isUnfinished = Zeros.fill(bytes.dropFirst(LogFrame.sectorSize))
        guard isLast, isUnfinished, Zeros.fill(bytes.prefix(LogFrame.headerSize)) else {
            throw .corrupt(name, at: 0, "segment header is corrupt")
        }
        return nil
    }

    private mutating func readFrames(
        _ bytes: [UInt8],
        name: String,
        isLast: Bool,
        into contents: inout LogContents
    ) throws(StorageError) {
        while true {
            let offset = self.end
            switch LogFrame.examine(bytes, at: offset, salt: self.header.salt) {
            case .frame(let payload, let next):
                guard let records = LogRecord.decode(Array(bytes[payload])) else {
                    throw .corrupt(name, at: offset, "records are not well formed")
                }
                for record in records where !contents.take(record) {
                    throw .corrupt(name, at: offset, "entry indexes are not contiguous")
                }
                self.last = offset..<next
                self.end = next
                self.isContinued = payload.isEmpty
            case .empty:
                try self.finish(bytes, name: name, isLast: isLast, resumeAt: offset)
                return
            case .torn(let next):
                // A segment is synced before the next one is created, so only the last can end in a torn write.
                guard isLast else { throw .corrupt(name, at: offset, "frame is incomplete, and more segments follow") }
                self.torn = offset..<next
                try self.finish(bytes, name: name, isLast: isLast, resumeAt: next)
                return
            case .damaged(let reason):
                throw .corrupt(name, at: offset, reason)
            }
        }
    }

    /// Checks that the bytes after the last frame are at most the remains of one torn write.
    private mutating func finish(
        _ bytes: [UInt8],
        name: String,
        isLast: Bool,
        resumeAt offset: Int
    ) throws(StorageError) {
        guard let dirty = Zeros.end(in: bytes[offset...]) else { return }
        guard isLast else { throw .corrupt(name, at: self.end, "bytes beyond the last frame") }
        // Each frame is synced before the next is written. So an intact one further on proves that the missing one was
        // durable, and may have been acknowledged.
        guard LogFrame.next(in: bytes, from: offset, salt: self.header.salt) == nil else {
            throw .corrupt(name, at: self.end, "a frame is missing before the one found after offset \(dirty)")
        }
        self.torn = self.end..<bytes.count
    }
}
