/// Tells whether an object falls under a quota's scopes.
package enum QuotaScope {
    /// Returns true if the object matches all scopes of the quota. Only pods and PVCs can match a scope.
    package static func covers(_ spec: CoreV1.ResourceQuotaSpec, _ object: Message) -> Bool {
        let scopes = spec.scopes.map { scope in
            CoreV1.ScopedResourceSelectorRequirement {
                $0.scopeName = scope
                $0.operator = .exists
            }
        }
        let all = scopes + (spec.scopeSelector?.matchExpressions ?? [])
        guard !all.isEmpty else { return true }
        if object.schema == CoreV1.PersistentVolumeClaim.schema {
            let classes = Self.attributesClasses(of: object)
            return all.allSatisfy { $0.scopeName == .volumeAttributesClass && Self.selects($0, anyOf: classes) }
        }
        guard object.schema == CoreV1.Pod.schema else { return false }
        let pod = CoreV1.Pod(underlying: object)
        return all.allSatisfy { Self.holds($0, pod) }
    }

    /// True if an update can move an object into a scope or out of one.
    package static func changes(from old: Message, to new: Message) -> Bool {
        switch new.schema {
        case CoreV1.Pod.schema:
            Self.isTerminating(CoreV1.Pod(underlying: old)) != Self.isTerminating(CoreV1.Pod(underlying: new))
        case CoreV1.PersistentVolumeClaim.schema: Self.attributesClasses(of: old) != Self.attributesClasses(of: new)
        default: false
        }
    }

    private static func isTerminating(_ pod: CoreV1.Pod) -> Bool { (pod.spec.activeDeadlineSeconds ?? -1) >= 0 }

    /// The VolumeAttributesClasses that a PVC wants, has, or is being changed to.
    private static func attributesClasses(of object: Message) -> [String] {
        let claim = CoreV1.PersistentVolumeClaim(underlying: object)
        let names: [String?] = [
            claim.spec.volumeAttributesClassName, claim.status.currentVolumeAttributesClassName,
            claim.status.modifyVolumeStatus?.targetVolumeAttributesClassName,
        ]
        return names.compactMap { $0 }.filter { !$0.isEmpty }
    }

    private static func selects(_ scope: CoreV1.ScopedResourceSelectorRequirement, anyOf names: [String]) -> Bool {
        switch scope.operator {
        case .in: names.contains { scope.values.contains($0) }
        case .notIn: names.isEmpty || names.contains { !scope.values.contains($0) }
        case .doesNotExist: names.isEmpty
        default: !names.isEmpty
        }
    }

    private static func holds(_ scope: CoreV1.ScopedResourceSelectorRequirement, _ pod: CoreV1.Pod) -> Bool {
        switch scope.scopeName {
        case .terminating: return Self.isTerminating(pod)
        case .notTerminating: return !Self.isTerminating(pod)
        case .bestEffort: return CoreV1.PodQOSClass.of(pod.spec) == .bestEffort
        case .notBestEffort: return CoreV1.PodQOSClass.of(pod.spec) != .bestEffort
        case .priorityClass: return Self.selects(scope, anyOf: [pod.spec.priorityClassName].filter { !$0.isEmpty })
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
