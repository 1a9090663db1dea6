/// A bbolt file, such as an etcd database, opened for reading. Its contents are checked before they are used.
///
/// It is read page by page on the calling thread. The freelist is ignored.
package final class BoltFile: Sendable {
    /// The file's path.
    package let path: String
    /// The newest valid meta page.
    package let meta: BoltMeta
    private let file: any DiskFile

    /// The maximum size of a page with its overflow. It is far larger than the largest etcd request.
    private static let pageBytesMax = 256 << 20

    /// Opens the first `size` bytes of a file. Later bytes, such as a hash, are ignored.
    package init(_ file: any DiskFile, path: String, size: Int) throws(StorageError) {
        self.file = file
        self.path = path
        guard let meta = try Self.findMeta(file, size: size) else {
            throw StorageError(.corrupt, "\(path): pages 0 and 1: no valid bbolt meta page")
        }
        guard meta.pageCount >= 4, meta.pageCount <= UInt64(size / meta.pageSize) else {
            throw .damaged(
                path,
                page: meta.transaction % 2,
                "the file has \(size / meta.pageSize) pages, not \(meta.pageCount): it is truncated"
            )
        }
        self.meta = meta
    }

    /// Returns the newest valid meta page. The second one's offset is the page size, which the first one gives; if the
    /// first is damaged, every page size is tried.
    private static func findMeta(_ file: any DiskFile, size: Int) throws(StorageError) -> BoltMeta? {
        let first = try Self.readMeta(file, at: 0, size: size)
        let sizes = if let first { [first.pageSize] } else { BoltFormat.pageSizes }
        for pageSize in sizes {
            guard let second = try Self.readMeta(file, at: pageSize, size: size) else { continue }
            guard second.pageSize == pageSize else { continue }
            guard let first else { return second }
            return second.transaction > first.transaction ? second : first
        }
        return first
    }

    private static func readMeta(_ file: any DiskFile, at offset: Int, size: Int) throws(StorageError) -> BoltMeta? {
        let length = BoltFormat.pageHeaderSize + BoltFormat.metaSize
        guard offset + length <= size else { return nil }
        let page = try file.read(at: offset, count: length)
        return BoltMeta(page: page.span)
    }

    /// The total size of its pages in bytes.
    package var size: Int { Int(self.meta.pageCount) * self.meta.pageSize }

    /// The number of pages spanned by the branch or leaf that starts at a page.
    func extent(of number: UInt64) throws(StorageError) -> UInt64 {
        guard number >= 2, number < self.meta.pageCount else {
            throw .damaged(self.path, page: number, "there is no such page among \(self.meta.pageCount)")
        }
        let header = try self.read(number, bytes: BoltFormat.pageHeaderSize)
        guard header.span.littleEndian64(at: 0) == number else {
            throw .damaged(self.path, page: number, "its header has page ID \(header.span.littleEndian64(at: 0))")
        }
        let count = 1 + UInt64(header.span.littleEndian32(at: 12))
        guard number + count <= self.meta.pageCount, count <= UInt64(Self.pageBytesMax / self.meta.pageSize) else {
            throw .damaged(self.path, page: number, "its header claims \(count) pages")
        }
        return count
    }

    /// Reads a branch or leaf of a known extent.
    func page(_ number: UInt64, extent: UInt64) throws(StorageError) -> BoltPage {
        let bytes = try self.read(number, bytes: Int(extent) * self.meta.pageSize)
        return try BoltPage(bytes, number: number, file: self.path)
    }

    private func read(_ number: UInt64, bytes count: Int) throws(StorageError) -> [UInt8] {
        let bytes = try self.file.read(at: Int(number) * self.meta.pageSize, count: count)
        guard bytes.count == count else { throw .damaged(self.path, page: number, "the file is truncated") }
        return bytes
    }
}
