internal import Linux

extension LinuxSystemCalls {
    /// Unmounts what pods have left, newest first.
    func unmount(all entries: [MountTable.Entry]) throws {
        // What the host has mounted inside a local volume also shows below its bind, and must stay at its origin.
        for entry in entries where Files.parent(entry.target).hasSuffix("/kubernetes.io~local-volume") {
            guard entries.contains(where: { $0.target.hasPrefix(entry.target + "/") }) else { continue }
            try self.mount(Mount(source: "none", target: entry.target, flags: [.private, .recursive]))
        }
        for entry in entries.reversed() { try self.unmount(entry.target) }
    }
}
