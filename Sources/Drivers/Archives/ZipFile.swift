internal import CArchive
package import Linux

/// Reads zip archives that hold one compressed file.
package enum ZipFile {
    /// The bytes with which a zip archive begins.
    package static let signature: [UInt8] = [0x50, 0x4B, 0x03, 0x04]

    /// Writes the content of the archive's only file to `output`, and verifies its checksum. It blocks.
    /// - Throws: `ArchiveError` if the archive is damaged, has several files, or unpacks to more than `sizeBytesMax`.
    package static func unpack(_ path: String, to output: Descriptor, sizeBytesMax: Int) throws {
        guard let raw = archive_read_new() else { throw ArchiveError("libarchive is out of memory") }
        defer { archive_read_free(raw) }
        archive_read_support_format_zip(raw)
        let attempt = "unpack \(path)"
        var entry: OpaquePointer?
        guard archive_read_open_filename(raw, path, 64 << 10) == ARCHIVE_OK,
            [ARCHIVE_OK, ARCHIVE_WARN].contains(archive_read_next_header(raw, &entry))
        else { throw ArchiveError(raw, attempt) }
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 20, alignment: 16)
        defer { buffer.deallocate() }
        var size = 0
        while case let count = archive_read_data(raw, buffer.baseAddress, buffer.count), count != 0 {
            guard count > 0 else { throw ArchiveError(raw, attempt) }
            size += count
            guard size <= sizeBytesMax else { throw ArchiveError("cannot \(attempt): more than \(sizeBytesMax) bytes") }
            try output.writeAll(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
        }
        guard archive_read_next_header(raw, &entry) == ARCHIVE_EOF else {
            throw ArchiveError("cannot \(attempt): it does not end after its first file")
        }
    }
}
