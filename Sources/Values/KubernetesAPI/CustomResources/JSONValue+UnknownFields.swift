extension JSONValue {
    /// Returns this changed value with the fields that a Swift type lost when it decoded `original`.
    /// - Parameter known: the result of decoding and encoding `original` without a change. A field that is in there
    ///   but not in this value was removed on purpose.
    package func restoringFields(of original: JSONValue?, unknownTo known: JSONValue?) -> JSONValue {
        // An untouched value keeps its spelling, such as the zone of a time.
        if let known, let original, self == known { return original }
        switch (self, original, known) {
        case (.object(var changed), .object(let original)?, .object(let known)?):
            for field in original {
                if let value = changed[field.key] {
                    changed[field.key] = value.restoringFields(of: field.value, unknownTo: known[field.key])
                } else if case .none = known[field.key] {
                    changed[field.key] = field.value
                }
            }
            let filledIn = known.filter { original[$0.key] == .none && changed[$0.key] == $0.value }
            changed.remove(TextSet(filledIn.map(\.key)))
            return .object(changed)
        case (.array(var changed), .array(let original)?, .array(let known)?) where original.count == known.count:
            // A type may reorder what it decodes, as a Set does. The scalar fields that it knows tell where each was.
            let names = TextSet(known.flatMap { $0.object?.keys ?? [] })
            func outline(_ value: JSONValue) -> JSONValue {
                guard let object = value.object else { return value }
                return .object(JSONObject(distinct: object.filter { names.contains($0.key) && !$0.value.isContainer }))
            }
            let places = Dictionary(grouping: original.indices) { outline(original[$0]) }
            for (index, former) in Self.formerIndices(of: changed, in: known) {
                let sought = outline(known[former])
                let place = sought == outline(original[former]) ? former : places[sought]?.first ?? former
                changed[index] = changed[index].restoringFields(of: original[place], unknownTo: known[former])
            }
            return .array(changed)
        default: return self
        }
    }

    /// The field by which Kubernetes' conventions identify an element of a list.
    private var listKey: JSONValue? { ["name", "id", "key", "type"].lazy.compactMap { self[$0] }.first }

    /// Finds the index that each element had before a list was changed: by equality, then by its key. The remaining
    /// ones are paired only within the same gap between paired ones: by their equal fields, or else in order.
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
        for case (let key?, let indices) in after where indices.count == 1 && before[key]?.count == 1 {
            result[indices[0]] = before[key]?.first
        }

        struct Gap: Hashable { var predecessor: Int, key: JSONValue? }
        func gaps(in list: [JSONValue], former: (Int) -> Int?) -> [Gap: [Int]] {
            var gaps = [Gap: [Int]]()
            var predecessor = -1
            for index in list.indices {
                if let former = former(index) {
                    predecessor = former
                } else {
                    gaps[Gap(predecessor: predecessor, key: list[index].listKey), default: []].append(index)
                }
            }
            return gaps
        }
        func closest(to value: JSONValue, among indices: [Int], of list: [JSONValue]) -> Int? {
            let scores = indices.map { index in (value.object ?? [:]).count { list[index][$0.key] == $0.value } }
            guard let best = scores.max(), best > 0, scores.count(where: { $0 == best }) == 1 else { return nil }
            return scores.firstIndex(of: best).map { indices[$0] }
        }
        let paired = Set(result.values)
        let comparisonsMax = 10_000
        let formerGaps = gaps(in: known) { paired.contains($0) ? $0 : nil }
        for (gap, new) in gaps(in: changed, former: { result[$0] }) {
            let old = formerGaps[gap] ?? []
            for index in new where new.count * old.count <= comparisonsMax {
                guard let former = closest(to: changed[index], among: old, of: known) else { continue }
                if closest(to: known[former], among: new, of: changed) == index { result[index] = former }
            }
            guard old.count == new.count, zip(new, old).allSatisfy({ result[$0] ?? $1 == $1 }) else { continue }
            for (index, former) in zip(new, old) { result[index] = former }
        }
        return result
    }
}
