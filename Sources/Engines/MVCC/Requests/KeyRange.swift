/// The key range of a request: one key, [start, end), or all from `start` on.
package struct KeyRange: Hashable, Sendable {
    /// The upper bound of a range.
    package enum End: Hashable, Sendable {
        /// The range is the one key `start`.
        case single
        /// The range ends before this key.
        case before([UInt8])
        /// The range has no upper bound.
        case unbounded
    }

    /// The first key.
    package var start: [UInt8]
    /// The upper bound.
    package var end: End

    /// Creates a range from etcd's `key` and `range_end`: an empty end means the single key, "\0" all keys from it on.
    package init(key: [UInt8], rangeEnd: [UInt8]) {
        self.start = key
        self.end =
            switch rangeEnd {
            case []: .single
            case [0]: .unbounded
            default: .before(rangeEnd)
            }
    }

    /// Creates the range of a single key.
    package init(key: [UInt8]) {
        self.init(key: key, rangeEnd: [])
    }

    /// All keys that begin with a prefix.
    package init(prefix: [UInt8]) {
        // To get the end, increment the prefix's last byte below 0xFF. Without such a byte there is no end.
        var end = prefix
        while end.last == .max { end.removeLast() }
        if let last = end.popLast() { end.append(last + 1) }
        self.start = prefix
        self.end = end.isEmpty ? .unbounded : .before(end)
    }

    /// True if the key is in the range.
    package func contains(_ key: [UInt8]) -> Bool {
        switch self.end {
        case .single: key == self.start
        case .before(let end): !key.lexicographicallyPrecedes(self.start) && key.lexicographicallyPrecedes(end)
        case .unbounded: !key.lexicographicallyPrecedes(self.start)
        }
    }

    /// True if the ranges have a key in common.
    package func overlaps(_ other: KeyRange) -> Bool {
        func starts(_ left: KeyRange, before right: KeyRange) -> Bool {
            switch right.end {
            case .single: !right.start.lexicographicallyPrecedes(left.start)
            case .before(let end): left.start.lexicographicallyPrecedes(end)
            case .unbounded: true
            }
        }
        return !self.isEmpty && !other.isEmpty && starts(self, before: other) && starts(other, before: self)
    }

    /// True if the range can contain no key.
    package var isEmpty: Bool {
        guard case .before(let end) = self.end else { return false }
        return !self.start.lexicographicallyPrecedes(end)
    }
}
