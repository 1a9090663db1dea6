extension CoreV1.Pod {
    /// The claim whose volume is one of the pod's: the one that it names, or the one that is made for it.
    package func claimName(of volume: CoreV1.Volume) -> String? {
        if let claim = volume.volumeSource.persistentVolumeClaim { return claim.claimName }
        return volume.volumeSource.ephemeral == nil ? nil : "\(self.metadata.name)-\(volume.name)"
    }
}
