internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// One reconciliation of a PodDisruptionBudget and its pods.
struct BudgetPass {
    /// Timeout for an allowed eviction to show as a pod deletion.
    private static let deletionTimeout = Duration.seconds(120)

    let budget: PolicyV1.PodDisruptionBudget
    let pods: [CoreV1.Pod]
    /// Events to record in any case.
    let events: [EventNote]
    let now: Instant

    /// True if the budget is based on the controllers' desired scale rather than the number of existing pods.
    var dependsOnScale: Bool {
        self.budget.spec.maxUnavailable != nil || self.budget.spec.minAvailable?.isString ?? false
    }

    /// The reconciliation given the `scale` of the pods' controllers, which is ignored unless the budget depends on it.
    func reconciliation(_ scale: PodScale) -> Reconciliation {
        var result = Reconciliation()
        result.events = self.events
        if self.pods.isEmpty {
            result.events.append(
                EventNote(object: self.budget, type: .normal, reason: "NoPods", message: "No matching pods found")
            )
        }
        var updated = self.budget
        if let failure = scale.failure {
            let message = "Failed to calculate the number of expected pods: \(failure)"
            result.events.append(
                EventNote(
                    object: self.budget,
                    type: .warning,
                    reason: "CalculateExpectedPodCountFailed",
                    message: message
                )
            )
            // No eviction is allowed on the basis of numbers that may be wrong.
            updated.status.disruptionsAllowed = 0
            updated.status.setCondition(false, reason: "SyncFailed", failure, now: self.now)
        } else {
            if scale.hasUnmanagedPods { result.events.append(self.unmanagedPods) }
            self.count(scale, status: &updated.status, into: &result)
        }
        if updated.status != self.budget.status {
            result.writes = [.updateStatus(updated).tolerating(.notFound)]
        }
        return result
    }

    private func count(
        _ scale: PodScale,
        status: inout PolicyV1.PodDisruptionBudgetStatus,
        into result: inout Reconciliation
    ) {
        let disrupted = self.disruptedPods(&result)
        let healthy = self.pods.count { pod in
            pod.isReady && !pod.metadata.isDeleting && disrupted[pod.metadata.name] == nil
        }
        let expected = self.dependsOnScale ? scale.total : self.pods.count
        let desired = self.desiredHealthy(of: expected)
        status.currentHealthy = Int32(clamping: healthy)
        status.desiredHealthy = Int32(clamping: desired)
        status.expectedPods = Int32(clamping: expected)
        // Without pods no disruption is allowed, because the first pod may appear before the next reconciliation.
        status.disruptionsAllowed = expected > 0 ? Int32(clamping: max(0, healthy - desired)) : 0
        status.disruptedPods = disrupted
        status.observedGeneration = self.budget.metadata.generation
        status.updateCondition(now: self.now)
    }

    private func desiredHealthy(of expected: Int) -> Int {
        if let maxUnavailable = self.budget.spec.maxUnavailable {
            return max(0, expected - (maxUnavailable.scaled(of: expected, roundUp: true) ?? 0))
        }
        return self.budget.spec.minAvailable?.scaled(of: expected, roundUp: true) ?? 0
    }

    /// Returns the pods whose eviction was allowed but that are not being deleted yet. Entries expire after a timeout.
    private func disruptedPods(_ result: inout Reconciliation) -> [String: MetaV1.Time] {
        let noted = self.budget.status.disruptedPods
        var disrupted: [String: MetaV1.Time] = [:]
        for pod in self.pods where !pod.metadata.isDeleting {
            guard let time = noted[pod.metadata.name] else { continue }
            let deadline = time.instant.happened(by: self.now) + Self.deletionTimeout
            if deadline > self.now {
                disrupted[pod.metadata.name] = time
                result.requeue(at: deadline)
            } else {
                // Kubernetes names the namespace twice, and not the budget.
                let namespace = self.budget.metadata.namespace
                let message = "Pod was expected by PDB \(namespace)/\(namespace) to be deleted but it wasn't"
                result.events.append(EventNote(object: pod, type: .warning, reason: "NotDeleted", message: message))
            }
        }
        return disrupted
    }

    private var unmanagedPods: EventNote {
        let selector = self.budget.spec.selector ?? MetaV1.LabelSelector()
        return EventNote(
            object: self.budget,
            type: .warning,
            reason: "UnmanagedPods",
            message:
                "Pods selected by this PodDisruptionBudget (selector: \(GoSyntax.printed(selector))) were found to be "
                + "unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in "
                + "undefined behavior. To account for these pods please set \".spec.minAvailable\" field of the PDB "
                + "to an integer value."
        )
    }
}
