/// A selector that cannot be read, in Kubernetes' words. Clients get it as a bad request.
public struct SelectorError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The kinds of selector error.
    package enum Code: Hashable, Sendable {
        /// The text is not a valid selector.
        case syntax
        /// The kind has no such selectable field.
        case unsupportedField
    }

    /// The kind of error.
    package var code: Code
    /// The text that clients see.
    package var message: String

    /// Makes the error.
    package init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    public var description: String { self.message }
}
