internal import Linux
internal import Reporting

/// Removes files and directories, even across file systems. A mount point is emptied and stays mounted, unless it is a
/// pod's volume. Symbolic links are removed, not followed.
package struct TreeRemoval: Sendable {
    /// The mount points.
    package let mountPoints: Set<String>
    /// The paths that stay with all that lies below them.
    var kept: Set<String>

    package init(mountPoints: Set<String>, kept: Set<String> = []) {
        self.mountPoints = mountPoints
        self.kept = kept
    }

    /// Removes a path with all that lies below it.
    package func remove(_ path: String) throws {
        guard !self.kept.contains(path) else { return }
        guard !self.isVolume(path) else {
            throw BootstrapError(.notReady, "the volume at \(path) is still mounted: unmount it, and try again")
        }
        guard self.holdsMount(path) || self.holdsKept(path) else { return try Files.removeTree(path) }
        guard Files.kind(of: path) == .directory else { return }
        for name in try Files.names(in: path) where !self.mountPoints.contains(path) || name != Files.lostAndFound {
            try self.remove("\(path)/\(name)")
        }
    }

    /// True for a mount of the kubelet or of a driver, whose data are not the cluster's. A mount helper that has waited
    /// for its server can make one after the pods were unmounted.
    private func isVolume(_ path: String) -> Bool {
        self.mountPoints.contains(path)
            && ["/kubelet/pods/", "/kubelet/plugins/"].contains { path.firstRange(of: $0) != nil }
    }

    /// True if something at or below the path is kept.
    package func holdsKept(_ path: String) -> Bool { self.kept.contains { $0 == path || $0.hasPrefix(path + "/") } }

    /// True if there is a mount point at or below the path, so it cannot be removed.
    package func holdsMount(_ path: String) -> Bool {
        self.mountPoints.contains { $0 == path || $0.hasPrefix(path + "/") }
    }
}
