internal import Documents

/// Prints objects as `kubectl get` does.
struct ObjectPrinter {
    var format: OutputFormat
    var showsHeaders = true
    var showsKind = false
    var showsNamespace = false
    var showsLabels = false
    var showsManagedFields = false
    /// The columns' widths so far, so that rows added by a watch are never narrower.
    private var widths: [Int] = []

    init(format: OutputFormat) {
        self.format = format
    }

    /// The table of objects of one resource.
    mutating func text(_ table: ObjectTable, of resource: ServedResource) -> String {
        let isWide = self.format == .table(isWide: true)
        let shown = table.columns.indices.filter { isWide || !table.columns[$0].isWide }
        let showsNamespace = self.showsNamespace && resource.isNamespaced
        let named = table.columns.firstIndex(where: \.isName)
        var lines: [[String]] = []
        if self.showsHeaders {
            let titles = shown.map { table.columns[$0].name.uppercased() }
            lines.append((showsNamespace ? ["NAMESPACE"] : []) + titles + (self.showsLabels ? ["LABELS"] : []))
        }
        for row in table.rows {
            var cells = shown.map { column -> String in
                // Servers may send fewer cells than columns.
                let text = row.cells.indices.contains(column) ? Self.text(row.cells[column]) : ""
                return self.showsKind && column == named ? "\(resource.objectPrefix)/\(text)" : text
            }
            if showsNamespace { cells.insert(row.metadata["namespace"]?.string ?? "", at: 0) }
            if self.showsLabels { cells.append(Self.labels(row.metadata["labels"]?.object)) }
            lines.append(cells)
        }
        let text = lines.map { $0.joined(separator: "\t") + "\n" }.joined()
        return TabWriter.table.format(text, remembering: &self.widths)
    }

    /// Formats one object, or several as a list, as JSON or YAML. Returns "" for the other formats.
    func text(_ objects: [JSONValue], isList: Bool) -> String {
        let document = isList ? Self.list(objects.map(self.cleaned)) : objects.first.map(self.cleaned) ?? .null
        switch self.format {
        case .json: return Self.indented(document) + "\n"
        case .yaml: return YAMLWriter.text(document)
        case .table, .name: return ""
        }
    }

    /// The object as kubectl shows it: keys in order, managed fields left out.
    private func cleaned(_ object: JSONValue) -> JSONValue {
        guard !self.showsManagedFields, var root = object.object, var metadata = root["metadata"]?.object else {
            return object.sorted
        }
        metadata["managedFields"] = nil
        root["metadata"] = .object(metadata)
        return JSONValue.object(root).sorted
    }

    private static func list(_ values: [JSONValue]) -> JSONValue {
        ["apiVersion": "v1", "items": .array(values), "kind": "List", "metadata": ["resourceVersion": ""]]
    }

    /// JSON with four spaces a level, as kubectl prints it.
    static func indented(_ value: JSONValue, level: Int = 0) -> String {
        let inner = String(repeating: "    ", count: level + 1)
        let outer = String(repeating: "    ", count: level)
        switch value {
        case .array(let elements) where !elements.isEmpty:
            let lines = elements.map { inner + Self.indented($0, level: level + 1) }
            return "[\n" + lines.joined(separator: ",\n") + "\n\(outer)]"
        case .object(let object) where !object.isEmpty:
            let lines = object.members.map { member in
                inner + JSONValue.string(member.key).text + ": " + Self.indented(member.value, level: level + 1)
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
            let line = text.prefix { !$0.isNewline && $0 != "\u{0C}" }
            return line.endIndex == text.endIndex ? text : line + "..."
        default: return cell.text
        }
    }
}
