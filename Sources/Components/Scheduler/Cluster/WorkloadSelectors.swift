internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The selectors of Services and of pods' controllers, which say what a pod's default spread constraints count.
struct WorkloadSelectors {
    /// A ReplicaSet, StatefulSet or ReplicationController.
    struct Owner: Hashable {
        var kind: String
        var key: ObjectKey
    }

    private struct Label: Hashable {
        var namespace: String
        var key: String
        var value: String
    }

    private var owners: [Owner: [LabelRequirement]] = [:]
    /// The selectors of Services by their names, under the first label of each.
    private var services: [Label: [String: LabelSelector]] = [:]

    /// - Parameter selector: nil when the controller is gone.
    mutating func set(_ selector: MetaV1.LabelSelector?, of owner: Owner) {
        self.owners[owner] = selector.flatMap { try? LabelSelector($0) }?.requirements
    }

    mutating func serviceChanged(_ key: ObjectKey, from old: [String: String], to new: [String: String]) {
        guard old != new else { return }
        if let label = Self.first(of: old, in: key.namespace) {
            self.services[label]?[key.name] = nil
            if self.services[label]?.isEmpty == true { self.services[label] = nil }
        }
        guard let label = Self.first(of: new, in: key.namespace) else { return }
        self.services[label, default: [:]][key.name] = try? LabelSelector(matchLabels: new)
    }

    /// The selector of the pods that have the same Services and the same controller; nil if it has neither.
    func selector(for pod: ScheduledPod) -> LabelSelector? {
        let namespace = pod.key.namespace
        let labels = pod.traits.labels
        var requirements: [LabelRequirement] = []
        for (key, value) in self.services.isEmpty ? [:] : labels {
            guard let selectors = self.services[Label(namespace: namespace, key: key, value: value)] else { continue }
            for selector in selectors.values where selector.matches(labels) { requirements += selector.requirements }
        }
        // In one order, so that all replicas ask for the same counts.
        requirements = Set(requirements).sorted { $0.key < $1.key }
        if let owner = pod.pod.metadata.controllerReference {
            let key = ObjectKey(namespace: namespace, name: owner.name)
            requirements += self.owners[Owner(kind: owner.kind, key: key)] ?? []
        }
        return requirements.isEmpty ? nil : LabelSelector(requirements)
    }

    private static func first(of selector: [String: String], in namespace: String) -> Label? {
        selector.min { $0.key < $1.key }.map { Label(namespace: namespace, key: $0.key, value: $0.value) }
    }
}
