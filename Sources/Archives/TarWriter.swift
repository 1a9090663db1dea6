internal import CArchive
package import Linux

/// Writes an uncompressed tar into a pipe. Confined to the thread that made it, which it blocks.
package final class TarWriter {
    private let raw: OpaquePointer
    private let sink: Descriptor

    package init(_ sink: Descriptor) throws(ArchiveError) {
        guard let raw = archive_write_new() else { throw ArchiveError("libarchive is out of memory") }
        self.raw = raw
        self.sink = sink
        // Long names and large sizes are kept, and names are bytes, whatever the locale.
        archive_write_set_format_gnutar(raw)
        guard archive_write_open_fd(raw, sink.number) == ARCHIVE_OK else {
            throw ArchiveError(raw, "write an archive")
        }
    }

    deinit { archive_write_free(self.raw) }

    /// Begins an entry; as many bytes of content as it says follow.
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
        guard archive_write_header(self.raw, pointer) >= ARCHIVE_WARN else {
            throw ArchiveError(self.raw, "write an archive's header")
        }
    }

    /// Some of the current entry's content.
    package func write(_ bytes: UnsafeRawBufferPointer) throws(ArchiveError) {
        guard archive_write_data(self.raw, bytes.baseAddress, bytes.count) >= 0 else {
            throw ArchiveError(self.raw, "write an archive's content")
        }
    }

    /// Writes the end.
    package func finish() throws(ArchiveError) {
        guard archive_write_close(self.raw) == ARCHIVE_OK else { throw ArchiveError(self.raw, "end an archive") }
    }
}
