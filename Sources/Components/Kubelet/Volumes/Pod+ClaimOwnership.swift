internal import KubernetesAPI

extension CoreV1.Pod {
    /// Throws if the PVC has the name of one of the pod's generic ephemeral volumes but is not owned by the pod,
    /// because it then holds somebody else's data.
    func checkOwnership(of claim: CoreV1.PersistentVolumeClaim) throws(OperationError) {
        let isMadeForPod = self.spec.volumes.contains {
            $0.volumeSource.ephemeral != nil && self.claimName(of: $0) == claim.metadata.name
        }
        guard isMadeForPod, claim.metadata.controllerReference?.uid != self.metadata.uid else { return }
        let theirs = claim.metadata
        let ours = self.metadata
        throw OperationError(
            "PVC \(theirs.namespace)/\(theirs.name) was not created for pod \(ours.namespace)/\(ours.name) "
                + "(pod is not owner)"
        )
    }
}
