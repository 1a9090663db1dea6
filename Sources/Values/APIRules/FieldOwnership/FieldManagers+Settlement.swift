extension FieldManagers {
    /// Diffs an object's old and new state in an API version; nil if that version is no longer served.
    package typealias ComparisonInVersion = (_ apiVersion: String) throws -> FieldComparison?

    /// Removes the fields that a write changed or deleted from the managers that own them.
    /// - Parameters:
    ///   - writer: the manager that keeps its fields; nil for none.
    ///   - isForced: true to also take changed fields, which are conflicts otherwise.
    /// - Throws: `FieldConflicts`; whatever the comparison throws.
    mutating func settle(
        except writer: FieldManagerKey?,
        isForced: Bool,
        _ comparison: ComparisonInVersion
    ) throws {
        guard !self.owned.isEmpty else { return }
        var known: [String: FieldComparison] = [:]
        var settled = self.owned
        var conflicts: [FieldManagerKey: FieldSet] = [:]
        for (key, owned) in self.owned where key != writer {
            guard let changes = try known[owned.apiVersion] ?? comparison(owned.apiVersion) else {
                settled[key] = nil
                continue
            }
            known[owned.apiVersion] = changes
            guard owned.mayBeConcerned(by: changes) else { continue }
            let fields = owned.fields
            let lost = fields.intersection(changes.changed)
            if !lost.isEmpty { conflicts[key] = lost }
            settled[key]?.fields = fields.subtracting(lost).subtracting(changes.removed)
        }
        guard isForced || conflicts.isEmpty else { throw FieldConflicts(conflicts) }
        self.owned = settled.filter { !$0.value.isEmpty }
    }
}
