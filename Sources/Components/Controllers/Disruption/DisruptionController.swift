package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Counts for every disruption budget how many of its pods are healthy, and how many may be evicted.
package struct DisruptionController: Controller {
    package static let name = "disruption-controller"
    package static let eventSource = "controllermanager"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            .objects(PolicyV1.PodDisruptionBudget.self),
            Watch(CoreV1.Pod.resource, indexes: [LabelIndex.pods]) { change, world in
                let labels = [change.old, change.new].compactMap { $0.map(ObjectMetadata.of)?.labels }
                let budgets = world.list(PolicyV1.PodDisruptionBudget.self, namespace: change.metadata.namespace)
                return budgets.filter { budget in labels.contains(where: budget.counts) }.map {
                    ObjectKey($0.metadata)
                }
            },
            .reading(CoreV1.ReplicationController.self),
            .reading(AppsV1.ReplicaSet.self),
            .reading(AppsV1.Deployment.self),
            .reading(AppsV1.StatefulSet.self),
            .reading(APIExtensionsV1.CustomResourceDefinition.self).outlines(),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let budget = world.get(PolicyV1.PodDisruptionBudget.self, key) else { return Reconciliation() }
        let pods = LabelIndex.candidates(for: budget.spec.selector?.matchLabels ?? [:], in: key.namespace, world)
            .filter { budget.counts($0.metadata.labels) }
        let events = Self.ambiguities(of: budget, pods, world)
        let pass = BudgetPass(budget: budget, pods: pods, events: events, now: now)
        guard pass.dependsOnScale else { return pass.reconciliation(PodScale()) }
        let scale = PodScale(of: pods, world)
        guard scale.failure == nil, !scale.unread.isEmpty else { return pass.reconciliation(scale) }
        return Reconciliation(asking: scale.unread.map { .scale(of: $0.key, in: $0.resource) }) { answers in
            pass.reconciliation(scale.reading(answers.map(\.scale)))
        }
    }

    /// Returns warnings for pods that several budgets match, which cannot be evicted. The first budget by name reports
    /// them.
    private static func ambiguities(
        of budget: PolicyV1.PodDisruptionBudget,
        _ pods: [CoreV1.Pod],
        _ world: borrowing World
    ) -> [EventNote] {
        let name = budget.metadata.name
        let others = world.list(PolicyV1.PodDisruptionBudget.self, namespace: budget.metadata.namespace)
            .filter { $0.metadata.name != name }
        guard !others.isEmpty else { return [] }
        return pods.compactMap { pod in
            let rivals = others.filter { $0.counts(pod.metadata.labels) }
            guard !rivals.isEmpty, rivals.allSatisfy({ $0.metadata.name > name }) else { return nil }
            let message =
                "Pod \"\(pod.metadata.namespace)\"/\"\(pod.metadata.name)\" matches multiple PodDisruptionBudgets.  "
                + "Chose \"\(name)\" arbitrarily."
            return EventNote(object: pod, type: .warning, reason: "MultiplePodDisruptionBudgets", message: message)
        }
    }
}

extension PolicyV1.PodDisruptionBudget {
    /// True if the PodDisruptionBudget's selector matches these pod labels.
    fileprivate func counts(_ labels: [String: String]) -> Bool {
        (try? LabelSelector(self.spec.selector))?.matches(labels) ?? false
    }
}
