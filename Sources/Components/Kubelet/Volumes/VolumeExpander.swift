internal import Core
internal import KubernetesAPI
internal import Logging

/// Expands the volumes of pods after their PersistentVolumes have grown, if the CSI driver needs a step on the
/// node, such as growing the file system.
struct VolumeExpander: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    let csi: CSIMounter?

    private static let interval = Duration.seconds(60)
    /// The conditions of a claim during volume expansion.
    private static let conditions: [CoreV1.PersistentVolumeClaimConditionType] = [
        .controllerResizeError, .fileSystemResizePending, .nodeResizeError, .resizing,
    ]

    /// Expands volumes periodically until cancelled.
    func run(for pods: PodManager) async {
        while !Task.isCancelled {
            await self.expandAll(of: pods)
            try? await self.context.clock.tick(every: Self.interval)
        }
    }

    func expandAll(of pods: PodManager) async {
        for pod in pods.pods where !pod.status.isOver {
            let places = pods.volumePlaces(uid: pod.metadata.uid)
            for volume in pod.spec.volumes {
                if let place = places[volume.name] { await self.expand(volume, of: pod, at: place) }
            }
        }
    }

    /// Expands a mounted volume if that is due. A failure causes an event.
    func expand(_ volume: CoreV1.Volume, of pod: CoreV1.Pod, at place: String) async {
        guard let csi = self.csi, let name = pod.claimName(of: volume) else { return }
        let directory = PodPaths(self.context.configuration, pod.metadata).root
        guard await csi.canExpand(at: place, ofPod: directory) else { return }
        do {
            try await self.expand(claim: name, of: pod, at: place, directory, csi)
        } catch {
            self.cluster.record(.warning("VolumeResizeFailed", "\(error)"), about: pod)
        }
    }

    private func expand(
        claim name: String,
        of pod: CoreV1.Pod,
        at place: String,
        _ directory: String,
        _ csi: CSIMounter
    ) async throws {
        guard var claim = try await self.cluster.claim(name, namespace: pod.metadata.namespace),
            let has = claim.status.capacity["storage"], let wanted = claim.spec.resources.requests["storage"],
            has.amount < wanted.amount
        else { return }
        // The PersistentVolume's capacity shows how far the controller's expansion has got.
        let persistent = try await self.cluster.volume(ofClaim: name, for: pod)
        guard let size = persistent.spec.capacity["storage"], has.amount < size.amount,
            let volume = CSIVolume(persistent, isReadOnly: false)
        else { return }
        let subject = "for volume \"\(persistent.metadata.name)\""
        do {
            try await csi.expand(volume, at: place, ofPod: directory, toBytes: size.amount.value)
        } catch {
            throw OperationError("NodeExpandVolume.NodeExpandVolume failed \(subject) : \(error)")
        }
        claim.status.capacity["storage"] = size
        claim.status.conditions.removeAll { Self.conditions.contains($0.type) }
        claim.status.allocatedResourceStatuses["storage"] = nil
        // After a write conflict the driver is called again, which does no harm.
        try await self.cluster.writeStatus(of: claim)
        let message = "MountVolume.NodeExpandVolume succeeded \(subject) \(self.context.node.name)"
        self.cluster.record(.normal("FileSystemResizeSuccessful", message), about: pod)
    }
}
