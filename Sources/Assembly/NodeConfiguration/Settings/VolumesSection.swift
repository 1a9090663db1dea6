internal import Settings

/// Dynamic provisioning: a CSI driver in each node's process backs PVCs with directories on that node.
package struct VolumesSection: SettingsSection {
    static let scope: SettingScope? = .cluster

    @Setting("Provision claims as directories on their nodes, by a default StorageClass.", flag: "local-volumes")
    package var local = true
    @Setting("Install the VolumeSnapshot CRDs and a class for local volumes.", flag: "volume-snapshots")
    package var snapshots = false
    @Setting(
        "Keep the data of a deleted local volume for history.retention, for mctl undo.",
        flag: "keep-deleted-volumes"
    )
    package var keepDeleted = true
}
