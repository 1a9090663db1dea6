internal import KubernetesAPI
package import Wire

/// The preparation of writes through a pod's subresources. Other kinds are left as they are.
package enum PodSubresources {
    /// Reverts what a write through `resize` or `ephemeralcontainers` changed outside that subresource's own fields.
    package static func confine(_ object: inout Message, to subresource: String, of old: Message) {
        guard object.schema == CoreV1.Pod.schema else { return }
        let sent = CoreV1.Pod(underlying: object)
        var pod = CoreV1.Pod(underlying: old)
        switch subresource {
        case "ephemeralcontainers": pod.spec.ephemeralContainers = sent.spec.ephemeralContainers
        case "resize":
            pod.spec.resources = sent.spec.resources
            pod.spec.containers = Self.resized(pod.spec.containers, as: sent.spec.containers)
            pod.spec.initContainers = Self.resized(pod.spec.initContainers, as: sent.spec.initContainers)
        default: return
        }
        // These are the write's preconditions, and the record of who made it.
        pod.metadata.uid = sent.metadata.uid
        pod.metadata.resourceVersion = sent.metadata.resourceVersion
        pod.metadata.managedFields = sent.metadata.managedFields
        object = pod.underlying
    }

    /// Keeps `spec.resources` where an update omits them, as older clients do, and defaults them after a resize.
    static func completeResources(of object: inout Message, from old: Message, isResize: Bool) {
        guard object.schema == CoreV1.Pod.schema else { return }
        var pod = CoreV1.Pod(underlying: object)
        guard let resources = pod.spec.resources ?? CoreV1.Pod(underlying: old).spec.resources else { return }
        pod.spec.resources = resources
        if isResize { PodLevelDefaults.apply(to: &pod.spec) }
        object = pod.underlying
    }

    /// Keeps the QoS class, the names of claims and the observed generations where a status update omits them, as older
    /// clients do.
    static func completeStatus(of object: inout Message, from old: Message) {
        guard object.schema == CoreV1.Pod.schema else { return }
        var pod = CoreV1.Pod(underlying: object)
        let before = CoreV1.Pod(underlying: old).status
        if pod.status.qosClass.isEmpty { pod.status.qosClass = before.qosClass }
        if pod.status.observedGeneration == 0 { pod.status.observedGeneration = before.observedGeneration }
        if pod.status.resourceClaimStatuses.isEmpty { pod.status.resourceClaimStatuses = before.resourceClaimStatuses }
        // Until the pod is bound, the scheduler must be able to withdraw the claim of an attempt that failed.
        if pod.status.extendedResourceClaimStatus == nil, !pod.spec.nodeName.isEmpty {
            pod.status.extendedResourceClaimStatus = before.extendedResourceClaimStatus
        }
        var conditions = pod.status.conditions
        if conditions.contains(where: { $0.observedGeneration == 0 }) {
            let known = Dictionary(before.conditions.map { ($0.type, $0.observedGeneration) }) { first, _ in first }
            for index in conditions.indices where conditions[index].observedGeneration == 0 {
                conditions[index].observedGeneration = known[conditions[index].type] ?? 0
            }
            pod.status.conditions = conditions
        }
        object = pod.underlying
    }

    private static func resized(_ containers: [CoreV1.Container], as sent: [CoreV1.Container]) -> [CoreV1.Container] {
        // Validation refuses a list of other containers.
        guard containers.map(\.name) == sent.map(\.name) else { return sent }
        return zip(containers, sent).map { container, wanted in
            var container = container
            container.resources = wanted.resources
            container.resizePolicy = wanted.resizePolicy
            return container
        }
    }
}
