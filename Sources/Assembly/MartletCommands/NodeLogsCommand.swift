internal import ArgumentParser
internal import Lifecycle
internal import LocalClusters
internal import Logging
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// `martlet logs`: shows the node's log, or changes its level.
struct NodeLogsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logs",
        abstract: "Show this node's log, or change its level while the node runs.",
        discussion: """
            The log is in the journal while systemd runs the node, and else in /var/log/martlet/martlet.log, or in \
            the node's own --state-dir. This command reads both, also while the node is stopped.

            Examples:

              martlet logs -f                         Follow the log.
              martlet logs --since 1h kubelet         Show the kubelet's last hour.
              martlet logs --set-level debug kubelet  Let the kubelet say more.
              martlet logs --set-level notice         Go back to the default level.
            """
    )

    @Argument(help: "Only this component: \(LogQuery.components.joined(separator: ", ")).")
    var component: String?

    @Flag(name: .shortAndLong, help: "Go on printing new lines until interrupted.")
    var follow = false

    @Option(name: [.customShort("n"), .long], help: "Number of lines to show; by default 200, or all with --since.")
    var lines: Int?

    @Option(
        help: ArgumentHelp("Only lines since then: a duration such as 10m, or an RFC 3339 time.", valueName: "time")
    )
    var since: String?

    @Option(
        help: ArgumentHelp(
            "Set the level until the node's next start: trace, debug, info, notice, warning, error or critical.",
            valueName: "level"
        )
    )
    var setLevel: String?

    @OptionGroup var cluster: ClusterLocation

    func run() async throws {
        let lines = self.lines ?? (self.since == nil ? 200 : LogQuery.linesMax)
        let query = try LogQuery(lines: lines, component: self.component, since: self.since)
        try HostRequirements.check()
        let options = try InstalledNode.locate(in: self.cluster.dataDir) ?? self.cluster.options()
        try options.target.checkHasLog(for: query)
        let log = NodeLog(options)
        let console = Console()
        guard let name = self.setLevel else { return try await log.show(query, follows: self.follow, on: console) }
        guard let level = Logger.Level(rawValue: name) else {
            let names = Logger.Level.allCases.map(\.rawValue).joined(separator: ", ")
            throw ValidationError("--set-level \(name) is not one of \(names)")
        }
        guard !self.follow, self.lines == nil, self.since == nil else {
            throw ValidationError("--set-level shows no lines: use --follow, --lines and --since in a second command")
        }
        try log.setLevel(level, for: query)
        console.line("The level of \(self.component ?? "all components") is \(name) until the node's next start.")
    }
}
