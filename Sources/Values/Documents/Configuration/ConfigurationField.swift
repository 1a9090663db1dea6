/// A value in a JSON or YAML configuration, present or not, with its path for errors: `profiles[0].plugins`.
///
/// Absent and null are the same. The properties `text` and `entries` take a value of another type for an absent one,
/// while the throwing readers refuse it. Errors have the wording of Kubernetes' validation.
package struct ConfigurationField: Sendable {
    /// The value; nil if it is absent or null.
    package let value: JSONValue?
    /// The path from the root, for which it is empty.
    package let path: String

    package init(_ value: JSONValue?, path: String = "") {
        self.value = value == .null ? nil : value
        self.path = path
    }

    /// Reads the root of a YAML or JSON document.
    package init(yaml: [UInt8]) throws(ConfigurationError) {
        self.init(try ConfigurationError.wrapping { try YAMLReader.value(yaml) })
    }

    /// A member of an object.
    package subscript(name: String) -> Self {
        Self(self.value?[name], path: self.path.isEmpty ? name : "\(self.path).\(name)")
    }

    /// The value, if it is a string that is not empty.
    package var text: String? { self.value?.string.flatMap { $0.isEmpty ? nil : $0 } }

    /// The elements, if the value is a list.
    package var entries: [Self] { (self.value?.array ?? []).enumerated().map { Self($1, path: "\(self.path)[\($0)]") } }

    // MARK: Errors

    /// Returns an error that does not show the value, which may be a secret.
    package func error(_ text: String) -> ConfigurationError {
        ConfigurationError(description: "\(self.path): \(text)")
    }

    /// Returns the error for a wrong value, which it shows, or for a missing one.
    package func invalid(_ reason: String) -> ConfigurationError {
        self.error(self.value == nil ? "Required value: \(reason)" : "Invalid value: \(self.shown): \(reason)")
    }

    /// Returns the error for a value that is none of the supported ones.
    package func unsupported(_ supported: [String]) -> ConfigurationError {
        let list = supported.map(GoSyntax.quoted).joined(separator: ", ")
        return self.error("Unsupported value: \(self.shown): supported values: \(list)")
    }

    /// Returns the error for a value that an earlier field has too.
    package func duplicate() -> ConfigurationError { self.error("Duplicate value: \(self.shown)") }

    private var shown: String { self.value?.string.map(GoSyntax.quoted) ?? self.value?.text ?? "\"\"" }

    // MARK: Readers

    /// Returns `text`, which must be there.
    package func requiredText() throws(ConfigurationError) -> String {
        guard let text = self.text else { throw self.error("Required value") }
        return text
    }

    /// Throws unless the value is absent, or an object with no other members than these.
    package func allow(_ names: [String]) throws(ConfigurationError) {
        let keys = try self.read("must be an object") { $0.object?.keys } ?? []
        guard let unknown = keys.first(where: { !names.contains($0) }) else { return }
        let known = names.joined(separator: ", ")
        throw ConfigurationError(description: "unknown field \"\(self[unknown].path)\": the fields here are \(known)")
    }

    package func string() throws(ConfigurationError) -> String? { try self.read("must be a string", \.string) }

    package func bool() throws(ConfigurationError) -> Bool? { try self.read("must be true or false", \.bool) }

    package func integer(in range: ClosedRange<Int>) throws(ConfigurationError) -> Int? {
        try self.read("not in valid range [\(range.lowerBound), \(range.upperBound)]") { value in
            value.integer.flatMap { range.contains(Int($0)) ? Int($0) : nil }
        }
    }

    /// Reads a duration in Go's syntax.
    package func duration() throws(ConfigurationError) -> Duration? {
        try self.read("must be a duration, such as 5s") { value in
            value.string.flatMap(DurationText.decode).map { .nanoseconds($0) }
        }
    }

    /// Reads a list; an absent one is empty.
    package func elements() throws(ConfigurationError) -> [Self] {
        _ = try self.read("must be a list", \.array)
        return self.entries
    }

    /// Reads a list of names.
    package func strings() throws(ConfigurationError) -> [String] {
        try self.elements().map { field throws(ConfigurationError) in try field.name() }
    }

    /// Reads a string that must be there and not be empty.
    package func name() throws(ConfigurationError) -> String {
        guard let name = try self.string(), !name.isEmpty else { throw self.invalid("must not be empty") }
        return name
    }

    /// Converts the value; nil if it is absent. If `convert` refuses it, the error gives `demand` as the reason.
    package func read<Value>(_ demand: String, _ convert: (JSONValue) -> Value?) throws(ConfigurationError) -> Value? {
        guard let value else { return nil }
        guard let converted = convert(value) else { throw self.invalid(demand) }
        return converted
    }
}
