internal import KubernetesAPI
internal import LocalVolumes

/// The decisions of a restore: which node this machine becomes, and what happens to local volumes. It does no I/O.
///
/// Local volumes are bound to the name of their node, so the name decides whether their data can be used.
struct RestorePlan: Equatable {
    /// The sentence for a restore that has left volumes as they are.
    static let keptRemark = "The volumes on this machine kept their present data; --volumes takes the backup's instead."

    /// The name of the node that made the backup.
    let formerName: String
    /// The name that this machine's node gets.
    let nodeName: String
    /// The volumes and snapshots to take from the backup.
    let unpacked: [String]
    /// The volumes and snapshots of the backup that this machine already has, and keeps unchanged.
    let kept: [String]

    /// - Parameters:
    ///   - givenName: the value of `--node-name`.
    ///   - ownName: the name under which this machine is a node of the backup's cluster already.
    ///   - saved: the volumes and snapshots in the backup.
    ///   - present: the volumes and snapshots on this machine.
    ///   - replacesVolumes: true for `--volumes`.
    init(
        formerName: String,
        givenName: String?,
        ownName: String?,
        saved: [String],
        present: [String],
        replacesVolumes: Bool
    ) throws(BootstrapError) {
        let name = givenName ?? ownName ?? formerName
        guard !replacesVolumes || !saved.isEmpty else {
            throw BootstrapError(.badOption, "the backup holds no volumes: leave out --volumes. Nothing was changed")
        }
        guard saved.isEmpty || name == formerName || (name == ownName && !replacesVolumes) else {
            throw BootstrapError(
                .badOption,
                "the backup's volumes are bound to the node \(formerName), and the node \(name) could not use them: "
                    + "give --node-name \(formerName). Nothing was changed"
            )
        }
        let usable = name == formerName ? saved : []
        let staying = Set(replacesVolumes ? [] : present)
        self.formerName = formerName
        self.nodeName = name
        self.unpacked = usable.filter { !staying.contains($0) }
        self.kept = usable.filter(staying.contains)
    }

    /// Warnings about volumes whose data and whose PersistentVolume do not fit together after the restore.
    /// - Parameter present: the volumes and snapshots on this machine.
    func warnings(about volumes: [CoreV1.PersistentVolume], present: [String]) -> [String] {
        var unclaimed = Set(present.filter { !VolumeDirectory.isSnapshot($0) })
        var lines: [String] = []
        for volume in volumes {
            guard let source = volume.spec.persistentVolumeSource.csi, let node = volume.localNode else { continue }
            let claim = volume.spec.claimRef.map { " of the claim \($0.namespace)/\($0.name)" } ?? ""
            let subject = "the volume \(volume.metadata.name)\(claim)"
            let isHere = unclaimed.remove(source.volumeHandle) != nil
            if isHere, node != self.nodeName {
                let remedy = "restore with --node-name \(node), or if it has moved here, repeat `martlet volume move`"
                lines.append("\(subject) is bound to the node \(node): to use it, \(remedy)")
            } else if !isHere, node == self.nodeName {
                lines.append("\(subject) has no data on this machine, so its pods will not start")
            }
        }
        return lines + unclaimed.sorted().map { "the backup has no PersistentVolume for \($0); its data stay on disk" }
    }
}
