internal import KubernetesAPI

/// The status messages of evicted pods. They end in a space, as Kubernetes' do.
enum EvictionMessage {
    /// The message for a running pod evicted under node pressure.
    static func shortage(_ shortage: EvictionMachine.Shortage, pod: CoreV1.Pod, usage: PodUsage) -> String {
        let resource = shortage.resource
        var text = "The node was low on resource: \(resource). "
        text += "Threshold quantity: \(shortage.thresholdQuantity), available: \(shortage.availableQuantity). "
        if resource == "memory", let request = pod.spec.resources?.requests[resource]?.amount {
            text += "Pod \(pod.metadata.name) was using \(Quantity(usage.memoryBytes, format: .binarySI)), "
            text += "request is \(request), has larger consumption of \(resource). "
        }
        for container in usage.containers {
            guard let spec = pod.spec.containers.first(where: { $0.name == container.name }) else { continue }
            let used: Int64
            switch resource {
            case "memory": used = container.memoryBytes
            case "ephemeral-storage": used = container.diskBytes
            default: continue
            }
            let request = spec.resources.requests[resource]?.amount ?? .zero
            let quantity = Quantity(used, format: .binarySI)
            guard quantity > request else { continue }
            text += "Container \(container.name) was using \(quantity), request is \(request), "
            text += "has larger consumption of \(resource). "
        }
        return text
    }

    /// The message for a pod rejected at admission under node pressure.
    static func rejection(_ pressures: Set<NodePressure>) -> String {
        let names = pressures.sorted().map(\.rawValue).joined(separator: " ")
        return "The node had condition: [\(names)]. "
    }

    /// The eviction message for an `emptyDir` volume over its size limit.
    static func emptyDir(_ name: String, limit: Quantity) -> String {
        "Usage of EmptyDir volume \"\(name)\" exceeds the limit \"\(limit)\". "
    }

    /// The eviction message for a pod over its total ephemeral storage limit.
    static func podStorage(limit: Quantity) -> String {
        "Pod ephemeral local storage usage exceeds the total limit of containers \(limit). "
    }

    /// The eviction message for a container over its ephemeral storage limit.
    static func containerStorage(_ name: String, limit: Quantity) -> String {
        "Container \(name) exceeded its local ephemeral storage limit \"\(limit)\". "
    }
}
