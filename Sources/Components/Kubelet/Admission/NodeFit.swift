internal import KubernetesAPI

/// The admission check that a pod fits this node. The scheduler checks too, but it skips pods that set `nodeName`
/// themselves, and the node may have changed since. Pure.
struct NodeFit {
    let node: CoreV1.Node
    /// The pods already on the node.
    let others: [CoreV1.Pod]

    /// The reason to reject a pod; nil when it is admitted. Critical pods are admitted however few resources are left.
    func rejection(of pod: CoreV1.Pod) -> PodEnd? {
        if let name = pod.spec.os?.name, name != .linux {
            return .rejection("PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS")
        }
        if !EvictionRanking.isCritical(pod), let shortage = self.shortage(for: pod) {
            return .rejection(shortage.reason, shortage.message)
        }
        let name = self.node.metadata.name
        let labels = self.node.metadata.labels
        if let requirement = NodeRequirement(pod.spec), !requirement.isMet(byNode: name, labels: labels) {
            return Self.rejection("NodeAffinity", "node(s) didn't match Pod's node affinity/selector")
        }
        let taken = self.others.lazy.flatMap(Self.ports)
        if Self.ports(of: pod).contains(where: { port in taken.contains { $0.conflicts(with: port) } }) {
            return Self.rejection("NodePorts", "node(s) didn't have free ports for the requested pod ports")
        }
        let isTolerated = self.node.spec.taints.allSatisfy { taint in
            taint.effect != .noExecute || pod.spec.tolerations.contains { $0.tolerates(taint) }
        }
        if !isTolerated, !StaticPod.isStatic(pod) {
            return Self.rejection("TaintToleration", "node(s) had taints that the pod didn't tolerate")
        }
        return nil
    }

    /// Decides whether an in-place resize to the resources in `pod` fits this node.
    func answer(toResizeOf pod: CoreV1.Pod) -> PodResize.Admission {
        self.shortage(for: pod).map { .deferred(cause: $0.reason, message: $0.message) } ?? .granted
    }

    private static func rejection(_ check: String, _ text: String) -> PodEnd {
        .rejection(check, "Predicate \(check) failed: \(text)")
    }

    // MARK: Resources

    private typealias Shortage = (reason: String, message: String)

    private func shortage(for pod: CoreV1.Pod) -> Shortage? {
        let allocatable = self.node.status.allocatable.mapValues(\.amount)
        if let most = allocatable["pods"]?.value, Int64(self.others.count) >= most {
            return Self.shortage("pods", requested: 1, used: Int64(self.others.count), capacity: most)
        }
        let wanted = PodResources.requests(of: pod.withoutClaimedResources.spec)
        guard !wanted.isEmpty else { return nil }
        let taken = self.others.map { PodResources.requests(of: $0.withoutClaimedResources.spec) }
        let usual = ["cpu", "memory", "ephemeral-storage"]
        for name in usual + wanted.keys.sorted().filter({ !usual.contains($0) }) {
            // A resource that the node does not advertise is a cluster-level resource, and is not checked here.
            guard let capacity = allocatable[name], let amount = wanted[name], amount > .zero else { continue }
            let used = taken.compactMap { $0[name] }.reduce(.zero, +)
            guard used + amount > capacity else { continue }
            func units(_ quantity: Quantity) -> Int64 { name == "cpu" ? quantity.milliValue : quantity.value }
            return Self.shortage(name, requested: units(amount), used: units(used), capacity: units(capacity))
        }
        return nil
    }

    private static func shortage(_ name: String, requested: Int64, used: Int64, capacity: Int64) -> Shortage {
        let amounts = "requested: \(requested), used: \(used), capacity: \(capacity)"
        return ("OutOf\(name)", "Node didn't have enough resource: \(name), \(amounts)")
    }

    // MARK: Ports

    private struct HostPort {
        var address: String
        var `protocol`: CoreV1.PortProtocol
        var number: Int32

        func conflicts(with other: HostPort) -> Bool {
            guard self.number == other.number, self.protocol == other.protocol else { return false }
            return self.address == other.address || self.address == "0.0.0.0" || other.address == "0.0.0.0"
        }
    }

    private static func ports(of pod: CoreV1.Pod) -> [HostPort] {
        let containers = pod.spec.containers + pod.spec.initContainers.filter(\.isSidecar)
        return containers.flatMap(\.ports).filter { $0.hostPort > 0 }.map { port in
            HostPort(
                address: port.hostIP.isEmpty ? "0.0.0.0" : port.hostIP,
                protocol: port.protocol.isEmpty ? .tcp : port.protocol,
                number: port.hostPort
            )
        }
    }
}
