package import KubernetesAPI
internal import Wire

/// Expands `matchLabelKeys` and `mismatchLabelKeys` for one pod: they select pods with, or without, its own label
/// values.
package enum AffinityKeys {
    /// Adds the expanded keys to the label selectors of a new pod's affinity, so that the selectors alone are enough.
    package static func resolve(in pod: inout CoreV1.Pod) {
        guard var affinity = pod.spec.affinity else { return }
        let labels = pod.metadata.labels
        if var near = affinity.podAffinity {
            near.requiredDuringSchedulingIgnoredDuringExecution =
                near.requiredDuringSchedulingIgnoredDuringExecution.map { Self.resolved($0, labels) }
            near.preferredDuringSchedulingIgnoredDuringExecution =
                near.preferredDuringSchedulingIgnoredDuringExecution.map { Self.resolved($0, labels) }
            affinity.podAffinity = near
        }
        if var far = affinity.podAntiAffinity {
            far.requiredDuringSchedulingIgnoredDuringExecution =
                far.requiredDuringSchedulingIgnoredDuringExecution.map { Self.resolved($0, labels) }
            far.preferredDuringSchedulingIgnoredDuringExecution =
                far.preferredDuringSchedulingIgnoredDuringExecution.map { Self.resolved($0, labels) }
            affinity.podAntiAffinity = far
        }
        pod.spec.affinity = affinity
    }

    /// Does the same for a new pod's topology spread constraints.
    package static func resolveSpreading(in pod: inout CoreV1.Pod) {
        var constraints = pod.spec.topologySpreadConstraints
        guard !constraints.isEmpty else { return }
        let labels = pod.metadata.labels
        for index in constraints.indices {
            let added = Self.requirements(.in, keys: constraints[index].matchLabelKeys, labels: labels)
            constraints[index].labelSelector?.matchExpressions += added
        }
        pod.spec.topologySpreadConstraints = constraints
    }

    private static func resolved(
        _ weighted: CoreV1.WeightedPodAffinityTerm,
        _ labels: [String: String]
    ) -> CoreV1.WeightedPodAffinityTerm {
        var weighted = weighted
        weighted.podAffinityTerm = Self.resolved(weighted.podAffinityTerm, labels)
        return weighted
    }

    private static func resolved(_ term: CoreV1.PodAffinityTerm, _ labels: [String: String]) -> CoreV1.PodAffinityTerm {
        let added =
            Self.requirements(.in, keys: term.matchLabelKeys, labels: labels)
            + Self.requirements(.notIn, keys: term.mismatchLabelKeys, labels: labels)
        var term = term
        // Without a selector there are no pods to choose among.
        term.labelSelector?.matchExpressions += added
        return term
    }

    private static func requirements(
        _ comparison: MetaV1.SelectorOperator,
        keys: [String],
        labels: [String: String]
    ) -> [MetaV1.LabelSelectorRequirement] {
        keys.compactMap { key in
            // A longer value is invalid, and must not be copied for each key before validation says so.
            guard let value = labels[key], value.utf8.count <= NameRules.labelMax else { return nil }
            return MetaV1.LabelSelectorRequirement {
                $0.key = key
                $0.operator = comparison
                $0.values = [value]
            }
        }
    }
}
