internal import Glibc

// The standard library searches grapheme clusters: it finds no "/" that a combining mark follows, and no "\n" behind a
// "\r". These search bytes. Since no UTF-8 sequence is part of another, every match lies between whole code points.

extension String {
    /// True if the string begins with these bytes.
    package func hasPrefix(_ prefix: String) -> Bool { self.beginsWithBytes(of: prefix) }

    /// True if the string ends with these bytes.
    package func hasSuffix(_ suffix: String) -> Bool { self.endsWithBytes(of: suffix) }
}

extension StringProtocol {
    /// True if the string begins with these bytes.
    @inlinable package func hasPrefix(_ prefix: some StringProtocol) -> Bool { self.beginsWithBytes(of: prefix) }

    /// True if the string ends with these bytes.
    @inlinable package func hasSuffix(_ suffix: some StringProtocol) -> Bool { self.endsWithBytes(of: suffix) }

    /// The string without a prefix; all of it if it has no such prefix.
    @inlinable package func trimmingPrefix(_ prefix: String) -> SubSequence {
        self[self.index(ofByte: self.beginsWithBytes(of: prefix) ? prefix.utf8.count : 0)...]
    }

    /// The first occurrence of these bytes.
    @inlinable package func firstRange(of other: String) -> Range<Index>? {
        let offset = self.withBytes { bytes in other.withBytes { bytes.offset(of: $0) } }
        return offset.map { self.index(ofByte: $0)..<self.index(ofByte: $0 + other.utf8.count) }
    }

    /// True if these bytes occur in the string.
    @inlinable package func contains(_ other: String) -> Bool { self.firstRange(of: other) != nil }

    /// True if this character's bytes occur in the string.
    @inlinable package func contains(_ element: Character) -> Bool { self.contains(String(element)) }

    /// The first occurrence of a code point.
    @inlinable package func firstIndex(of element: Character) -> Index? {
        self.firstRange(of: String(element))?.lowerBound
    }

    /// The last occurrence of a code point.
    @inlinable package func lastIndex(of element: Character) -> Index? {
        self.lastIndex { $0.utf8.elementsEqual(element.utf8) }
    }

    /// The parts between the occurrences of a separator, which is not empty.
    @inlinable package func split(
        separator: String,
        maxSplits: Int = .max,
        omittingEmptySubsequences: Bool = true
    ) -> [SubSequence] {
        self.split(maxSplits, omittingEmpty: omittingEmptySubsequences) { $0.firstRange(of: separator) }
    }

    /// The parts between the occurrences of a code point.
    @inlinable package func split(
        separator: Character,
        maxSplits: Int = .max,
        omittingEmptySubsequences: Bool = true
    ) -> [SubSequence] {
        self.split(maxSplits, omittingEmpty: omittingEmptySubsequences) { $0.firstRange(of: String(separator)) }
    }

    /// The parts between the code points that satisfy a predicate.
    @inlinable package func split(
        maxSplits: Int = .max,
        omittingEmptySubsequences: Bool = true,
        whereSeparator isSeparator: (Character) throws -> Bool
    ) rethrows -> [SubSequence] {
        try self.split(maxSplits, omittingEmpty: omittingEmptySubsequences) { rest in
            try rest.firstIndex(where: isSeparator).map { $0..<rest.index(after: $0) }
        }
    }

    /// The string with occurrences of some bytes, which are not empty, replaced from the start on.
    @inlinable package func replacing(_ other: String, with replacement: String, maxReplacements: Int = .max) -> String
    {
        self.split(separator: other, maxSplits: maxReplacements, omittingEmptySubsequences: false)
            .joined(separator: replacement)
    }
}

extension StringProtocol {
    @inlinable func withBytes<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        self.utf8.withContiguousStorageIfAvailable(body) ?? Array(self.utf8).withUnsafeBufferPointer(body)
    }

    @inlinable func index(ofByte offset: Int) -> Index { self.utf8.index(self.startIndex, offsetBy: offset) }

    @inlinable func hasSameBytes(as other: some StringProtocol) -> Bool {
        self.utf8.count == other.utf8.count && self.beginsWithBytes(of: other)
    }

    @inlinable func beginsWithBytes(of other: some StringProtocol) -> Bool {
        self.withBytes { bytes in other.withBytes { bytes.holds($0, at: 0) } }
    }

    @inlinable func endsWithBytes(of other: some StringProtocol) -> Bool {
        self.withBytes { bytes in other.withBytes { bytes.holds($0, at: bytes.count - $0.count) } }
    }

    @inlinable func split(
        _ maxSplits: Int,
        omittingEmpty: Bool,
        at nextSeparator: (SubSequence) throws -> Range<Index>?
    ) rethrows -> [SubSequence] {
        var parts: [SubSequence] = []
        var rest = self[...]
        while parts.count < maxSplits, let separator = try nextSeparator(rest), !separator.isEmpty {
            let part = rest[..<separator.lowerBound]
            if !omittingEmpty || !part.isEmpty { parts.append(part) }
            rest = rest[separator.upperBound...]
        }
        if !omittingEmpty || !rest.isEmpty { parts.append(rest) }
        return parts
    }
}

extension UnsafeBufferPointer<UInt8> {
    @usableFromInline func holds(_ other: Self, at offset: Int) -> Bool {
        guard offset >= 0, other.count <= self.count - offset else { return false }
        guard let start = self.baseAddress, let wanted = other.baseAddress else { return true }
        return memcmp(start + offset, wanted, other.count) == 0
    }

    /// The offset of the first occurrence of some bytes, in time that is linear in this buffer's length.
    @usableFromInline func offset(of other: Self) -> Int? {
        // Comparing anew at each candidate is quickest, but quadratic for a long pattern that a client chose.
        guard other.count <= 64 else { return self.firstRange(of: other)?.lowerBound }
        guard let first = other.first else { return 0 }
        guard let start = self.baseAddress else { return nil }
        var offset = 0
        while let found = memchr(start + offset, Int32(first), self.count - offset) {
            offset = UnsafeRawPointer(found) - UnsafeRawPointer(start)
            if self.holds(other, at: offset) { return offset }
            offset += 1
        }
        return nil
    }
}
