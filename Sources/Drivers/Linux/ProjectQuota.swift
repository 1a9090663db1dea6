internal import CLinux

/// The project quotas of one file system (XFS or ext4, mounted with `prjquota`): limits on directory trees.
package struct ProjectQuota: Sendable {
    private let fileSystem: Descriptor

    /// Returns nil if the directory's file system has no project quotas, or this process may not use them.
    package init?(directory: String) {
        guard let opened = try? Descriptor(path: directory, [.readOnly, .directory]) else { return nil }
        self.fileSystem = opened
        guard (try? self.usage(of: 0)) != nil else { return nil }
    }

    /// A project's limit, 0 for none, and the space that its files take, in bytes.
    package func usage(of project: UInt32) throws(SyscallError) -> (limit: UInt64, used: UInt64) {
        var limit: UInt64 = 0
        var used: UInt64 = 0
        try checked(martlet_get_project_quota(self.fileSystem.number, project, &limit, &used), call: "quotactl")
        return (limit, used)
    }

    /// Sets a project's hard limit; 0 takes it away.
    package func limit(_ project: UInt32, toBytes bytes: UInt64) throws(SyscallError) {
        try checked(martlet_set_project_quota(self.fileSystem.number, project, bytes), call: "quotactl")
    }

    /// Puts an empty directory, and so all that will be made in it, into a project.
    package func assign(_ directory: String, to project: UInt32) throws(SyscallError) {
        let opened = try Descriptor(path: directory, [.readOnly, .directory, .noFollow])
        try checked(martlet_set_project(opened.number, project), call: "ioctl", object: directory)
    }
}
