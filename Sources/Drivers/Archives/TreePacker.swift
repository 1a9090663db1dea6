internal import CArchive
internal import Glibc
internal import Linux

/// Writes directory trees, which an untrusted process may change meanwhile, as a tar stream in the pax format.
///
/// It keeps owners, modes, modification times, extended attributes (which include ACLs), holes, links, pipes, devices,
/// and names that are not UTF-8. Sockets are left out, since they are of no use without their process.
///
/// libarchive's own walk opens files by their paths, which a process can redirect with a link. This one opens each file
/// once, through its directory and without following a link, and uses only that handle. It blocks; use it only on the
/// thread that created it.
package final class TreePacker {
    /// A difference between a tree and its copy. The limits keep one tree from making the whole stream unreadable.
    package enum Warning: CaseIterable, Sendable {
        /// Paths of 4,000 bytes or more were left out, which other programs could not unpack.
        case longPaths
        /// Files of more than 1 PiB were left out.
        case hugeFiles
        /// A file has more than 512 KiB of extended attributes, and the rest was left out.
        case manyAttributes
        /// Files were left out on which a process has kept a lease (fcntl(2)).
        case leases
        /// Files changed while they were read.
        case changes
    }

    /// A directory that is being walked.
    private struct Level {
        let handle: Descriptor
        let path: RawPath
        var names: [RawPath]
    }

    private struct Inode: Hashable {
        let device: UInt64
        let number: UInt64
    }

    private static let pathBytesMax = 3999
    private static let fileBytesMax = 1 << 50
    /// libarchive refuses to read a header of more than 1 MiB.
    private static let attributeBytesMax = 512 << 10
    /// `XATTR_LIST_MAX` and `XATTR_SIZE_MAX`.
    private static let attributeBufferBytes = 64 << 10
    /// libarchive takes less than 2 GiB in a call.
    private static let zeroBytes = 1 << 30
    /// A tree gets five seconds in all to give up its leases. The kernel would wait 45 seconds for each file.
    private static let leaseWaitsMax: Int = 500
    private static let leaseWaitMicroseconds: UInt32 = 10_000
    /// `SEEK_DATA` and `SEEK_HOLE`, which Glibc's module hides.
    private static let seekData: Int32 = 3
    private static let seekHole: Int32 = 4

    private let tar: TarWriter
    private let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 20, alignment: 16)
    /// Address space without memory behind it. It is large, so that a tenant's huge holes take few calls.
    private let zeros: UnsafeMutableRawBufferPointer
    /// The first path of each file of the current tree that has several, and the number of its other names.
    private var links: [Inode: (first: RawPath, remaining: Int)] = [:]
    private var warnings: Set<Warning> = []
    /// The number of waits for leases that the current tree has left.
    private var leaseWaits = 0

    /// Hands the stream to `write`, which takes all of the bytes or throws.
    package init(write: @escaping (UnsafeRawBufferPointer) throws -> Void) throws {
        // GNU tar reads only this spelling of extended attributes.
        let options = "hdrcharset=BINARY,xattrheader=SCHILY"
        self.tar = try TarWriter(
            format: archive_write_set_format_pax,
            options: options,
            isBuffered: false,
            write: write
        )
        let start = mmap(nil, Self.zeroBytes, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0)
        guard start != MAP_FAILED else { throw SyscallError(call: "mmap", object: "zeros", errno: errno) }
        self.zeros = UnsafeMutableRawBufferPointer(start: start, count: Self.zeroBytes)
        // Each level of a tree holds a descriptor.
        DescriptorLimit.raise()
    }

    deinit {
        // After an error, libarchive would fill the rest of the current file with zeros.
        archive_write_fail(self.tar.raw)
        self.buffer.deallocate()
        munmap(self.zeros.baseAddress, self.zeros.count)
    }

    /// Adds a file, or a directory with all that is below it. Hard links are kept within one tree.
    /// - Parameters:
    ///   - path: a place that only trusted processes can change. Links are followed up to there.
    ///   - name: its path in the archive.
    /// - Returns: nil if there is nothing at the path.
    package func add(_ path: String, as name: String) throws -> Set<Warning>? {
        guard let top = try Self.handle(of: RawPath(text: path), in: AT_FDCWD, flags: []) else { return nil }
        self.links = [:]
        self.warnings = []
        self.leaseWaits = Self.leaseWaitsMax
        var levels: [Level] = []
        if let level = try self.add(top, at: RawPath(text: name)) { levels.append(level) }
        while !levels.isEmpty {
            guard let name = levels[levels.count - 1].names.popLast() else {
                levels.removeLast()
                continue
            }
            let directory = levels[levels.count - 1].handle
            let parent = levels[levels.count - 1].path
            let path = RawPath(parts: [parent, name])
            if path.bytes.count > Self.pathBytesMax {
                self.warnings.insert(.longPaths)
            } else if let handle = try Self.handle(of: name, in: directory.number, flags: .noFollow) {
                if let level = try self.add(handle, at: path) { levels.append(level) }
            } else {
                self.warnings.insert(.changes)
            }
        }
        return self.warnings
    }

    /// Writes the end of the stream.
    package func finish() throws { try self.tar.finish() }

    /// Writes the entry of one file, and returns its names if it is a directory.
    private func add(_ handle: Descriptor, at path: RawPath) throws -> Level? {
        // The handle's number is used through /proc.
        defer { withExtendedLifetime(handle) {} }
        let status = try Self.status(of: handle, at: path)
        let type = status.st_mode & S_IFMT
        guard type != S_IFSOCK else { return nil }
        guard status.st_size <= Self.fileBytesMax else {
            self.warnings.insert(.hugeFiles)
            return nil
        }
        let content = type == S_IFREG ? try self.open(handle) : nil
        guard type != S_IFREG || content != nil else {
            self.warnings.insert(.leases)
            return nil
        }
        guard let header = archive_entry_new() else { throw ArchiveError("libarchive is out of memory") }
        defer { archive_entry_free(header) }
        archive_entry_copy_pathname(header, path.terminated)
        archive_entry_set_mode(header, status.st_mode)
        archive_entry_set_uid(header, Int64(status.st_uid))
        archive_entry_set_gid(header, Int64(status.st_gid))
        archive_entry_set_mtime(header, status.st_mtim.tv_sec, status.st_mtim.tv_nsec)
        archive_entry_set_rdev(header, status.st_rdev)
        archive_entry_set_size(header, 0)
        if let first = self.firstPath(of: status, at: path) {
            archive_entry_copy_hardlink(header, first.terminated)
            try self.tar.begin(header: header)
            return nil
        }
        try self.addAttributes(of: handle, at: path, to: header)
        if type == S_IFLNK { archive_entry_copy_symlink(header, try Self.target(of: handle, at: path)) }
        if let content {
            try self.addContent(of: content, at: path, status: status, header: header)
        } else {
            try self.tar.begin(header: header)
        }
        guard type == S_IFDIR else { return nil }
        return Level(handle: handle, path: path, names: try Self.names(in: handle, at: path))
    }

    /// Returns the path under which a file with several links has been written; nil if this is the first.
    private func firstPath(of status: stat, at path: RawPath) -> RawPath? {
        guard status.st_nlink > 1, status.st_mode & S_IFMT != S_IFDIR else { return nil }
        let inode = Inode(device: UInt64(status.st_dev), number: UInt64(status.st_ino))
        if let (first, remaining) = self.links[inode] {
            // Names that are moved during the walk are seen again, and could add up to more than a file system allows.
            guard remaining == 0 else {
                self.links[inode] = (first, remaining - 1)
                return first
            }
            self.warnings.insert(.changes)
        }
        self.links[inode] = (path, Int(status.st_nlink) - 1)
        return nil
    }

    private func addAttributes(of handle: Descriptor, at path: RawPath, to header: OpaquePointer) throws {
        let place = handle.procPath
        let list = self.buffer.bindMemory(to: CChar.self)
        let length = listxattr(place, list.baseAddress, Self.attributeBufferBytes)
        guard length >= 0 else {
            let error = Self.failure("listxattr", path)
            guard error.errno == EOPNOTSUPP || error.errno == E2BIG else { throw error }
            if error.errno == E2BIG { self.warnings.insert(.manyAttributes) }
            return
        }
        var total = 0
        for name in list[..<length].split(separator: 0).map({ RawPath($0) }) {
            let size = getxattr(place, name.terminated, self.buffer.baseAddress, Self.attributeBufferBytes)
            guard size >= 0 else {
                let error = Self.failure("getxattr", path)
                guard error.errno == ENODATA else { throw error }
                continue
            }
            // In the header, a name's byte may take three, and each attribute has a prefix.
            total += size + 3 * name.bytes.count + 32
            guard total <= Self.attributeBytesMax else {
                self.warnings.insert(.manyAttributes)
                return
            }
            archive_entry_xattr_add_entry(header, name.terminated, self.buffer.baseAddress, size)
        }
    }

    // MARK: Content

    /// Opens a regular file for reading; nil if a process keeps its lease on it.
    private func open(_ handle: Descriptor) throws -> Descriptor? {
        while true {
            do throws(SyscallError) {
                return try Descriptor(path: handle.procPath, [.readOnly, .nonblocking])
            } catch {
                guard error.wouldBlock else { throw error }
            }
            guard self.leaseWaits > 0 else { return nil }
            self.leaseWaits -= 1
            usleep(Self.leaseWaitMicroseconds)
        }
    }

    /// Writes the header of a regular file, and as many bytes as the file had when it was examined.
    private func addContent(of file: Descriptor, at path: RawPath, status: stat, header: OpaquePointer) throws {
        let size = status.st_size
        let extents = try Self.extents(of: file, at: path, size: size)
        archive_entry_set_size(header, Int64(size))
        // The empty extent at the end tells a file that is one hole from a file without holes.
        for extent in extents + [size..<size] {
            archive_entry_sparse_add_entry(header, Int64(extent.lowerBound), Int64(extent.count))
        }
        let hasHoles = size > 0 && extents != [0..<size]
        if hasHoles { try self.tar.begin(sparse: header) } else { try self.tar.begin(header: header) }
        var position = 0
        for extent in extents {
            try self.writeZeros(count: extent.lowerBound - position)
            try self.copy(extent, of: file, at: path)
            position = extent.upperBound
        }
        try self.writeZeros(count: size - position)
        let after = try Self.status(of: file, at: path)
        let isSame = (after.st_ctim.tv_sec, after.st_ctim.tv_nsec) == (status.st_ctim.tv_sec, status.st_ctim.tv_nsec)
        if !isSame || after.st_size != size { self.warnings.insert(.changes) }
    }

    /// Returns the ranges of a file that are not holes.
    private static func extents(of file: Descriptor, at path: RawPath, size: Int) throws -> [Range<Int>] {
        var extents: [Range<Int>] = []
        var position = 0
        while position < size {
            let start = lseek(file.number, position, Self.seekData)
            let end = start < 0 ? start : lseek(file.number, start, Self.seekHole)
            guard end >= 0 else {
                let error = Self.failure("lseek", path)
                // Only a hole follows, or else the file system cannot tell.
                if error.errno == ENXIO { break }
                guard error.errno == EINVAL else { throw error }
                return [0..<size]
            }
            if start < min(end, size) { extents.append(start..<min(end, size)) }
            position = max(end, position + 1)
        }
        return extents
    }

    private func copy(_ extent: Range<Int>, of file: Descriptor, at path: RawPath) throws {
        var position = extent.lowerBound
        while position < extent.upperBound {
            let wanted = min(self.buffer.count, extent.upperBound - position)
            let count = pread(file.number, self.buffer.baseAddress, wanted, position)
            guard count >= 0 else { throw Self.failure("read", path) }
            // The file has shrunk, but its header has been written.
            let piece = count > 0 ? self.buffer[..<count] : self.zeros[..<wanted]
            try self.tar.write(UnsafeRawBufferPointer(rebasing: piece))
            position += piece.count
        }
    }

    /// libarchive expects the zeros of a hole too, and drops them.
    private func writeZeros(count: Int) throws {
        for start in stride(from: 0, to: count, by: self.zeros.count) {
            try self.tar.write(UnsafeRawBufferPointer(rebasing: self.zeros[..<min(self.zeros.count, count - start)]))
        }
    }

    // MARK: Handles

    /// Returns a handle with which a file can be examined without opening it; nil if the file is gone.
    private static func handle(of name: RawPath, in directory: Int32, flags: OpenFlags) throws -> Descriptor? {
        let number = openat(directory, name.terminated, flags.union(.pathOnly).rawValue | O_CLOEXEC)
        if number >= 0 { return Descriptor(takingOwnership: number) }
        let error = Self.failure("openat", name)
        guard error.isNotFound else { throw error }
        return nil
    }

    private static func status(of handle: Descriptor, at path: RawPath) throws -> stat {
        var status = stat()
        guard fstat(handle.number, &status) == 0 else { throw Self.failure("fstat", path) }
        return status
    }

    private static func target(of link: Descriptor, at path: RawPath) throws -> [CChar] {
        var text = [CChar](repeating: 0, count: Int(PATH_MAX) + 1)
        guard readlinkat(link.number, "", &text, Int(PATH_MAX)) >= 0 else { throw Self.failure("readlinkat", path) }
        return text
    }

    /// Returns the names in a directory, the first in sorted order last.
    private static func names(in directory: Descriptor, at path: RawPath) throws -> [RawPath] {
        guard let stream = opendir(directory.procPath) else { throw Self.failure("opendir", path) }
        defer { closedir(stream) }
        // A name that is removed and made again meanwhile may be listed twice.
        var names: Set<RawPath> = []
        while true {
            errno = 0
            guard let entry = readdir(stream) else { break }
            let start = UnsafeRawPointer(entry) + (MemoryLayout<dirent>.offset(of: \.d_name) ?? 0)
            names.insert(RawPath(terminated: start.assumingMemoryBound(to: CChar.self)))
        }
        guard errno == 0 else { throw Self.failure("readdir", path) }
        return names.filter { !$0.isDots }.sorted { $1.bytes.lexicographicallyPrecedes($0.bytes) }
    }

    private static func failure(_ call: String, _ path: RawPath) -> SyscallError {
        let number = errno
        return SyscallError(call: call, object: path.text, errno: number)
    }
}
