internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Checks preemption victims against PodDisruptionBudgets.
struct DisruptionBudgets: Sendable {
    private struct Budget: Sendable {
        var namespace: String
        var selector: LabelSelector
        var allowed: Int32
        /// The pods whose disruption has been counted already.
        var disrupted: Set<String>
    }

    private let budgets: [Budget]

    init(_ budgets: some Sequence<PolicyV1.PodDisruptionBudget>) {
        self.budgets = budgets.compactMap { budget in
            // A budget without a selector, or with an empty one, matches no pod.
            guard let selector = try? LabelSelector(budget.spec.selector), !selector.requirements.isEmpty else {
                return nil
            }
            return Budget(
                namespace: budget.metadata.namespace,
                selector: selector,
                allowed: budget.status.disruptionsAllowed,
                disrupted: Set(budget.status.disruptedPods.keys)
            )
        }
    }

    /// Returns the pods whose eviction violates a budget if all are evicted in this order.
    func violated(by pods: [ScheduledPod]) -> Set<ObjectKey> {
        var budgets = self.budgets
        var violating: Set<ObjectKey> = []
        for pod in pods where !budgets.isEmpty && !pod.traits.labels.isEmpty {
            for place in budgets.indices {
                let budget = budgets[place]
                guard budget.namespace == pod.key.namespace, budget.selector.matches(pod.traits.labels),
                    !budget.disrupted.contains(pod.key.name)
                else { continue }
                budgets[place].allowed -= 1
                if budgets[place].allowed < 0 { violating.insert(pod.key) }
            }
        }
        return violating
    }
}
