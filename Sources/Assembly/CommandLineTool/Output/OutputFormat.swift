internal import APIRules
internal import ClientSession
internal import Documents
internal import KubernetesClient
internal import Linux

/// `-o`: how objects are printed.
enum OutputFormat {
    case table(isWide: Bool)
    case yaml
    case kyaml
    case json
    case name
    case jsonPath(JSONPathTemplate, asJSON: Bool)
    case goTemplate(GoTemplate)
    case columns([(title: String, path: JSONPath)])

    static let names = [
        "custom-columns", "custom-columns-file", "go-template", "go-template-file", "json", "jsonpath",
        "jsonpath-as-json", "jsonpath-file", "kyaml", "name", "template", "templatefile", "wide", "yaml",
    ]

    /// - Parameter template: the value of `--template`, for a format that has none behind an equals sign.
    /// - Throws: `CommandError` for an unknown format, or a template that does not parse.
    init(_ text: String?, template: String? = nil) throws {
        let (name, joined) = (text ?? (template == nil ? "" : "go-template")).cut(at: "=")
        func source() throws -> String {
            guard let given = (joined ?? template)?.nonEmpty else {
                throw CommandError(
                    name.hasPrefix("custom")
                        ? "custom-columns format specified but no custom columns given"
                        : "template format specified but no template given"
                )
            }
            return name.hasSuffix("file") ? String(decoding: try Files.read(given), as: UTF8.self) : given
        }
        switch name.lowercased() {
        case "", "wide": self = .table(isWide: !name.isEmpty)
        case "yaml": self = .yaml
        case "kyaml": self = .kyaml
        case "json": self = .json
        case "name": self = .name
        case "jsonpath", "jsonpath-file", "jsonpath-as-json":
            self = .jsonPath(try JSONPathTemplate(source()), asJSON: name.hasSuffix("json"))
        case "go-template", "go-template-file", "template", "templatefile": self = .goTemplate(try GoTemplate(source()))
        case "custom-columns": self = .columns(try source().parts(",").map(Self.column))
        case "custom-columns-file":
            let lines = try source().parts("\n").map { $0.split(whereSeparator: \.isWhitespace) }
            guard lines.count > 1, lines[0].count == lines[1].count else {
                throw CommandError("a file of custom columns needs a line of headers, and one with as many paths")
            }
            self = .columns(try zip(lines[0], lines[1]).map { (String($0), try JSONPath(relaxed: String($1))) })
        default:
            throw CommandError(
                "unable to match a printer suitable for the output format \"\(text ?? "")\", "
                    + "allowed formats are: \(Self.names.joined(separator: ","))"
            )
        }
    }

    /// True if the server formats the objects.
    var isTable: Bool { if case .table = self { true } else { false } }

    private static func column(_ text: String) throws -> (title: String, path: JSONPath) {
        guard case (let title, let path?) = text.cut(at: ":") else {
            throw CommandError("unexpected custom-columns spec: \(text), expected <header>:<json-path-expr>")
        }
        return (title, try JSONPath(relaxed: path))
    }
}
