internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// Removes unused images when disk usage reaches the high threshold, until it is down to the low threshold.
///
/// State: `Mutex`.
final class ImageCollector: Sendable {
    private let context: KubeletContext
    private let pods: PodManager
    private let pulls: PullRecords?
    private let collection = Mutex(ImageCollection())

    private static let interval = Duration.seconds(300)

    init(context: KubeletContext, pods: PodManager, pulls: PullRecords?) {
        self.context = context
        self.pods = pods
        self.pulls = pulls
    }

    /// Collects until cancelled.
    func run() async {
        while !Task.isCancelled {
            await self.collect()
            do {
                try await self.pulls?.settle { try await self.context.cri.listImages() }
                self.context.logger.succeeded(to: "update the records of image pulls")
            } catch {
                self.context.logger.failed(to: "update the records of image pulls", cause: error)
            }
            try? await self.context.clock.tick(every: Self.interval)
        }
    }

    /// The mount point of the runtime's image file system; nil when it does not report one.
    func mountPoint() async -> String? {
        let path = try? await self.context.cri.imageFileSystem()?.fsId.mountpoint
        return path.flatMap { $0.isEmpty ? nil : $0 }
    }

    /// Removes all unused images regardless of their age, as is needed under disk pressure.
    func removeAllUnused() async {
        await self.remove(bytesToFree: .max, ageMin: .zero)
    }

    private func collect() async {
        let configuration = self.context.configuration
        let system = self.context.system
        guard let path = await self.mountPoint(),
            let disk = try? await FileThreads.run({ try system.usage(ofFileSystemAt: path) }),
            disk.capacityBytes > 0
        else { return }
        let bytes = configuration.imageBytesToFree(capacity: disk.capacityBytes, available: disk.availableBytes)
        await self.remove(bytesToFree: bytes, ageMin: configuration.imageAgeMin)
    }

    /// Records the current images and their use, and removes unused ones to free `bytesToFree`.
    private func remove(bytesToFree: UInt64, ageMin: Duration) async {
        guard let images = try? await self.context.cri.listImages(),
            let containers = try? await self.context.cri.listContainers()
        else { return }
        let known = images.map { ImageCollection.Image(id: $0.id, sizeBytes: $0.size, isPinned: $0.pinned) }
        // A container names its image by id, tag or digest.
        var names = Set(containers.flatMap { [$0.imageId, $0.image.image, $0.imageRef] })
        for name in Set(self.pods.pods.flatMap { $0.spec.imageVolumes.map(\.image) }) {
            if let image = try? await self.context.cri.imageStatus(name) { names.insert(image.id) }
        }
        let used = Set(
            images.filter { image in ([image.id] + image.repoTags + image.repoDigests).contains(where: names.contains) }
                .map(\.id)
        )
        let now = self.context.clock.steady()
        let victims = self.collection.withLock { collection in
            collection.observe(known, used: used, now: now)
            return collection.victims(
                of: known,
                used: used,
                bytesToFree: bytesToFree,
                ageMin: ageMin,
                ageMax: self.context.configuration.imageAgeMax,
                now: now
            )
        }
        for image in victims {
            do throws(CRIError) {
                try await self.context.cri.removeImage(image.id)
            } catch {
                self.context.logger.warning(
                    "failed to garbage collect image",
                    metadata: ["image": "\(image.id)", LogKey.error: "\(error)"]
                )
            }
        }
    }
}

extension Kubelet.Configuration {
    /// The bytes that image garbage collection is to free on a disk, whose capacity is not 0.
    func imageBytesToFree(capacity: UInt64, available: UInt64) -> UInt64 {
        let capacity = min(capacity, self.imageCapacityMax.map { UInt64($0) } ?? .max)
        let used = capacity - min(available, capacity)
        guard used * 100 / capacity >= UInt64(self.imageHighThresholdPercent) else { return 0 }
        return used - min(capacity / 100 * UInt64(self.imageLowThresholdPercent), used)
    }
}
