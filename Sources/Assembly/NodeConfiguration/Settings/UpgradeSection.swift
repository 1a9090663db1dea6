internal import Settings

/// A node's part in `martlet upgrade apply --all-nodes`.
package struct UpgradeSection: SettingsSection {
    @Setting("Let a cluster administrator replace this node's program from another machine.", flag: "remote-upgrades")
    package var remote = true
}
