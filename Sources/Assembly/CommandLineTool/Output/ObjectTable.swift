internal import APIRules
internal import Core
internal import Documents

/// Objects as the server wants them shown: `meta.k8s.io/v1 Table`.
struct ObjectTable: Hashable, Sendable {
    struct Column: Hashable, Sendable {
        var name: String
        /// True if the column holds the objects' names.
        var isName = false
        /// True if the column appears only in wide output.
        var isWide = false
    }

    struct Row: Hashable, Sendable {
        var cells: [JSONValue]
        /// The object, or the part of its metadata that printing needs.
        var object: JSONValue
    }

    /// The `Accept` header; servers without Table support send objects.
    static let accepted = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"

    /// The column definitions; in a watch, only the first event has them.
    var columns: [Column]
    var rows: [Row]
}

extension ObjectTable {
    /// - Parameters:
    ///   - now: the reference time for ages, if the server sent objects instead of a Table.
    ///   - keepsObjects: true if the rows need all that the server has sent of their objects.
    init(_ answer: JSONValue, now: Instant, keepsObjects: Bool = false) {
        if answer["kind"] == "Table" {
            self.columns = (answer["columnDefinitions"]?.array ?? []).map { column in
                Column(
                    name: column["name"]?.string ?? "",
                    isName: column["format"] == "name" && column["type"] == "string",
                    isWide: column["priority"]?.integer ?? 0 != 0
                )
            }
            self.rows = (answer["rows"]?.array ?? []).map { row in
                let object = row["object"] ?? .null
                let kept = JSONObject(["namespace", "uid", "labels"].map { ($0, object["metadata"]?[$0] ?? .null) })
                return Row(
                    cells: row["cells"]?.array ?? [],
                    object: keepsObjects ? object : ["metadata": .object(kept)]
                )
            }
        } else {
            self.columns = [Column(name: "Name", isName: true), Column(name: "Age")]
            self.rows = (answer["items"]?.array ?? [answer]).map { object in
                let metadata = object["metadata"] ?? .null
                return Row(cells: [metadata["name"] ?? .null, Self.age(metadata, now)], object: object)
            }
        }
    }

    private static func age(_ metadata: JSONValue, _ now: Instant) -> JSONValue {
        guard let made = metadata["creationTimestamp"]?.string.flatMap(TimeText.decode(_:)) else { return "<unknown>" }
        return .string(HumanDuration.text(.seconds(now.secondsSinceEpoch - made.seconds)))
    }
}
