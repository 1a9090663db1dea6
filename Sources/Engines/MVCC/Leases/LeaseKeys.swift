internal import Core

/// The set of keys that are attached to one lease, kept as a log of its changes.
///
/// Each Kubernetes Event is attached to a lease for an hour, and the set is rarely read before that ends. With an
/// allocation for each key, a few thousand of them would keep most of the heap's pages from being returned.
///
///     record: 1 if attached, else 0 | length shared with the key before (varint) | length of the rest (varint) | rest
struct LeaseKeys: Sendable {
    private(set) var log: [UInt8] = []
    private var lastKey: [UInt8] = []
    /// The total sizes of the keys in the log's two kinds of record.
    private var insertedBytes = 0
    private var removedBytes = 0

    /// The keys in ascending order.
    var sorted: [[UInt8]] {
        var keys: Set<[UInt8]> = []
        var key: [UInt8] = []
        var position = 0
        func number() -> Int { Int(Varint.read(at: &position, end: self.log.count) { self.log[$0] } ?? 0) }
        while position < self.log.count {
            let isAttached = number() == 1
            let shared = number()
            let rest = number()
            key.replaceSubrange(shared..., with: self.log[position..<position + rest])
            position += rest
            if isAttached { keys.insert(key) } else { keys.remove(key) }
        }
        return keys.sorted { $0.lexicographicallyPrecedes($1) }
    }

    mutating func insert(_ key: [UInt8]) {
        self.append(key, isAttached: true)
        self.insertedBytes += key.count
    }

    /// Removes a key. The log is written anew once half of its content is gone.
    mutating func remove(_ key: [UInt8]) {
        self.append(key, isAttached: false)
        self.removedBytes += key.count
        guard self.removedBytes * 2 >= self.insertedBytes else { return }
        self = self.sorted.reduce(into: LeaseKeys()) { $0.insert($1) }
    }

    private mutating func append(_ key: [UInt8], isAttached: Bool) {
        let limit = min(key.count, self.lastKey.count)
        let shared = (0..<limit).first { key[$0] != self.lastKey[$0] } ?? limit
        self.log.append(isAttached ? 1 : 0)
        self.log.appendVarint(UInt64(shared))
        self.log.appendVarint(UInt64(key.count - shared))
        self.log += key[shared...]
        self.lastKey = key
    }
}
