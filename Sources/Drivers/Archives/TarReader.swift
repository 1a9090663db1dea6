internal import CArchive
package import Linux

/// Reads an uncompressed tar stream from a pipe. It blocks; use it only on the thread that created it.
package final class TarReader {
    private let entries: TarEntries
    private let source: Descriptor

    package init(_ source: Descriptor) throws(ArchiveError) {
        self.entries = try TarEntries("an archive's")
        self.source = source
        guard archive_read_open_fd(self.entries.raw, source.number, 64 << 10) == ARCHIVE_OK else {
            throw ArchiveError(self.entries.raw, "read an archive")
        }
    }

    /// The next entry; nil at the end.
    package func next() throws(ArchiveError) -> ArchiveEntry? { try self.entries.next() }

    /// Reads part of the current entry's content and returns the byte count, or 0 at its end.
    package func read(into buffer: UnsafeMutableRawBufferPointer) throws(ArchiveError) -> Int {
        try self.entries.read(into: buffer)
    }
}
