/// The files of a volume that is made of API objects.
struct VolumePayload: Hashable, Sendable {
    /// One file.
    struct File: Hashable, Sendable {
        var bytes: [UInt8]
        var mode: UInt32
        /// The owner; nil for root.
        var user: UInt32?
    }

    /// The files, by their path within the volume, such as `app/config.yaml`.
    var files: TextMap<File> = [:]
    /// The memory or disk space that the files take, with a page of overhead for each name in their paths.
    var sizeBytes = 0

    /// The longest path that a container could open (PATH_MAX).
    private static let pathBytesMax = 4096

    /// True if a path names a file and does not escape the volume.
    static func isSafe(_ path: String) -> Bool {
        guard (1..<Self.pathBytesMax).contains(path.utf8.count), !path.hasPrefix("/"), !path.hasPrefix("..") else {
            return false
        }
        return path.split(separator: "/", omittingEmptySubsequences: false).allSatisfy { part in
            !part.isEmpty && part != "." && part != ".."
        }
    }
}
