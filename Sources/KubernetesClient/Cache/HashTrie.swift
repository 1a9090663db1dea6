/// A persistent map: a hash trie whose leaves are small dictionaries.
///
/// While a copy is held, a write copies one leaf and the branches above it, where a `Dictionary` would copy every
/// entry. Without a copy it writes in place.
struct HashTrie<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    /// A leaf with more entries is split; a branch with half as many becomes a leaf again.
    static var leafMax: Int { 32 }
    private static var bitsPerLevel: Int { 4 }

    /// Empty in a branch.
    private var leaf: [Key: Value] = [:]
    /// Empty in a leaf.
    private var children: [HashTrie] = []
    private(set) var count = 0

    subscript(key: Key) -> Value? {
        get { self.children.isEmpty ? self.leaf[key] : self.value(of: key, hash: key.hashValue) }
        set { self.update(key) { $0 = newValue } }
    }

    /// The keys, in no order.
    var keys: [Key] {
        var keys: [Key] = []
        keys.reserveCapacity(self.count)
        self.visit { key, _ in keys.append(key) }
        return keys
    }

    /// Calls `body` with every entry, in no order.
    func visit(_ body: (Key, Value) -> Void) {
        for (key, value) in self.leaf { body(key, value) }
        for child in self.children { child.visit(body) }
    }

    /// Changes the value of a key in place; nil stands for no entry.
    mutating func update<R>(_ key: Key, with body: (inout Value?) -> R) -> R {
        self.update(key, hash: self.children.isEmpty ? 0 : key.hashValue, shift: 0, with: body)
    }

    private func value(of key: Key, hash: Int) -> Value? {
        guard !self.children.isEmpty else { return self.leaf[key] }
        return self.children[Self.slot(of: hash)].value(of: key, hash: hash >> Self.bitsPerLevel)
    }

    private mutating func update<R>(_ key: Key, hash: Int, shift: Int, with body: (inout Value?) -> R) -> R {
        guard !self.children.isEmpty else {
            let result = body(&self.leaf[key])
            self.count = self.leaf.count
            // Keys of one hash cannot be parted.
            if self.count > Self.leafMax, shift < Int.bitWidth { self.split(shift: shift) }
            return result
        }
        let slot = Self.slot(of: hash >> shift)
        self.count -= self.children[slot].count
        let result = self.children[slot].update(key, hash: hash, shift: shift + Self.bitsPerLevel, with: body)
        self.count += self.children[slot].count
        if self.count <= Self.leafMax / 2 { self.merge() }
        return result
    }

    private mutating func split(shift: Int) {
        self.children = Array(repeating: HashTrie(), count: 1 << Self.bitsPerLevel)
        for (key, value) in self.leaf {
            let slot = Self.slot(of: key.hashValue >> shift)
            self.children[slot].leaf[key] = value
            self.children[slot].count += 1
        }
        self.leaf = [:]
    }

    private mutating func merge() {
        var leaf: [Key: Value] = [:]
        self.visit { leaf[$0] = $1 }
        self.leaf = leaf
        self.children = []
    }

    private static func slot(of hash: Int) -> Int { hash & ((1 << Self.bitsPerLevel) - 1) }
}
