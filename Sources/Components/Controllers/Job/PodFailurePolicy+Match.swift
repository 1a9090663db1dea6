internal import KubernetesAPI

extension BatchV1.PodFailurePolicy {
    /// A rule that a failed pod meets.
    struct Match: Hashable {
        /// `FailJob`, `FailIndex`, `Ignore` or `Count`.
        var action: BatchV1.PodFailurePolicyAction
        /// The message of a Job that fails by this rule.
        var message: String
    }

    /// The first rule that a failed pod meets.
    func match(_ pod: CoreV1.Pod) -> Match? {
        let name = "\(pod.metadata.namespace)/\(pod.metadata.name)"
        for (place, rule) in self.rules.enumerated() {
            let end = "matching \(rule.action) rule at index \(place)"
            if let requirement = rule.onExitCodes {
                let containers = pod.status.containerStatuses + pod.status.initContainerStatuses
                guard let container = containers.first(where: requirement.isMet) else { continue }
                let code = container.state.terminated?.exitCode ?? 0
                let failure = "Container \(container.name) for pod \(name) failed with exit code \(code)"
                return Match(action: rule.action, message: "\(failure) \(end)")
            }
            let condition = pod.status.conditions.first { condition in
                rule.onPodConditions.contains { $0.type == condition.type && $0.status == condition.status }
            }
            guard let condition else { continue }
            return Match(action: rule.action, message: "Pod \(name) has condition \(condition.type) \(end)")
        }
        return nil
    }
}

extension BatchV1.PodFailurePolicyOnExitCodesRequirement {
    /// True if the container's exit code meets this requirement.
    func isMet(by container: CoreV1.ContainerStatus) -> Bool {
        guard let code = container.state.terminated?.exitCode, code != 0 else { return false }
        if let name = self.containerName, name != container.name { return false }
        return switch self.operator {
        case .in: self.values.contains(code)
        case .notIn: !self.values.contains(code)
        default: false
        }
    }
}
