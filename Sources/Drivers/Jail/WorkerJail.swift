internal import CJail
internal import Linux

/// The confinement of an image worker, which the worker puts on itself before it reads anything of an image.
///
/// Landlock does not cover changes of mode, owner and attributes, which unpacking needs. So a worker that writes files
/// also gets a root directory that has nothing else.
package struct WorkerJail {
    /// The limit on the heap. A layer's directories and the largest window of zstd fit into it.
    package static let memoryBytesMax: UInt64 = 1 << 30

    /// The path under which the confined process finds its directory.
    package private(set) var root: String?
    /// The measures that this machine does not allow, each with the reason.
    package private(set) var gaps: [String] = []

    /// Confines this process, which must have a single thread, as far as the kernel can.
    /// - Parameter directory: the absolute path of the only place where it may write; nil if it needs no files at all.
    /// - Throws: `SyscallError` if a step fails that every kernel supports.
    package init(directory: String?, time: Duration) throws {
        self.root = directory
        // If memory runs out, the kernel should rather end a worker than the node's own processes.
        OOMAdjustment.current = 1000
        // This reads /proc, which is out of reach later.
        _ = UserNamespace.current
        // This also sets `no_new_privs`, without which Landlock and seccomp need `CAP_SYS_ADMIN`.
        try require("setrlimit", martlet_jail_limit(Self.memoryBytesMax, UInt64(time.components.seconds)))
        // This must come before Landlock, which forbids all changes to mounts.
        if let directory, self.gaps.attempt("a separate root (Linux 5.12)", martlet_jail_enter(directory)) {
            self.root = MARTLET_JAIL_TREE
        }
        let restriction = self.root.map { martlet_jail_restrict_files($0) } ?? martlet_jail_restrict_files(nil)
        self.gaps.attempt("Landlock (Linux 5.19)", restriction)
        try require("capset", martlet_jail_drop_capabilities(directory != nil))
        // The filter comes last, since it forbids the system calls of the steps before it.
        self.gaps.attempt("seccomp", martlet_jail_filter_calls(directory != nil))
    }
}
