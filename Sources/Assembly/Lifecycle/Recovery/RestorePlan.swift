internal import Controllers
internal import KubernetesAPI
internal import Node
package import Reporting
internal import VolumeCopies

/// The decisions of a restore: which node this machine becomes, and so whether it can use the backup's local volumes,
/// which are bound to the name of their node. It does no I/O.
package struct RestorePlan: Equatable {
    /// The sentence for a restore that has left volumes as they are.
    package static let keptNote = ConsoleEvent(
        .text,
        "The volumes on this machine kept their present data; --volumes takes the backup's instead.",
        about: .keptVolumes
    )

    /// Returns what a restore takes back, for the question before it.
    package static func scope(replacesVolumes: Bool) -> String {
        replacesVolumes ? "all objects and volumes" : "all objects"
    }

    /// The name that this machine's node gets.
    let nodeName: String
    /// True for `--volumes`.
    let replacesVolumes: Bool

    /// - Parameters:
    ///   - formerName: the name of the node that made the backup.
    ///   - givenName: the value of `--node-name`.
    ///   - ownName: the name under which this machine is a node of the backup's cluster already.
    ///   - saved: the volumes and snapshots in the backup.
    init(
        formerName: String,
        givenName: String?,
        ownName: String?,
        saved: [String],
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
        self.nodeName = name
        self.replacesVolumes = replacesVolumes
    }

    /// Warnings about volumes whose data and whose PersistentVolume do not fit together after the restore.
    /// - Parameters:
    ///   - copies: those on this machine.
    ///   - deleting: the claims whose deletion had begun at the time of the backup, as `NAMESPACE/NAME`.
    func warnings(about volumes: [CoreV1.PersistentVolume], copies: [VolumeCopy], deleting: Set<String>) -> [String] {
        var unclaimed = Dictionary(grouping: copies, by: \.volume)
        var lines: [String] = []
        for volume in volumes {
            guard let source = volume.spec.persistentVolumeSource.csi, let node = volume.localNode else { continue }
            let claim = volume.claim.map { " of the claim \($0)" } ?? ""
            let subject = "the volume \(volume.metadata.name)\(claim)"
            let own = unclaimed.removeValue(forKey: source.volumeHandle) ?? []
            if volume.claim.map(deleting.contains) == true, volume.spec.persistentVolumeReclaimPolicy == .delete {
                let loss = "was being deleted at the time of the backup, and goes with all its data once no pod uses it"
                lines.append("\(subject) \(loss); `\(volume.retainingCommand)` keeps it")
            }
            if node == self.nodeName, own.isEmpty {
                lines.append("\(subject) has no data on this machine, so its pods will not start")
            } else if node == self.nodeName, let destination = own[.moved]?.destination, !self.replacesVolumes {
                lines.append("\(subject) has moved to \(destination) since the backup, and the claim follows it there")
            } else if node != self.nodeName, own[.live]?.generation == volume.localBinding?.generation {
                // One that has moved here since the backup is of a later generation, and its claim follows it.
                let remedy = "restore with --node-name \(node)"
                lines.append("\(subject) is bound to the node \(node), but has data here: \(remedy)")
            }
        }
        let strays = unclaimed.values.compactMap { $0[.live] ?? $0[.restored] }.map { copy in
            let claim = copy.owner.claim.nonEmpty.map { " of the claim \($0)" } ?? ""
            return "the backup has no PersistentVolume for \(copy.volume)\(claim); its data stay on disk, "
                + "and \(command: .listVolumes) shows them"
        }
        return lines + strays.sorted()
    }
}

extension ConsoleEvent {
    /// True for the part of a node's report on its restore that the host of local nodes passes on. The host has said
    /// the rest itself, or follows its advice.
    package var isOutcomeOfRestore: Bool { self.topic == .restoredData || self.topic == .keptVolumes }
}
