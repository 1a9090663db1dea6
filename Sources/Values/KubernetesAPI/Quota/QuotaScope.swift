package import Wire

/// Tells whether an object falls under a quota's scopes.
package enum QuotaScope {
    /// Returns true if the object matches all scopes of the quota. Only pods can match a scope.
    package static func covers(_ spec: CoreV1.ResourceQuotaSpec, _ object: Message) -> Bool {
        let scopes = spec.scopes.map { scope in
            CoreV1.ScopedResourceSelectorRequirement {
                $0.scopeName = scope
                $0.operator = .exists
            }
        }
        let all = scopes + (spec.scopeSelector?.matchExpressions ?? [])
        guard !all.isEmpty else { return true }
        guard object.schema == CoreV1.Pod.schema else { return false }
        let pod = CoreV1.Pod(underlying: object)
        return all.allSatisfy { Self.holds($0, pod) }
    }

    private static func holds(_ scope: CoreV1.ScopedResourceSelectorRequirement, _ pod: CoreV1.Pod) -> Bool {
        switch scope.scopeName {
        case .terminating: return (pod.spec.activeDeadlineSeconds ?? -1) >= 0
        case .notTerminating: return (pod.spec.activeDeadlineSeconds ?? -1) < 0
        case .bestEffort: return CoreV1.PodQOSClass.of(pod.spec) == .bestEffort
        case .notBestEffort: return CoreV1.PodQOSClass.of(pod.spec) != .bestEffort
        case .priorityClass:
            let name = pod.spec.priorityClassName
            switch scope.operator {
            case .in: return scope.values.contains(name)
            case .notIn: return !scope.values.contains(name)
            case .doesNotExist: return name.isEmpty
            default: return !name.isEmpty
            }
        case .crossNamespacePodAffinity: return Self.looksAcross(pod.spec.affinity)
        default: return false
        }
    }

    /// Returns true if a pod affinity or anti-affinity term selects other namespaces.
    private static func looksAcross(_ affinity: CoreV1.Affinity?) -> Bool {
        let near = affinity?.podAffinity
        let far = affinity?.podAntiAffinity
        let terms =
            (near?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
            + (near?.preferredDuringSchedulingIgnoredDuringExecution.map(\.podAffinityTerm) ?? [])
            + (far?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
            + (far?.preferredDuringSchedulingIgnoredDuringExecution.map(\.podAffinityTerm) ?? [])
        return terms.contains { !$0.namespaces.isEmpty || $0.namespaceSelector != nil }
    }
}
