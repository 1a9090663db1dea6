internal import APIRules
internal import ClientSession
internal import Documents
internal import KubernetesClient

/// Prints objects as `kubectl get` does.
struct ObjectPrinter {
    var format: OutputFormat
    var showsHeaders = true
    var showsKind = false
    var showsNamespace = false
    var showsLabels = false
    var labelColumns: [String] = []
    var showsManagedFields = false
    /// True after the first text, behind which headers are left out, and YAML documents are separated.
    private var hasPrinted = false
    /// The columns' widths so far, so that rows added by a watch are never narrower.
    private var widths: [Int] = []

    init(format: OutputFormat) {
        self.format = format
    }

    /// The table of objects of one resource.
    /// - Parameter event: the type of a watch's event, for a column of its own.
    mutating func text(_ table: ObjectTable, of resource: ServedResource, event: String? = nil) -> String {
        let isWide = if case .table(true) = self.format { true } else { false }
        let shown = table.columns.indices.filter { isWide || !table.columns[$0].isWide }
        let showsNamespace = self.showsNamespace && resource.isNamespaced
        let named = table.columns.firstIndex(where: \.isName)
        var titles = (event == nil ? [] : ["Event"]) + (showsNamespace ? ["Namespace"] : [])
        titles += shown.map { table.columns[$0].name } + self.labelColumns.map { $0.parts("/").last ?? "" }
        if self.showsLabels { titles.append("Labels") }
        let lines = table.rows.map { row in
            let metadata = row.object["metadata"]
            var cells = shown.map { column -> String in
                // Servers may send fewer cells than columns.
                let text = row.cells.indices.contains(column) ? Self.text(row.cells[column]) : ""
                return self.showsKind && column == named ? "\(resource.objectPrefix)/\(text)" : text
            }
            if showsNamespace { cells.insert(metadata?["namespace"]?.string ?? "", at: 0) }
            if let event { cells.insert(event + String(repeating: " ", count: max(0, 8 - event.count)), at: 0) }
            cells += self.labelColumns.map { metadata?["labels"]?[$0]?.string ?? "" }
            if self.showsLabels { cells.append(Self.labels(metadata?["labels"]?.object)) }
            return cells
        }
        return self.aligned(lines, titles: titles.map { $0.uppercased() })
    }

    /// Formats objects as a `List`.
    mutating func text(list objects: [JSONValue], metadata: JSONValue = ["resourceVersion": ""]) throws -> String {
        try self.text(["apiVersion": "v1", "items": .array(objects), "kind": "List", "metadata": metadata])
    }

    /// Formats an object or a list in any format but the server's table, for which it gives names.
    /// - Parameter keepsOrder: false to sort the keys of JSON.
    mutating func text(_ document: JSONValue, keepsOrder: Bool = false) throws -> String {
        defer { self.hasPrinted = true }
        let objects = Self.items(document) ?? [document]
        switch self.format {
        case .json: return Self.indented(self.cleaned(keepsOrder ? document : document.sorted)) + "\n"
        case .yaml: return (self.hasPrinted ? "---\n" : "") + YAMLWriter.text(self.cleaned(document).sorted)
        case .kyaml: return KYAMLWriter.document(self.cleaned(keepsOrder ? document : document.sorted))
        case .jsonPath(let template, let asJSON): return try template.text(for: document.sorted, asJSON: asJSON)
        case .goTemplate(let template): return try template.text(for: document)
        case .columns(let columns):
            let lines = objects.map { object in
                columns.map { column in
                    let values = column.path.values(in: object) ?? []
                    return values.isEmpty ? "<none>" : values.map(\.plainText).joined(separator: ",")
                }
            }
            return self.aligned(lines, titles: columns.map(\.title))
        case .table, .name:
            return objects.map { object in
                let type = [object.text("kind").lowercased()] + object.text("apiVersion").parts("/").dropLast()
                return "\(type.joined(separator: "."))/\(object.text("metadata.name"))\n"
            }.joined()
        }
    }

    private mutating func aligned(_ lines: [[String]], titles: [String]) -> String {
        defer { self.hasPrinted = true }
        let all = (self.showsHeaders && !self.hasPrinted ? [titles] : []) + lines
        let text = TerminalStyle.harmless(all.map { $0.joined(separator: "\t") + "\n" }.joined())
        return TabWriter.table.format(text, remembering: &self.widths)
    }

    private static func items(_ document: JSONValue) -> [JSONValue]? {
        document.text("kind").hasSuffix("List") ? document["items"]?.array : nil
    }

    private func cleaned(_ document: JSONValue) -> JSONValue {
        guard !self.showsManagedFields else { return document }
        var result = document
        result[at: "metadata.managedFields"] = nil
        if let items = Self.items(document) { result[at: "items"] = .array(items.map(self.cleaned)) }
        return result
    }

    /// JSON with a line for each value, as kubectl prints it.
    static func indented(_ value: JSONValue, step: String = "    ", outer: String = "") -> String {
        let inner = outer + step
        switch value {
        case .array(let elements) where !elements.isEmpty:
            let lines = elements.map { inner + Self.indented($0, step: step, outer: inner) }
            return "[\n" + lines.joined(separator: ",\n") + "\n\(outer)]"
        case .object(let object) where !object.isEmpty:
            let lines = object.members.map { member in
                inner + JSONValue.string(member.key).text + ": " + Self.indented(member.value, step: step, outer: inner)
            }
            return "{\n" + lines.joined(separator: ",\n") + "\n\(outer)}"
        default: return value.text
        }
    }

    private static func labels(_ labels: JSONObject?) -> String {
        let pairs = (labels?.members ?? []).map { "\($0.key)=\($0.value.string ?? "")" }.sorted()
        return pairs.isEmpty ? "<none>" : pairs.joined(separator: ",")
    }

    /// A cell in one line.
    private static func text(_ cell: JSONValue) -> String {
        switch cell {
        case .null: return ""
        case .string(let text):
            guard let end = text.utf8.firstIndex(where: { $0 == 0x0A || $0 == 0x0C || $0 == 0x0D }) else { return text }
            return String(decoding: text.utf8[..<end], as: UTF8.self) + "..."
        default: return cell.text
        }
    }
}
