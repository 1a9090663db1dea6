internal import APIRules
internal import ClientSession
internal import Documents

/// The state that `wait --for` waits for.
enum WaitCondition: Sendable {
    case created
    case deleted
    /// A condition's type and status, in lower case.
    case condition(type: String, status: String)
    /// A field that has a value, or any value.
    case field(JSONPath, value: String?)

    init(_ text: String) throws {
        let (kind, rest) = text.cut(at: "=")
        switch (kind.lowercased(), rest) {
        case ("create", nil): self = .created
        case ("delete", nil): self = .deleted
        case ("condition", let rest?):
            let (type, status) = rest.lowercased().cut(at: "=")
            self = .condition(type: type, status: status ?? "true")
        case ("jsonpath", let rest?):
            // A filter in the path may contain equals signs.
            let end = rest.hasPrefix("{") ? rest.firstIndex(of: "}") : rest.lastIndex(of: "]")
            let (tail, value) = String(rest[(end ?? rest.startIndex)...]).cut(at: "=")
            var scanner = TemplateScanner(value ?? "")
            guard value != "" else { throw CommandError("--for=\(text) lacks a value after its last equals sign") }
            self = .field(
                try JSONPath(relaxed: rest[..<(end ?? rest.startIndex)] + tail),
                value: try scanner.takeQuoted() ?? value
            )
        default: throw CommandError("unrecognized condition: \"\(text)\"")
        }
    }

    func holds(for object: JSONValue) throws -> Bool {
        switch self {
        case .created: return true
        case .deleted: return false
        case .condition(let type, let status):
            guard let found = object.list("status.conditions").first(where: { $0.text("type").lowercased() == type })
            else { return false }
            let observed = (found["observedGeneration"] ?? object[at: "status.observedGeneration"])?.integer ?? .max
            return observed >= object[at: "metadata.generation"]?.integer ?? 0
                && found.text("status").lowercased() == status
        case .field(let path, let wanted):
            let values = path.values(in: object) ?? []
            guard let wanted, let value = values.first else { return !values.isEmpty }
            guard values.count == 1 else { throw CommandError("given jsonpath expression matches more than one value") }
            guard value.object == nil, value.array == nil else {
                throw CommandError("jsonpath leads to a nested object or list which is not supported")
            }
            return value.plainText == wanted
        }
    }
}
