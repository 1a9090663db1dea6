internal import Documents
internal import KubernetesAPI

/// Strategic merge of lists: of values as sets, of objects by their merge key.
extension StrategicMerge {
    static func mergeList(
        _ patch: [JSONValue],
        into original: [JSONValue],
        order: [JSONValue]?,
        member: PatchContext.Member
    ) throws(StatusError) -> [JSONValue] {
        if (patch + original).contains(where: { $0.array != nil }) { throw Patch.unprocessable }
        guard patch.contains(where: { $0.object != nil }) || original.contains(where: { $0.object != nil }) else {
            var seen: Set<JSONValue> = []
            let merged = (original + patch).filter { seen.insert($0).inserted }
            return Self.ordered(merged, byPatch: order ?? patch, server: original, mergeKey: nil)
        }
        guard let mergeKey = member.mergeKey else {
            throw StatusError(.unset, "cannot merge lists without merge key")
        }
        var (changes, result) = try Self.carryOutDirectives(patch, original: original, mergeKey: mergeKey)
        var places = Self.places(of: result) { $0[mergeKey] }
        let isNew = original.isEmpty || patch.contains { $0[Self.patchDirective] == "replace" }
        var repeats: [Int: Int] = [:]
        for (index, change) in changes.enumerated() {
            guard let object = change.object, let key = object[mergeKey] else {
                throw StatusError(.unset, "map: \(change.goText) does not contain declared merge key: \(mergeKey)")
            }
            // A new list is taken as it is, even with duplicate keys.
            let place = isNew ? nil : places[key]
            // Repeats are limited because each merge costs time in proportion to the element's size.
            if let place {
                repeats[place, default: 0] += 1
                guard repeats[place, default: 0] <= Patch.repeatsMax else {
                    throw .badRequest(
                        "the patch names the list element with \(mergeKey) \(key.text) more than \(Patch.repeatsMax) "
                            + "times; combine these changes into one"
                    )
                }
            }
            let held = place.flatMap { result[$0].object } ?? JSONObject()
            let merged = JSONValue.object(try Self.merge(object, into: held, member.context))
            changes[index] = merged
            if let place {
                result[place] = merged
            } else {
                places[key] = result.count
                result.append(merged)
            }
        }
        return Self.ordered(result, byPatch: order ?? changes, server: original, mergeKey: mergeKey)
    }

    /// Applies and removes the `$patch` elements, which are directives that replace the list or delete an element.
    private static func carryOutDirectives(
        _ patch: [JSONValue],
        original: [JSONValue],
        mergeKey: String
    ) throws(StatusError) -> (changes: [JSONValue], original: [JSONValue]) {
        var changes: [JSONValue] = []
        var deleted: Set<JSONValue> = []
        var isReplaced = false
        for element in patch {
            guard let directive = element[Self.patchDirective] else {
                changes.append(element)
                continue
            }
            switch directive.string {
            case "delete":
                guard let key = element[mergeKey] else {
                    throw StatusError(.unset, "delete patch type with no merge key defined")
                }
                deleted.insert(key)
            case "replace": isReplaced = true
            case "merge":
                throw StatusError(.unset, "merging lists cannot yet be specified in the patch")
            default: throw Self.unknownDirective(directive, element)
            }
        }
        guard !isReplaced else { return (changes, []) }
        guard !deleted.isEmpty else { return (changes, original) }
        return (changes, original.filter { element in element[mergeKey].map { !deleted.contains($0) } ?? true })
    }

    /// The index of each identity's first occurrence in a list.
    private static func places(of list: [JSONValue], by identity: (JSONValue) -> JSONValue?) -> [JSONValue: Int] {
        var places: [JSONValue: Int] = [:]
        for (index, element) in list.enumerated() {
            if let key = identity(element), places[key] == nil { places[key] = index }
        }
        return places
    }

    /// Puts the elements that the patch names in the patch's order, among the others in the server's order; where the
    /// two orders do not compare, the patch's element comes first.
    static func ordered(
        _ list: [JSONValue],
        byPatch patch: [JSONValue],
        server: [JSONValue],
        mergeKey: String?
    ) -> [JSONValue] {
        func identity(_ value: JSONValue) -> JSONValue { mergeKey.flatMap { value[$0] } ?? value }
        let patchPlaces = Self.places(of: patch, by: identity)
        let serverPlaces = Self.places(of: server, by: identity)
        let named = list.filter { patchPlaces[identity($0)] != nil }
            .sorted { patchPlaces[identity($0), default: 0] < patchPlaces[identity($1), default: 0] }
        var others = list.filter { patchPlaces[identity($0)] == nil }[...]
        var result: [JSONValue] = []
        for element in named {
            while let other = others.first, let otherPlace = serverPlaces[identity(other)],
                let place = serverPlaces[identity(element)], otherPlace < place
            {
                result.append(others.removeFirst())
            }
            result.append(element)
        }
        return result + others
    }
}
