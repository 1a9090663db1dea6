internal import CLinux
internal import Glibc

/// Copies a directory tree that an untrusted process may change meanwhile. No link is followed and no device is opened.
/// Owners, modes, times, extended attributes, holes and hard links are kept; sockets and devices are left out.
package struct TreeCopy {
    /// The maximum depth of a tree. Each level holds two descriptors.
    private static let depthMax = 256

    /// A scratch directory with a hard link to each copied file that has several links, named by its source inode.
    private let links: Descriptor
    private let isCancelled: () -> Bool

    /// Copies into the empty directory `target`, which nobody else may access. Blocks, and checks `isCancelled` between
    /// files.
    package static func copy(_ source: String, to target: String, isCancelled: () -> Bool) throws(SyscallError) {
        let flags: OpenFlags = [.readOnly, .directory, .noFollow]
        let from = try Descriptor(path: source, flags)
        let to = try Descriptor(path: target, flags)
        // The scratch directory is inside the target, since hard links cannot cross quota projects.
        let scratch = "\(target)/.links-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(scratch, mode: 0o700)
        let links = try Descriptor(path: scratch, flags)
        let failure: SyscallError? = withoutActuallyEscaping(isCancelled) { isCancelled in
            do throws(SyscallError) {
                try TreeCopy(links: links, isCancelled: isCancelled).fill(to, from: from, depth: 0)
                return nil
            } catch {
                return error
            }
        }
        if let failure { throw failure }
        try Files.removeTree(scratch)
        try Self.finish(to, like: from)
    }

    private func fill(_ target: Descriptor, from source: Descriptor, depth: Int) throws(SyscallError) {
        guard depth < Self.depthMax else { throw SyscallError(call: "copy", errno: ENAMETOOLONG) }
        for name in try FileName.all(in: source) {
            guard !self.isCancelled() else { throw SyscallError(call: "copy", errno: ECANCELED) }
            let handle: Descriptor
            do throws(SyscallError) {
                handle = try Descriptor(in: source, name: name, [.pathOnly, .noFollow])
            } catch {
                if error.isNotFound { continue }
                throw error
            }
            try self.copy(handle, as: name, into: target, depth: depth)
        }
    }

    private func copy(_ handle: Descriptor, as name: FileName, into target: Descriptor, depth: Int) throws(SyscallError)
    {
        var status = stat()
        try Self.check(fstat(handle.number, &status), call: "fstat", name: name)
        // Opening through the handle guarantees that this is the file that was examined.
        let path = handle.procPath
        switch status.st_mode & S_IFMT {
        case S_IFDIR:
            try Self.check(mkdirat(target.number, name.bytes, 0o700), call: "mkdirat", name: name)
            let from = try Descriptor(path: path, [.readOnly, .directory])
            let to = try Descriptor(in: target, name: name, [.readOnly, .directory, .noFollow])
            try self.fill(to, from: from, depth: depth + 1)
            try Self.finish(to, like: from)
        case S_IFREG:
            let inode = "\(status.st_ino)"
            if status.st_nlink > 1, linkat(self.links.number, inode, target.number, name.bytes, 0) == 0 { return }
            try Self.copyFile(try Descriptor(path: path, .readOnly), as: name, into: target)
            guard status.st_nlink > 1 else { return }
            try Self.check(linkat(target.number, name.bytes, self.links.number, inode, 0), call: "linkat", name: name)
        case S_IFLNK:
            var text = [CChar](repeating: 0, count: Int(PATH_MAX) + 1)
            let count = readlinkat(handle.number, "", &text, Int(PATH_MAX))
            try Self.check(count < 0 ? -1 : symlinkat(text, target.number, name.bytes), call: "symlinkat", name: name)
            try Self.own(name, in: target, like: status)
        case S_IFIFO:
            try Self.check(mkfifoat(target.number, name.bytes, 0o600), call: "mkfifoat", name: name)
            try Self.own(name, in: target, like: status)
            try Self.check(fchmodat(target.number, name.bytes, status.st_mode & 0o777, 0), call: "fchmodat", name: name)
        default: break
        }
    }

    private static func copyFile(_ source: Descriptor, as name: FileName, into target: Descriptor) throws(SyscallError)
    {
        let number = openat(target.number, name.bytes, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        try Self.check(number, call: "openat", name: name)
        let copy = Descriptor(takingOwnership: number)
        try checked(martlet_copy_content(source.number, copy.number), call: "copy_file_range", object: name.text)
        try Self.finish(copy, like: source)
    }

    private static func own(_ name: FileName, in directory: Descriptor, like status: stat) throws(SyscallError) {
        let result = fchownat(directory.number, name.bytes, status.st_uid, status.st_gid, AT_SYMLINK_NOFOLLOW)
        try Self.check(result, call: "fchownat", name: name)
    }

    /// Copies a file's metadata. The owner is set first, because that clears set-user-ID bits and capabilities.
    private static func finish(_ copy: Descriptor, like source: Descriptor) throws(SyscallError) {
        var status = stat()
        guard fstat(source.number, &status) == 0, fchown(copy.number, status.st_uid, status.st_gid) == 0,
            fchmod(copy.number, status.st_mode & 0o7777) == 0
        else { throw SyscallError(call: "fchown", errno: Glibc.errno) }
        let result = martlet_copy_attributes(source.number, copy.number, UserNamespace.overlayAttributePrefix)
        try checked(result, call: "fsetxattr")
        guard futimens(copy.number, [status.st_atim, status.st_mtim]) == 0 else {
            throw SyscallError(call: "futimens", errno: Glibc.errno)
        }
    }

    private static func check(_ result: Int32, call: String, name: FileName) throws(SyscallError) {
        let number = Glibc.errno
        guard result >= 0 else { throw SyscallError(call: call, object: name.text, errno: number) }
    }
}
