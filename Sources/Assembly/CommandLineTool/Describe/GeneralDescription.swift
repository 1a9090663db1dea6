internal import Documents

/// `kubectl describe` of kinds without their own describer: all fields, under titles made from their names.
struct GeneralDescription {
    var object: JSONValue

    private static let shownBefore: Set<String> = ["managedFields", "name", "namespace", "labels", "annotations"]
    private static let acronyms: Set<String> = ["API", "URL", "UID", "GUID"]

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.object["metadata"]
        out.line(0, "Name:", metadata?["name"]?.string ?? "")
        out.line(0, "Namespace:", metadata?["namespace"]?.string ?? "")
        out.pairs("Labels:", Self.texts(metadata?["labels"]))
        out.annotations(Self.texts(metadata?["annotations"]))
        if var root = self.object.object {
            let rest = (metadata?.object?.members ?? []).filter { !Self.shownBefore.contains($0.key) }
            root["metadata"] = .object(JSONObject(rest.map { ($0.key, $0.value) }))
            Self.write(root, level: 0, into: &out)
        }
        out.events(events)
        return out.formatted
    }

    private static func texts(_ pairs: JSONValue?) -> [String: String] {
        Dictionary((pairs?.object?.members ?? []).map { ($0.key, $0.value.string ?? "") }) { $1 }
    }

    private static func write(_ object: JSONObject, level: Int, into out: inout Description) {
        for member in object.sorted(by: { $0.key < $1.key }) {
            let title = Self.title(member.key) + ":"
            switch member.value {
            case .object(let inner):
                out.line(level, title)
                Self.write(inner, level: level + 1, into: &out)
            case .array(let elements):
                out.line(level, title)
                for element in elements {
                    if let inner = element.object {
                        Self.write(inner, level: level + 1, into: &out)
                    } else {
                        out.line(level + 1, Self.text(element))
                    }
                }
            default: out.line(level, title, Self.text(member.value))
            }
        }
    }

    /// Formats a value as Go prints it.
    private static func text(_ value: JSONValue) -> String {
        switch value {
        case .null: "<nil>"
        case .string(let text): text
        case .array(let elements): "[" + elements.map(Self.text).joined(separator: " ") + "]"
        default: value.text
        }
    }

    /// "Creation Timestamp" for `creationTimestamp`; names with anything but letters and dashes stay as they are.
    static func title(_ field: String) -> String {
        guard field.allSatisfy({ $0.isLetter || $0 == "-" }) else { return field }
        var words: [String] = []
        for (character, next) in zip(field, field.dropFirst().map(Optional.some) + [nil]) {
            let last = words.last?.last
            // Several capitals stay with the word that follows them, so that `CIDRs` is one word.
            let isAfterInitial = words.last?.count == 1 && next?.isLowercase == true
            let isStart =
                character.isLetter != last?.isLetter
                || character.isUppercase && (last?.isUppercase == false || isAfterInitial)
            if isStart { words.append("") }
            words[words.count - 1].append(character)
        }
        return words.map { word in
            let capitals = word.uppercased()
            return Self.acronyms.contains(capitals) ? capitals : word.prefix(1).uppercased() + word.dropFirst()
        }.joined(separator: " ")
    }
}
