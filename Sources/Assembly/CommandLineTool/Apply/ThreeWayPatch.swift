internal import ClientSession
internal import Documents
internal import KubernetesClient
internal import Wire

/// The patch that makes a live object agree with a manifest. It removes what the last manifest had and this one has
/// not, and leaves alone what only the server knows.
///
/// With a schema it is a strategic merge patch, and without one a JSON merge patch (RFC 7386).
struct ThreeWayPatch {
    let type: PatchType
    let json: JSONValue

    var isEmpty: Bool { self.json == [:] }

    init(last: JSONValue, modified: JSONValue, live: JSONValue, schema: MessageSchema?) {
        self.type = schema == nil ? .merge : .strategicMerge
        self.json = .object(Versions(last: last, modified: modified, live: live).patch(schema, retainsKeys: false))
    }

    /// The three versions of one value. A missing one is null.
    private struct Versions {
        var last: JSONValue
        var modified: JSONValue
        var live: JSONValue

        /// - Parameter retainsKeys: true if the fields exclude each other, so that the server must drop all others.
        func patch(_ schema: MessageSchema?, retainsKeys: Bool) -> JSONObject {
            var patch = JSONObject()
            for member in self.last.members("") where self.modified[member.key] == .none {
                patch[member.key] = JSONValue.null
            }
            for member in self.modified.members("") {
                let key = member.key
                let field = schema?.jsonField(member.key)
                let inner = Versions(
                    last: self.last[key] ?? .null,
                    modified: member.value,
                    live: self.live[key] ?? .null
                )
                let strategies = field?.patchStrategies ?? []
                switch (inner.modified, inner.live) {
                case (.object, .object) where !strategies.contains("replace"):
                    let changes = inner.patch(
                        field?.label == .singular ? field?.message : nil,
                        retainsKeys: strategies.contains("retainKeys")
                    )
                    if !changes.isEmpty { patch[key] = .object(changes) }
                case (.array, .array) where strategies.contains("merge"):
                    for (directive, values) in inner.listChanges(field) where !values.isEmpty {
                        patch[directive + key] = .array(values)
                    }
                default:
                    if inner.modified != inner.live { patch[key] = inner.modified }
                }
            }
            let kept = self.modified.members("").filter { $0.value != .null }.map(\.key)
            if retainsKeys, !kept.isEmpty,
                !patch.isEmpty || self.live.members("").contains(where: { !kept.contains($0.key) })
            {
                patch["$retainKeys"] = JSONValue(strings: kept)
            }
            return patch
        }

        /// Returns the members of the patch for a list that is merged, each with the prefix of its name.
        private func listChanges(_ field: FieldSchema?) -> [(directive: String, values: [JSONValue])] {
            let key = field?.patchMergeKey
            func identity(_ element: JSONValue) -> JSONValue { key.map { [$0: element[$0] ?? .null] } ?? element }
            let order = self.modified.list("").map(identity)
            let wanted = Set(order)
            let removed = self.last.list("").map(identity).filter { !wanted.contains($0) }
            // Elements can share a key, as do the ports of one number for TCP and UDP. Those are paired in order.
            var live = Dictionary(grouping: self.live.list("").reversed(), by: identity)
            var last = Dictionary(grouping: self.last.list("").reversed(), by: identity)
            var changes: [JSONValue] = []
            for (name, element) in zip(order, self.modified.list("")) {
                guard let present = live[name]?.popLast() else {
                    changes.append(element)
                    continue
                }
                guard let key else { continue }
                let versions = Versions(last: last[name]?.popLast() ?? .null, modified: element, live: present)
                var patch = versions.patch(
                    field?.message,
                    retainsKeys: field?.patchStrategies.contains("retainKeys") == true
                )
                guard !patch.isEmpty else { continue }
                patch[key] = element[key]
                changes.append(.object(patch))
            }
            let present = self.live.list("").map(identity)
            if key != nil, wanted.count < order.count || Set(present).count < present.count {
                // The server would merge those with the same key into one, so the list is replaced as a whole.
                guard !changes.isEmpty || !removed.isEmpty || order != present.filter(wanted.contains) else {
                    return []
                }
                let known = wanted.union(removed)
                let foreign = self.live.list("").filter { !known.contains(identity($0)) }
                return [("", self.modified.list("") + foreign + [["$patch": "replace"]])]
            }
            guard !changes.isEmpty || !removed.isEmpty || order != present else { return [] }
            guard let key else {
                return [("$setElementOrder/", order), ("", changes), ("$deleteFromPrimitiveList/", removed)]
            }
            return [
                ("$setElementOrder/", order),
                ("", changes + removed.map { ["$patch": "delete", key: $0[key] ?? .null] }),
            ]
        }
    }
}
