internal import Documents
internal import KubernetesAPI

/// Strategic merge of lists: of values as sets, of objects by their merge key.
extension StrategicMerge {
    /// A merged list.
    struct MergedList {
        var list: [JSONValue]
        /// The order in which a `$setElementOrder` takes the server to have had the elements. As in Kubernetes, new
        /// elements fill up the end of the original list where deleted ones have made room.
        var serverOrder: [JSONValue]
    }

    /// Merges a list for which the patch has no `$setElementOrder`.
    static func mergeList(
        _ patch: [JSONValue],
        into original: [JSONValue],
        member: PatchContext.Member
    ) throws(StatusError) -> MergedList {
        try Self.checkTypes(of: original, patch)
        guard (original.first ?? patch.first)?.object != nil else {
            var seen: Set<JSONValue> = []
            let merged = (original + patch).filter { seen.insert($0).inserted }
            let list = try Self.ordered(merged, byPatch: patch, server: original, mergeKey: nil)
            return MergedList(list: list, serverOrder: original)
        }
        guard let mergeKey = member.mergeKey else {
            throw StatusError(.unset, "cannot merge lists without merge key")
        }
        let (changes, kept, isReplaced) = try Self.carryOutDirectives(patch, original: original, mergeKey: mergeKey)
        // A replacement is taken as it is, even with duplicate keys.
        guard !isReplaced else {
            let list = try Self.ordered(changes, byPatch: [], server: changes, mergeKey: mergeKey)
            return MergedList(list: list, serverOrder: kept)
        }
        let merged = try Self.mergeElements(changes, into: kept, mergeKey: mergeKey, member.context)
        let list = try Self.ordered(merged, byPatch: changes, server: kept, mergeKey: mergeKey)
        return MergedList(list: list, serverOrder: Array(merged.prefix(original.count)))
    }

    /// Merges a list for which the patch has a `$setElementOrder`. Either list may be absent.
    static func mergeList(
        _ patch: [JSONValue]?,
        into original: [JSONValue]?,
        order: [JSONValue],
        member: PatchContext.Member
    ) throws(StatusError) -> [JSONValue] {
        var merged = MergedList(list: original ?? [], serverOrder: original ?? [])
        if let patch, let original, member.isMerged {
            merged = try Self.mergeList(patch, into: original, member: member)
        } else if let patch {
            merged.list = original == nil ? patch.compactMap(Self.withoutDirectives) : patch
        }
        guard original?.isEmpty == false || patch?.isEmpty == false else {
            throw StatusError(.unset, "no elements in any of the given slices")
        }
        try Self.checkTypes(of: original ?? [], patch ?? [])
        return try Self.ordered(merged.list, byPatch: order, server: merged.serverOrder, mergeKey: member.mergeKey)
    }

    /// Throws unless the elements of both lists are of one type, which is not that of a list.
    static func checkTypes(of original: [JSONValue], _ patch: [JSONValue]) throws(StatusError) {
        guard let first = original.first ?? patch.first else { return }
        guard first.array == nil else { throw Patch.unprocessable }
        guard !(original + patch).allSatisfy({ $0.goTypeName == first.goTypeName }) else { return }
        let both = JSONValue.array([.array(original), .array(patch)])
        throw StatusError(.unset, "list element types are not identical: \(both.goText)")
    }

    /// Throws unless a `$setElementOrder` has the patch's elements, in the patch's order. kubectl makes such a patch
    /// for ports that differ only in their protocol, and to merge it would lose one of them.
    static func check(_ patch: [JSONValue], against order: [JSONValue], mergeKey: String?) throws(StatusError) {
        guard !order.isEmpty else { return }
        var rest = order[...]
        for element in patch where element[Self.patchDirective] != "delete" {
            // Another directive is passed over, but only while the order has elements left.
            var isFound = element[Self.patchDirective] != nil && !rest.isEmpty
            while !isFound, let next = rest.popFirst() {
                let key = try Self.identity(of: element, mergeKey: mergeKey)
                isFound = try Self.identity(of: next, mergeKey: mergeKey) == key
            }
            guard !isFound else { continue }
            throw StatusError(
                .unset,
                "The order in patch list:\n\(JSONValue.array(patch).goText)\n doesn't match $setElementOrder list:\n"
                    + "\(JSONValue.array(order).goText)\n"
            )
        }
    }

