internal import Linux

/// Decides whether a container's mounts are sure to land where their paths say. All other containers go to runc, which
/// checks mounts more strictly than crun.
struct MountPoints {
    /// The directories of the kernel's file systems. The writable layer has them, so that an image cannot replace them.
    static let kernelDirectories = ["dev", "proc", "sys"]
    private static let podFiles: Set = ["/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/dev/shm"]
    private static let usualInDev = [["dev", "shm"], ["dev", "termination-log"]]
    /// The most lookups in layers that the decision is worth.
    private static let lookupsMax = 16_384

    /// The image's layers as directories. A link in any of them counts, even if a later layer hides it.
    let layers: [String]

    /// True if no mount is in a file system of the kernel, in another mount or behind a symbolic link. Blocks.
    func arePlain(_ paths: [String]) -> Bool {
        // Only such paths are sure to mean the same to Swift, C and the kernel.
        guard paths.allSatisfy({ $0.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7f } }) else { return false }
        var points = Self.podFiles.union(paths).map { $0.split(separator: "/").map(String.init) }
        guard points.joined().count * max(self.layers.count, points.count) <= Self.lookupsMax else { return false }
        guard !Self.areNested(points) else { return false }
        if self.linksVarRunToRun { points = points.map { $0.starts(with: ["var", "run"]) ? Array($0[1...]) : $0 } }
        return !Self.areNested(points) && points.allSatisfy(self.isPlain)
    }

    private static func areNested(_ points: [[String]]) -> Bool {
        points.contains { inner in points.contains { $0.count < inner.count && inner.starts(with: $0) } }
    }

    /// Nearly every image has this link, and nearly every container has its token behind it.
    private var linksVarRunToRun: Bool {
        guard self.isPlain(["var"]) else { return false }
        let entries = self.layers.map { $0 + "/var/run" }.filter { Files.kind(of: $0) != nil }
        return !entries.isEmpty && entries.allSatisfy { ["/run", "../run"].contains(Files.linkTarget($0) ?? "") }
            && self.layers.compactMap { Files.kind(of: $0 + "/run") }.last == .directory
    }

    private func isPlain(_ parts: [String]) -> Bool {
        guard let first = parts.first, !parts.contains("."), !parts.contains("..") else { return false }
        // A lookup that failed for the length of its path would look like one that found nothing.
        guard parts.joined(separator: "/").utf8.count <= 1_024 else { return false }
        guard !Self.kernelDirectories.contains(first) else { return Self.usualInDev.contains(parts) }
        return self.layers.allSatisfy { layer in
            var path = layer
            for part in parts {
                path += "/" + part
                let kind = Files.kind(of: path)
                guard kind == .directory else { return kind != .link }
            }
            return true
        }
    }
}
