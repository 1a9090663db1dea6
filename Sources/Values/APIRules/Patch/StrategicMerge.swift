internal import Documents
internal import KubernetesAPI

/// Strategic merge of objects. Lists are in `StrategicMerge+Lists`.
///
/// Directives are carried out only where the original has a value of the same type to merge with. A value that is new
/// loses its `$patch` directives, together with the objects that hold them.
enum StrategicMerge {
    static let patchDirective = "$patch"
    static let retainKeys = "$retainKeys"
    static let deletePrefix = "$deleteFromPrimitiveList/"
    static let orderPrefix = "$setElementOrder/"

    static func merge(
        _ patch: JSONObject,
        into original: JSONObject,
        _ context: PatchContext
    ) throws(StatusError) -> JSONObject {
        if let directive = patch[Self.patchDirective] {
            return try Self.directed(directive, patch)
        }
        var patch = patch
        var result = original
        try Self.retain(&patch, &result)
        try Self.mergeOrderedLists(&patch, into: &result, context)
        var removed = TextSet()
        for change in patch where !change.key.hasPrefix(Self.deletePrefix) {
            if let value = try Self.member(change, original: result[change.key], context: context) {
                result[change.key] = value
            } else {
                removed.insert(change.key)
            }
        }
        for change in patch where change.key.hasPrefix(Self.deletePrefix) {
            let name = String(change.key.dropFirst(Self.deletePrefix.count))
            if change.value.isNull { removed.insert(name) }
            guard let deleted = change.value.array, let elements = result[name]?.array else { continue }
            try Self.checkTypes(of: elements, deleted)
            let gone = Set(deleted)
            result[name] = .array(elements.filter { !gone.contains($0) })
        }
        result.remove(removed)
        return result
    }

    /// Returns the new value of a member; nil if it is removed.
    private static func member(
        _ change: JSONObject.Member,
        original: JSONValue?,
        context: PatchContext
    ) throws(StatusError) -> JSONValue? {
        switch (change.value, original) {
        case (.null, _):
            return nil
        case (.object(let changes), .object(let held)):
            let member = try context.member(change.key)
            return member.isReplaced ? change.value : .object(try Self.merge(changes, into: held, member.context))
        case (.array(let changes), .array(let held)):
            let member = try context.member(change.key)
            return member.isMerged ? .array(try Self.mergeList(changes, into: held, member: member).list) : change.value
        default:
            return Self.withoutDirectives(Self.withoutNulls(change.value))
        }
    }

    /// Drops the members that are null, at any depth.
    private static func withoutNulls(_ value: JSONValue) -> JSONValue {
        if let elements = value.array { return .array(elements.map(Self.withoutNulls)) }
        guard let object = value.object else { return value }
        var result = JSONObject()
        for member in object where !member.value.isNull { result[member.key] = Self.withoutNulls(member.value) }
        return .object(result)
    }

    /// Drops the objects that hold `$patch`, at any depth. Returns nil if the value itself is one.
    static func withoutDirectives(_ value: JSONValue) -> JSONValue? {
        if let elements = value.array { return .array(elements.compactMap(Self.withoutDirectives)) }
        guard let object = value.object else { return value }
        guard object[Self.patchDirective] == nil else { return nil }
        var result = JSONObject()
        for member in object {
            if let kept = Self.withoutDirectives(member.value) { result[member.key] = kept }
        }
        return .object(result)
    }

    /// `$patch: replace` takes the patch as it is, `$patch: delete` leaves nothing.
    private static func directed(_ directive: JSONValue, _ patch: JSONObject) throws(StatusError) -> JSONObject {
        switch directive.string {
        case "replace":
            var rest = patch
            rest[Self.patchDirective] = nil
            return rest
        case "delete": return JSONObject()
        default: throw Self.unknownDirective(directive, .object(patch))
        }
    }

    /// Returns the error for an unknown `$patch` directive. That includes `merge`, which Kubernetes defines but never
    /// accepts.
    static func unknownDirective(_ directive: JSONValue, _ patch: JSONValue) -> StatusError {
        StatusError(.unset, "unknown patch type: \(directive.goText) in map: \(patch.goText)")
    }

    /// Applies `$retainKeys`: removes all members that it does not list, such as those of a union's previous choice.
    private static func retain(_ patch: inout JSONObject, _ original: inout JSONObject) throws(StatusError) {
        guard let value = patch[Self.retainKeys] else { return }
        patch[Self.retainKeys] = nil
        guard let elements = value.array else { throw Self.badRetainKeys }
        let kept = TextSet(elements.compactMap(\.string))
        // Null members need not be listed: clients use them to clear the union's previous choice.
        let named = patch.members.filter { member in
            !member.value.isNull && !member.key.hasPrefix(Self.deletePrefix) && !member.key.hasPrefix(Self.orderPrefix)
        }
        guard named.allSatisfy({ kept.contains($0.key) }) else { throw Self.badRetainKeys }
        original.remove(TextSet(original.keys).subtracting(kept))
    }

    private static let badRetainKeys = StatusError.badRequest(
        "invalid patch format of retainKeys"
    )

    /// Merges the lists for which the patch has a `$setElementOrder`, and takes both out of the patch.
    private static func mergeOrderedLists(
        _ patch: inout JSONObject,
        into original: inout JSONObject,
        _ context: PatchContext
    ) throws(StatusError) {
        var done = TextSet()
        for directive in patch where directive.key.hasPrefix(Self.orderPrefix) {
            let name = String(directive.key.dropFirst(Self.orderPrefix.count))
            let order = try Self.list(directive.value) ?? []
            let held = try Self.list(original[name])
            let changes = try Self.list(patch[name])
            let member = try context.member(name)
            done.insert(directive.key)
            done.insert(name)
            try Self.check(changes ?? [], against: order, mergeKey: member.mergeKey)
            guard held != nil || changes != nil else { continue }
            original[name] = .array(try Self.mergeList(changes, into: held, order: order, member: member))
        }
        patch.remove(done)
    }

    /// Returns nil for a member that is absent, and throws for one that is no list.
    private static func list(_ value: JSONValue?) throws(StatusError) -> [JSONValue]? {
        guard let value else { return nil }
        guard let elements = value.array else { throw Self.expected("[]interface {}", received: value) }
        return elements
    }

    /// Returns the error for a value of the wrong type, which names the types as Go does.
    static func expected(_ type: String, received value: JSONValue) -> StatusError {
        let received = value == .null ? "nil" : value.goTypeName
        return StatusError(.unset, "expected a \(type), but received a \(received)")
    }
}
