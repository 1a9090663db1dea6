internal import KubernetesAPI

/// The limits that a pod sets on its own local storage. Pure.
enum StorageLimits {
    private static let resource = "ephemeral-storage"

    /// True if the pod has storage limits, so its usage must be measured.
    static func areSet(in spec: CoreV1.PodSpec) -> Bool {
        spec.volumes.contains { self.limitedEmptyDir($0) != nil }
            || spec.containers.contains { Self.limit(of: $0) != nil }
    }

    /// The size that an emptyDir volume on the disk may have.
    static func limitedEmptyDir(_ volume: CoreV1.Volume) -> Quantity? {
        guard let source = volume.volumeSource.emptyDir, source.medium != .memory else { return nil }
        guard let limit = source.sizeLimit?.amount, limit > .zero else { return nil }
        return limit
    }

    /// A limit of zero is none.
    private static func limit(of container: CoreV1.Container) -> Quantity? {
        guard let limit = container.resources.limits[Self.resource]?.amount, limit > .zero else { return nil }
        return limit
    }

    /// The eviction message if a pod exceeds a storage limit; nil while it does not.
    static func excess(of pod: CoreV1.Pod, _ usage: PodUsage) -> String? {
        for volume in pod.spec.volumes {
            guard let limit = Self.limitedEmptyDir(volume), let used = usage.emptyDirBytes[volume.name] else {
                continue
            }
            if Quantity(used) > limit { return EvictionMessage.emptyDir(volume.name, limit: limit) }
        }
        // The whole pod is limited only if each app container is. Init containers and sidecars add to the limit.
        if pod.spec.containers.allSatisfy({ Self.limit(of: $0) != nil }),
            let total = PodResources.limits(of: pod.spec)[Self.resource], Quantity(usage.diskBytes) > total
        {
            return EvictionMessage.podStorage(limit: total)
        }
        for container in pod.spec.containers {
            guard let limit = Self.limit(of: container) else { continue }
            let used = usage.containers.first { $0.name == container.name }?.diskBytes ?? 0
            if Quantity(used) > limit { return EvictionMessage.containerStorage(container.name, limit: limit) }
        }
        return nil
    }
}
