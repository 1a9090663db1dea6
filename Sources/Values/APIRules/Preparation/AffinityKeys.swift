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

    private static func resolved(
        _ weighted: CoreV1.WeightedPodAffinityTerm,
        _ labels: [String: String]
    ) -> CoreV1.WeightedPodAffinityTerm {
        var weighted = weighted
        weighted.podAffinityTerm = Self.resolved(weighted.podAffinityTerm, labels)
        return weighted
    }

    private static func resolved(_ term: CoreV1.PodAffinityTerm, _ labels: [String: String]) -> CoreV1.PodAffinityTerm {
        // Without a selector there are no pods to choose among.
        guard var selector = term.labelSelector else { return term }
        for (comparison, keys) in [(MetaV1.SelectorOperator.in, term.matchLabelKeys), (.notIn, term.mismatchLabelKeys)]
        {
            for key in keys {
                // A longer value is invalid, and must not be copied for each key before validation says so.
                guard let value = labels[key], value.utf8.count <= NameRules.labelMax else { continue }
                selector.matchExpressions.append(
                    MetaV1.LabelSelectorRequirement {
                        $0.key = key
                        $0.operator = comparison
                        $0.values = [value]
                    }
                )
            }
        }
        var term = term
        term.labelSelector = selector
        return term
    }
}
