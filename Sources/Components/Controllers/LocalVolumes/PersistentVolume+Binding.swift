internal import ControllerRuntime
internal import Core
package import KubernetesAPI
package import VolumeCopies

extension CoreV1.PersistentVolume {
    /// The annotation with the time at which the volume has last come to another node, in seconds since the epoch.
    static let movedKey = "local.martlet.io/moved-at"

    /// Makes the PersistentVolume of a local volume, as yet without a claim, a class or a size.
    package init(local id: String, binding: VolumeBinding, policy: CoreV1.PersistentVolumeReclaimPolicy) {
        self.init {
            $0.metadata.name = id
            $0.metadata.annotations = [VolumeAnnotation.provisionedBy: LocalCSIDriver.name]
            $0.metadata.finalizers = policy == .delete ? [LocalVolumeReclaimer.finalizer] : []
            $0.spec.persistentVolumeReclaimPolicy = policy
            $0.spec.persistentVolumeSource.csi = CoreV1.CSIPersistentVolumeSource {
                $0.driver = LocalCSIDriver.name
                $0.volumeHandle = id
            }
            $0.spec.nodeAffinity = LocalHandle.affinity(to: binding.node)
        }
        self.annotate(binding)
    }

    /// The state of a local volume; nil for a volume of another driver.
    package var localBinding: VolumeBinding? {
        guard let handle = LocalHandle(self) else { return nil }
        let annotations = self.metadata.annotations
        var binding = VolumeBinding(node: handle.node, generation: VolumeBinding.generation(in: annotations))
        binding.wish = annotations[VolumeBinding.wishKey].flatMap(VolumeBinding.Wish.init(text:))
        binding.owner = annotations[VolumeBinding.ownerKey].map(VolumeOwner.init(text:))
        binding.isReclaimed = self.spec.persistentVolumeReclaimPolicy == .delete && self.isReleased
        return binding
    }

    /// The PVC of its `claimRef`, as `NAMESPACE/NAME`.
    package var claim: String? { self.spec.claimRef.map { "\(ObjectKey($0))" } }

    /// True once the volume has lost its claim, or is being deleted without having had one.
    var isReleased: Bool { self.status.phase == .released || (self.metadata.isDeleting && self.spec.claimRef == nil) }

    /// The time at which the volume has last come to another node, in seconds since the epoch; nil if it never has.
    package var movedAt: Int64? { self.metadata.annotations[Self.movedKey].flatMap { Int64($0) } }

    /// Returns the local volume with another state.
    /// - Parameter now: seconds since the epoch.
    package func bound(as binding: VolumeBinding, now: Int64) -> CoreV1.PersistentVolume {
        var volume = self
        volume.annotate(binding)
        guard binding.node != self.localNode else { return volume }
        volume.spec.nodeAffinity = LocalHandle.affinity(to: binding.node)
        volume.metadata.annotations[Self.movedKey] = "\(now)"
        return volume
    }

    /// Returns those of some pods that wait for this local volume on another node than its own.
    package func strandedPods(among pods: [CoreV1.Pod]) -> [CoreV1.Pod] {
        guard let claim = self.spec.claimRef else { return [] }
        return pods.filter { pod in
            pod.metadata.namespace == claim.namespace && !["", self.localNode].contains(pod.spec.nodeName)
                && !pod.status.hasTerminalPhase && !pod.metadata.isDeleting
                && pod.spec.volumes.contains { pod.claimName(of: $0) == claim.name }
        }
    }

    private mutating func annotate(_ binding: VolumeBinding) {
        let isFirst = binding.generation <= VolumeCopy.firstGeneration
        self.metadata.annotations[VolumeBinding.generationKey] = isFirst ? nil : "\(binding.generation)"
        self.metadata.annotations[VolumeBinding.wishKey] = binding.wish?.text
        self.metadata.annotations[VolumeBinding.ownerKey] = binding.owner?.text
    }
}
