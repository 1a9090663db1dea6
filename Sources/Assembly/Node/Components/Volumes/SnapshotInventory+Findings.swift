internal import Controllers
internal import KubernetesClient
internal import Reporting

extension SnapshotInventory {
    /// Returns the findings about snapshots. A failure to ask is one of them, so that it hides none about volumes.
    static func findings(beside volumes: VolumeInventory, client: KubernetesClient) async -> [Finding] {
        do {
            return try await SnapshotInventory(beside: volumes, client: client).missing.map { snapshot, content, node in
                let deletion = "delete the VolumeSnapshot, and the VolumeSnapshotContent \(content) if that is retained"
                return Finding(
                    .volumeMissing,
                    "\(node) has no data for the VolumeSnapshot \(snapshot), although that looks ready",
                    cause: "it was deleted after the backup that was restored, or its disk is not mounted",
                    remedy: "bring back the disk, or else \(deletion)"
                )
            }
        } catch {
            let step = RemedyStep.wait("ask again; if this lasts, see `kubectl get volumesnapshotcontents`")
            return [Finding(.apiUnavailable, "snapshots could not be checked", cause: "\(error)", steps: [step])]
        }
    }
}
