package import Scheduler
package import Settings
internal import Supervision

/// The settings of kube-scheduler.
package struct SchedulerSection: SettingsSection {
    @Setting(
        "KubeSchedulerConfiguration file, with the scheduler's profiles and extenders.",
        flag: "scheduler-config",
        scope: .controlPlane,
        traits: .file
    )
    package var configFile: String?

    /// Reads the scheduler's configuration. Throws `BootstrapError` if it cannot be used.
    package func read() throws -> SchedulerSettings {
        try self.$configFile.read { try SchedulerSettings(yaml: Array($0.utf8)) { try RequiredFile.read($0) } }
            ?? SchedulerSettings()
    }
}
