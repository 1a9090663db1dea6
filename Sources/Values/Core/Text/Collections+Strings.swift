// Generic code compares strings through their `Equatable` conformance, which cannot be replaced. These overloads give
// the common containers of strings byte-wise comparison all the same.

/// True if both are nil, or both have the same UTF-8 bytes.
@inlinable package func == (left: String?, right: String?) -> Bool {
    guard let one = left, let other = right else { return left?.isEmpty == right?.isEmpty }
    return one == other
}

/// True if both are nil, or both have the same UTF-8 bytes. It serves two substrings that are not optional, too.
@inlinable package func == (left: Substring?, right: Substring?) -> Bool {
    guard let one = left, let other = right else { return left?.isEmpty == right?.isEmpty }
    return one.hasSameBytes(as: other)
}

/// The compiler prefers the standard library's generic operator to those above if the right side is a literal.
@inlinable package func == (left: String?, right: String) -> Bool { left.map { $0 == right } ?? false }

/// True if the substring exists and has the same UTF-8 bytes.
@inlinable package func == (left: Substring?, right: String) -> Bool { left?.hasSameBytes(as: right) ?? false }

/// True if the elements have the same UTF-8 bytes, in the same order.
@inlinable package func == (left: [String], right: [String]) -> Bool {
    left.count == right.count && left.elementsEqual(right) { $0 == $1 }
}

@inlinable package func != (left: String?, right: String?) -> Bool { !(left == right) }
@inlinable package func != (left: String?, right: String) -> Bool { !(left == right) }
@inlinable package func != (left: Substring?, right: Substring?) -> Bool { !(left == right) }
@inlinable package func != (left: Substring?, right: String) -> Bool { !(left == right) }
@inlinable package func != (left: [String], right: [String]) -> Bool { !(left == right) }

extension Dictionary where Key == String, Value == String {
    /// True if the keys and their values have the same UTF-8 bytes.
    @usableFromInline package static func == (left: Self, right: Self) -> Bool {
        left.count == right.count
            && left.allSatisfy { key, value in
                right.index(forKey: key).map { right[$0].key == key && right[$0].value == value } ?? false
            }
    }

    @inlinable package static func != (left: Self, right: Self) -> Bool { !(left == right) }
}

extension RandomAccessCollection where Element: StringProtocol {
    /// True if an element has the same UTF-8 bytes.
    @inlinable package func contains(_ element: Element) -> Bool { self.contains { $0.hasSameBytes(as: element) } }

    /// The index of the first element with the same UTF-8 bytes.
    @inlinable package func firstIndex(of element: Element) -> Index? {
        self.firstIndex { $0.hasSameBytes(as: element) }
    }
}

extension Set where Element == String {
    /// True if an element has the same UTF-8 bytes. Use `TextSet` for a set of untrusted text.
    package func contains(_ element: String) -> Bool {
        self.firstIndex(of: element).map { self[$0] == element } ?? false
    }
}

extension Sequence where Element == String {
    /// The strings in the order of their UTF-8 bytes.
    @inlinable package func sorted() -> [String] { self.sorted { $0 < $1 } }
}
