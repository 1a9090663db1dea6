internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The plan by which a waiting PVC gets its volume on the pod's node: VolumeBinding's Reserve and PreBind.
struct ClaimPlan: Sendable {
    /// An update that makes the volume controller or a provisioner act.
    enum Write: Sendable {
        case claim(CoreV1.PersistentVolumeClaim)
        case volume(CoreV1.PersistentVolume)

        /// Takes back what was assumed, unless the API server has told of a newer version.
        func revert(in state: inout VolumeState) {
            switch self {
            case .claim(var claim):
                guard state.claims[ObjectKey(claim.metadata)] == claim else { return }
                claim.metadata.annotations[VolumeAnnotation.selectedNode] = nil
                state.set(claim, ObjectKey(claim.metadata))
            case .volume(var volume):
                guard state.volumes[volume.metadata.name] == volume else { return }
                volume.spec.claimRef = nil
                state.set(volume, named: volume.metadata.name)
            }
        }
    }

    /// The state of a plan whose write is under way or done.
    enum Progress: Hashable {
        case pending, bound
        case failed(String)
    }

    let claim: CoreV1.PersistentVolumeClaim
    /// The volume to bind it to; nil if one is to be provisioned.
    let volume: CoreV1.PersistentVolume?

    var key: ObjectKey { ObjectKey(self.claim.metadata) }

    /// Lets later decisions know of the plan.
    /// - Returns: the update to write; nil if the object says so already.
    func assume(on node: String, in state: inout VolumeState) -> Write? {
        guard var volume else {
            guard self.claim.metadata.annotations[VolumeAnnotation.selectedNode] != node else { return nil }
            var claim = self.claim
            claim.metadata.annotations[VolumeAnnotation.selectedNode] = node
            state.set(claim, self.key)
            return .claim(claim)
        }
        guard volume.spec.claimRef == nil else { return nil }
        volume.spec.claimRef = CoreV1.ObjectReference(to: self.claim.underlying)
        volume.metadata.annotations[VolumeAnnotation.boundByController] = "yes"
        state.set(volume, named: volume.metadata.name)
        return .volume(volume)
    }

    func progress(on node: NodeState, in state: VolumeState) -> Progress {
        guard let claim = state.claims[self.key] else {
            return .failed("persistentvolumeclaim \"\(self.key.name)\" not found")
        }
        guard claim.isFullyBound else {
            guard let name = self.volume?.metadata.name else {
                // A provisioner that gives up on a node takes the annotation away.
                let isSelected = claim.metadata.annotations[VolumeAnnotation.selectedNode] == node.name
                return isSelected ? .pending : .failed("provisioning failed for PVC \"\(self.key.name)\"")
            }
            let isReserved = state.volumes[name]?.spec.claimRef?.isReserved(for: claim) == true
            return isReserved ? .pending : .failed("ClaimRef got reset for pv \"\(name)\"")
        }
        guard let volume = state.volumes[claim.spec.volumeName] else { return .pending }
        guard volume.isReachable(fromNode: node.name, labels: node.labels) else {
            let mismatch = "pv \"\(volume.metadata.name)\" node affinity doesn't match node \"\(node.name)\""
            return .failed("\(mismatch): no matching NodeSelectorTerms")
        }
        return .bound
    }
}
