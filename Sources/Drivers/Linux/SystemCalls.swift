/// The node's privileged system calls, behind one protocol: the runtime is given `LinuxSystemCalls`, its unit tests a
/// recording double.
///
/// All calls block for as long as the kernel takes; callers on the cooperative pool or an event loop go through a
/// thread of their own.
package protocol SystemCalls: Sendable {
    /// Calls mount(2). For a read-only bind mount, it makes both of the calls that the kernel needs.
    func mount(_ mount: Mount) throws(SyscallError)
    /// Creates an ID-mapped bind mount of a file, or of a directory with its submounts, so that processes in a user
    /// namespace see the owners that are on the disk.
    /// - Parameter namespace: the file that holds the user namespace.
    func bind(_ source: String, to target: String, mappedBy namespace: String) throws(SyscallError)
    /// umount2(2) with `MNT_DETACH` and without following a link. Something not mounted is no error.
    func unmount(_ target: String) throws(SyscallError)
    /// Makes namespaces and binds their handles over files; all or nothing.
    func pin(_ request: NamespacePin) throws(SyscallError)
    /// Sends a signal to a process; one that is gone is no error.
    func kill(pid: Int32, signal: Int32) throws(SyscallError)
    /// Usage of the file system that holds the path.
    func usage(ofFileSystemAt path: String) throws(SyscallError) -> FileSystemUsage
    /// The mounts this process sees.
    func mountTable() throws(SyscallError) -> MountTable
    /// Removes a directory of a cgroup tree and the empty ones inside; one that is gone is no error.
    func removeCgroup(_ path: String) throws(SyscallError)
}
