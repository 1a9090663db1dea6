/// A resource version as a number. Versions of one server are compared as it counts them: later is greater.
package struct ResourceVersion: Hashable, Sendable, Comparable {
    /// The number that the server gave.
    package var number: UInt64

    /// Nil for versions of servers that do not count; they cannot be compared.
    package init?(_ text: String) {
        guard let number = UInt64(text), number > 0 else { return nil }
        self.number = number
    }

    package static func < (left: ResourceVersion, right: ResourceVersion) -> Bool { left.number < right.number }
}
