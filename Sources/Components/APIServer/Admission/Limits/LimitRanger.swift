internal import KubernetesAPI

/// The LimitRanger admission plugin: enforces a namespace's LimitRanges on containers, pods and PVCs, and fills in the
/// default requests and limits of containers.
struct LimitRanger: AdmissionStep {
    private static let annotation = "kubernetes.io/limit-ranger"

    let stored: StoredObjects

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create, attributes.isOn(CoreV1.Pod.self) else { return }
        for range in try await self.ranges(attributes) {
            attributes.edit(CoreV1.Pod.self) { Self.setDefaults(&$0, range) }
        }
    }

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        let isNewPod = attributes.operation == .create && attributes.isOn(CoreV1.Pod.self)
        if isNewPod || attributes.isResize {
            let pod = CoreV1.Pod(underlying: attributes.object)
            for range in try await self.ranges(attributes) {
                try Self.refuse(range.spec.limits.flatMap { Self.violations(of: pod, $0) }, attributes)
            }
        } else if attributes.operation != .delete,
            let claim = attributes.object(as: CoreV1.PersistentVolumeClaim.self),
            claim.metadata.deletionTimestamp == nil
        {
            for range in try await self.ranges(attributes) {
                try Self.refuse(range.spec.limits.flatMap { Self.violations(of: claim, $0) }, attributes)
            }
        }
    }

    private func ranges(_ attributes: AdmissionAttributes) async throws -> [CoreV1.LimitRange] {
        try await self.stored.list(CoreV1.LimitRange.self, namespace: attributes.object.objectMeta.namespace)
    }

    private static func refuse(_ violations: [String], _ attributes: AdmissionAttributes) throws {
        guard let first = violations.first else { return }
        throw attributes.forbidden(violations.count == 1 ? first : "[\(violations.joined(separator: ", "))]")
    }

    private static func setDefaults(_ pod: inout CoreV1.Pod, _ range: CoreV1.LimitRange) {
        var requests: [String: Resource.Quantity] = [:]
        var limits: [String: Resource.Quantity] = [:]
        for item in range.spec.limits where item.type == .container {
            requests.merge(item.defaultRequest) { _, new in new }
            limits.merge(item.default) { _, new in new }
        }
        var notes: [String] = []
        pod.spec.containers.updateEach {
            notes += Self.fill(&$0, requests: requests, limits: limits, kind: "container")
        }
        pod.spec.initContainers.updateEach {
            notes += Self.fill(&$0, requests: requests, limits: limits, kind: "init container")
        }
        guard !notes.isEmpty else { return }
        pod.metadata.annotations[Self.annotation] = "LimitRanger plugin set: " + notes.joined(separator: "; ")
    }

    /// Fills in a container's missing requests and limits, and returns descriptions of what was added.
    private static func fill(
        _ container: inout CoreV1.Container,
        requests: [String: Resource.Quantity],
        limits: [String: Resource.Quantity],
        kind: String
    ) -> [String] {
        let ownRequests = container.resources.requests
        let ownLimits = container.resources.limits
        let newRequests = requests.filter { ownRequests[$0.key] == nil }
        let newLimits = limits.filter { ownLimits[$0.key] == nil }
        container.resources.requests.merge(newRequests) { held, _ in held }
        container.resources.limits.merge(newLimits) { held, _ in held }
        return [(newRequests, "request"), (newLimits, "limit")].filter { !$0.0.isEmpty }.map { added, word in
            "\(added.keys.sorted().joined(separator: ", ")) \(word) for \(kind) \(container.name)"
        }
    }

    private static func violations(of pod: CoreV1.Pod, _ item: CoreV1.LimitRangeItem) -> [String] {
        switch item.type {
        case .container:
            return (pod.spec.containers + pod.spec.initContainers).flatMap {
                LimitRangeCheck(item).violations(
                    requests: $0.resources.requests.mapValues(\.amount),
                    limits: $0.resources.limits.mapValues(\.amount)
                )
            }
        case .pod:
            return LimitRangeCheck(item).violations(
                requests: PodResources.requests(of: pod.spec),
                limits: PodResources.limits(of: pod.spec)
            )
        default: return []
        }
    }

    private static func violations(of claim: CoreV1.PersistentVolumeClaim, _ item: CoreV1.LimitRangeItem) -> [String] {
        guard item.type == .persistentVolumeClaim else { return [] }
        return LimitRangeCheck(item).violationsOfRequests(claim.spec.resources.requests.mapValues(\.amount))
    }
}
