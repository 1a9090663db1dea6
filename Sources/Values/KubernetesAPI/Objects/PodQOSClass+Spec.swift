extension CoreV1.PodQOSClass {
    /// The class that follows from a pod's requests and limits of CPU and memory: from its own if it has
    /// `spec.resources`, and else from those of its containers.
    package static func of(_ spec: CoreV1.PodSpec) -> Self {
        let resources = ["cpu", "memory"]
        var isAnythingAsked = false
        var isGuaranteed = true
        for asked in spec.resources.map({ [$0] }) ?? (spec.containers + spec.initContainers).map(\.resources) {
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
