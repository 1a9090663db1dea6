/// Translates managed fields between a workload and its `scale` subresource, which has only the replica count.
package struct ScaleFields: Sendable {
    private static let scaleVersion = "autoscaling/v1"
    private static let replicas = FieldSet(paths: [[.member("spec"), .member("replicas")]])

    /// The version of the workload that the request is for.
    private let parentVersion: String
    /// The path of the workload's replicas field, as a field set.
    private let parentReplicas: FieldSet

    /// - Parameter replicas: the path of the workload's replicas field.
    package init(parentVersion: String, replicas: [String]) {
        self.parentVersion = parentVersion
        self.parentReplicas = FieldSet(paths: [replicas.map { .member($0) }])
    }

    /// The managers of the replicas field, as the `scale` subresource shows them.
    package func managers(of parent: FieldManagers) -> FieldManagers {
        var scale = FieldManagers()
        scale.owned = parent.owned.filter { self.hasReplicas($0.value) }.mapValues {
            FieldManagers.Owned(fields: Self.replicas, apiVersion: Self.scaleVersion, time: $0.time)
        }
        return scale
    }

    private func hasReplicas(_ owned: FieldManagers.Owned) -> Bool {
        owned.apiVersion == self.parentVersion && !owned.fields.intersection(self.parentReplicas).isEmpty
    }

    /// Copies ownership changes from the `scale` subresource back to the workload.
    package func note(_ scale: FieldManagers, in parent: inout FieldManagers) {
        for (key, owned) in parent.owned where self.hasReplicas(owned) && scale.owned[key] == nil {
            let rest = owned.fields.subtracting(self.parentReplicas)
            parent.owned[key]?.fields = rest
            if rest.isEmpty { parent.owned[key] = nil }
        }
        for (key, owned) in scale.owned where !owned.fields.intersection(Self.replicas).isEmpty {
            // A manager that already has an entry keeps its other fields and its time.
            guard parent.owned[key] == nil else { continue }
            parent.owned[key] = FieldManagers.Owned(
                fields: self.parentReplicas,
                apiVersion: self.parentVersion,
                time: nil
            )
        }
    }

    /// Records an update that changed the replica count. A Scale omits a count of zero, so that scaling to zero removes
    /// the field and leaves it without an owner. As with any object, a Scale without owners is not tracked.
    package func noteUpdate(to replicas: Int32, by key: FieldManagerKey, in parent: inout FieldManagers) {
        guard !self.managers(of: parent).isEmpty else { return }
        var scale = FieldManagers()
        if replicas != 0 {
            scale.owned[key] = FieldManagers.Owned(fields: Self.replicas, apiVersion: Self.scaleVersion, time: nil)
        }
        self.note(scale, in: &parent)
    }
}
