extension CoreV1.Pod {
    /// Returns the PVC name for one of the pod's volumes: the named PVC, or the one created for an ephemeral volume.
    package func claimName(of volume: CoreV1.Volume) -> String? {
        if let claim = volume.volumeSource.persistentVolumeClaim { return claim.claimName }
        return volume.volumeSource.ephemeral == nil ? nil : "\(self.metadata.name)-\(volume.name)"
    }
}
