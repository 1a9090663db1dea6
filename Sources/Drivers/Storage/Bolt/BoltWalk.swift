/// One ordered pass over the buckets of a bbolt file. No page is visited twice, so corruption cannot cause a loop.
package final class BoltWalk {
    /// A bucket that the walk has come to. It can be visited once.
    package struct Bucket {
        enum Root {
            case page(UInt64)
            case inline(BoltPage)
        }

        let root: Root
    }

    /// The maximum depth of trees and nested buckets; a real one this deep would not fit on any disk.
    private static let depthMax = 24

    private let file: BoltFile
    /// A bitmap of the pages visited.
    private var reached: [UInt64]

    /// A pass over a file.
    package init(_ file: BoltFile) {
        self.file = file
        self.reached = [UInt64](repeating: 0, count: Int(file.meta.pageCount / 64) + 1)
        for page in 0..<UInt64(2) { self.reached[0] |= 1 << page }
    }

    /// Visits the file's buckets in order of their names.
    package func visitBuckets(_ body: (_ name: [UInt8], Bucket) throws -> Void) throws {
        try self.visit(Bucket(root: .page(self.file.meta.root))) { key, value, page in
            let name = key.withUnsafeBufferPointer { Array($0) }
            guard let page else {
                throw StorageError.damaged(self.file.path, page: self.file.meta.root, "a value outside of any bucket")
            }
            try body(name, try self.bucket(value, page: page))
        }
    }

    /// Visits a bucket's entries in key order. `bucketPage` is nil for a plain value. For a nested bucket, pass it with
    /// the value to `bucket(_:page:)`.
    package func visit(
        _ bucket: Bucket,
        _ body: (_ key: Span<UInt8>, _ value: Span<UInt8>, _ bucketPage: UInt64?) throws -> Void
    ) throws {
        var last: [UInt8]?
        switch bucket.root {
        case .page(let number): try self.visit(number, depth: 0, last: &last, body)
        case .inline(let page): try self.visitLeaf(page, last: &last, body)
        }
    }

    /// Returns a bucket's last key, and reads only the pages on the way to it; nil if the bucket is empty.
    package func lastKey(of bucket: Bucket) throws -> [UInt8]? {
        var page: BoltPage
        switch bucket.root {
        case .page(let number): page = try self.enter(number)
        case .inline(let inline): page = inline
        }
        while page.kind == .branch, page.count > 0 { page = try self.enter(page.child(page.count - 1).page) }
        return page.count == 0 ? nil : Array(page.bytes[try page.element(page.count - 1).key])
    }

    /// The bucket that a value stands for.
    package func bucket(_ value: Span<UInt8>, page: UInt64) throws(StorageError) -> Bucket {
        guard value.count >= BoltFormat.bucketHeaderSize else {
            throw .damaged(self.file.path, page: page, "a bucket's header is truncated")
        }
        let root = value.littleEndian64(at: 0)
        guard root == 0 else { return Bucket(root: .page(root)) }
        let bytes = value.extracting(BoltFormat.bucketHeaderSize..<value.count).withUnsafeBufferPointer { Array($0) }
        let inline = try BoltPage(bytes, number: page, file: self.file.path)
        guard inline.kind == .leaf else {
            throw .damaged(self.file.path, page: page, "an inline bucket has branches")
        }
        return Bucket(root: .inline(inline))
    }

    private func visit(
        _ number: UInt64,
        depth: Int,
        last: inout [UInt8]?,
        _ body: (Span<UInt8>, Span<UInt8>, UInt64?) throws -> Void
    ) throws {
        guard depth < Self.depthMax else {
            throw StorageError.damaged(self.file.path, page: number, "the tree is deeper than \(Self.depthMax)")
        }
        let page = try self.enter(number)
        guard page.kind == .branch else { return try self.visitLeaf(page, last: &last, body) }
        for index in 0..<page.count {
            let (key, child) = try page.child(index)
            // All keys visited so far must sort before this child's key.
            if let last, !last.lexicographicallyPrecedes(page.bytes[key]) {
                throw StorageError.damaged(self.file.path, page: number, "keys are out of order")
            }
            try self.visit(child, depth: depth + 1, last: &last, body)
        }
    }

    private func visitLeaf(
        _ page: BoltPage,
        last: inout [UInt8]?,
        _ body: (Span<UInt8>, Span<UInt8>, UInt64?) throws -> Void
    ) throws {
        for index in 0..<page.count {
            let element = try page.element(index)
            let key = page.bytes[element.key]
            if let last, !last.lexicographicallyPrecedes(key) {
                throw StorageError.damaged(self.file.path, page: page.number, "keys are out of order")
            }
            last = Array(key)
            let span = page.bytes.span
            try body(
                span.extracting(element.key),
                span.extracting(element.value),
                element.isBucket ? page.number : nil
            )
        }
    }

    /// Reads a page that the walk has not come to before.
    private func enter(_ number: UInt64) throws -> BoltPage {
        let extent = try self.file.extent(of: number)
        for offset in 0..<extent { try self.reach(number + offset) }
        return try self.file.page(number, extent: extent)
    }

    private func reach(_ page: UInt64) throws(StorageError) {
        let bit: UInt64 = 1 << (page % 64)
        guard self.reached[Int(page / 64)] & bit == 0 else {
            throw .damaged(self.file.path, page: page, "it is referenced twice")
        }
        self.reached[Int(page / 64)] |= bit
    }
}
