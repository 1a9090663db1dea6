internal import CLinux

/// For a process of a single thread that is to be the first of a pod's PID namespace.
extension CurrentProcess {
    /// Has the next child begin a new PID namespace.
    package static func unshareProcesses() throws(SyscallError) {
        try checked(martlet_unshare_processes(), call: "unshare")
    }

    /// Joins the namespace that a file holds.
    package static func join(namespaceAt path: String) throws(SyscallError) {
        try checked(martlet_join_namespace(path), call: "setns", object: path)
    }

    /// Becomes another program, whose file nobody can change by way of this process.
    package static func execute(sealed path: String, arguments: [String]) throws(SyscallError) -> Never {
        let strings = CStrings()
        var words: [UnsafeMutablePointer<CChar>?] = ([path] + arguments).map { strings.addMutable($0) }
        words.append(nil)
        var environment: [UnsafeMutablePointer<CChar>?] = [nil]
        let result = martlet_execute_sealed(path, &words, &environment)
        withExtendedLifetime(strings) {}
        throw SyscallError(call: "execve", object: path, errno: -result)
    }

    /// Gives up files, rights and name. An empty root directory is mounted over the directory, for this process alone.
    package static func confine(over directory: String) throws(SyscallError) {
        try checked(martlet_confine(directory), call: "confine", object: directory)
    }

    /// Collects orphans until it is killed.
    package static func reapForEver() -> Never { martlet_reap_for_ever() }
}
