internal import CArchive

/// An iterator over the tar entries of a libarchive reader. Confined to the thread that created it.
final class TarEntries {
    let raw: OpaquePointer
    /// The header that `next` has read last, with its names as bytes. It is valid until the next call.
    private(set) var header: OpaquePointer?
    private let subject: String

    /// - Parameter subject: the name of the input in error messages.
    init(_ subject: String) throws(ArchiveError) {
        guard let raw = archive_read_new() else { throw ArchiveError("libarchive is out of memory") }
        self.raw = raw
        self.subject = subject
        archive_read_support_format_tar(raw)
        archive_read_support_format_empty(raw)
    }

    deinit { archive_read_free(self.raw) }

    /// The next entry; nil at the end.
    func next() throws(ArchiveError) -> ArchiveEntry? {
        var pointer: OpaquePointer?
        let status = archive_read_next_header(self.raw, &pointer)
        self.header = pointer
        if status == ARCHIVE_EOF { return nil }
        guard status == ARCHIVE_OK || status == ARCHIVE_WARN, let pointer else {
            throw ArchiveError(self.raw, "read \(self.subject) header")
        }
        return try ArchiveEntry(pointer)
    }

    /// Reads part of the current entry's content and returns the byte count, or 0 at its end. Holes read as zeros.
    func read(into buffer: UnsafeMutableRawBufferPointer) throws(ArchiveError) -> Int {
        let count = archive_read_data(self.raw, buffer.baseAddress, buffer.count)
        guard count >= 0 else { throw ArchiveError(self.raw, "read \(self.subject) content") }
        return count
    }
}
