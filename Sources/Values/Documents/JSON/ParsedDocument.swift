/// The whole document of a `Decoder`, in its `userInfo`, from which a `JSONValue` takes its part at once.
///
/// Otherwise it has to try each type in turn, and every failure costs time that is quadratic in the depth.
package struct ParsedDocument: Sendable {
    /// The key in `userInfo`.
    package static let key = CodingUserInfoKey(rawValue: "io.martlet.document")

    private let root: JSONValue

    /// Parses the text that the decoder is given.
    package init(_ bytes: [UInt8]) throws(JSONError) { self.root = try JSONParser.parse(bytes) }

    /// Returns the value at which a decoder stands; nil if it has no document.
    static func value(of decoder: any Decoder) -> JSONValue? {
        guard let key = Self.key, let document = decoder.userInfo[key] as? Self else { return .none }
        return decoder.codingPath.reduce(Optional(document.root)) { value, step in
            guard let elements = value?.array, let index = step.intValue else { return value?[step.stringValue] }
            return elements.indices.contains(index) ? .some(elements[index]) : .none
        }
    }
}
