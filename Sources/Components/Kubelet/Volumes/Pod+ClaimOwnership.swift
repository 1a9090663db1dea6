internal import KubernetesAPI

extension CoreV1.Pod {
    /// Refuses a claim that only bears the name of one that is made for the pod: it has somebody else's data.
    func checkOwnership(of claim: CoreV1.PersistentVolumeClaim) throws(OperationError) {
        let isMadeForPod = self.spec.volumes.contains {
            $0.volumeSource.ephemeral != nil && self.claimName(of: $0) == claim.metadata.name
        }
        guard isMadeForPod, claim.metadata.controllerReference?.uid != self.metadata.uid else { return }
        let (theirs, ours) = (claim.metadata, self.metadata)
        throw OperationError(
            "PVC \(theirs.namespace)/\(theirs.name) was not created for pod \(ours.namespace)/\(ours.name) "
                + "(pod is not owner)"
        )
    }
}
