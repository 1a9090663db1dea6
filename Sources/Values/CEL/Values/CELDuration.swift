internal import Core

/// A length of time: what `duration(x)` gives.
package struct CELDuration: Hashable, Sendable, Comparable {
    package let nanoseconds: Int64

    package init(nanoseconds: Int64) {
        self.nanoseconds = nanoseconds
    }

    /// Parses a duration in Go's format; nil if the text is invalid.
    package init?(_ text: String) {
        guard let nanoseconds = try? DurationText.parse(text) else { return nil }
        self.nanoseconds = nanoseconds
    }

    package static func < (left: Self, right: Self) -> Bool { left.nanoseconds < right.nanoseconds }

    /// Seconds as a decimal number, with their unit.
    package var text: String { DurationText.inSeconds(nanoseconds: self.nanoseconds) }
}
