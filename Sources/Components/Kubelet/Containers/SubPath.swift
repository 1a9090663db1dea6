internal import Glibc
internal import Linux

/// The `subPath` of a volume mount. The pod may change the volume at any time, so a path that was checked is never
/// looked up again: the file is held open, and its descriptor is bind-mounted to a path that the kubelet owns.
/// Blocking.
struct SubPath {
    /// A failure to create a missing subpath, for which Kubernetes has a message of its own.
    struct CreationError: Error, CustomStringConvertible {
        let description: String
    }

    /// The volume's host path.
    let volume: String
    /// The path within the volume, without `..`.
    let path: String

    /// Bind-mounts the subpath at `target` in the pod's directory. A missing subpath is created as a directory.
    func bind(at target: String, in pod: ConfinedDirectory, _ system: any SystemCalls) throws {
        let place = try self.open()
        // The mount of a file system that has died, as NFS and FUSE can, answers with another error than ENOENT.
        var status = stat()
        if lstat(target, &status) == 0 || Glibc.errno != ENOENT {
            if let there = Files.identity(of: target), let here = Files.identity(of: place), there == here { return }
            try system.unmount(below: target, includingIt: true)
        }
        try pod.makeDirectory(Files.parent(target), mode: 0o750)
        if try place.status().st_mode & S_IFMT == S_IFDIR {
            try pod.makeDirectory(target, mode: 0o750)
        } else {
            // A regular file can be the mount point for anything but a directory.
            try pod.write([], to: target, mode: 0o640)
        }
        try system.mount(Mount(source: place.procPath, target: target, flags: .bind))
    }

    /// Opens the subpath. Symlinks are followed as long as they stay in the volume.
    func open() throws -> Descriptor {
        let root = try Self.realPath(self.volume)
        let whole = "\(self.volume)/\(self.path)"
        do {
            if !Files.exists(whole) { try self.make(below: root) }
        } catch {
            throw CreationError(description: "\(error)")
        }
        return try Self.open(Self.realPath(whole), below: root)
    }

    // MARK: Steps

    /// The flags that open a path component without following a symlink.
    private static let flags: OpenFlags = [.pathOnly, .noFollow]

    /// Opens a resolved path component by component. Throws if a component has become a symlink in the meantime.
    private static func open(_ path: String, below root: String) throws -> Descriptor {
        guard path == root || path.hasPrefix(root == "/" ? root : root + "/") else {
            throw OperationError("\(path) is outside of \(root)")
        }
        var place = try Descriptor(path: root, Self.flags)
        for name in path.dropFirst(root.count).split(separator: "/") {
            place = try Self.open(String(name), in: place)
        }
        return place
    }

    private static func open(_ name: String, in directory: Descriptor) throws -> Descriptor {
        let place = try Descriptor(in: directory, name: name, Self.flags)
        guard try place.status().st_mode & S_IFMT != S_IFLNK else {
            throw OperationError("\(place.path ?? name) was replaced by a symlink")
        }
        return place
    }

    /// Makes the directories that are missing, with the volume's mode, whatever the umask is.
    private func make(below root: String) throws {
        var present = self.volume
        var missing = self.path.split(separator: "/")[...]
        while let name = missing.first, Files.exists("\(present)/\(name)") {
            present += "/\(name)"
            missing.removeFirst()
        }
        var place = try Self.open(Self.realPath(present), below: root)
        let mode = try Descriptor(path: root, Self.flags).status().st_mode & 0o7777
        for name in missing {
            guard mkdirat(place.number, String(name), mode) == 0 else {
                throw SyscallError(call: "mkdirat", object: "\(place.path ?? present)/\(name)", errno: Glibc.errno)
            }
            place = try Self.open(String(name), in: place)
            try Files.setMode(place.procPath, mode)
        }
    }

    private static func realPath(_ path: String) throws(SyscallError) -> String {
        guard let text = realpath(path, nil) else {
            throw SyscallError(call: "realpath", object: path, errno: Glibc.errno)
        }
        defer { free(text) }
        return String(cString: text)
    }
}
