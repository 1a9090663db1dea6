internal import APIRules
internal import ClientSession
internal import Documents

/// The template of `-o jsonpath`: text with paths in braces, and `{range PATH}` … `{end}`.
struct JSONPathTemplate: Sendable {
    private enum Node: Sendable {
        case text(String)
        case path(JSONPath, source: String)
        case range(JSONPath, source: String, body: [Node])
    }

    private static let depthMax = 64

    private let nodes: [Node]

    /// - Throws: `CommandError` that names the part which is wrong.
    init(_ text: String) throws {
        var scanner = TemplateScanner(text)
        do {
            self.nodes = try Self.parse(&scanner, depth: 0)
        } catch {
            throw CommandError("error parsing jsonpath \(text), \(error)")
        }
    }

    /// - Parameter asJSON: true to print each path's values as a JSON list.
    func text(for value: JSONValue, asJSON: Bool) throws -> String {
        try Self.text(self.nodes, for: value, asJSON: asJSON)
    }

    private static func text(_ nodes: [Node], for value: JSONValue, asJSON: Bool) throws -> String {
        func values(_ path: JSONPath, _ source: String) throws -> [JSONValue] {
            if let values = path.values(in: value) { return values }
            throw CommandError(
                "error executing jsonpath \"{\(source)}\": an index is out of bounds, or a value has another type"
            )
        }
        return try nodes.map { node in
            switch node {
            case .text(let text): text
            case .path(let path, let source) where asJSON:
                ObjectPrinter.indented(.array(try values(path, source))) + "\n"
            case .path(let path, let source):
                try values(path, source).map { $0.string ?? $0.text }.joined(separator: " ")
            case .range(let path, let source, let body):
                try values(path, source).map { try Self.text(body, for: $0, asJSON: asJSON) }.joined()
            }
        }.joined()
    }

    private static func parse(_ scanner: inout TemplateScanner, depth: Int) throws -> [Node] {
        guard depth < Self.depthMax else { throw CommandError("ranges are nested too deeply") }
        var nodes: [Node] = []
        while true {
            nodes.append(.text(scanner.take(until: "{")))
            guard scanner.skip("{") else { return nodes }
            scanner.skipSpace()
            if let text = try scanner.takeQuoted() {
                nodes.append(.text(text))
                scanner.skipSpace()
                if scanner.skip("}") { continue }
            }
            let isRange = scanner.skip("range")
            let source = try scanner.takeOutsideQuotes(until: "}")
            guard scanner.skip("}") else { throw CommandError("unclosed action") }
            if source.parts(" ") == ["end"] {
                guard depth > 0 else { throw CommandError("not in range, nothing to end") }
                return nodes
            }
            guard let path = JSONPath(source) else { throw CommandError("invalid path \(source)") }
            nodes.append(
                isRange
                    ? .range(path, source: source, body: try Self.parse(&scanner, depth: depth + 1))
                    : .path(path, source: source)
            )
        }
    }
}

extension JSONPath {
    /// Reads the path of `--sort-by` or of a custom column, in which the braces and the first dot are optional.
    init(relaxed text: String) throws {
        let inner = text.hasPrefix("{") && text.hasSuffix("}") ? text.dropFirst().dropLast() : text[...]
        guard !inner.isEmpty, let path = JSONPath("." + inner.trimmingPrefix(".")) else {
            throw CommandError("\"\(text)\" is not a JSONPath such as .metadata.name")
        }
        self = path
    }
}
