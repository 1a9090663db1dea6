/// A meta page of an LMDB file, with the tree roots as of one transaction. The file's two are written alternately.
struct LMDBMeta {
    /// The root page and the statistics of a B+tree.
    struct Tree {
        static let size = 48

        let depth: Int
        let branches: UInt64
        let leaves: UInt64
        let overflows: UInt64
        let entries: UInt64
        let root: UInt64

        var isEmpty: Bool { self.root == .max }

        init(_ bytes: Span<UInt8>, at offset: Int) {
            self.depth = Int(bytes.littleEndian16(at: offset + 6))
            self.branches = bytes.littleEndian64(at: offset + 8)
            self.leaves = bytes.littleEndian64(at: offset + 16)
            self.overflows = bytes.littleEndian64(at: offset + 24)
            self.entries = bytes.littleEndian64(at: offset + 32)
            self.root = bytes.littleEndian64(at: offset + 40)
        }
    }

    /// The offset of the main tree, which lists the named ones.
    static let mainTreeOffset = 88
    private static let size = 152
    private static let magic: UInt32 = 0xBEEF_C0DE
    private static let version: UInt32 = 1
    private static let metaFlag: UInt16 = 8
    /// Kept with the file: MDB_INTEGERKEY of the free pages' tree, and MDB_NOSUBDIR.
    private static let flags: UInt16 = 0x4008
    static let pageSizes = (9...16).map { 1 << $0 }
    /// The maximum number of pages. Martlet never writes a larger file.
    private static let pagesMax: UInt64 = 1 << 28

    let pageSize: Int
    let transaction: UInt64
    let pageCount: Int
    let free: Tree
    let main: Tree

    /// True if the file starts with an LMDB header.
    static func begins(_ file: any DiskFile) throws(StorageError) -> Bool {
        let bytes = try file.read(at: 0, count: Self.size)
        return bytes.count == Self.size && bytes.span.littleEndian32(at: 16) == Self.magic
    }

    /// Returns the bytes of both meta pages. They have the page size of the machine that has made the file, which need
    /// not be this one's: a Raspberry Pi 5 has 16 KiB, and most other machines 4.
    static func pages(of file: any DiskFile, path: String) throws(StorageError) -> [UInt8] {
        let count = 2 * (try LMDBMeta(file, at: 0, path).pageSize)
        let pages = try file.read(at: 0, count: count)
        guard pages.count == count else { throw .corrupt(path, at: pages.count, "the file is truncated") }
        return pages
    }

    /// Reads a file's newer meta page. Throws `.corrupt` unless both are valid and from consecutive transactions.
    init(newestOf file: any DiskFile, path: String, fileSize: Int) throws(StorageError) {
        let first = try LMDBMeta(file, at: 0, path)
        let second = try LMDBMeta(file, at: first.pageSize, path)
        let newest = second.transaction > first.transaction ? second : first
        let distance = max(first.transaction, second.transaction) - min(first.transaction, second.transaction)
        let isAlternating = first.transaction.isMultiple(of: 2) && !second.transaction.isMultiple(of: 2)
        guard second.pageSize == first.pageSize, newest.transaction == 0 || (distance == 1 && isAlternating) else {
            throw .corrupt(path, at: 0, "the meta pages are inconsistent")
        }
        self = newest
    }

    private init(_ file: any DiskFile, at offset: Int, _ path: String) throws(StorageError) {
        let page = try file.read(at: offset, count: Self.size)
        guard page.count == Self.size else {
            throw .corrupt(
                path,
                at: offset,
                page.isEmpty && offset == 0 ? "the file is empty" : "the file is truncated"
            )
        }
        let bytes = page.span
        guard bytes.littleEndian16(at: 10) & Self.metaFlag != 0, bytes.littleEndian32(at: 16) == Self.magic,
            bytes.littleEndian32(at: 20) == Self.version
        else { throw .corrupt(path, at: offset, "no meta page of an LMDB file") }
        self.pageSize = Int(bytes.littleEndian32(at: 40))
        self.transaction = bytes.littleEndian64(at: 144)
        let lastPage = bytes.littleEndian64(at: 136)
        guard Self.pageSizes.contains(self.pageSize), bytes.littleEndian16(at: 44) | 0x4000 == Self.flags,
            (1..<Self.pagesMax).contains(lastPage)
        else { throw .corrupt(path, at: offset, "the meta page is corrupt") }
        self.pageCount = Int(lastPage) + 1
        self.free = Tree(bytes, at: 40)
        self.main = Tree(bytes, at: Self.mainTreeOffset)
    }
}
