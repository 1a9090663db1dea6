internal import Glibc

extension MountFlags {
    /// Returns the options of a path's mount that are locked in another user namespace. A read-only mount of the path
    /// in such a namespace must repeat them (mount_namespaces(7)).
    package static func lockedOptions(of path: String) throws(SyscallError) -> [String] {
        let flags = try Self.locked(on: path)
        let names: [(MountFlags, String)] = [
            (.noSetUserID, "nosuid"), (.noDevices, "nodev"), (.noExecution, "noexec"),
        ]
        return names.filter { flags.contains($0.0) }.map(\.1)
    }

    /// Returns the same restrictions as flags.
    package static func locked(on path: String) throws(SyscallError) -> MountFlags {
        var status = statvfs()
        guard statvfs(path, &status) == 0 else {
            throw SyscallError(call: "statvfs", object: path, errno: Glibc.errno)
        }
        return MountFlags(rawValue: UInt64(status.f_flag)).intersection([.noSetUserID, .noDevices, .noExecution])
    }
}
