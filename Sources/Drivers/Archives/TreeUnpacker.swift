internal import CArchive
internal import Glibc
package import Linux

/// Unpacks the trees that `TreePacker` or GNU tar has written. The archive may be hostile: no link is ever followed,
/// and nothing is written outside of the trees that were asked for.
///
/// Unlike `TreeWriter`, it keeps holes and names that are not UTF-8. It blocks; use it only on the thread that created
/// it.
package final class TreeUnpacker {
    private struct Metadata {
        let entry: ArchiveEntry
        let extended: [(name: RawPath, value: [UInt8])]
    }

    private let root: Descriptor
    private let trees: [RawPath: [RawPath]]
    /// The most names in the path of a tree.
    private let depthMax: Int
    private var lastParent: (parts: [RawPath], directory: Descriptor)?
    /// The place of the last entry.
    private var current: [RawPath] = []
    /// The directories on the way to that place. Each gets its metadata when the archive leaves it, since new files
    /// would change its time and inherit its default ACL.
    private var directories: [(depth: Int, metadata: Metadata)] = []
    /// The first extended attribute that the file system has refused. The file is restored without it.
    package private(set) var refusedAttribute: SyscallError?

    /// - Parameters:
    ///   - directory: the destination, which nobody else may change meanwhile.
    ///   - trees: for the path of each wanted file or directory in the archive, its path below the destination. The
    ///     parent of that must exist.
    package init(into directory: String, trees: [String: String]) throws {
        self.root = try Descriptor(path: directory, [.readOnly, .directory])
        self.trees = Dictionary(trees.map { (RawPath(text: $0.key), RawPath(text: $0.value).parts) }) { $1 }
        self.depthMax = self.trees.keys.map(\.parts.count).max() ?? 0
    }

    /// Reads an archive to its last entry. Entries outside of the wanted trees are skipped.
    /// - Parameter didFail: gets the path in the archive of a tree that cannot be written, and the error. Unless it
    ///   throws, the rest of that tree is skipped, and the other trees are unpacked.
    package func unpack(_ archive: ArchiveReader, didFail: (String, any Error) throws -> Void = { throw $1 }) throws {
        var failed: Set<RawPath> = []
        var last: RawPath?
        func attempt(_ tree: RawPath?, _ body: () throws -> Void) throws {
            guard let tree, !failed.contains(tree) else { return }
            do {
                try body()
            } catch {
                failed.insert(tree)
                self.directories = []
                self.lastParent = nil
                try didFail(tree.text, error)
            }
        }
        while let entry = try archive.next(), let header = archive.tar.header {
            let path = RawPath(terminated: archive_entry_pathname(header))
            guard let tree = self.tree(of: path) else { continue }
            if tree != last { try attempt(last) { try self.move(to: []) } }
            last = tree
            try attempt(tree) {
                guard let parts = try self.destination(of: path) else { return }
                try self.move(to: parts)
                try self.make(entry, at: parts, header: header, from: archive.tar)
            }
        }
        try attempt(last) { try self.move(to: []) }
    }

    /// Finishes the directories that do not lead to the next place.
    private func move(to parts: [RawPath]) throws {
        let shared = zip(self.current, parts).prefix { $0 == $1 }.count
        while let (depth, metadata) = self.directories.last, depth > shared {
            self.directories.removeLast()
            try self.apply(metadata, to: Array(self.current[..<depth]))
        }
        self.current = parts
    }

    /// Returns the wanted tree to which an entry belongs; nil if there is none.
    private func tree(of path: RawPath) -> RawPath? {
        let parts = path.parts
        let prefixes = (0...min(self.depthMax, parts.count)).lazy.map { RawPath(parts: parts[..<$0]) }
        return prefixes.first { self.trees[$0] != nil }
    }

    /// Returns the names that lead to an entry's place; nil if it is in none of the wanted trees.
    private func destination(of path: RawPath) throws -> [RawPath]? {
        guard let tree = self.tree(of: path), let top = self.trees[tree] else { return nil }
        let parts = path.parts
        guard !parts.contains(where: \.isDots) else { throw ArchiveError("the path \(path.text) has . or ..") }
        return top + parts.dropFirst(tree.parts.count)
    }

    private func make(_ entry: ArchiveEntry, at parts: [RawPath], header: OpaquePointer, from tar: TarEntries) throws {
        let (parent, name) = try self.place(parts)
        defer { withExtendedLifetime(parent) {} }
        let metadata = Metadata(entry: entry, extended: Self.attributes(of: header))
        // A later entry replaces an earlier one, as in GNU tar. This never removes a directory.
        _ = unlinkat(parent.number, name, 0)
        func node(_ type: mode_t) throws {
            try Self.check(mknodat(parent.number, name, type | 0o600, archive_entry_rdev(header)), "mknodat", at: parts)
        }
        switch entry.kind {
        case .directory:
            let result = mkdirat(parent.number, name, 0o700)
            if result != 0, errno != EEXIST { try Self.check(result, "mkdirat", at: parts) }
            return self.directories.append((parts.count, metadata))
        case .hardLink(let text):
            guard let first = try self.destination(of: RawPath(terminated: archive_entry_hardlink(header))) else {
                throw ArchiveError("\(entry.path) is a hard link to \(text), which is not unpacked with it")
            }
            let (directory, target) = try self.place(first)
            return try Self.check(linkat(directory.number, target, parent.number, name, 0), "linkat", at: parts)
        case .symbolicLink:
            let target = RawPath(terminated: archive_entry_symlink(header)).terminated
            try Self.check(symlinkat(target, parent.number, name), "symlinkat", at: parts)
        case .file:
            let number = openat(parent.number, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            try Self.check(number, "openat", at: parts)
            try Self.fill(Descriptor(takingOwnership: number), at: parts, size: entry.size, from: tar)
        case .fifo: try node(S_IFIFO)
        case .characterDevice: try node(S_IFCHR)
        case .blockDevice: try node(S_IFBLK)
        case .socket: return
        }
        try self.apply(metadata, to: parts)
    }

    /// Opens the directory of a path, and returns it with the last name as a C string.
    private func place(_ parts: [RawPath]) throws -> (directory: Descriptor, name: [CChar]) {
        let above = Array(parts.dropLast())
        let name = parts.last?.terminated ?? [0]
        // The way from the last directory is short however deep the tree is. Nobody else can move that directory.
        let last = self.lastParent ?? ([], self.root)
        let shared = zip(last.parts, above).prefix { $0 == $1 }.count
        let upwards = Array(repeating: RawPath(text: ".."), count: last.parts.count - shared)
        var directory = last.directory
        for part in upwards + above[shared...] {
            let number = openat(directory.number, part.terminated, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
            try Self.check(number, "openat", at: parts)
            directory = Descriptor(takingOwnership: number)
        }
        self.lastParent = (above, directory)
        return (directory, name)
    }

    /// Writes the current entry's content, and leaves its holes out.
    private static func fill(_ file: Descriptor, at parts: [RawPath], size: Int64, from tar: TarEntries) throws {
        var start: UnsafeRawPointer? = nil
        var count: Int = 0
        var offset: Int64 = 0
        while case let status = archive_read_data_block(tar.raw, &start, &count, &offset), status != ARCHIVE_EOF {
            guard status == ARCHIVE_OK else { throw ArchiveError(tar.raw, "read \(RawPath(parts: parts).text)") }
            try Self.check(lseek(file.number, Int(offset), SEEK_SET) < 0 ? -1 : 0, "lseek", at: parts)
            try file.writeAll(UnsafeRawBufferPointer(start: start, count: count))
        }
        try Self.check(ftruncate(file.number, Int(size)), "ftruncate", at: parts)
    }

    // MARK: Metadata

    /// The owner is set first, because that clears set-user-ID bits and capabilities.
    private func apply(_ metadata: Metadata, to parts: [RawPath]) throws {
        let (parent, name) = try self.place(parts)
        let entry = metadata.entry
        let owned = fchownat(parent.number, name, entry.user, entry.group, AT_SYMLINK_NOFOLLOW)
        try Self.check(owned, "fchownat", at: parts)
        switch entry.kind {
        // A link has no mode, and the call would follow it.
        case .symbolicLink: break
        default: try Self.check(fchmodat(parent.number, name, entry.mode, 0), "fchmodat", at: parts)
        }
        for (key, value) in metadata.extended {
            let path = RawPath(text: "\(parent.procPath)/").bytes + name
            guard lsetxattr(path, key.terminated, value, value.count, 0) != 0 else { continue }
            let number = errno
            let error = SyscallError(call: "lsetxattr \(key.text)", object: RawPath(parts: parts).text, errno: number)
            self.refusedAttribute = self.refusedAttribute ?? error
        }
        let time = timespec(tv_sec: entry.modified.seconds, tv_nsec: entry.modified.nanoseconds)
        try Self.check(utimensat(parent.number, name, [time, time], AT_SYMLINK_NOFOLLOW), "utimensat", at: parts)
    }

    private static func attributes(of header: OpaquePointer) -> [(name: RawPath, value: [UInt8])] {
        var attributes: [(name: RawPath, value: [UInt8])] = []
        var name: UnsafePointer<CChar>? = nil
        var value: UnsafeRawPointer? = nil
        var size: Int = 0
        archive_entry_xattr_reset(header)
        while archive_entry_xattr_next(header, &name, &value, &size) == ARCHIVE_OK {
            let bytes = Array(UnsafeRawBufferPointer(start: value, count: size))
            attributes.append((Self.unescaped(RawPath(terminated: name)), bytes))
        }
        return attributes
    }

    /// Both GNU tar and libarchive write some bytes of an attribute's name as `%XX`, and libarchive reads them as that.
    private static func unescaped(_ name: RawPath) -> RawPath {
        var rest = name.bytes[...]
        var bytes = [CChar]()
        while let byte = rest.popFirst() {
            let digits = RawPath(rest.prefix(2))
            if byte == CChar(UInt8(ascii: "%")), digits.bytes.count == 2, let code = UInt8(digits.text, radix: 16) {
                bytes.append(CChar(truncatingIfNeeded: code))
                rest.removeFirst(2)
            } else {
                bytes.append(byte)
            }
        }
        return RawPath(bytes)
    }

    private static func check(_ result: Int32, _ call: String, at parts: [RawPath]) throws {
        let number = errno
        guard result >= 0 else { throw SyscallError(call: call, object: RawPath(parts: parts).text, errno: number) }
    }
}
