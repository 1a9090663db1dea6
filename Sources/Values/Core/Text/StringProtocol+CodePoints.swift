// The standard library counts, steps through and cuts strings by grapheme clusters, so that dropping a leading "/" also
// drops the combining marks behind it. These go by code points, as Go does: each `Character` is one Unicode scalar.

extension StringProtocol {
    /// The code points, for loops and for the collection operations that this file does not cover.
    @inlinable package var codePoints: [Character] { self.unicodeScalars.map { Character($0) } }

    /// The number of code points. The number of bytes is `utf8.count`.
    @inlinable package var count: Int { self.unicodeScalars.count }

    /// The first code point.
    @inlinable package var first: Character? { self.unicodeScalars.first.map { Character($0) } }

    /// The last code point.
    @inlinable package var last: Character? { self.unicodeScalars.last.map { Character($0) } }

    /// The index of the next code point.
    @inlinable package func index(after index: Index) -> Index { self.unicodeScalars.index(after: index) }

    /// At most this many code points from the start.
    @inlinable package func prefix(_ count: Int) -> SubSequence { self[..<self.index(fromStart: count)] }

    /// At most this many code points from the end.
    @inlinable package func suffix(_ count: Int) -> SubSequence { self[self.index(fromEnd: count)...] }

    /// The string without its first code points.
    @inlinable package func dropFirst(_ count: Int = 1) -> SubSequence { self[self.index(fromStart: count)...] }

    /// The string without its last code points.
    @inlinable package func dropLast(_ count: Int = 1) -> SubSequence { self[..<self.index(fromEnd: count)] }

    /// The leading code points that satisfy a predicate.
    @inlinable package func prefix(while isTaken: (Character) throws -> Bool) rethrows -> SubSequence {
        self[..<(try self.firstIndex { try !isTaken($0) } ?? self.endIndex)]
    }

    /// The string without the leading code points that satisfy a predicate.
    @inlinable package func drop(while isDropped: (Character) throws -> Bool) rethrows -> SubSequence {
        self[try self.prefix(while: isDropped).endIndex...]
    }

    /// The first code point that satisfies a predicate.
    @inlinable package func first(where isWanted: (Character) throws -> Bool) rethrows -> Character? {
        try self.firstIndex(where: isWanted).flatMap { self[$0...].first }
    }

    /// The index of the first code point that satisfies a predicate.
    @inlinable package func firstIndex(where isWanted: (Character) throws -> Bool) rethrows -> Index? {
        try self.unicodeScalars.firstIndex { try isWanted(Character($0)) }
    }

    /// The index of the last code point that satisfies a predicate.
    @inlinable package func lastIndex(where isWanted: (Character) throws -> Bool) rethrows -> Index? {
        try self.unicodeScalars.lastIndex { try isWanted(Character($0)) }
    }

    /// True if a code point satisfies a predicate.
    @inlinable package func contains(where isWanted: (Character) throws -> Bool) rethrows -> Bool {
        try self.firstIndex(where: isWanted) != nil
    }

    /// True if every code point satisfies a predicate.
    @inlinable package func allSatisfy(_ isWanted: (Character) throws -> Bool) rethrows -> Bool {
        try !self.contains { try !isWanted($0) }
    }

    /// The code points that satisfy a predicate.
    @inlinable package func filter(_ isKept: (Character) throws -> Bool) rethrows -> String {
        String(try self.codePoints.filter(isKept))
    }

    /// The results of a function of each code point.
    @inlinable package func map<Result>(_ transform: (Character) throws -> Result) rethrows -> [Result] {
        try self.codePoints.map(transform)
    }

    @inlinable func index(fromStart count: Int) -> Index {
        precondition(count >= 0, "a count is not negative")
        return self.unicodeScalars.index(self.startIndex, offsetBy: count, limitedBy: self.endIndex) ?? self.endIndex
    }

    @inlinable func index(fromEnd count: Int) -> Index {
        precondition(count >= 0, "a count is not negative")
        return self.unicodeScalars.index(self.endIndex, offsetBy: -count, limitedBy: self.startIndex) ?? self.startIndex
    }
}

// These two types declare their own, which would take precedence over those of the protocol.

extension String {
    /// The number of code points. The number of bytes is `utf8.count`.
    package var count: Int { self.unicodeScalars.count }

    /// The index of the next code point.
    package func index(after index: Index) -> Index { self.unicodeScalars.index(after: index) }

    /// Removes at most this many code points from the start.
    package mutating func removeFirst(_ count: Int) { self = String(self.dropFirst(count)) }

    /// Removes the first code point, if there is one.
    package mutating func removeFirst() { self.removeFirst(1) }

    /// Removes the last code point, if there is one.
    package mutating func removeLast() { _ = self.unicodeScalars.popLast() }
}

extension Substring {
    /// The index of the next code point.
    package func index(after index: Index) -> Index { self.unicodeScalars.index(after: index) }

    /// The code points that satisfy a predicate.
    package func filter(_ isKept: (Character) throws -> Bool) rethrows -> String { try String(self).filter(isKept) }

    /// Removes the first code point, if there is one.
    package mutating func removeFirst() { self = self.dropFirst() }

    /// Removes the last code point, if there is one.
    package mutating func removeLast() { self = self.dropLast() }

    /// Removes and returns the first code point.
    package mutating func popFirst() -> Character? {
        defer { self = self.dropFirst() }
        return self.first
    }
}
