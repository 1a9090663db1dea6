internal import Documents

extension JSONValue {
    /// A field that a later change has changed, too.
    struct Overlap: Error {
        var path: String
    }

    /// Takes back an earlier change, and keeps all later ones. A list counts as one field.
    func reverting(from changed: JSONValue, to original: JSONValue, path: String = "") throws(Overlap) -> JSONValue {
        if changed == original { return self }
        if self == changed || self == original { return original }
        guard var result = self.object, [changed, original].allSatisfy({ $0.object != nil || $0 == .null }) else {
            throw Overlap(path: path)
        }
        for key in (changed.members("") + original.members("")).map(\.key).distinct {
            let inner = path.isEmpty ? key : "\(path).\(key)"
            let value = try (result[key] ?? .null).reverting(
                from: changed[key] ?? .null,
                to: original[key] ?? .null,
                path: inner
            )
            result[key] = value == .null ? .none : value
        }
        return .object(result)
    }
}
