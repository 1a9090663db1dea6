internal import Archives
internal import ClientSession
internal import Linux
internal import Synchronization

/// Writes a file, or a directory with all in it, as a tar into a pipe. Blocks; to be run on a thread of its own.
final class TreeSender: Sendable {
    private static let chunkBytes = 256 << 10

    private let source: String
    private let name: String
    private let isUnwanted = Mutex(false)

    /// - Parameter name: what the file is to be called where it goes.
    init(_ source: String, as name: String) {
        self.source = source
        self.name = name
    }

    /// Stops sending, because the reader is gone.
    func stop() { self.isUnwanted.withLock { $0 = true } }

    func send(to sink: Descriptor) throws {
        let writer = try TarWriter(sink)
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.chunkBytes, alignment: 16)
        defer { buffer.deallocate() }
        try self.send(self.source, as: self.name, writer: writer, buffer: buffer)
        try writer.finish()
    }

    private func send(
        _ path: String,
        as name: String,
        writer: TarWriter,
        buffer: UnsafeMutableRawBufferPointer
    ) throws {
        guard !self.isUnwanted.withLock({ $0 }) else { throw CancellationError() }
        let status = try FileStatus(path)
        var entry = ArchiveEntry(
            path: name,
            kind: .file,
            mode: status.permissions,
            user: status.user,
            group: status.group,
            modified: (status.modifiedSeconds, 0)
        )
        switch status.kind {
        case .directory:
            let names = try Files.names(in: path)
            if names.isEmpty {
                entry.kind = .directory
                try writer.begin(entry)
            }
            for child in names {
                try self.send(
                    SlashPath.join(path, child),
                    as: SlashPath.join(name, child),
                    writer: writer,
                    buffer: buffer
                )
            }
        case .link:
            entry.kind = .symbolicLink(Files.linkTarget(path) ?? "")
            try writer.begin(entry)
        case .file, .other:
            entry.size = status.size
            try writer.begin(entry)
            try self.content(of: path, size: status.size, to: writer, buffer)
        }
    }

    /// Writes exactly as many bytes as the header has promised, even if the file grows meanwhile.
    private func content(
        of path: String,
        size: Int64,
        to writer: TarWriter,
        _ buffer: UnsafeMutableRawBufferPointer
    ) throws {
        let file = try Descriptor(path: path, .readOnly)
        var rest = size
        while rest > 0 {
            guard !self.isUnwanted.withLock({ $0 }) else { throw CancellationError() }
            let count = try file.read(into: buffer)
            guard count > 0 else { throw CommandError("\(path): file was truncated while it was read") }
            let wanted = min(Int64(count), rest)
            try writer.write(UnsafeRawBufferPointer(rebasing: buffer[..<Int(wanted)]))
            rest -= wanted
        }
    }
}
