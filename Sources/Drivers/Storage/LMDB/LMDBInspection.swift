internal import Glibc

/// Validates the pages of an LMDB file before it is mapped.
///
/// LMDB trusts the contents of its pages, so a damaged page can kill the process with a signal. Values are not read:
/// the important ones have their own checksums.
///
///     page  0        8     10      12      14      16
///           +--------+-----+-------+-------+-------+------------------+--------+
///           | number | pad | flags | lower | upper | where nodes are  | nodes  |
///           +--------+-----+-------+-------+-------+------------------+--------+
///     node  0                      4       6       8
///           +----------------------+-------+-------+-----+-------+
///           | size of value, child | flags | size  | key | value |
///           +----------------------+-------+-------+-----+-------+
///
/// Integers are the machine's own, little-endian wherever Martlet runs.
struct LMDBInspection {
    private static let headerSize = 16
    private static let nodeHeaderSize = 8
    private static let branchFlag: UInt16 = 1
    private static let leafFlag: UInt16 = 2
    private static let overflowFlag: UInt16 = 4
    private static let largeValue: UInt16 = 1
    private static let treeValue: UInt16 = 2

    private let file: any DiskFile
    private let path: String
    private let meta: LMDBMeta
    private let fileSize: Int
    /// Marks the pages found so far, in use or free. No page may be found twice.
    private var seen: [Bool]
    private var freeCount = 0

    /// Validates a file. Throws `.corrupt`, naming file and offset, if any page is invalid.
    static func check(_ file: any DiskFile, path: String) throws(StorageError) {
        var inspection = try LMDBInspection(file, path: path)
        try inspection.run()
    }

    private init(_ file: any DiskFile, path: String) throws(StorageError) {
        self.file = file
        self.path = path
        self.fileSize = try file.size()
        self.meta = try LMDBMeta(newestOf: file, path: path, fileSize: self.fileSize)
        self.seen = Array(repeating: false, count: self.meta.pageCount)
        self.seen[0] = true
        self.seen[1] = true
    }

    private mutating func run() throws(StorageError) {
        _ = try self.inspect(self.meta.free, .freePages)
        for tree in try self.inspect(self.meta.main, .names) { _ = try self.inspect(tree, .values) }
        // Only free pages may lie beyond the end of the file.
        guard self.meta.pageCount <= self.fileSize / self.meta.pageSize + self.freeCount else {
            throw .corrupt(self.path, at: self.fileSize, "the file is truncated: it has \(self.meta.pageCount) pages")
        }
    }

    // MARK: Trees

    /// The type of the values in a tree.
    private enum Content {
        case freePages
        case names
        case values
    }

    /// A walk through a tree, from left to right.
    private struct Walk {
        let content: Content
        let depth: Int
        var branches: UInt64 = 0
        var leaves: UInt64 = 0
        var overflows: UInt64 = 0
        var entries: UInt64 = 0
        /// The last key seen. `start` is the lower bound of the current page's keys.
        var last: [UInt8]?
        var start: [UInt8] = []
        /// Trees whose roots are among the values.
        var trees: [LMDBMeta.Tree] = []

        func precedes(_ left: [UInt8], _ right: [UInt8]) -> Bool {
            if case .freePages = self.content, left.count == 8, right.count == 8 {
                return left.span.littleEndian64(at: 0) < right.span.littleEndian64(at: 0)
            }
            let order = memcmp(left, right, min(left.count, right.count))
            return order < 0 || (order == 0 && left.count < right.count)
        }
    }

    /// Validates a tree and returns the named trees that it lists.
    private mutating func inspect(_ tree: LMDBMeta.Tree, _ content: Content) throws(StorageError) -> [LMDBMeta.Tree] {
        var walk = Walk(content: content, depth: tree.depth)
        if !tree.isEmpty { try self.visit(tree.root, level: 1, &walk) }
        guard walk.entries == tree.entries, walk.branches == tree.branches, walk.leaves == tree.leaves,
            walk.overflows == tree.overflows
        else {
            throw .corrupt(
                self.path,
                at: self.offset(of: tree.root),
                "a tree's page or entry counts do not match its header"
            )
        }
        return walk.trees
    }

    private mutating func visit(_ number: UInt64, level: Int, _ walk: inout Walk) throws(StorageError) {
        let page = try self.read(number)
        let isLeaf = level == walk.depth
        guard page.span.littleEndian16(at: 10) == (isLeaf ? Self.leafFlag : Self.branchFlag) else {
            throw self.damage(number, "it is not a \(isLeaf ? "leaf" : "branch")")
        }
        let lower = Int(page.span.littleEndian16(at: 12))
        let upper = Int(page.span.littleEndian16(at: 14))
        guard lower > Self.headerSize, lower.isMultiple(of: 2), lower <= upper, upper <= page.count else {
            throw self.damage(number, "its bounds are corrupt")
        }
        if isLeaf { walk.leaves += 1 } else { walk.branches += 1 }
        for index in 0..<(lower - Self.headerSize) / 2 {
            let start = Int(page.span.littleEndian16(at: Self.headerSize + 2 * index))
            guard start >= upper, let node = Node(page, at: start, isLeaf: isLeaf) else {
                throw self.damage(number, "node \(index) is corrupt")
            }
            if isLeaf {
                try self.take(node, index: index, of: page, number: number, walk: &walk)
                continue
            }
            // The first child has no key of its own: it holds all keys before the second child's.
            if index > 0 {
                guard walk.last.map({ walk.precedes($0, node.key) }) ?? true else {
                    throw self.damage(number, "the key of child \(index) is out of order")
                }
                walk.start = node.key
            }
            try self.visit(node.child, level: level + 1, &walk)
        }
    }

