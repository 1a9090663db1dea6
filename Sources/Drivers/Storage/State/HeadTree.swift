internal import Glibc
internal import MVCC

/// The key index, stored in an LMDB tree whose own keys are limited to 511 bytes.
///
/// A key of up to 500 bytes is stored as it is. Longer keys with the same first 500 bytes share a bucket, which is
/// stored under those bytes plus a zero byte. It thus sorts after the key of exactly those 500 bytes and before all
/// later keys. A bucket's value is a list, sorted by suffix, of length (4 bytes), suffix and head (36 bytes).
///
/// Each head and each bucket is followed by a 4-byte CRC-32C of the tree's key and the preceding bytes.
struct HeadTree {
    static let keySizeMax = 500
    private static let checksumSize = 4

    let transaction: LMDBTransaction
    let tree: LMDBEnvironment.Tree
    let damage: DamageReport

    private typealias Bucket = [(suffix: [UInt8], head: KeyHead)]

    func head(of key: [UInt8]) throws(MVCCError) -> KeyHead? {
        if let suffix = Self.suffix(of: key) {
            return try self.bucket(of: key).first { $0.suffix == suffix }?.head
        }
        switch self.transaction.with(key, in: self.tree, { Self.head($0, of: key.span) }) {
        case .found(let head?): return head
        case .found(nil): throw self.damageError(of: key)
        case .absent: return nil
        case .failed(let error): throw MVCCError(error)
        }
    }

    func set(_ head: KeyHead, of key: [UInt8]) throws(MVCCError) {
        guard let suffix = Self.suffix(of: key) else {
            var value: [UInt8] = []
            value.reserveCapacity(KeyHead.encodedSize + Self.checksumSize)
            head.encode(into: &value)
            Self.seal(&value, of: key)
            return try self.transaction.store(key, value, in: self.tree)
        }
        var bucket = try self.bucket(of: key).filter { $0.suffix != suffix }
        let place = bucket.firstIndex { suffix.lexicographicallyPrecedes($0.suffix) } ?? bucket.endIndex
        bucket.insert((suffix, head), at: place)
        try self.store(bucket, of: key)
    }

    func remove(_ key: [UInt8]) throws(MVCCError) {
        guard let suffix = Self.suffix(of: key) else {
            return try self.transaction.delete(key, from: self.tree)
        }
        let bucket = try self.bucket(of: key).filter { $0.suffix != suffix }
        if bucket.isEmpty {
            try self.transaction.delete(Self.bucketKey(key), from: self.tree)
        } else {
            try self.store(bucket, of: key)
        }
    }

    func visit(
        _ range: KeyRange,
        _ body: (Span<UInt8>, KeyHead) throws(MVCCError) -> Bool
    ) throws(MVCCError) {
        if case .single = range.end {
            if let head = try self.head(of: range.start) { _ = try body(range.start.span, head) }
            return
        }
        let end: [UInt8]? = if case .before(let end) = range.end { end } else { nil }
        let start = Self.suffix(of: range.start) == nil ? range.start : Self.bucketKey(range.start)
        let failure = try self.transaction.visit(self.tree, from: start) { key, value throws(MVCCError) in
            if key.count > Self.keySizeMax {
                return try self.visitBucket(key, value: value, range: range, body)
            }
            if let end, !Self.precedes(key, end) { return false }
            guard let head = Self.head(value, of: key) else {
                throw self.damageError(of: key.withUnsafeBufferPointer { Array($0) })
            }
            return try body(key, head)
        }
        if let failure { throw MVCCError(failure) }
    }

    private func visitBucket(
        _ key: Span<UInt8>,
        value: Span<UInt8>,
        range: KeyRange,
        _ body: (Span<UInt8>, KeyHead) throws(MVCCError) -> Bool
    ) throws(MVCCError) -> Bool {
        let prefix = key.withUnsafeBufferPointer { Array($0.dropLast()) }
        for (suffix, head) in try self.decode(value, of: prefix + [0]) {
            let full = prefix + suffix
            guard range.contains(full) else { continue }
            guard try body(full.span, head) else { return false }
        }
        return true
    }

