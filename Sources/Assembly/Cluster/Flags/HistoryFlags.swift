package import APIServer
internal import ArgumentParser
internal import Core

/// The API server's flags for the history of objects and of their usage. kube-apiserver has none like them.
package struct HistoryFlags: ParsableArguments {
    @Option(help: "Time for which earlier versions of objects are kept, for mctl history and undo; 0s keeps none.")
    var historyRetention = DurationText.encode(nanoseconds: HistoryRetention().duration.nanoseconds)
    @Option(
        help: """
            Size of the earlier versions beyond which the oldest go sooner; by default 128 MiB, or a fourth of a \
            smaller quota of the store.
            """
    )
    var historyMaxBytes: Int64?
    @Option(help: "Record the CPU and memory use of the last hour, for the dashboard: true or false.")
    var historyUsageCharts = true

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Sets the limits of the history. Throws `BootstrapError` for a value that is not allowed.
    /// - Parameter quotaBytes: the store's quota, if it is known.
    package func apply(to configuration: inout APIServer.Configuration, quotaBytes: Int64? = nil) throws {
        configuration.history = HistoryRetention(quotaBytes: quotaBytes)
        configuration.history.duration = try RequestFlags.duration(self.historyRetention, flag: "--history-retention")
        configuration.recordsUsageCharts = self.historyUsageCharts
        guard let bytes = self.historyMaxBytes else { return }
        let allowed = (1 << 20)...(quotaBytes.map { $0 / 2 } ?? 1 << 40)
        guard allowed.contains(bytes) else {
            let limit = quotaBytes == nil ? "1 TiB" : "\(allowed.upperBound), which is half of store.quotaBytes"
            throw BootstrapError(.badOption, "--history-max-bytes \(bytes) is not between 1 MiB and \(limit)")
        }
        configuration.history.bytesMax = bytes
    }
}

extension HistoryRetention {
    /// The default limits, under which the history cannot fill a store.
    init(quotaBytes: Int64?) {
        self.init()
        self.bytesMax = min(self.bytesMax, (quotaBytes ?? .max) / 4)
    }
}
