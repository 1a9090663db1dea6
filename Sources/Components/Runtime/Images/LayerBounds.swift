internal import Linux

/// Limits on an archive's unpacked size, so that a decompression bomb fills neither disk nor memory.
struct LayerBounds {
    /// Layers of many gigabytes exist; a terabyte is a bomb.
    private static let bytesMax: Int64 = 1 << 40
    private static let entriesMax = 4_000_000
    /// The number of declared bytes between two checks of the disk's free space.
    private static let stepBytes: Int64 = 64 << 20
    private static let stepEntries = 10_000

    private let room: DiskRoom
    private let subject: String
    private var bytes: Int64 = 0
    private var entries = 0
    private var unchecked: (bytes: Int64, entries: Int) = (0, 0)

    /// - Parameter subject: the name of the archive in error messages.
    init(directory: String, subject: String = "layer", system: any SystemCalls = LinuxSystemCalls()) {
        self.room = DiskRoom(directory: directory, system: system)
        self.subject = subject
    }

    /// Counts an entry before it is written; throws when it is too much.
    mutating func add(bytes size: Int64) throws {
        let size = max(0, size)
        // The size comes from the archive, and may be any number.
        guard size <= Self.bytesMax - self.bytes else {
            throw RuntimeError(.corrupt, "\(self.subject) is larger than a terabyte")
        }
        guard self.entries < Self.entriesMax else {
            throw RuntimeError(.corrupt, "\(self.subject) has more than \(Self.entriesMax) entries")
        }
        self.bytes += size
        self.entries += 1
        self.unchecked.bytes += size
        self.unchecked.entries += 1
        guard self.unchecked.bytes >= Self.stepBytes || self.unchecked.entries >= Self.stepEntries else { return }
        try self.room.check(bytes: size, for: "unpacking the \(self.subject)")
        self.unchecked = (0, 0)
    }
}
