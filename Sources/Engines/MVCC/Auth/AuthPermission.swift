/// A role's permission on a key range.
package struct AuthPermission: Hashable, Sendable {
    /// The permission type; the raw values are etcd's.
    package enum Kind: UInt8, Sendable, CaseIterable {
        case read = 0
        case write = 1
        case readWrite = 2
    }

    /// The permission type.
    package var kind: Kind
    /// The first key.
    package var key: [UInt8]
    /// The `range_end`, as in etcd: empty means the single key, one zero byte all keys from it on.
    package var rangeEnd: [UInt8]

    /// Creates a permission on the range given by etcd's `key` and `range_end`.
    package init(_ kind: Kind, key: [UInt8], rangeEnd: [UInt8]) {
        self.kind = kind
        self.key = key
        self.rangeEnd = rangeEnd
    }

    /// The keys that the permission covers.
    package var range: KeyRange { KeyRange(key: self.key, rangeEnd: self.rangeEnd) }

    var allowsReading: Bool { self.kind != .write }
    var allowsWriting: Bool { self.kind != .read }
    var isValid: Bool { !self.key.isEmpty && !self.range.isEmpty }
}
