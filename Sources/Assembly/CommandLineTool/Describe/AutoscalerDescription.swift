internal import KubernetesAPI
internal import Wire

/// `kubectl describe horizontalpodautoscaler`.
extension Description {
    mutating func write(_ autoscaler: AutoscalingV2.HorizontalPodAutoscaler) {
        let spec = autoscaler.spec
        let status = autoscaler.status
        self.head(autoscaler.metadata)
        self.line(0, "CreationTimestamp:", Describing.date(autoscaler.metadata.creationTimestamp))
        self.line(0, "Reference:", "\(spec.scaleTargetRef.kind)/\(spec.scaleTargetRef.name)")
        self.line(0, "Metrics:", "( current / target )")
        for (index, metric) in spec.metrics.enumerated() {
            self.metric(metric, status: status.currentMetrics.dropFirst(index).first)
        }
        self.line(0, "Min replicas:", Describing.orUnset(spec.minReplicas))
        self.line(0, "Max replicas:", "\(spec.maxReplicas)")
        if let behavior = spec.behavior {
            self.line(0, "Behavior:")
            self.scaling("Scale Up:", rules: behavior.scaleUp)
            self.scaling("Scale Down:", rules: behavior.scaleDown)
        }
        let counts = "\(status.currentReplicas) current / \(status.desiredReplicas) desired"
        self.line(0, "\(spec.scaleTargetRef.kind) pods:", counts)
        let rows = status.conditions.map { [$0.type.rawValue, $0.status.rawValue, $0.reason, $0.message] }
        if !rows.isEmpty { self.table("Conditions:", header: ["Type", "Status", "Reason", "Message"], rows: rows) }
    }

    private mutating func metric(_ metric: AutoscalingV2.MetricSpec, status: AutoscalingV2.MetricStatus?) {
        func kind(of target: AutoscalingV2.MetricTarget) -> String {
            target.averageValue == nil ? "(target value)" : "(target average value)"
        }
        if let source = metric.resource {
            self.metric("resource \(source.name) on pods", current: status?.resource?.current, target: source.target)
        } else if let source = metric.containerResource {
            let title = "resource \(source.name) of container \"\(source.container)\" on pods"
            self.metric(title, current: status?.containerResource?.current, target: source.target)
        } else if let source = metric.pods {
            self.metric("\"\(source.metric.name)\" on pods", current: status?.pods?.current, target: source.target)
        } else if let source = metric.object {
            let object = source.describedObject
            let title = "\"\(source.metric.name)\" on \(object.kind)/\(object.name) \(kind(of: source.target))"
            self.metric(title, current: status?.object?.current, target: source.target)
        } else if let source = metric.external {
            let title = "\"\(source.metric.name)\" \(kind(of: source.target))"
            self.metric(title, current: status?.external?.current, target: source.target)
        }
    }

    private mutating func metric(
        _ title: String,
        current: AutoscalingV2.MetricValueStatus?,
        target: AutoscalingV2.MetricTarget
    ) {
        if let wanted = target.averageValue ?? target.value {
            let value = target.averageValue == nil ? current?.value : current?.averageValue
            return self.line(1, "\(title):", "\(value?.string ?? "<unknown>") / \(wanted.string)")
        }
        let used = current?.averageUtilization.map { "\($0)% (\(current?.averageValue?.string ?? "<nil>"))" }
        let wanted = target.averageUtilization.map { "\($0)%" } ?? "<auto>"
        self.line(1, "\(title)  (as a percentage of request):", "\(used ?? "<unknown>") / \(wanted)")
    }

    private mutating func scaling(_ title: String, rules: AutoscalingV2.HPAScalingRules?) {
        guard let rules else { return }
        self.line(1, title)
        if let seconds = rules.stabilizationWindowSeconds { self.line(2, "Stabilization Window: \(seconds) seconds") }
        guard !rules.policies.isEmpty else { return }
        self.line(2, "Select Policy: \(rules.selectPolicy ?? .max)")
        self.line(2, "Policies:")
        for policy in rules.policies {
            self.line(3, "- Type: \(policy.type)", "Value: \(policy.value)", "Period: \(policy.periodSeconds) seconds")
        }
    }
}
