internal import CArchive
package import Linux

/// Reads an uncompressed tar as it comes out of a pipe. Confined to the thread that made it, which it blocks.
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

    /// Some of the current entry's content; 0 at its end.
    package func read(into buffer: UnsafeMutableRawBufferPointer) throws(ArchiveError) -> Int {
        try self.entries.read(into: buffer)
    }
}