    /// Merges each change into the first element with its key, or else appends it as it is.
    private static func mergeElements(
        _ changes: [JSONValue],
        into original: [JSONValue],
        mergeKey: String,
        _ context: PatchContext
    ) throws(StatusError) -> [JSONValue] {
        var result = original
        var places = Self.places(of: original.map { $0[mergeKey] })
        var repeats: [Int: Int] = [:]
        for change in changes {
            let key = try Self.identity(of: change, mergeKey: mergeKey)
            guard let place = places[key], let held = result[place].object, let object = change.object else {
                places[key] = result.count
                result.append(change)
                continue
            }
            // Repeats are limited because each merge costs time in proportion to the element's size.
            repeats[place, default: 0] += 1
            guard repeats[place, default: 0] <= Patch.repeatsMax else {
                throw .badRequest(
                    "the patch names the list element with \(mergeKey) \(key.text) more than \(Patch.repeatsMax) "
                        + "times; combine these changes into one"
                )
            }
            result[place] = .object(try Self.merge(object, into: held, context))
        }
        return result
    }

    /// Applies and removes the `$patch` elements, which are directives that replace the list or delete an element.
    private static func carryOutDirectives(
        _ patch: [JSONValue],
        original: [JSONValue],
        mergeKey: String
    ) throws(StatusError) -> (changes: [JSONValue], kept: [JSONValue], isReplaced: Bool) {
        var changes: [JSONValue] = []
        var deleted: Set<JSONValue> = []
        var isReplaced = false
        for element in patch {
            guard let directive = element[Self.patchDirective] else {
                changes.append(element)
                continue
            }
            switch directive.string {
            case "delete": deleted.insert(try Self.identity(of: element, mergeKey: mergeKey))
            case "replace": isReplaced = true
            case "merge": throw StatusError(.unset, "merging lists cannot yet be specified in the patch")
            default: throw Self.unknownDirective(directive, element)
            }
        }
        let kept = original.filter { element in element[mergeKey].map { !deleted.contains($0) } ?? true }
        return (changes, kept, isReplaced)
    }

    /// Returns the value of an element's merge key, or the element itself in a list without one.
    private static func identity(of element: JSONValue, mergeKey: String?) throws(StatusError) -> JSONValue {
        guard let mergeKey else { return element }
        guard let object = element.object else { throw Self.expected("map[string]interface {}", received: element) }
        guard let key = object[mergeKey] else {
            throw StatusError(.unset, "map: \(element.goText) does not contain declared merge key: \(mergeKey)")
        }
        return key
    }

    /// The index of each identity's first occurrence.
    private static func places(of identities: [JSONValue?]) -> [JSONValue: Int] {
        var places: [JSONValue: Int] = [:]
        for case (let index, let key?) in identities.enumerated() where places[key] == nil { places[key] = index }
        return places
    }

    /// Puts the elements that the patch names in the patch's order, among the others in the server's order; where the
    /// two orders do not compare, the patch's element comes first.
    private static func ordered(
        _ list: [JSONValue],
        byPatch patch: [JSONValue],
        server: [JSONValue],
        mergeKey: String?
    ) throws(StatusError) -> [JSONValue] {
        func identities(_ list: [JSONValue]) throws(StatusError) -> [JSONValue] {
            try list.map { element throws(StatusError) in try Self.identity(of: element, mergeKey: mergeKey) }
        }
        let elements = Array(zip(try identities(list), list))
        let patchPlaces = Self.places(of: try identities(patch))
        let serverPlaces = Self.places(of: try identities(server))
        let named = elements.filter { patchPlaces[$0.0] != nil }
            .sorted { patchPlaces[$0.0, default: 0] < patchPlaces[$1.0, default: 0] }
        var others = elements.filter { patchPlaces[$0.0] == nil }
            .sorted { serverPlaces[$0.0, default: .max] < serverPlaces[$1.0, default: .max] }[...]
        var result: [JSONValue] = []
        for (key, element) in named {
            while let (otherKey, other) = others.first, let otherPlace = serverPlaces[otherKey],
                let place = serverPlaces[key], otherPlace < place
            {
                result.append(other)
                others.removeFirst()
            }
            result.append(element)
        }
        return result + others.map(\.1)
    }
}
