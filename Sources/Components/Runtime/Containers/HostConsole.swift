internal import CDeviceFilter
internal import Glibc
internal import Linux

/// The machine's console, which only privileged containers may use, whatever the OCI runtime allows by default.
enum HostConsole {
    private static let device: (major: Int32, minor: Int32) = (5, 1)

    /// Closes the console to the cgroup of a container that has not started yet. Blocks.
    static func deny(to group: String, in layout: CgroupLayout) throws {
        // A node in a user namespace can neither filter devices nor make any.
        guard UserNamespace.current == nil, let directory = layout.directory(group, controller: "devices") else {
            return
        }
        let (major, minor) = Self.device
        guard layout.isUnified else {
            return try Files.write(Array("c \(major):\(minor) rw".utf8), to: directory + "/devices.deny")
        }
        let failure = martlet_deny_character_device(directory, major, minor)
        guard failure == 0 || failure == EPERM else {
            throw SyscallError(call: "bpf", object: directory, errno: failure)
        }
    }
}
