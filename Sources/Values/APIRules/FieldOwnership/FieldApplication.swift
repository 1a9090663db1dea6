internal import Documents
package import KubernetesAPI

/// Server-side apply: merges a manager's configuration into an object, removes the fields that the manager applied
/// before and that nobody owns now, and tracks field ownership (KEP-555, structured-merge-diff v4).
package struct FieldApplication<Schema: OwnershipSchema> {
    package typealias Tree = JSONTree<Schema>
    /// The object in another version; nil where that is not served.
    package typealias Conversion = (_ object: Tree, _ apiVersion: String) throws -> Tree?

    /// The manager that will own the applied fields.
    package let key: FieldManagerKey
    /// The version of the configuration, and of the object.
    package let apiVersion: String
    /// True to take ownership of conflicting fields from other managers.
    package let isForced: Bool
    /// The reset fields, which this endpoint does not write.
    package let ignored: FieldSet
    private let convert: Conversion

    package init(
        key: FieldManagerKey,
        apiVersion: String,
        isForced: Bool,
        ignored: FieldSet,
        convert: @escaping Conversion
    ) {
        self.key = key
        self.apiVersion = apiVersion
        self.isForced = isForced
        self.ignored = ignored
        self.convert = { $0.value["apiVersion"]?.string == $1 ? $0 : try convert($0, $1) }
    }

    /// This application with `isForced` set.
    var forced: FieldApplication {
        FieldApplication(
            key: self.key,
            apiVersion: self.apiVersion,
            isForced: true,
            ignored: self.ignored,
            convert: self.convert
        )
    }

    /// Applies a configuration to an object and updates `managers`.
    /// - Parameters:
    ///   - config: a configuration that is valid by its schema.
    ///   - live: the current object, without its managed fields.
    /// - Returns: the resulting object, in the configuration's version; equal to `live` if nothing changes.
    /// - Throws: `FieldConflicts`; whatever the conversion throws.
    package func apply(_ config: Tree, to live: Tree, _ managers: inout FieldManagers, now: MetaV1.Time) throws -> Tree
    {
        let last = managers.owned[self.key]
        var result = managers
        let fields = FieldSet(of: config).subtractingTrees(self.ignored)
        result.owned[self.key] = FieldManagers.Owned(fields: fields, apiVersion: self.apiVersion, time: last?.time)
        let applied = try self.prune(live.merging(config), managers: result, last: last)
        try result.settle(except: self.key, isForced: self.isForced) { version in
            guard let old = try self.convert(live, version), let new = try self.convert(applied, version) else {
                return nil
            }
            return FieldComparison(from: old, to: new).excluding(self.ignored)
        }
        let kept = fields.subtracting(FieldManagers.system)
        let time = applied.isEqual(to: live) ? last?.time : now
        result.owned[self.key] =
            kept.isEmpty ? nil : FieldManagers.Owned(fields: kept, apiVersion: self.apiVersion, time: time)
        managers = result
        return applied
    }

    /// Removes the fields that the manager applied before, unless it applies them again or another manager owns them.
    private func prune(_ merged: Tree, managers: FieldManagers, last: FieldManagers.Owned?) throws -> Tree {
        guard let last, !last.fields.isEmpty, let merged = try self.convert(merged, last.apiVersion) else {
            return merged
        }
        // Most applies name the same fields as the one before.
        if let applied = managers.owned[self.key], last.apiVersion == self.apiVersion,
            last.fields.subtracting(applied.fields).isEmpty
        {
            return merged
        }
        let before = last.fields.withStructs(merged.schema)
        let pruned = try self.addingBackOwned(
            merged,
            pruned: merged.removing(before),
            prunedVersion: last.apiVersion,
            managers: managers
        )
        guard let pruned = try self.convert(pruned, last.apiVersion) else { return merged }
        // Unowned fields may be nested in what was removed. They must stay.
        let gone = FieldSet(of: merged).withStructs(merged.schema)
            .subtracting(FieldSet(of: pruned).withStructs(merged.schema))
            .intersection(before)
        return try self.convert(merged.removing(gone), self.apiVersion) ?? merged
    }

    /// Restores pruned fields that a manager still owns, in whichever API version it uses.
    private func addingBackOwned(
        _ merged: Tree,
        pruned: Tree,
        prunedVersion: String,
        managers: FieldManagers
    ) throws -> Tree {
        var owned: [String: FieldSet] = [:]
        for manager in managers.owned.values {
            owned[manager.apiVersion] = owned[manager.apiVersion]?.union(manager.fields) ?? manager.fields
        }
        // The version that was pruned in comes first: a conversion may need what was removed.
        let versions = owned.keys.sorted { left, right in
            (left == prunedVersion ? 0 : 1, left) < (right == prunedVersion ? 0 : 1, right)
        }
        var merged = merged
        var pruned = pruned
        for version in versions {
            guard let mergedThere = try self.convert(merged, version),
                let prunedThere = try self.convert(pruned, version)
            else { continue }
            let schema = mergedThere.schema
            let kept = FieldSet(of: prunedThere).withStructs(schema)
                .union((owned[version] ?? FieldSet()).withStructs(schema))
            merged = mergedThere
            pruned = mergedThere.removing(FieldSet(of: mergedThere).withStructs(schema).subtracting(kept))
        }
        return pruned
    }
}
