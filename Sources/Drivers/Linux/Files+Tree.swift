internal import Glibc

extension Files {
    /// The maximum number of open directories while a tree is removed. Deeper subtrees are moved up first, so that no
    /// depth exhausts the stack or the descriptors.
    private static let openMax = 64

    /// Recursively removes a path without following links or crossing mount points. A mount inside is not emptied: the
    /// call fails with `EBUSY`. A missing path is not an error.
    package static func removeTree(_ path: String) throws(SyscallError) {
        guard let kind = Self.kind(of: path) else { return }
        guard kind == .directory else { return try Self.remove(path) }
        let parent = try Descriptor(path: Self.parent(path), [.readOnly, .directory])
        let start = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
        try Self.removeTree(named: String(path[start...]), in: parent)
    }

    /// Recursively removes an entry of an open directory.
    package static func removeTree(named name: String, in parent: Descriptor) throws(SyscallError) {
        let name = FileName(name)
        if try Self.unlink(name, in: parent) { return }
        let top = try Descriptor(in: parent, name: name, [.readOnly, .directory, .noFollow])
        // Subtrees that were moved up to the top are removed in the next pass.
        while try Self.empty(top, top: top, depth: 1) {}
        guard try Self.unlink(name, in: parent) else {
            throw SyscallError(call: "unlinkat", object: name.text, errno: ENOTEMPTY)
        }
    }

    /// Removes what is in a directory; true when something was moved to the top that is still to be removed.
    private static func empty(_ directory: Descriptor, top: Descriptor, depth: Int) throws(SyscallError) -> Bool {
        var hasMoved = false
        for name in try FileName.all(in: directory) where try !Self.unlink(name, in: directory) {
            if depth == Self.openMax {
                // The name is random, so whoever filled the tree cannot have taken it.
                let new = FileName("\(UInt64.random(in: 0...UInt64.max))")
                guard renameat(directory.number, name.bytes, top.number, new.bytes) == 0 else {
                    throw SyscallError(call: "renameat", object: name.text, errno: Glibc.errno)
                }
                hasMoved = true
                continue
            }
            let inner = try Descriptor(in: directory, name: name, [.readOnly, .directory, .noFollow])
            if try Self.empty(inner, top: top, depth: depth + 1) { hasMoved = true }
            guard try Self.unlink(name, in: directory) else {
                throw SyscallError(call: "unlinkat", object: name.text, errno: ENOTEMPTY)
            }
        }
        return hasMoved
    }

    /// Removes a file, a link or an empty directory; false when it is a directory that holds something.
    private static func unlink(_ name: FileName, in parent: Descriptor) throws(SyscallError) -> Bool {
        if unlinkat(parent.number, name.bytes, 0) == 0 || Glibc.errno == ENOENT { return true }
        guard Glibc.errno == EISDIR || Glibc.errno == EPERM else {
            throw SyscallError(call: "unlinkat", object: name.text, errno: Glibc.errno)
        }
        // The kernel checks for a mount before emptiness. Comparing devices would miss a bind mount of the same disk.
        if unlinkat(parent.number, name.bytes, AT_REMOVEDIR) == 0 || Glibc.errno == ENOENT { return true }
        guard Glibc.errno == ENOTEMPTY || Glibc.errno == EEXIST else {
            throw SyscallError(call: "unlinkat", object: name.text, errno: Glibc.errno)
        }
        return false
    }
}
