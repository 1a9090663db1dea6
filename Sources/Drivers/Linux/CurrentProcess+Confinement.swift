internal import CLinux

/// Setup for a single-threaded process that is to become PID 1 of a pod's PID namespace.
extension CurrentProcess {
    /// Makes the next child start in a new PID namespace.
    package static func unshareProcesses() throws(SyscallError) {
        try checked(martlet_unshare_processes(), call: "unshare")
    }

    /// Joins the namespace that a file holds.
    package static func join(namespaceAt path: String) throws(SyscallError) {
        try checked(martlet_join_namespace(path), call: "setns", object: path)
    }

    /// Executes another program from a read-only mount, so that nobody can modify its file through `/proc`.
    package static func execute(sealed path: String, arguments: [String]) throws(SyscallError) -> Never {
        let strings = CStrings()
        var words: [UnsafeMutablePointer<CChar>?] = ([path] + arguments).map { strings.addMutable($0) }
        words.append(nil)
        var environment: [UnsafeMutablePointer<CChar>?] = [nil]
        let result = martlet_execute_sealed(path, &words, &environment)
        withExtendedLifetime(strings) {}
        throw SyscallError(call: "execve", object: path, errno: -result)
    }

    /// Drops the process's files, privileges and name. An empty root directory is mounted over `directory`, visible
    /// only to this process.
    package static func confine(over directory: String) throws(SyscallError) {
        try checked(martlet_confine(directory), call: "confine", object: directory)
    }

    /// Reaps orphaned processes until this process is killed.
    package static func reapForEver() -> Never { martlet_reap_for_ever() }
}
