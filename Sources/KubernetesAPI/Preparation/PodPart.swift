/// The parts of a pod that have addresses of their own: a write through one changes nothing else.
enum PodPart {
    /// The pod that results from writing `sent` through a subresource.
    static func change(of old: CoreV1.Pod, to sent: CoreV1.Pod, through subresource: String) -> CoreV1.Pod {
        var pod = old
        switch subresource {
        case "ephemeralcontainers": pod.spec.ephemeralContainers = sent.spec.ephemeralContainers
        case "resize": Self.resize(&pod, as: sent.spec)
        case "status":
            pod = sent
            pod.status.qosClass = sent.status.qosClass.orDefault(old.status.qosClass)
        default: return sent
        }
        return pod
    }

    /// Containers keep their order, whatever was sent; the node is to see that something is proposed to it.
    private static func resize(_ pod: inout CoreV1.Pod, as sent: CoreV1.PodSpec) {
        let old = pod.spec
        Self.resize(&pod.spec.containers, as: sent.containers)
        Self.resize(&pod.spec.initContainers, as: sent.initContainers)
        func resources(_ spec: CoreV1.PodSpec) -> [CoreV1.ResourceRequirements] {
            (spec.containers + spec.initContainers.filter { $0.restartPolicy == "Always" }).map(\.resources)
        }
        if resources(pod.spec) != resources(old) { pod.status.resize = "Proposed" }
    }

    private static func resize(_ containers: inout [CoreV1.Container], as sent: [CoreV1.Container]) {
        for index in containers.indices {
            guard let wanted = sent.first(where: { $0.name == containers[index].name }) else { continue }
            containers[index].resources = wanted.resources
            containers[index].resizePolicy = wanted.resizePolicy
        }
    }
}
