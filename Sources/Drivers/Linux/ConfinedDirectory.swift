internal import CLinux
internal import Glibc

/// An open directory, through which nothing outside of it can be created or changed. Blocking.
///
/// The kernel opens each name on the way with `RESOLVE_BENEATH` and `RESOLVE_NO_SYMLINKS` (openat2(2)). So a `..` fails
/// with `EXDEV` and a symbolic link with `ELOOP` or `ENOTDIR`, whatever the validation of a name has overlooked.
/// Paths are relative to the directory, or absolute ones that begin with its `path`.
package struct ConfinedDirectory: Sendable {
    /// The path at which the directory was opened.
    package let path: String
    private let descriptor: Descriptor

    /// Opens a directory whose own path is trusted, and creates it and those above it if they are missing.
    package init(creating path: String, mode: UInt32 = 0o755) throws(SyscallError) {
        try Files.makeDirectories(path, mode: mode)
        try self.init(existing: path)
    }

    /// Opens a directory whose own path is trusted.
    package init(existing path: String) throws(SyscallError) {
        self.init(path, try Descriptor(path: path, [.directory]))
    }

    private init(_ path: String, _ descriptor: Descriptor) {
        self.path = path
        self.descriptor = descriptor
    }

    /// Opens a directory below this one, and creates it and those above it if they are missing.
    ///
    /// A file system that is mounted on it later is seen only by opening it again.
    @discardableResult
    package func makeDirectory(_ path: String, mode: UInt32 = 0o755) throws(SyscallError) -> ConfinedDirectory {
        try self.descend(try self.names(path), mode: mode)
    }

    /// Opens a file by its relative path. `mode` is that of a file which is created.
    package func open(_ path: String, _ flags: OpenFlags, mode: UInt32 = 0) throws(SyscallError) -> Descriptor {
        let number = martlet_open_beneath(self.descriptor.number, path, flags.rawValue, mode)
        return Descriptor(takingOwnership: try checked(number, call: "openat2", object: "\(self.path)/\(path)"))
    }

    /// Creates or overwrites a file, in place, with exactly this mode. Missing directories above it are created.
    /// A `user` or `group` that is nil stays as it is.
    package func write(
        _ bytes: [UInt8],
        to path: String,
        mode: UInt32 = 0o644,
        user: UInt32? = nil,
        group: UInt32? = nil
    ) throws(SyscallError) {
        var names = try self.names(path)
        guard let name = names.popLast() else { throw SyscallError(call: "openat2", object: path, errno: EISDIR) }
        let file = try self.descend(names, mode: 0o755).open(name, [.writeOnly, .create, .truncate], mode: 0o600)
        try file.writeAll(bytes)
        try Self.setAccess(of: file, path, mode: mode, user: user, group: group)
    }

    /// Sets the directory's own mode, whatever the umask is.
    /// - Parameter group: nil leaves the directory's group as it is.
    package func setAccess(mode: UInt32, group: UInt32? = nil) throws(SyscallError) {
        try Self.setAccess(of: self.descriptor, self.path, mode: mode, user: nil, group: group)
    }

    /// Creates a symbolic link in this directory, or replaces the one that is there in one step.
    package func replaceLink(_ name: String, with target: String) throws(SyscallError) {
        // No file of a ConfigMap or Secret can have a name that begins with two dots.
        let temporary = "..link"
        try self.remove(temporary)
        guard symlinkat(target, self.descriptor.number, temporary) == 0,
            renameat(self.descriptor.number, temporary, self.descriptor.number, try self.entry(name)) == 0
        else { throw SyscallError(call: "symlinkat", object: "\(self.path)/\(name)", errno: Glibc.errno) }
    }

    /// Recursively removes an entry of this directory. A missing entry is not an error.
    package func remove(_ name: String) throws(SyscallError) {
        try Files.removeTree(named: try self.entry(name), in: self.descriptor)
    }

    private func names(_ path: String) throws(SyscallError) -> [String] {
        let relative = path.trimmingPrefix(self.path + "/")
        guard !relative.hasPrefix("/") else { throw SyscallError(call: "openat2", object: path, errno: EXDEV) }
        return relative.split(separator: "/").map(String.init)
    }

    /// Checks a name for the system calls that have no way to confine it.
    private func entry(_ name: String) throws(SyscallError) -> String {
        guard name.utf8.contains(UInt8(ascii: "/")) || name == ".." else { return name }
        throw SyscallError(call: "openat2", object: "\(self.path)/\(name)", errno: EXDEV)
    }

    private func descend(_ names: [String], mode: UInt32) throws(SyscallError) -> ConfinedDirectory {
        var directory = self
        for name in names {
            let path = "\(directory.path)/\(name)"
            guard mkdirat(directory.descriptor.number, try directory.entry(name), mode) == 0 || Glibc.errno == EEXIST
            else {
                throw SyscallError(call: "mkdirat", object: path, errno: Glibc.errno)
            }
            directory = ConfinedDirectory(path, try directory.open(name, [.directory]))
        }
        return directory
    }

    private static func setAccess(of file: Descriptor, _ path: String, mode: UInt32, user: UInt32?, group: UInt32?)
        throws(SyscallError)
    {
        // In this order, because a change of owner clears the set-group-ID bit.
        if user != nil || group != nil, fchown(file.number, user ?? .max, group ?? .max) != 0 {
            throw SyscallError(call: "fchown", object: path, errno: Glibc.errno)
        }
        guard fchmod(file.number, mode) == 0 else {
            throw SyscallError(call: "fchmod", object: path, errno: Glibc.errno)
        }
    }
}
