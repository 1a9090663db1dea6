internal import Controllers
internal import KubernetesClient

extension SnapshotInventory {
    /// The findings for `martlet status`.
    var findings: [Finding] {
        let missing = self.missing.map { snapshot, node in
            Finding(
                .volumeMissing,
                "\(node) has no data for the VolumeSnapshot \(snapshot), although that looks ready",
                cause: "it was deleted after the backup that was restored, or its disk is not mounted",
                remedy: "bring back the disk, or else delete the VolumeSnapshot, since no claim can be made from it"
            )
        }
        let strays = self.strays.map { stray in
            let adoption = "a VolumeSnapshotContent with the snapshotHandle \(stray.snapshotHandle) brings it back"
            return Finding(
                .volumeStray,
                "\(stray.node) has a snapshot that no VolumeSnapshotContent names",
                cause: "it was made after the backup that was restored, or it was retained",
                remedy: "\(adoption); if you do not need it, remove volumes/.snapshots/\(stray.id) on that node"
            )
        }
        return missing + strays
    }
}
