/// An error for text that is not JSON, or for JSON that does not match the expected message. Clients see it, so it uses
/// the wording of Go's decoder.
public struct JSONError: Error, Hashable, Sendable {
    package enum Code: String, Sendable, CaseIterable {
        /// The text is not JSON.
        case syntax
        /// A value has a type that its field does not.
        case type
        /// Arrays and objects are nested deeper than `JSONParser.depthMax`.
        case tooDeep
    }

    package var code: Code
    /// The description of the problem.
    public var message: String

    package init(code: Code, message: String) {
        self.code = code
        self.message = message
    }
}