    private func bucket(of key: [UInt8]) throws(MVCCError) -> Bucket {
        let bucketKey = Self.bucketKey(key)
        let lookup = try self.transaction.with(bucketKey, in: self.tree) { bytes throws(MVCCError) in
            try self.decode(bytes, of: bucketKey)
        }
        switch lookup {
        case .found(let bucket): return bucket
        case .absent: return []
        case .failed(let error): throw MVCCError(error)
        }
    }

    private func store(_ bucket: Bucket, of key: [UInt8]) throws(MVCCError) {
        var bytes: [UInt8] = []
        for (suffix, head) in bucket {
            bytes.append(bigEndian: UInt32(suffix.count))
            bytes.append(contentsOf: suffix)
            head.encode(into: &bytes)
        }
        let bucketKey = Self.bucketKey(key)
        Self.seal(&bytes, of: bucketKey)
        try self.transaction.store(bucketKey, bytes, in: self.tree)
    }

    private func decode(_ bytes: Span<UInt8>, of bucketKey: [UInt8]) throws(MVCCError) -> Bucket {
        var bucket: Bucket = []
        var position = 0
        // No entry is as short as a checksum.
        while bytes.count - position > Self.checksumSize {
            let end = position + 4 + Int(bytes.bigEndian32(at: position))
            guard end <= bytes.count, let head = KeyHead(bytes, at: end) else { throw self.damageError(of: bucketKey) }
            let suffix = bytes.extracting(position + 4..<end).withUnsafeBufferPointer { Array($0) }
            bucket.append((suffix, head))
            position = end + KeyHead.encodedSize
        }
        guard Self.isSealed(bytes, of: bucketKey.span) else {
            throw self.damageError(of: bucketKey)
        }
        return bucket
    }

    private func damageError(of key: [UInt8]) -> MVCCError {
        self.damage.refuse(.head(key)) {
            let name = String(decoding: key, as: UTF8.self).debugDescription
            return .init(message: "the index entry of \(name) is damaged: the next start rebuilds the index", key: key)
        }
    }

    // MARK: Checksums

    private static func seal(_ value: inout [UInt8], of key: [UInt8]) {
        value.append(bigEndian: Checksum.of(value.span, after: Checksum.of(key.span, after: 0)))
    }

    /// True if a value ends with a valid checksum of the rest.
    private static func isSealed(_ value: Span<UInt8>, of key: Span<UInt8>) -> Bool {
        let end = value.count - Self.checksumSize
        guard end >= 0 else { return false }
        return Checksum.of(value.extracting(0..<end), after: Checksum.of(key, after: 0)) == value.bigEndian32(at: end)
    }

    /// Decodes the head of a key stored outside of buckets; nil if it is corrupt.
    private static func head(_ value: Span<UInt8>, of key: Span<UInt8>) -> KeyHead? {
        guard value.count == KeyHead.encodedSize + Self.checksumSize else { return nil }
        return Self.isSealed(value, of: key) ? KeyHead(value) : nil
    }

    private static func suffix(of key: [UInt8]) -> [UInt8]? {
        key.count > Self.keySizeMax ? Array(key[Self.keySizeMax...]) : nil
    }

    private static func bucketKey(_ key: [UInt8]) -> [UInt8] {
        key.prefix(Self.keySizeMax) + [0]
    }

    private static func precedes(_ key: Span<UInt8>, _ other: [UInt8]) -> Bool {
        let order = key.withUnsafeBufferPointer { left in
            other.withUnsafeBufferPointer { right -> Int32 in
                guard let left = left.baseAddress, let right = right.baseAddress else { return 0 }
                return memcmp(left, right, min(key.count, other.count))
            }
        }
        return order < 0 || (order == 0 && key.count < other.count)
    }
}
