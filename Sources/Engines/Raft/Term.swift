/// A period with at most one leader; terms only grow.
package struct Term: Comparable, Hashable, Sendable, CustomStringConvertible {
    /// The number; 0 before the first election.
    package var rawValue: UInt64

    /// The term of that number.
    package init(_ rawValue: UInt64) {
        self.rawValue = rawValue
    }

    package var description: String { String(self.rawValue) }

    package static func < (left: Term, right: Term) -> Bool {
        left.rawValue < right.rawValue
    }

    /// The term that a new election would have.
    package var next: Term { Term(self.rawValue &+ 1) }
}
