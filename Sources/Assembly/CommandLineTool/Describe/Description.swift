internal import ClientSession
internal import Core
internal import KubernetesAPI

/// The text of a description while it is written: lines of tab-separated cells, two spaces a level.
struct Description {
    private(set) var text = ""

    /// The text with its columns aligned.
    var formatted: String { TabWriter.description.format(self.text) }

    mutating func line(_ level: Int = 0, _ cells: String...) {
        self.text += String(repeating: "  ", count: level) + cells.joined(separator: "\t") + "\n"
    }

    /// Writes the metadata header that starts the descriptions of most kinds.
    mutating func head(_ metadata: MetaV1.ObjectMeta) {
        self.line(0, "Name:", metadata.name)
        if !metadata.namespace.isEmpty { self.line(0, "Namespace:", metadata.namespace) }
        self.pairs("Labels:", metadata.labels)
        self.annotations(metadata.annotations)
    }

    /// `Labels:  a=1`, and a line for each further pair.
    mutating func pairs(_ title: String, _ pairs: [String: String], level: Int = 0) {
        self.values(title, pairs.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }, level: level)
    }

    /// Annotations, without what `apply` keeps for itself. Long ones and those of several lines begin below their key.
    mutating func annotations(_ annotations: [String: String], level: Int = 0) {
        var values: [String] = []
        for (key, value) in annotations.sorted(by: { $0.key < $1.key }) where key != Manifest.lastAppliedKey {
            let text = value.hasSuffix("\n") ? String(value.dropLast()) : value
            guard key.utf8.count + text.utf8.count + 2 > Self.annotationMax || text.contains("\n") else {
                values.append("\(key): \(text)")
                continue
            }
            values.append("\(key):")
            values += text.split(separator: "\n", omittingEmptySubsequences: false).map { "  " + Self.shortened($0) }
        }
        self.values("Annotations:", values, level: level)
    }

    /// The bytes of an annotation that fit beside its title.
    private static let annotationMax = 140

    private static func shortened(_ line: Substring) -> String {
        let most = Self.annotationMax - 2
        return line.utf8.count > most ? String(decoding: line.utf8.prefix(most), as: UTF8.self) + "..." : String(line)
    }

    /// The first value beside the title, the others below it; `<none>` where there are none.
    mutating func values(_ title: String, _ values: [String], level: Int = 0) {
        self.line(level, title, values.first ?? "<none>")
        for value in values.dropFirst() { self.line(0, "", value) }
    }

    /// A table with its header underlined.
    mutating func table(
        _ title: String,
        header: [String],
        rows: [[String]],
        level: Int = 0,
        underlined: Bool = true
    ) {
        guard !rows.isEmpty else { return self.line(level, title, "<none>") }
        self.line(level, title)
        self.rows(header, rows, level: level + 1, underlined: underlined)
    }

    /// The header and the rows of a table.
    mutating func rows(_ header: [String], _ rows: [[String]], level: Int = 1, underlined: Bool = true) {
        let rules = underlined ? [header.map { String(repeating: "-", count: $0.count) }] : []
        for row in [header] + rules + rows {
            self.text += String(repeating: "  ", count: level) + row.joined(separator: "\t") + "\n"
        }
    }
}

/// The pieces of text that several descriptions share.
enum Describing {
    /// "Mon, 02 Jan 2006 15:04:05 +0000".
    static func date(_ time: MetaV1.Time) -> String { self.date(seconds: time.seconds) }

    /// A time by its seconds since 1970.
    static func date(seconds: Int64) -> String {
        TimeText.rfc1123(seconds: seconds, zoneName: "+0000")
    }

    /// "a,b"; `<none>` for no values.
    static func list(_ values: [String]) -> String { values.isEmpty ? "<none>" : values.joined(separator: ",") }

    /// "a=1,b=2"; `<none>` for no pairs.
    static func inOneLine(_ pairs: [String: String]) -> String { Self.list(pairs.map { "\($0)=\($1)" }.sorted()) }

    static func orUnset(_ value: (some CustomStringConvertible)?) -> String {
        let text = value?.description ?? ""
        return text.isEmpty ? "<unset>" : text
    }

    static func owner(_ metadata: MetaV1.ObjectMeta) -> String? {
        metadata.controllerReference.map { "\($0.kind)/\($0.name)" }
    }

    /// "app=web,tier in (a,b)"; `<none>` where it selects everything.
    static func selector(_ selector: MetaV1.LabelSelector?) -> String {
        let text = selector?.selectorText ?? ""
        return text.isEmpty ? "<none>" : text
    }

    /// "RWO,ROX": access modes as they are shown everywhere.
    static func accessModes(_ modes: [CoreV1.PersistentVolumeAccessMode]) -> String {
        let short: [(CoreV1.PersistentVolumeAccessMode, String)] = [
            (.readWriteOnce, "RWO"), (.readOnlyMany, "ROX"), (.readWriteMany, "RWX"), (.readWriteOncePod, "RWOP"),
        ]
        return short.filter { modes.contains($0.0) }.map(\.1).joined(separator: ",")
    }

    /// The endpoints of a service's port: at most three, then how many more there are.
    static func endpoints(_ slices: [DiscoveryV1.EndpointSlice], port name: String) -> String {
        guard !slices.isEmpty else { return "<none>" }
        let all = slices.flatMap { slice -> [String] in
            let addresses = slice.endpoints.filter { $0.conditions.ready ?? true }.compactMap(\.addresses.first)
            guard !slice.ports.isEmpty else { return addresses }
            return slice.ports.filter { ($0.name ?? "") == name }.flatMap { port in
                addresses.map { address in
                    let host = address.contains(":") ? "[\(address)]" : address
                    return "\(host):\(port.port ?? 0)"
                }
            }
        }
        let more = all.count > 3 ? " + \(all.count - 3) more..." : ""
        return all.prefix(3).joined(separator: ",") + more
    }

    static func text(_ value: IntStr.IntOrString) -> String {
        value.type == 1 ? value.strVal : String(value.intVal)
    }

    /// A toleration as `kubectl describe` gives it: "key=value:Effect op=Exists for 300s".
    static func toleration(_ toleration: CoreV1.Toleration) -> String {
        var text = toleration.key
        if !toleration.value.isEmpty { text += "=" + toleration.value }
        if !toleration.effect.isEmpty { text += ":" + toleration.effect.rawValue }
        if toleration.`operator` == .exists {
            text +=
                toleration.key.isEmpty && toleration.value.isEmpty && toleration.effect.isEmpty
                ? "op=Exists" : " op=Exists"
        }
        if let seconds = toleration.tolerationSeconds { text += " for \(seconds)s" }
        return text
    }

    static func taint(_ taint: CoreV1.Taint) -> String {
        taint.value.isEmpty ? "\(taint.key):\(taint.effect)" : "\(taint.key)=\(taint.value):\(taint.effect)"
    }
}
