internal import CLinux

/// Changes that a process with a single thread makes to its own namespaces.
extension CurrentProcess {
    /// Kinds of namespaces, as their `CLONE_NEW` flags. Those of processes apply only to later children.
    package struct Namespaces: OptionSet, Sendable {
        package let rawValue: Int32

        package init(rawValue: Int32) { self.rawValue = rawValue }

        package static let mounts = Namespaces(rawValue: 0x0002_0000)
        package static let cgroups = Namespaces(rawValue: 0x0200_0000)
        package static let hostname = Namespaces(rawValue: 0x0400_0000)
        package static let ipc = Namespaces(rawValue: 0x0800_0000)
        package static let users = Namespaces(rawValue: 0x1000_0000)
        package static let processes = Namespaces(rawValue: 0x2000_0000)
        package static let network = Namespaces(rawValue: 0x4000_0000)
    }

    /// Moves into new namespaces.
    package static func unshare(_ namespaces: Namespaces) throws(SyscallError) {
        try checked(martlet_unshare(namespaces.rawValue), call: "unshare")
    }

    /// Moves into the namespaces of another process, given as a pidfd (Linux 5.8), or into one that is open as a file.
    package static func enter(_ namespaces: Namespaces, of descriptor: Descriptor) throws(SyscallError) {
        try checked(martlet_enter_namespaces(descriptor.number, namespaces.rawValue), call: "setns")
    }

    /// Makes a mount point the root of the mount namespace, and detaches the former root.
    package static func changeRoot(to directory: String) throws(SyscallError) {
        try checked(martlet_change_root(directory), call: "pivot_root", object: directory)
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
