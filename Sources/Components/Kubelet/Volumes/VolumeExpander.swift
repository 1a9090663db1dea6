internal import Core
internal import KubernetesAPI

/// Expands the volumes of pods after their PersistentVolumes have grown, if a CSI driver or a `local` volume needs a
/// step on the node, such as growing the file system. The claim's status shows the progress (KEP-1790).
struct VolumeExpander: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    let csi: CSIMounter?

    private static let interval = Duration.seconds(60)

    /// Expands volumes periodically until cancelled.
    func run(for pods: PodManager) async {
        while !Task.isCancelled {
            await self.expandAll(of: pods)
            try? await self.context.clock.tick(every: Self.interval)
        }
    }

    /// Expands the mounted volumes for which that is due. A failure causes an event.
    func expandAll(of pods: PodManager) async {
        for pod in pods.pods where !pod.status.isOver {
            let places = pods.volumePlaces(uid: pod.metadata.uid)
            for volume in pod.spec.volumes {
                guard let place = places[volume.name] else { continue }
                do {
                    try await self.expand(volume, of: pod, at: place, isInUse: true)
                } catch {
                    self.cluster.record(.warning("VolumeResizeFailed", "\(error)"), about: pod)
                }
            }
        }
    }

    /// Expands a mounted volume if that is due.
    /// - Parameter isInUse: false while the volume is being mounted for the pod.
    func expand(_ volume: CoreV1.Volume, of pod: CoreV1.Pod, at place: String, isInUse: Bool) async throws {
        guard let name = pod.claimName(of: volume) else { return }
        let directory = PodPaths(self.context.configuration, pod.metadata).root
        let hasDriver = await self.csi?.canExpand(at: place, ofPod: directory) == true
        guard hasDriver || HostMounter.isLocalVolume(at: place),
            let claim = try await self.cluster.claim(name, namespace: pod.metadata.namespace),
            var expansion = NodeExpansion(claim), !(isInUse && expansion.needsUnusedVolume)
        else { return }
        let persistent = try await self.cluster.volume(ofClaim: name, for: pod)
        let isReadOnly = volume.volumeSource.persistentVolumeClaim?.readOnly ?? false
        guard let size = expansion.size(given: persistent) else { return }
        let source = CSIVolume(persistent, isReadOnly: isReadOnly)
        let subject = "for volume \"\(persistent.metadata.name)\""
        guard !(source?.isReadOnly ?? isReadOnly) else {
            let message = "MountVolume.NodeExpandVolume failed \(subject) requested read-only file system"
            return self.record(.warning("FileSystemResizeFailed", message), about: pod, and: claim)
        }
        if expansion.begin() { expansion.claim = try await self.cluster.writeStatus(of: expansion.claim) }
        do {
            if let source {
                try await self.csi?.expand(source, at: place, ofPod: directory, toBytes: size.amount.value)
            } else if let local = persistent.spec.persistentVolumeSource.local {
                try await MountPrograms.growFileSystem(on: local.path, type: local.fsType ?? "", mountedAt: place)
            }
        } catch {
            let failure = NodeExpansion.Failure(error)
            if expansion.fail(toReach: size, with: failure, now: self.context.clock.now()) {
                try await self.cluster.writeStatus(of: expansion.claim)
            }
            if failure.needsUnusedVolume { return }
            let step =
                isInUse ? "NodeExpandVolume.NodeExpandVolume failed" : "MountVolume.Setup failed while expanding volume"
            throw OperationError("\(step) \(subject) : \(failure.message)")
        }
        expansion.finish(at: size)
        // After a write conflict the driver is called again, which does no harm.
        try await self.cluster.writeStatus(of: expansion.claim)
        let message = "MountVolume.NodeExpandVolume succeeded \(subject) \(self.context.node.name)"
        self.record(.normal("FileSystemResizeSuccessful", message), about: pod, and: claim)
    }

    private func record(_ event: PodEvent, about pod: CoreV1.Pod, and claim: CoreV1.PersistentVolumeClaim) {
        self.cluster.record(event, about: pod)
        self.cluster.record(event, about: claim)
    }
}
