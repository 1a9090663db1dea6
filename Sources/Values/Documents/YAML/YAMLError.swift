/// An error for text that is not YAML, or for YAML that cannot be represented as JSON.
package struct YAMLError: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Code: String, Sendable, CaseIterable {
        case syntax
        case duplicateKey
        /// Nesting beyond `JSONParser.depthMax`.
        case tooDeep
        /// Aliases expand to more than `YAMLReader.valuesMax` values.
        case excessiveAliasing
        /// A value that JSON does not have, such as infinity.
        case unsupported
    }

    static let tooDeep = YAMLError(code: .tooDeep, message: "yaml: exceeded max depth")

    package var code: Code
    /// Begins with `yaml:`, as the messages of Kubernetes' YAML reader do.
    package var message: String
    package var description: String { self.message }
}
