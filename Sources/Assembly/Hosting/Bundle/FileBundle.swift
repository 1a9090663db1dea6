internal import Archives
internal import Core
internal import Glibc
internal import Linux
internal import Reporting

/// The archive of `BundledFiles` that `make dist` appends to `martlet`.
///
///     | martlet | tar archive, with zstd | "martlet-files DIGEST SIZE", padded with spaces to 128 bytes |
///
/// Most programs in it are linked dynamically. The paths of their loader and libraries begin with a placeholder, which
/// unpacking replaces with the bundle's directory, so that they use no library of the host.
struct FileBundle: Sendable {
    private static let trailerBytes = 128
    /// `Sources/Packaging/Distribution/bundle.py` has the same text.
    static let placeholder = Array("/martlet-bundle-placeholder".utf8) + [UInt8](repeating: Self.slash, count: 101)
    private static let slash = UInt8(ascii: "/")
    private static let fileBytesMax: Int64 = 256 << 20

    /// The hexadecimal digits that tell this bundle from those of other builds.
    let digest: String
    private let program: String
    private let range: Range<Int64>

    /// Reads the trailer of a program's file; nil if it has none.
    init?(in program: String) {
        guard let file = try? Descriptor(path: program, .readOnly), let size = try? file.size() else { return nil }
        let end = size - Int64(Self.trailerBytes)
        guard let trailer = try? file.read(at: end, count: Self.trailerBytes) else { return nil }
        let words = String(decoding: trailer, as: UTF8.self).split(separator: " ")
        guard words.count == 3, words[0] == "martlet-files", words[1].allSatisfy(\.isHexDigit),
            let count = Int64(words[2]), count > 0, count <= end
        else { return nil }
        self.digest = String(words[1].prefix(16))
        self.program = program
        self.range = end - count..<end
    }

    /// Returns the error for a program whose bundle cannot be read.
    static func damage(of program: String, _ cause: String) -> BootstrapError {
        let path = Files.realPath(program) ?? program
        return BootstrapError(.file, "\(path) is damaged (\(cause)): download it again, and compare its checksum")
    }

    /// Unpacks the files into an empty directory, and makes them durable. Blocks.
    /// - Parameter destination: the path that the directory will have when the programs run.
    /// - Returns: the relative paths, each directory before its content.
    func unpack(into directory: String, for destination: String) throws -> [String] {
        var paths: [String] = []
        let file = try Descriptor(path: self.program, .readOnly)
        var rest = self.range
        var writer = try TreeWriter(root: directory)
        do {
            let archive = try ArchiveReader("of bundled files") { buffer in
                let bytes = try file.read(at: rest.lowerBound, count: min(buffer.count, rest.count))
                rest = rest.dropFirst(bytes.count)
                bytes.withUnsafeBytes(buffer.copyMemory)
                return bytes.count
            }
            while let entry = try archive.next() {
                try self.write(entry, of: archive, to: &writer, for: destination)
                paths.append(entry.path)
            }
            // The checksum of zstd comes last.
            try archive.finish()
        } catch let error as ArchiveError {
            throw Self.damage(of: self.program, "\(error)")
        }
        try writer.finishAll()
        return paths
    }

    private func write(
        _ entry: ArchiveEntry,
        of archive: ArchiveReader,
        to writer: inout TreeWriter,
        for destination: String
    ) throws {
        let attributes = TreeWriter.Attributes(mode: entry.mode & 0o755, modified: (time(nil), 0))
        switch entry.kind {
        case .directory: try writer.directory(entry.path, attributes)
        case .symbolicLink(let target): try writer.symbolicLink(entry.path, to: target, attributes)
        case .file where (0...Self.fileBytesMax).contains(entry.size):
            // After malloc's buffers of this size, the process and its forks would keep 10 MiB more for good.
            let length = max(Int(entry.size), 1)
            let start = mmap(nil, length, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0)
            guard start != MAP_FAILED else { throw SyscallError(call: "mmap", object: entry.path, errno: errno) }
            defer { munmap(start, length) }
            let content = UnsafeMutableRawBufferPointer(start: start, count: Int(entry.size))
            guard try content.isEmpty || archive.read(into: content) == content.count else {
                throw Self.damage(of: self.program, "\(entry.path) is cut off")
            }
            if entry.mode & 0o100 != 0 { Self.relocate(content, to: destination) }
            let file = try writer.file(entry.path)
            try file.writeAll(UnsafeRawBufferPointer(content))
            if content.count > 1 << 16 { file.startWriteback() }
            try writer.finish(file, attributes)
        default: throw Self.damage(of: self.program, "\(entry.path) is of an unknown kind")
        }
    }

    /// Overwrites each placeholder. Slashes fill the rest of it, so that nothing in the program moves.
    private static func relocate(_ content: UnsafeMutableRawBufferPointer, to directory: String) {
        precondition(directory.utf8.count <= Self.placeholder.count, "the places of bundles are short")
        let path = directory.utf8 + [UInt8](repeating: Self.slash, count: Self.placeholder.count - directory.utf8.count)
        guard var position = content.baseAddress, content.count >= path.count else { return }
        let end = position + (content.count - path.count + 1)
        while let found = memchr(position, Int32(Self.slash), end - position) {
            if memcmp(found, Self.placeholder, path.count) == 0 { found.copyMemory(from: path, byteCount: path.count) }
            position = found + 1
        }
    }
}
