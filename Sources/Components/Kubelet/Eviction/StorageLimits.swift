internal import KubernetesAPI

/// The limits that a pod sets on its own local storage. Pure.
enum StorageLimits {
    private static let resource = "ephemeral-storage"

    /// True if the pod has storage limits, so its usage must be measured.
    static func areSet(in spec: CoreV1.PodSpec) -> Bool {
        spec.volumes.contains { self.limitedEmptyDir($0) != nil }
            || (spec.initContainers + spec.containers).contains { Self.limit(of: $0) != nil }
    }

    /// The size that an emptyDir volume on the disk may have.
    static func limitedEmptyDir(_ volume: CoreV1.Volume) -> Quantity? {
        guard let source = volume.volumeSource.emptyDir, source.medium != .memory else { return nil }
        guard let limit = source.sizeLimit?.amount, limit > .zero else { return nil }
        return limit
    }

    private static func limit(of container: CoreV1.Container) -> Quantity? {
        container.resources.limit(of: Self.resource)
    }

    /// The eviction message if a pod exceeds a storage limit; nil while it does not.
    static func excess(of pod: CoreV1.Pod, _ usage: PodUsage) -> String? {
        for volume in pod.spec.volumes {
            guard let limit = Self.limitedEmptyDir(volume), let used = usage.emptyDirBytes[volume.name] else {
                continue
            }
            if Quantity(used) > limit { return EvictionMessage.emptyDir(volume.name, limit: limit) }
        }
        // As in Kubernetes, the sum of the limits binds the whole pod even if some of its containers have none.
        if let total = PodResources.limits(of: pod.spec)[Self.resource], total > .zero,
            Quantity(usage.diskBytes) > total
        {
            return EvictionMessage.podStorage(limit: total)
        }
        for container in pod.spec.containers + pod.spec.initContainers.filter(\.isSidecar) {
            guard let limit = Self.limit(of: container) else { continue }
            let used = usage.containers.first { $0.name == container.name }?.diskBytes ?? 0
            if Quantity(used) > limit { return EvictionMessage.containerStorage(container.name, limit: limit) }
        }
        return nil
    }
}
