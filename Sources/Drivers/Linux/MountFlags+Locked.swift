internal import Glibc

extension MountFlags {
    /// The options of the mount that a path lies in which nobody may take off in another user namespace: whoever mounts
    /// the path there for reading only has to repeat them (mount_namespaces(7)).
    package static func lockedOptions(of path: String) throws(SyscallError) -> [String] {
        var status = statvfs()
        guard statvfs(path, &status) == 0 else {
            throw SyscallError(call: "statvfs", object: path, errno: Glibc.errno)
        }
        let flags = MountFlags(rawValue: UInt64(status.f_flag))
        let names: [(MountFlags, String)] = [
            (.noSetUserID, "nosuid"), (.noDevices, "nodev"), (.noExecution, "noexec"),
        ]
        return names.filter { flags.contains($0.0) }.map(\.1)
    }
}
