package import KubernetesAPI

/// The defaults of a pod's `spec.resources` (KEP-2837). They follow from the containers, and so are set only after
/// admission, which may add containers and their resources.
package enum PodLevelDefaults {
    /// Completes the requests and limits of a pod that has any of its own.
    package static func apply(to spec: inout CoreV1.PodSpec) {
        guard var resources = spec.resources else { return }
        var requests = resources.requests
        var limits = resources.limits
        guard !requests.isEmpty || !limits.isEmpty else { return }
        let summedLimits = PodResources.containerLimits(of: spec)
        for (name, limit) in summedLimits
        where name.hasPrefix("hugepages-") && requests[name] == nil && limits[name] == nil {
            limits[name] = Resource.Quantity(limit)
        }
        // A pod requests what its containers request, or else its limit.
        let summedRequests = PodResources.containerRequests(of: spec)
        for name in ["cpu", "memory"] where requests[name] == nil {
            requests[name] = summedRequests[name].map { Resource.Quantity($0) }
        }
        requests.merge(limits.filter { PodResources.isPodLevel($0.key) }) { own, _ in own }
        let shared = Self.limitedByAllContainers(of: spec)
        for (name, request) in requests where PodResources.isPodLevel(name) && limits[name] == nil {
            guard shared.contains(name), let sum = summedLimits[name] else { continue }
            limits[name] = request.amount > sum ? request : Resource.Quantity(sum)
        }
        resources.requests = requests
        resources.limits = limits
        spec.resources = resources
    }

    /// The resources for which every container has a limit. An ephemeral container never has one.
    private static func limitedByAllContainers(of spec: CoreV1.PodSpec) -> Set<String> {
        let names = (spec.initContainers + spec.containers).map { Set($0.resources.limits.keys) }
        guard spec.ephemeralContainers.isEmpty, let first = names.first else { return [] }
        return names.reduce(first) { $1.intersection($0) }
    }
}
