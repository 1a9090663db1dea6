extension JSONValue {
    /// Returns this changed value with the fields that a Swift type lost when it decoded `original`.
    /// - Parameter known: the result of decoding and encoding `original` without a change. A field that is in there
    ///   but not in this value was removed on purpose.
    func restoringFields(of original: JSONValue?, unknownTo known: JSONValue?) -> JSONValue {
        switch (self, original, known) {
        case (.object(var changed), .object(let original)?, .object(let known)?):
            for field in original {
                if let value = changed[field.key] {
                    changed[field.key] = value.restoringFields(of: field.value, unknownTo: known[field.key])
                } else if case .none = known[field.key] {
                    changed[field.key] = field.value
                }
            }
            return .object(changed)
        case (.array(var changed), .array(let original)?, .array(let known)?) where original.count == known.count:
            for (index, former) in Self.formerIndices(of: changed, in: known) {
                changed[index] = changed[index].restoringFields(of: original[former], unknownTo: known[former])
            }
            return .array(changed)
        default: return self
        }
    }

    /// The field by which Kubernetes' conventions identify an element of a list.
    private var listKey: JSONValue? { ["name", "id", "key", "type"].lazy.compactMap { self[$0] }.first }

    /// Finds the index that each element had before a list was changed: by equality, then by its key. The remaining
    /// ones that share a key, or have none, are paired in order, unless their number has changed.
    private static func formerIndices(of changed: [JSONValue], in known: [JSONValue]) -> [Int: Int] {
        var result: [Int: Int] = [:]
        var unpaired = Dictionary(grouping: known.indices.reversed()) { known[$0] }
        // Equal elements that differ in unknown fields must not trade places.
        if changed.count == known.count {
            for index in changed.indices where changed[index] == known[index] { result[index] = index }
            unpaired = unpaired.mapValues { $0.filter { result[$0] == nil } }
        }
        for index in changed.indices where result[index] == nil { result[index] = unpaired[changed[index]]?.popLast() }
        let before = Dictionary(grouping: unpaired.values.joined().sorted()) { known[$0].listKey }
        let after = Dictionary(grouping: changed.indices.filter { result[$0] == nil }) { changed[$0].listKey }
        for (key, indices) in after where before[key]?.count == indices.count {
            for (index, former) in zip(indices, before[key] ?? []) { result[index] = former }
        }
        return result
    }
}
