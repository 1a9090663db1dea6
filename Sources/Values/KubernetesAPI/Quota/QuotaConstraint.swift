/// Checks that every container specifies the CPU and memory requests and limits that a quota constrains.
package enum QuotaConstraint {
    private static let obliging: Set<String> = [
        "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory",
    ]

    /// The error for containers that omit requests or limits which the quota constrains, in Kubernetes' wording; nil if
    /// none are missing. The containers of a pod with pod-level resources need none.
    package static func violation(of spec: CoreV1.PodSpec, limited: [String]) -> String? {
        guard !spec.hasPodLevelResources else { return nil }
        let wanted = Self.obliging.intersection(limited)
        var missing: [String: Set<String>] = [:]
        for container in spec.containers + spec.initContainers {
            let said = QuotaUsage.amounts(
                requests: container.resources.requests.mapValues(\.amount),
                limits: container.resources.limits.mapValues(\.amount)
            )
            for name in wanted where said[name] == nil { missing[name, default: []].insert(container.name) }
        }
        guard !missing.isEmpty else { return nil }
        let texts = missing.sorted { $0.key < $1.key }.map { name, containers in
            "\(name) for: \(containers.sorted().joined(separator: ","))"
        }
        return "must specify \(texts.joined(separator: "; "))"
    }
}
