/// Reads YAML as Kubernetes does: into JSON, by the rules of YAML 1.1 for plain scalars.
package enum YAMLReader {
    /// The maximum number of values in one text after aliases are expanded: far above any manifest, but still cheap.
    package static let valuesMax = 1_000_000
    /// The most text that aliases may add to their input.
    static let aliasedBytesMax = 16 << 20

    /// The value of a text of one document; null for an empty one.
    package static func value(_ bytes: [UInt8]) throws(YAMLError) -> JSONValue {
        try Self.single(Self.documents(bytes))
    }

    /// The values of all documents of a text (`---` between them); empty documents are null.
    package static func documents(_ bytes: [UInt8]) throws(YAMLError) -> [JSONValue] {
        if Self.opensObject(bytes), let value = try? JSONParser.parse(bytes) { return [value] }
        var builder = JSONBuilder()
        return try builder.documents(bytes)
    }

    /// Parses a single document, keeping every scalar except null as the string that was written. This is for callers
    /// that know their fields' types, so that `namespace: n` does not become a Boolean.
    package static func valueOfStrings(_ bytes: [UInt8]) throws(YAMLError) -> JSONValue {
        var builder = JSONBuilder(resolvesScalars: false)
        return try Self.single(builder.documents(bytes))
    }

    /// Parses a single document in which the last of duplicate keys wins. Also returns a message for each duplicate:
    /// `line 4: key "a" already set in map`.
    package static func valueWithDuplicates(_ bytes: [UInt8]) throws(YAMLError) -> (JSONValue, duplicates: [String]) {
        var parser = JSONParser(bytes)
        // Duplicates in JSON are also reported by line, which only the YAML parser tracks.
        if Self.opensObject(bytes), let value = try? parser.parse(), parser.duplicates.isEmpty { return (value, []) }
        var builder = JSONBuilder(duplicatesMax: JSONParser.duplicatesMax)
        return (try Self.single(builder.documents(bytes)), builder.duplicates)
    }

    /// Returns the line of each key of the first document that is a map, from 1, by its path: the keys that lead to it,
    /// joined by dots. Keys in lists and behind aliases are left out.
    package static func keyLines(_ bytes: [UInt8]) throws(YAMLError) -> TextMap<Int> {
        var lines = TextMap<Int>()
        func note(_ node: YAMLNode, prefix: String) {
            guard case .mapping(let pairs) = node.content else { return }
            for (key, value) in pairs {
                guard case .scalar(let name, _, _) = key.content else { continue }
                lines[prefix + name] = key.line
                note(value, prefix: "\(prefix)\(name).")
            }
        }
        let parser = try YAMLParser(bytes)
        while lines.isEmpty, let root = try parser.nextDocument() { note(root, prefix: "") }
        return lines
    }

    /// Wraps duplicate-key messages as Kubernetes' YAML parser does.
    package static func unmarshalErrors(_ lines: [String]) -> String {
        "yaml: unmarshal errors:" + lines.map { "\n  " + $0 }.joined()
    }

    private static func opensObject(_ bytes: [UInt8]) -> Bool {
        bytes.first { !" \n\r\t".utf8.contains($0) } == UInt8(ascii: "{")
    }

    private static func single(_ documents: [JSONValue]) throws(YAMLError) -> JSONValue {
        guard documents.count <= 1 else {
            throw YAMLError(code: .syntax, message: "yaml: expected a single document, found \(documents.count)")
        }
        return documents.first ?? .null
    }
}
