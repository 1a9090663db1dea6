internal import Documents

/// An error in one of the server's configuration files.
package struct ConfigurationError: Error, Hashable, CustomStringConvertible {
    /// The field, and what is wrong with it.
    package var description: String

    /// Runs `body`, and wraps any error that it throws in a `ConfigurationError`.
    static func wrapping<Result>(_ body: () throws -> Result) throws(ConfigurationError) -> Result {
        do {
            return try body()
        } catch {
            throw ConfigurationError(description: "\(error)")
        }
    }
}

/// A file of a kind of `apiserver.config.k8s.io`.
struct ConfigurationFile {
    let root: ConfigurationField

    /// Reads YAML or JSON of this kind.
    init(_ yaml: String, kind: String, versions: Set<String>) throws {
        let value = try ConfigurationError.wrapping { try YAMLReader.value(Array(yaml.utf8)) }
        try self.init(value, kind: kind, versions: versions)
    }

    /// Reads a configuration of this kind that is embedded in another file.
    init(_ value: JSONValue, kind: String, versions: Set<String>) throws {
        guard value["kind"]?.string == kind, versions.contains(value["apiVersion"]?.string ?? "") else {
            let names = versions.sorted().joined(separator: ", ")
            throw ConfigurationError(description: "the file is not of kind \(kind) in \(names)")
        }
        self.root = ConfigurationField(path: "", value: value)
    }
}

/// A value in a configuration file, with its field path.
struct ConfigurationField {
    let path: String
    let value: JSONValue

    var isSet: Bool { self.value != .null }

    func child(_ name: String) -> ConfigurationField {
        ConfigurationField(path: self.path.isEmpty ? name : "\(self.path).\(name)", value: self.value[name] ?? .null)
    }

    /// The entries of a list.
    func list(_ name: String) -> [ConfigurationField] {
        let place = self.child(name)
        return (place.value.array ?? []).enumerated().map { index, value in
            ConfigurationField(path: "\(place.path)[\(index)]", value: value)
        }
    }

    /// A text that is there and not empty.
    func optional(_ name: String) -> String? {
        self.value[name]?.string.flatMap { $0.isEmpty ? nil : $0 }
    }

    func text(_ name: String) throws -> String {
        guard let text = self.optional(name) else { throw self.child(name).error("Required value") }
        return text
    }

    func error(_ text: String) -> ConfigurationError { ConfigurationError(description: "\(self.path): \(text)") }
}
