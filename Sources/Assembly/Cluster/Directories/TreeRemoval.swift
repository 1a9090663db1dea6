internal import Linux

/// Removes files and directories, even across file systems. A mount point is emptied and stays mounted. Symbolic links
/// are removed, not followed.
struct TreeRemoval: Sendable {
    /// The directory that every new ext4 file system has in its root.
    static let lostAndFound = "lost+found"

    /// The mount points.
    let mountPoints: Set<String>
    /// The paths that stay with all that lies below them.
    var kept: Set<String> = []

    /// Removes a path with all that lies below it.
    func remove(_ path: String) throws {
        guard !self.kept.contains(path) else { return }
        guard self.holdsMount(path) || self.holdsKept(path) else { return try Files.removeTree(path) }
        guard Files.kind(of: path) == .directory else { return }
        for name in try Files.names(in: path) where !self.mountPoints.contains(path) || name != Self.lostAndFound {
            try self.remove("\(path)/\(name)")
        }
    }

    /// True if something at or below the path is kept.
    func holdsKept(_ path: String) -> Bool { self.kept.contains { $0 == path || $0.hasPrefix(path + "/") } }

    /// True if there is a mount point at or below the path, so it cannot be removed.
    func holdsMount(_ path: String) -> Bool {
        self.mountPoints.contains { $0 == path || $0.hasPrefix(path + "/") }
    }
}
