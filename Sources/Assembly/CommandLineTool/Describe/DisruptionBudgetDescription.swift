internal import KubernetesAPI

/// `kubectl describe poddisruptionbudget`.
struct DisruptionBudgetDescription {
    var budget: PolicyV1.PodDisruptionBudget

    func text(_ events: [[String]]?) -> String {
        var out = Description()
        let metadata = self.budget.metadata
        let spec = self.budget.spec
        let status = self.budget.status
        out.line(0, "Name:", metadata.name)
        out.line(0, "Namespace:", metadata.namespace)
        if let least = spec.minAvailable {
            out.line(0, "Min available:", Describing.text(least))
        } else if let most = spec.maxUnavailable {
            out.line(0, "Max unavailable:", Describing.text(most))
        }
        out.line(0, "Selector:", spec.selector.map(Describing.selector) ?? "<unset>")
        out.line(0, "Status:")
        out.line(2, "Allowed disruptions:", String(status.disruptionsAllowed))
        out.line(2, "Current:", String(status.currentHealthy))
        out.line(2, "Desired:", String(status.desiredHealthy))
        out.line(2, "Total:", String(status.expectedPods))
        out.events(events)
        return out.formatted
    }
}