    // MARK: Nodes

    /// Returns the bytes that a whole leaf page holds for a key; nil if it has none. The page may be damaged.
    static func value(of key: [UInt8], inLeaf page: [UInt8]) -> [UInt8]? {
        let lower = min(Int(page.span.littleEndian16(at: 12)), page.count - 1)
        for place in stride(from: Self.headerSize, to: lower, by: 2) {
            guard let node = Node(page, at: Int(page.span.littleEndian16(at: place)), isLeaf: true) else { return nil }
            if node.key == key { return Array(page[node.value]) }
        }
        return nil
    }

    private struct Node {
        let flags: UInt16
        let key: [UInt8]
        /// The size of a leaf's value. `value` is its range in the page, or that of the page number of a large value.
        let size: Int
        let value: Range<Int>
        /// The child's page number, if the node is in a branch.
        let child: UInt64

        init?(_ page: [UInt8], at start: Int, isLeaf: Bool) {
            guard start + LMDBInspection.nodeHeaderSize <= page.count else { return nil }
            let bytes = page.span
            self.flags = bytes.littleEndian16(at: start + 4)
            self.size = Int(bytes.littleEndian32(at: start))
            self.child = UInt64(bytes.littleEndian32(at: start)) | UInt64(self.flags) << 32
            let keyStart = start + LMDBInspection.nodeHeaderSize
            let keyEnd = keyStart + Int(bytes.littleEndian16(at: start + 6))
            let valueSize = !isLeaf ? 0 : self.flags & LMDBInspection.largeValue != 0 ? 8 : self.size
            guard keyEnd + valueSize <= page.count else { return nil }
            self.key = Array(page[keyStart..<keyEnd])
            self.value = keyEnd..<keyEnd + valueSize
        }
    }

    private mutating func take(
        _ node: Node,
        index: Int,
        of page: [UInt8],
        number: UInt64,
        walk: inout Walk
    ) throws(StorageError) {
        guard !node.key.isEmpty, walk.last.map({ walk.precedes($0, node.key) }) ?? true,
            !walk.precedes(node.key, walk.start)
        else { throw self.damage(number, "key \(index) is out of order") }
        walk.last = node.key
        walk.entries += 1
        switch (node.flags, walk.content) {
        case (0, .freePages):
            try self.claimFreePages(Array(page[node.value]), listedIn: number)
        case (0, _):
            break
        case (Self.largeValue, _):
            let first = page.span.littleEndian64(at: node.value.lowerBound)
            walk.overflows += try self.claimOverflow(first, for: node)
            guard case .freePages = walk.content else { return }
            let list = try self.file.read(at: self.offset(of: first) + Self.headerSize, count: node.size)
            try self.claimFreePages(list, listedIn: first)
        case (Self.treeValue, .names) where node.size == LMDBMeta.Tree.size:
            walk.trees.append(LMDBMeta.Tree(page.span, at: node.value.lowerBound))
        default:
            throw self.damage(number, "value \(index) has invalid flags")
        }
    }

    /// Returns how many pages a large value has.
    private mutating func claimOverflow(_ first: UInt64, for node: Node) throws(StorageError) -> UInt64 {
        let needed = (Self.headerSize + node.size + self.meta.pageSize - 1) / self.meta.pageSize
        let header = try self.read(first, bytes: Self.headerSize)
        let count = Int(header.span.littleEndian32(at: 12))
        guard header.span.littleEndian16(at: 10) == Self.overflowFlag, count >= needed,
            Int(first) + count <= min(self.meta.pageCount, self.fileSize / self.meta.pageSize)
        else { throw self.damage(first, "invalid overflow page") }
        for page in Int(first) + 1..<Int(first) + count { try self.claim(UInt64(page)) }
        return UInt64(count)
    }

    private mutating func claimFreePages(_ list: [UInt8], listedIn page: UInt64) throws(StorageError) {
        guard list.count >= 8, list.span.littleEndian64(at: 0) < UInt64(list.count / 8) else {
            throw self.damage(page, "a freelist is corrupt")
        }
        for index in 0..<Int(list.span.littleEndian64(at: 0)) {
            try self.claim(list.span.littleEndian64(at: 8 + 8 * index))
            self.freeCount += 1
        }
    }

    // MARK: Pages

    /// Notes that a page is in use, or free. Throws if it was noted before.
    private mutating func claim(_ number: UInt64) throws(StorageError) {
        guard number < UInt64(self.seen.count) else { throw self.damage(number, "there is no such page") }
        guard !self.seen[Int(number)] else { throw self.damage(number, "it is in use twice") }
        self.seen[Int(number)] = true
    }

    private mutating func read(_ number: UInt64, bytes count: Int? = nil) throws(StorageError) -> [UInt8] {
        try self.claim(number)
        let count = count ?? self.meta.pageSize
        let page = try self.file.read(at: self.offset(of: number), count: count)
        guard page.count == count else { throw self.damage(number, "the file is truncated before it") }
        guard page.span.littleEndian64(at: 0) == number else { throw self.damage(number, "page number mismatch") }
        return page
    }

    private func offset(of page: UInt64) -> Int {
        page < UInt64(self.meta.pageCount) ? Int(page) * self.meta.pageSize : 0
    }

    private func damage(_ page: UInt64, _ reason: String) -> StorageError {
        .corrupt(self.path, at: self.offset(of: page), "page \(page): \(reason)")
    }
}
