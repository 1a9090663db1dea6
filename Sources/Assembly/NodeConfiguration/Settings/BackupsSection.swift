package import Settings

/// The settings of scheduled backups.
package struct BackupsSection: SettingsSection {
    @Setting(
        "Directory for scheduled backups of this node; by default none are made.",
        flag: "backup-dir",
        traits: .path,
        // It has been made absolute by now.
        rule: SettingRule { $0.contains("://") ? "is a URL: use a directory, and backups.command to upload" : nil }
    )
    package var directory: String?
    @Setting("Time between scheduled backups.", flag: "backup-interval")
    var interval = Duration.seconds(86_400)
    @Setting("Number of scheduled backups to keep.", flag: "backup-retention") var retention = 7
    @Setting("Include this node's local volumes, without which a worker makes no backups.", flag: "backup-volumes")
    var volumes = false
    @Setting(
        "Encrypt scheduled backups to the age recipients in this file, or with its passphrase.",
        flag: "backup-key-file",
        traits: .path
    )
    var keyFile: String?
    @Setting(
        "Shell command that is given each scheduled backup as $1, such as: rclone copy \"$1\" remote:",
        flag: "backup-command"
    )
    var command: String?

    package func validate(_ problems: inout SettingProblems) {
        guard self.directory == nil else {
            if self.interval < .seconds(1) { problems.add(self.$interval, "must be at least 1s") }
            if self.retention < 1 { problems.add(self.$retention, "must be at least 1") }
            return
        }
        for setting: any AnySetting in [self.$volumes, self.$keyFile] where setting.isChanged {
            problems.add(setting, "is for scheduled backups, which need \(self.$directory)")
        }
        // The command may hold a credential.
        if self.command != nil {
            problems.add(self.$command, "is for scheduled backups, which need \(self.$directory)", item: "…")
        }
    }
}
