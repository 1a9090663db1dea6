internal import CArchive
package import Linux

/// Writes an uncompressed tar stream. It blocks; use it only on the thread that created it.
package final class TarWriter {
    /// The state accessible to libarchive's callback.
    private final class Sink {
        let write: (UnsafeRawBufferPointer) throws -> Void
        var error: (any Error)?
        /// The bytes that are held back instead of written; nil if none are.
        var held: [UInt8]?

        init(_ write: @escaping (UnsafeRawBufferPointer) throws -> Void) { self.write = write }

        func take(_ bytes: UnsafeRawBufferPointer) throws {
            guard self.held != nil else { return try self.write(bytes) }
            self.held?.append(contentsOf: bytes)
        }
    }

    let raw: OpaquePointer
    private let sink: Sink

    /// Writes into a pipe or a file.
    package convenience init(_ sink: Descriptor) throws(ArchiveError) {
        try self.init(write: { try sink.writeAll($0) })
    }

    /// Hands the stream to `write`, which takes all of the bytes or throws.
    package convenience init(write: @escaping (UnsafeRawBufferPointer) throws -> Void) throws(ArchiveError) {
        // Long names and large sizes are kept, and names are bytes, whatever the locale.
        try self.init(format: archive_write_set_format_gnutar, options: "", isBuffered: true, write: write)
    }

    /// - Parameters:
    ///   - format: sets the format. Choosing it by name would link all formats, and libxml2 with them.
    ///   - options: those of the format, as archive_write_set_options(3) takes them.
    ///   - isBuffered: false to hand each header on as soon as it is written, which `begin(sparse:)` needs.
    init(
        format: (OpaquePointer?) -> Int32,
        options: String,
        isBuffered: Bool,
        write: @escaping (UnsafeRawBufferPointer) throws -> Void
    ) throws(ArchiveError) {
        guard let raw = archive_write_new() else { throw ArchiveError("libarchive is out of memory") }
        self.raw = raw
        self.sink = Sink(write)
        guard format(raw) == ARCHIVE_OK,
            archive_write_set_options(raw, options) == ARCHIVE_OK
        else { throw ArchiveError(raw, "choose an archive's format") }
        if !isBuffered { archive_write_set_bytes_per_block(raw, 0) }
        let opened = archive_write_open(
            raw,
            Unmanaged.passUnretained(self.sink).toOpaque(),
            nil,
            { _, context, bytes, count in
                guard let context else { return -1 }
                let sink = Unmanaged<Sink>.fromOpaque(context).takeUnretainedValue()
                do {
                    try sink.take(UnsafeRawBufferPointer(start: bytes, count: count))
                    return count
                } catch {
                    sink.error = error
                    return -1
                }
            },
            nil
        )
        guard opened == ARCHIVE_OK else { throw ArchiveError(raw, "write an archive") }
    }

    deinit { archive_write_free(self.raw) }

    /// Writes an entry's header. The caller then writes `entry.size` bytes of content.
    package func begin(_ entry: ArchiveEntry) throws(ArchiveError) {
        guard let pointer = archive_entry_new() else { throw ArchiveError("libarchive is out of memory") }
        defer { archive_entry_free(pointer) }
        archive_entry_set_pathname(pointer, entry.path)
        let type: UInt32
        switch entry.kind {
        case .file: type = 0o100000
        case .directory: type = 0o040000
        case .fifo: type = 0o010000
        case .characterDevice: type = 0o020000
        case .blockDevice: type = 0o060000
        case .socket: type = 0o140000
        case .symbolicLink(let target):
            type = 0o120000
            archive_entry_set_symlink(pointer, target)
        case .hardLink(let target):
            type = 0o100000
            archive_entry_set_hardlink(pointer, target)
        }
        archive_entry_set_filetype(pointer, type)
        archive_entry_set_perm(pointer, mode_t(entry.mode))
        archive_entry_set_uid(pointer, Int64(entry.user))
        archive_entry_set_gid(pointer, Int64(entry.group))
        archive_entry_set_size(pointer, entry.size)
        archive_entry_set_mtime(pointer, entry.modified.seconds, entry.modified.nanoseconds)
        try self.begin(header: pointer)
    }

    func begin(header: OpaquePointer) throws(ArchiveError) {
        guard archive_write_header(self.raw, header) >= ARCHIVE_WARN else {
            throw self.failure("write an archive's header")
        }
    }

    /// Writes the pax header of a file with holes.
    func begin(sparse header: OpaquePointer) throws {
        guard archive_write_finish_entry(self.raw) == ARCHIVE_OK else { throw self.failure("end an archive's entry") }
        self.sink.held = []
        defer { self.sink.held = nil }
        try self.begin(header: header)
        var bytes = self.sink.held ?? []
        SparseHeader.correct(&bytes)
        try bytes.withUnsafeBytes(self.sink.write)
    }

    /// Writes part of the current entry's content.
    package func write(_ bytes: UnsafeRawBufferPointer) throws(ArchiveError) {
        guard archive_write_data(self.raw, bytes.baseAddress, bytes.count) >= 0 else {
            throw self.failure("write an archive's content")
        }
    }

    /// Writes the end of the archive.
    package func finish() throws(ArchiveError) {
        guard archive_write_close(self.raw) == ARCHIVE_OK else { throw self.failure("end an archive") }
    }

    private func failure(_ attempt: String) -> ArchiveError {
        self.sink.error.map { ArchiveError("cannot \(attempt): \($0)", cause: $0) } ?? ArchiveError(self.raw, attempt)
    }
}
