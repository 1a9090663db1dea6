internal import Linux

/// Limits on an archive's unpacked size, so that a decompression bomb fills neither disk nor memory.
struct LayerBounds {
    /// Layers of many gigabytes exist; a terabyte is a bomb.
    private static let bytesMax: Int64 = 1 << 40
    private static let entriesMax = 4_000_000
    /// The number of declared bytes between two checks of the disk's free space.
    private static let stepBytes: Int64 = 64 << 20
    private static let stepEntries = 10_000
    /// The number of implied directories between two measurements of their paths.
    private static let stepDirectories = 1000

    /// The limit on the paths of directories, which stay in memory until the layer is complete.
    var pathBytesMax = 128 << 20
    private let room: DiskRoom
    private let subject: String
    private var bytes: Int64 = 0
    private(set) var entries = 0
    private var listedBytes = 0
    private var implied = (count: 0, bytes: 0)
    private var unchecked: (bytes: Int64, entries: Int) = (0, 0)

    /// - Parameter subject: the name of the archive in error messages.
    init(_ room: DiskRoom, subject: String = "layer") {
        self.room = room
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

    /// Counts the directories after an entry has been written; throws when their paths are too much.
    /// - Parameters:
    ///   - listed: the entry's path, if it is a directory.
    ///   - implied: all directories so far that have no entry. One short entry can imply thousands.
    mutating func addDirectories(listed: String?, implied: TextSet) throws {
        self.listedBytes += listed?.utf8.count ?? 0
        if implied.count >= self.implied.count + Self.stepDirectories {
            self.implied = (implied.count, implied.reduce(0) { $0 + $1.utf8.count })
        }
        guard self.listedBytes + self.implied.bytes <= self.pathBytesMax else {
            let text = "the paths of the \(self.subject)'s directories are longer than \(self.pathBytesMax >> 20) MiB"
            throw RuntimeError(.corrupt, text)
        }
    }
}
