internal import ArgumentParser
internal import Diagnostics
internal import LocalClusters
internal import NodeConfiguration

/// `martlet support-bundle`: an archive for a bug report.
struct SupportBundleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "support-bundle",
        abstract: "Save the status, settings, log, rules, events and crash reports in one archive.",
        discussion: """
            It has no keys, tokens, passwords, Secrets, ConfigMaps, or specs and logs of pods. It also works while the \
            API is down. Run it on each node that is involved.
            """
    )

    @Argument(help: "The tar file to write, or a directory to write one into; by default the current one.")
    var path: String?
    @OptionGroup var cluster: ClusterLocation
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        let options = try InstalledNode.options(in: self.cluster.dataDir)
        try await SupportBundle(options.target, logger: self.logging.logger()).write(to: self.path)
    }
}
