/// A resource version as a number. Among the versions of one server, a later one is greater.
package struct ResourceVersion: Hashable, Sendable, Comparable {
    /// The number that the server gave.
    package var number: UInt64

    /// Returns nil unless the text is a positive integer; other versions cannot be compared.
    package init?(_ text: String) {
        guard let number = UInt64(text), number > 0 else { return nil }
        self.number = number
    }

    package static func < (left: ResourceVersion, right: ResourceVersion) -> Bool { left.number < right.number }
}
