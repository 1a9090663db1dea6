/// A fatal SPDY session error.
package struct SPDYError: Error, Hashable, Sendable, CustomStringConvertible {
    /// A description of the violation.
    package var message: String

    package init(_ message: String) {
        self.message = message
    }

    package var description: String { self.message }
}
