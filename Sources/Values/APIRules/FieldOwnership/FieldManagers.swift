internal import Documents
package import KubernetesAPI

/// The owners of an object's fields (`metadata.managedFields`), by manager.
package struct FieldManagers: Hashable, Sendable {
    /// The fields owned by one manager.
    package struct Owned: Hashable, Sendable {
        private var parsed: FieldSet
        /// The stored text of the fields, as long as no write has concerned them. It is canonical and not empty.
        var unparsed: String?

        package var fields: FieldSet {
            // A stored text with a name that is no path element owns nothing.
            get { self.unparsed.flatMap { try? FieldSet(json: Array($0.utf8)) } ?? self.parsed }
            set {
                self.parsed = newValue
                self.unparsed = nil
            }
        }

        /// The version of the object that the fields are of.
        package var apiVersion: String
        /// The time at which the manager last took ownership of fields.
        package var time: MetaV1.Time?

        package init(fields: FieldSet, apiVersion: String, time: MetaV1.Time?) {
            self.parsed = fields
            self.apiVersion = apiVersion
            self.time = time
        }

        var isEmpty: Bool { self.unparsed == nil && self.parsed.isEmpty }

        /// False if the unparsed text does not even mention one of the top-level fields that changed.
        func mayBeConcerned(by changes: FieldComparison) -> Bool {
            guard let text = self.unparsed else { return true }
            let nodes = changes.added.nodes + changes.modified.nodes + changes.removed.nodes
            // Each search reads the whole text.
            return nodes.count > 8
                || nodes.contains { node in
                    guard case .member(let name) = node.element else { return true }
                    return text.contains(JSONValue.string("f:" + name).text)
                }
        }
    }

    /// The maximum number of `Update` entries. Beyond it, the oldest are merged.
    package static let updatersMax = 10
    private static let oldUpdaters = "ancient-changes"

    package var owned: [FieldManagerKey: Owned] = [:]

    /// Nobody owns anything.
    package init() {}

    package var isEmpty: Bool { self.owned.isEmpty }

    /// Records an update: removes changed and deleted fields from their owners, and gives the changed ones to `key`.
    /// - Parameters:
    ///   - apiVersion: the API version of the write.
    ///   - comparison: the diff, without the fields that the endpoint does not write, which get no owner.
    /// - Throws: whatever the comparison throws.
    package mutating func update(
        _ key: FieldManagerKey,
        apiVersion: String,
        now: MetaV1.Time,
        _ comparison: ComparisonInVersion
    ) throws {
        guard let written = try comparison(apiVersion), !written.isSame else { return }
        try self.settle(except: nil, isForced: true) { $0 == apiVersion ? written : try comparison($0) }
        let gained = written.changed.subtracting(written.removed).subtracting(Self.system)
        if !gained.isEmpty {
            let fields = self.owned[key]?.fields.union(gained) ?? gained
            self.owned[key] = Owned(fields: fields, apiVersion: apiVersion, time: now)
        }
        self.joinOldUpdaters()
    }

    /// The fields that no manager owns: those that the server sets or that identify the object.
    static let system = FieldSet(
        paths: [["apiVersion"], ["kind"], ["metadata"]].map { $0.map { .member($0) } }
            + [
                "name", "namespace", "creationTimestamp", "selfLink", "uid", "clusterName", "generation",
                "managedFields", "resourceVersion",
            ].map { [.member("metadata"), .member($0)] }
    )

    /// Merges the oldest `Update` entries of each version into one, until at most `updatersMax` remain.
    private mutating func joinOldUpdaters() {
        let updaters = self.owned.keys.filter { $0.operation == .update }
        var count = updaters.count
        guard count > Self.updatersMax else { return }
        let byAge = updaters.sorted { left, right in
            let leftTime = self.owned[left]?.time?.seconds ?? 0
            let rightTime = self.owned[right]?.time?.seconds ?? 0
            return leftTime == rightTime ? left.text < right.text : leftTime < rightTime
        }
        var firsts: TextMap<FieldManagerKey> = [:]
        for key in byAge {
            guard count > Self.updatersMax else { return }
            guard let owned = self.owned[key] else { continue }
            guard let first = firsts[owned.apiVersion] else {
                firsts[owned.apiVersion] = key
                continue
            }
            let joined = FieldManagerKey(manager: Self.oldUpdaters, operation: .update, apiVersion: owned.apiVersion)
            if self.owned[joined] == nil { self.owned[joined] = self.owned.removeValue(forKey: first) }
            self.owned[key] = nil
            let fields = owned.fields.union(self.owned[joined]?.fields ?? FieldSet())
            self.owned[joined] = Owned(fields: fields, apiVersion: owned.apiVersion, time: owned.time)
            count -= 1
        }
    }
}
