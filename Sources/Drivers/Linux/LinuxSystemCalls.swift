internal import CLinux
internal import Glibc

/// The implementation of `SystemCalls` that calls the Linux kernel.
package struct LinuxSystemCalls: SystemCalls {
    package init() {}

    package func mount(_ mount: Mount) throws(SyscallError) {
        // The kernel ignores every other flag when it binds: they take a second call.
        let isBind = mount.flags.contains(.bind)
        let propagation = mount.flags.intersection([.private, .slave, .shared, .unbindable])
        let later: MountFlags = [.readOnly, .noSetUserID, .noDevices, .noExecution, .noAccessTime]
        var first = mount.flags.subtracting(propagation)
        if propagation.isEmpty || isBind || !mount.type.isEmpty {
            if !propagation.isEmpty && !isBind { first.remove(.recursive) }
            try Self.call(mount, flags: isBind ? first.intersection([.bind, .recursive]) : first)
        }
        if isBind, !mount.flags.isDisjoint(with: later) {
            let locked = UserNamespace.current == nil ? [] : (try? MountFlags.locked(on: mount.target)) ?? []
            let flags = mount.flags.intersection(later).union([.bind, .remount, locked])
            try self.undoing(mount) { () throws(SyscallError) in try Self.call(mount, flags: flags) }
        }
        if !propagation.isEmpty {
            let flags = propagation.union(mount.flags.intersection(.recursive))
            try self.undoing(mount) { () throws(SyscallError) in
                try Self.call(Mount(source: "none", target: mount.target), flags: flags)
            }
        }
    }

    private func undoing(_ mount: Mount, _ step: () throws(SyscallError) -> Void) throws(SyscallError) {
        do throws(SyscallError) {
            try step()
        } catch {
            if mount.flags.contains(.bind) { _ = martlet_unmount(mount.target, Int32(MNT_DETACH)) }
            throw error
        }
    }

    private static func call(_ mount: Mount, flags: MountFlags) throws(SyscallError) {
        let type = mount.type.isEmpty ? nil : mount.type
        var layers: [Descriptor] = []
        defer { withExtendedLifetime(layers) {} }
        var data = mount.data
        if data.utf8.count > Self.dataBytesMax { data = try Self.shorten(data, opening: &layers) }
        guard data.utf8.count <= Self.dataBytesMax else {
            throw SyscallError(call: "mount", object: mount.target, errno: ENAMETOOLONG)
        }
        try checked(
            martlet_mount(mount.source, mount.target, type, flags.rawValue, data.isEmpty ? nil : data),
            call: "mount",
            object: mount.target
        )
    }

    /// The kernel copies one page of a mount's options, and silently cuts what does not fit.
    private static let dataBytesMax = 4095

    /// Names an overlay's lower directories by descriptors, of which about 300 fit. Relative paths would need a change
    /// of the working directory, which all threads share.
    private static func shorten(_ data: String, opening layers: inout [Descriptor]) throws(SyscallError) -> String {
        let key = "lowerdir="
        var options = data.split(separator: ",").map(String.init)
        guard let index = options.firstIndex(where: { $0.hasPrefix(key) }) else { return data }
        for path in options[index].dropFirst(key.count).split(separator: ":") {
            layers.append(try Descriptor(path: String(path), [.pathOnly, .directory]))
        }
        options[index] = key + layers.map { "/dev/fd/\($0.number)" }.joined(separator: ":")
        return options.joined(separator: ",")
    }

    package func bind(_ source: String, to target: String, mappedBy namespace: String) throws(SyscallError) {
        try checked(martlet_bind_mapped(source, target, namespace), call: "mount_setattr", object: source)
    }

    package func unmount(_ target: String) throws(SyscallError) {
        let noFollow: Int32 = 8  // UMOUNT_NOFOLLOW
        let result = martlet_unmount(target, Int32(MNT_DETACH) | noFollow)
        // EINVAL: not a mount point.
        if result == -EINVAL || result == -ENOENT { return }
        try checked(result, call: "umount2", object: target)
    }

    package func kill(pid: Int32, signal: Int32) throws(SyscallError) {
        precondition(pid > 0, "a signal goes to one process")
        guard Glibc.kill(pid, signal) != 0, Glibc.errno != ESRCH else { return }
        throw SyscallError(call: "kill", object: "\(pid)", errno: Glibc.errno)
    }

    package func usage(ofFileSystemAt path: String) throws(SyscallError) -> FileSystemUsage {
        var raw = martlet_filesystem()
        try checked(martlet_statfs(path, &raw), call: "statfs", object: path)
        var blocks = statvfs()
        guard statvfs(path, &blocks) == 0 else { throw SyscallError(call: "statvfs", object: path, errno: Glibc.errno) }
        return FileSystemUsage(
            type: raw.type,
            capacityBytes: raw.blocks &* raw.block_size,
            availableBytes: raw.blocks_free &* raw.block_size,
            usedBytes: UInt64(blocks.f_blocks - min(blocks.f_bfree, blocks.f_blocks)) &* raw.block_size,
            inodes: raw.inodes,
            inodesFree: raw.inodes_free
        )
    }

    package func mountTable() throws(SyscallError) -> MountTable {
        MountTable(parsing: try Files.read("/proc/self/mountinfo"))
    }

    package func removeCgroup(_ path: String) throws(SyscallError) {
        // Most cgroups have no children, and listing their many files is slow.
        if rmdir(path) == 0 { return }
        let names: [String]
        do throws(SyscallError) {
            names = try Files.subdirectories(of: path)
        } catch {
            if error.isNotFound { return }
            throw error
        }
        // A cgroup's files vanish with it, so only directories have to be removed, children first.
        for name in names { try self.removeCgroup(path + "/" + name) }
        guard rmdir(path) != 0, Glibc.errno != ENOENT else { return }
        throw SyscallError(call: "rmdir", object: path, errno: Glibc.errno)
    }
}
