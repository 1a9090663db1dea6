/// A pod's effective requests and limits: containers run concurrently, init containers in sequence before them, and
/// sidecars (init containers that keep running) alongside all later ones. A pod-level amount replaces that of the
/// containers (KEP-2837).
package enum PodResources {
    private typealias Amounts = [String: Resource.Quantity]

    /// True for the resources that a pod's `spec.resources` may name: CPU, memory and huge pages.
    package static func isPodLevel(_ name: String) -> Bool {
        name == "cpu" || name == "memory" || name.hasPrefix("hugepages-")
    }

    /// The pod's requests, including its RuntimeClass overhead.
    package static func requests(of spec: CoreV1.PodSpec) -> [String: Quantity] {
        Self.add(Self.total(spec) { $0.requests }, spec.overhead.mapValues(\.amount))
    }

    /// The pod's limits; the overhead is added only where there is a limit.
    package static func limits(of spec: CoreV1.PodSpec) -> [String: Quantity] {
        let limits = Self.total(spec) { $0.limits }
        return Self.add(limits, spec.overhead.mapValues(\.amount).filter { limits[$0.key].map { !$0.isZero } ?? false })
    }

    /// The requests of the pod's `heldSpec`, which differ from those of its spec during a resize.
    package static func requests(of pod: CoreV1.Pod) -> [String: Quantity] { Self.requests(of: Self.heldSpec(of: pod)) }

    /// The limits of the pod's `heldSpec`.
    package static func limits(of pod: CoreV1.Pod) -> [String: Quantity] { Self.limits(of: Self.heldSpec(of: pod)) }

    /// The requests of the containers alone, without pod-level amounts and overhead.
    package static func containerRequests(of spec: CoreV1.PodSpec) -> [String: Quantity] {
        Self.sum(spec) { $0.requests }
    }

    /// The limits of the containers alone, without pod-level amounts and overhead.
    package static func containerLimits(of spec: CoreV1.PodSpec) -> [String: Quantity] {
        Self.sum(spec) { $0.limits }
    }

    /// The pod's spec with the amounts that it holds on its node: the largest of the desired, allocated and actual
    /// ones. The desired amounts of an infeasible resize do not count (KEP-1287).
    package static func heldSpec(of pod: CoreV1.Pod) -> CoreV1.PodSpec {
        var spec = pod.spec
        let status = pod.status
        let resized = Self.resizing(spec.containers, statuses: status.containerStatuses, of: pod)
        if !resized.isEmpty { Self.put(resized, into: &spec.containers) }
        let sidecars = Self.resizing(spec.initContainers, statuses: status.initContainerStatuses, of: pod)
            .filter(\.container.isSidecar)
        if !sidecars.isEmpty { Self.put(sidecars, into: &spec.initContainers) }
        if let desired = spec.resources, let actual = status.resources {
            var held = Self.held(
                desired,
                actual: actual,
                allocated: status.allocatedResources,
                isInfeasible: pod.isResizeInfeasible
            )
            // The status also has the totals of resources that only the containers name.
            let requests = desired.requests
            let limits = desired.limits
            held.requests = held.requests.filter { requests[$0.key] != nil }
            held.limits = held.limits.filter { limits[$0.key] != nil }
            spec.resources = held
        }
        return spec
    }

    private static func put(_ changed: [(index: Int, container: CoreV1.Container)], into all: inout [CoreV1.Container])
    {
        for (index, container) in changed { all[index] = container }
    }

    /// The containers whose status differs from their spec, with the amounts that they hold.
    private static func resizing(
        _ containers: [CoreV1.Container],
        statuses: [CoreV1.ContainerStatus],
        of pod: CoreV1.Pod
    ) -> [(index: Int, container: CoreV1.Container)] {
        guard !statuses.isEmpty else { return [] }
        let byName = Dictionary(statuses.map { ($0.name, $0) }) { first, _ in first }
        let isInfeasible = pod.isResizeInfeasible
        return containers.indices.compactMap { index in
            var container = containers[index]
            guard let status = byName[container.name], let actual = status.resources else { return nil }
            let desired = container.resources
            let allocated = status.allocatedResources
            guard actual != desired || allocated != desired.requests else { return nil }
            container.resources = Self.held(desired, actual: actual, allocated: allocated, isInfeasible: isInfeasible)
            return (index, container)
        }
    }

    private static func held(
        _ desired: CoreV1.ResourceRequirements,
        actual: CoreV1.ResourceRequirements,
        allocated: Amounts,
        isInfeasible: Bool
    ) -> CoreV1.ResourceRequirements {
        func larger(_ left: Amounts, _ right: Amounts) -> Amounts {
            left.merging(right) { $0.amount < $1.amount ? $1 : $0 }
        }
        var held = desired
        held.requests = larger(isInfeasible ? [:] : desired.requests, larger(actual.requests, allocated))
        held.limits = larger(isInfeasible ? [:] : desired.limits, actual.limits)
        return held
    }

    private static func total(
        _ spec: CoreV1.PodSpec,
        _ part: (CoreV1.ResourceRequirements) -> Amounts
    ) -> [String: Quantity] {
        let containers = Self.sum(spec, part)
        guard let own = spec.resources else { return containers }
        return containers.merging(part(own).filter { Self.isPodLevel($0.key) }.mapValues(\.amount)) { $1 }
    }

    private static func sum(
        _ spec: CoreV1.PodSpec,
        _ part: (CoreV1.ResourceRequirements) -> Amounts
    ) -> [String: Quantity] {
        var sidecars: [String: Quantity] = [:]
        var starting: [String: Quantity] = [:]
        // The sums change in place: a copy for each container would take quadratic time.
        for container in spec.initContainers {
            for (name, own) in part(container.resources) {
                let together = sidecars[name].map { $0 + own.amount } ?? own.amount
                starting[name] = max(starting[name] ?? together, together)
                if container.isSidecar { sidecars[name] = together }
            }
        }
        var running = sidecars
        for container in spec.containers { running.merge(part(container.resources).mapValues(\.amount)) { $0 + $1 } }
        return running.merging(starting) { max($0, $1) }
    }

    private static func add(_ left: [String: Quantity], _ right: [String: Quantity]) -> [String: Quantity] {
        left.merging(right) { $0 + $1 }
    }
}

extension CoreV1.PodSpec {
    /// True if the pod has a request or a limit of its own, apart from those of its containers.
    package var hasPodLevelResources: Bool {
        guard let resources = self.resources else { return false }
        return [resources.requests, resources.limits].contains { $0.keys.contains(where: PodResources.isPodLevel) }
    }
}

extension CoreV1.Pod {
    /// True if the kubelet will never grant the desired resources. Before 1.33 it said so in `status.resize`.
    package var isResizeInfeasible: Bool {
        self.status.resize == "Infeasible"
            || self.status.conditions.contains { $0.type == "PodResizePending" && $0.reason == "Infeasible" }
    }
}
