internal import Documents

/// JSON merge patches (RFC 7386).
enum MergePatch {
    /// The merge patch that turns one value into the other; nil if they are equal.
    static func difference(from old: JSONValue, to new: JSONValue) -> JSONValue? {
        guard old != new else { return nil }
        guard case .object(let before) = old, case .object(let after) = new else { return new }
        var patch = JSONObject()
        for key in before.keys where after[key] == nil { patch[key] = JSONValue.null }
        for member in after {
            let present = before[member.key]
            patch[member.key] = present.map { Self.difference(from: $0, to: member.value) } ?? member.value
        }
        return .object(patch)
    }
}
