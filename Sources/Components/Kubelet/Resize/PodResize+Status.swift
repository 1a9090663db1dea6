internal import Documents
internal import KubernetesAPI

/// A resize in the pod's status and events. The status is also the only record that the next kubelet has.
extension PodResize {
    /// The resources of a pod as a whole, with its overhead.
    struct Totals: Sendable {
        let allocated: [String: Resource.Quantity]
        let actuated: CoreV1.ResourceRequirements

        init(allocated: CoreV1.PodSpec, actuated: CoreV1.PodSpec) {
            func shown(_ amounts: [String: Quantity]) -> [String: Resource.Quantity] {
                amounts.filter { PodResources.isPodLevel($0.key) }.mapValues { Resource.Quantity($0) }
            }
            self.allocated = PodResources.requests(of: allocated).mapValues { Resource.Quantity($0) }
            self.actuated = CoreV1.ResourceRequirements {
                $0.requests = shown(PodResources.requests(of: actuated))
                $0.limits = shown(actuated.enforcedLimits)
            }
        }
    }

    /// Returns a pod with the size that an earlier kubelet has reported for it; a new pod as it is.
    static func asStarted(_ pod: CoreV1.Pod) -> CoreV1.Pod {
        /// The API server validates the amounts in a spec, but not those in a status.
        func valid(_ resources: CoreV1.ResourceRequirements?) -> CoreV1.ResourceRequirements? {
            let amounts = [resources?.requests, resources?.limits].compactMap { $0 }.flatMap(\.values)
            return amounts.contains { $0.amount.sign < 0 } ? nil : resources
        }
        var reported = pod.spec
        let statuses = pod.status.containerStatuses + pod.status.initContainerStatuses
        reported.setResources(statuses.compactMap { status in valid(status.resources).map { (status.name, $0) } })
        if var own = reported.resources, let total = valid(pod.status.resources) {
            for name in CoreV1.ResourceRequirements.resizable {
                func net(_ gross: Resource.Quantity) -> Resource.Quantity {
                    Resource.Quantity(max(.zero, gross.amount - (pod.spec.overhead[name]?.amount ?? .zero)))
                }
                if own.requests[name] != nil { own.requests[name] = total.requests[name].map(net) }
                if own.limit(of: name) != nil { own.limits[name] = total.limits[name].map(net) }
            }
            reported.resources = own
        }
        var started = pod
        started.spec = pod.spec.withSize(of: reported)
        return started
    }
}

extension PodResize.Condition {
    /// Returns the message of a resize event, which lists the containers' resources as JSON.
    func eventMessage(_ step: String, _ spec: CoreV1.PodSpec) -> String {
        var summary = JSONObject()
        for (key, containers) in [("initContainers", spec.initContainers), ("containers", spec.containers)]
        where !containers.isEmpty {
            summary[key] = .array(
                containers.map { ["name": .string($0.name), "resources": $0.resources.underlying.jsonValue] }
            )
        }
        summary["generation"] = .integer(self.generation)
        if !self.message.isEmpty { summary["error"] = .string(self.message) }
        return "Pod resize \(step): \(String(decoding: JSONValue.object(summary).encoded, as: UTF8.self))"
    }
}
