extension CoreV1.PodQOSClass {
    /// The class of an existing pod. The one in its status counts, since the rules may have changed since it was made.
    package static func of(_ pod: CoreV1.Pod) -> Self {
        pod.status.qosClass.isEmpty ? Self.of(pod.spec) : pod.status.qosClass
    }

    /// The class that follows from a pod's requests and limits of CPU and memory: from its own if `spec.resources`
    /// names any resource, and else from those of its containers.
    package static func of(_ spec: CoreV1.PodSpec) -> Self {
        let resources = ["cpu", "memory"]
        var isAnythingAsked = false
        var isGuaranteed = true
        let own = spec.hasPodLevelResources ? spec.resources : nil
        for asked in own.map({ [$0] }) ?? (spec.containers + spec.initContainers).map(\.resources) {
            let limits = asked.limits.filter { resources.contains($0.key) && !$0.value.amount.isZero }
            let requests = asked.requests.filter { resources.contains($0.key) && !$0.value.amount.isZero }
            if !limits.isEmpty || !requests.isEmpty { isAnythingAsked = true }
            isGuaranteed =
                isGuaranteed && limits.count == resources.count
                && requests.allSatisfy { limits[$0.key]?.amount == $0.value.amount }
        }
        guard isAnythingAsked else { return .bestEffort }
        return isGuaranteed ? .guaranteed : .burstable
    }
}
