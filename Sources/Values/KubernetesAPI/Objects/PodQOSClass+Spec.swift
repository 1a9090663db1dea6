internal import Wire

extension CoreV1.PodQOSClass {
    /// The class that follows from a pod's requests and limits of CPU and memory.
    package static func of(_ spec: CoreV1.PodSpec) -> Self {
        let resources = ["cpu", "memory"]
        var isAnythingAsked = false
        var isGuaranteed = true
        for container in spec.containers + spec.initContainers {
            let limits = container.resources.limits.filter { resources.contains($0.key) && !$0.value.amount.isZero }
            let requests = container.resources.requests.filter { resources.contains($0.key) && !$0.value.amount.isZero }
            if !limits.isEmpty || !requests.isEmpty { isAnythingAsked = true }
            isGuaranteed =
                isGuaranteed && limits.count == resources.count
                && requests.allSatisfy { limits[$0.key]?.amount == $0.value.amount }
        }
        guard isAnythingAsked else { return .bestEffort }
        return isGuaranteed ? .guaranteed : .burstable
    }
}
