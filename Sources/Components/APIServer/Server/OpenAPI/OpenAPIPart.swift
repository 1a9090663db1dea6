internal import Documents

/// A group's part of an aggregated API server's OpenAPI 2 document: its paths and the definitions they use.
struct OpenAPIPart: Hashable, Sendable {
    private static let prefix = "#/definitions/"

    private(set) var paths = JSONObject()
    private(set) var definitions = JSONObject()

    /// Nil where the document says nothing of the group.
    init?(_ document: JSONValue, group: String) {
        let all = document["definitions"]?.object ?? [:]
        var open: [String] = []
        for path in document["paths"]?.object ?? [:] where path.key.hasPrefix("/apis/\(group)/") {
            self.paths[path.key] = path.value
            Self.collect(path.value, &open)
        }
        guard !self.paths.isEmpty else { return nil }
        // Kinds of the group are what clients look for, whether or not an operation names them.
        open += all.filter { Self.isKind($0.value, of: group) }.map(\.key)
        while let name = open.popLast() {
            guard self.definitions[name] == nil, let definition = all[name] else { continue }
            self.definitions[name] = definition
            Self.collect(definition, &open)
        }
    }

    private static func isKind(_ definition: JSONValue, of group: String) -> Bool {
        definition["x-kubernetes-group-version-kind"]?.array?.contains { $0["group"]?.string == group } ?? false
    }

    /// The names of the definitions that a value refers to.
    private static func collect(_ value: JSONValue, _ names: inout [String]) {
        switch value {
        case .array(let elements): for element in elements { Self.collect(element, &names) }
        case .object(let object):
            for member in object {
                if member.key == "$ref", let place = member.value.string, place.hasPrefix(Self.prefix) {
                    names.append(String(place.dropFirst(Self.prefix.count)))
                } else {
                    Self.collect(member.value, &names)
                }
            }
        case .null, .bool, .integer, .double, .string: break
        }
    }

    /// Merges the parts into the document. Existing paths and definitions win. A conflicting definition of a part is
    /// renamed, as by Kubernetes' aggregator: `io.example.Thing_v2`.
    static func merge(_ parts: [OpenAPIPart], into document: JSONValue) -> JSONValue {
        guard !parts.isEmpty, var merged = document.object else { return document }
        var paths = merged["paths"]?.object ?? [:]
        var definitions = merged["definitions"]?.object ?? [:]
        for part in parts {
            var names: [String: String] = [:]
            for definition in part.definitions {
                let name = Self.name(for: definition.key, definition.value, among: definitions)
                if name != definition.key { names[definition.key] = name }
            }
            for definition in part.definitions {
                let name = names[definition.key] ?? definition.key
                if definitions[name] == nil { definitions[name] = Self.renamed(definition.value, names) }
            }
            for path in part.paths where paths[path.key] == nil {
                paths[path.key] = Self.renamed(path.value, names)
            }
        }
        merged["paths"] = .object(Self.sorted(paths))
        merged["definitions"] = .object(Self.sorted(definitions))
        return .object(merged)
    }

    private static func name(for name: String, _ value: JSONValue, among known: JSONObject) -> String {
        var candidate = name
        var number = 1
        while let other = known[candidate], other != value {
            number += 1
            candidate = "\(name)_v\(number)"
        }
        return candidate
    }

    private static func renamed(_ value: JSONValue, _ names: [String: String]) -> JSONValue {
        guard !names.isEmpty else { return value }
        switch value {
        case .null, .bool, .integer, .double, .string: return value
        case .array(let elements): return .array(elements.map { Self.renamed($0, names) })
        case .object(let object):
            return .object(
                JSONObject(
                    object.map { member -> (String, JSONValue) in
                        guard member.key == "$ref", let place = member.value.string, place.hasPrefix(Self.prefix),
                            let name = names[String(place.dropFirst(Self.prefix.count))]
                        else { return (member.key, Self.renamed(member.value, names)) }
                        return ("$ref", .string(Self.prefix + name))
                    }
                )
            )
        }
    }

    private static func sorted(_ object: JSONObject) -> JSONObject {
        JSONObject(object.sorted { $0.key < $1.key }.map { ($0.key, $0.value) })
    }
}
