internal import Linux
internal import StateFiles
internal import VolumeCopies

/// The note of the kept copies that were erased before their time, from which `status` and `undo` can say so. It lies
/// among the kept copies. Every function blocks.
struct DisplacedVolumes: StateValue, Codable {
    struct Entry: Codable, Hashable {
        var volume: String
        var claim: String
        /// Seconds since the epoch.
        var time: Int64
    }

    static let version = 1
    static let fileName = ".displaced"
    private static let countMax = 100

    /// The oldest first.
    var entries: [Entry]

    private static func file(in directory: String) -> NodeStateFile<Self> {
        NodeStateFile(path: "\(directory)/\(Self.fileName)")
    }

    /// Returns no entries for a damaged note, since it only explains, and nothing is decided by it.
    static func entries(in directory: String) -> [Entry] { (try? Self.file(in: directory).read())?.entries ?? [] }

    static func add(_ copy: VolumeCopy, at time: Int64, in directory: String) throws {
        let entries = Self.entries(in: directory) + [Entry(volume: copy.volume, claim: copy.owner.claim, time: time)]
        try Files.makeDirectories(directory, mode: 0o700)
        try Self.file(in: directory).write(DisplacedVolumes(entries: entries.suffix(Self.countMax)))
    }

    /// Removes the note once all of its entries are from before a time.
    static func forget(before time: Int64, in directory: String) throws {
        guard Self.entries(in: directory).allSatisfy({ $0.time <= time }) else { return }
        try Self.file(in: directory).remove()
    }
}
