package import APIServer
internal import Logging
package import Settings

/// The settings of the history of objects and of their usage. kube-apiserver has none like them.
package struct HistorySection: SettingsSection {
    package static let scope: SettingScope? = .allControlPlanes
    package static let passedBy: String? = NodeSettings.Component.apiServer.rawValue

    @Setting(
        "Time for which earlier versions of objects are kept, for mctl history and undo; 0s keeps none.",
        flag: "history-retention"
    )
    var retention = HistoryRetention().duration
    @Setting(
        """
        Size of the earlier versions beyond which those of the noisiest objects go sooner; by default the smallest \
        of 128 MiB, a fourth of the store's quota, and a sixteenth of the machine's memory.
        """,
        flag: "history-max-bytes",
        rule: SettingRule { (1 << 20...1 << 40).contains($0) ? nil : "is not between 1 MiB and 1 TiB" }
    )
    package var maxBytes: Int64?
    @Setting("Record the CPU and memory use of the last hour, for the dashboard.", flag: "history-usage-charts")
    var usageCharts = true

    package init() {}

    /// Adds a problem if the history could fill the store.
    /// - Parameter quota: the store's quota, if it is known.
    func validate(_ problems: inout SettingProblems, quota: Setting<Int>?) {
        guard let bytes = self.maxBytes, let quota, bytes > quota.wrappedValue / 2 else { return }
        problems.add(self.$maxBytes, "is above \(quota.wrappedValue / 2), which is half of \(quota)")
    }

    /// Sets the limits of the history.
    /// - Parameter quotaBytes: the store's quota, if it is known.
    package func apply(to configuration: inout APIServer.Configuration, quotaBytes: Int64?) {
        configuration.history = HistoryRetention(duration: self.retention)
        configuration.history.bytesMax = self.maxBytes ?? min(configuration.history.bytesMax, (quotaBytes ?? .max) / 4)
        if let quotaBytes { configuration.history.quotaBytes = quotaBytes }
        configuration.recordsUsageCharts = self.usageCharts
    }
}
