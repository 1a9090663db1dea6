internal import Blocking
internal import Core
package import Diagnostics
internal import FoundationEssentials
package import Lifecycle
internal import Linux
package import Logging
internal import Machines
internal import Node
internal import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision

extension LocalCluster: DiagnosticSubject {
    package var isRunning: Bool { self.nodes.contains { $0.state() != .off } }

    package var preflight: Preflight {
        var preflight = Preflight(options: self.options)
        preflight.usesMachinesNetwork = false
        return preflight
    }

    /// Returns the status of the first node that has an API, with the findings of all of them.
    package func collectStatus(logger: Logger) async -> NodeStatus {
        let reports = await self.nodes.mapAtOnce { node -> (status: NodeStatus?, findings: [Finding]) in
            // A new command would run on a paused machine, and report each stopped process by itself.
            guard node.state() != .paused else { return (nil, [node.finding("is paused")]) }
            do {
                let status: NodeStatus = try await node.report(of: "status", within: probeTimeLimit * 5)
                return (status, status.attention.map { $0.on(node.name) })
            } catch {
                return (nil, [node.silence(error)])
            }
        }
        let all = reports.compactMap(\.status)
        let host = await HostFacts.settled(self.options, isRunning: !all.isEmpty)
        let layout = ClusterLayout(self.options)
        let record = PublicationRecord.read(layout)
        var status = NodeStatus(merging: all, on: host, of: self.firstNodesOptions)
        status.publishedPorts = record?.entries
        if all.isEmpty {
            let backups = await self.nodes.mapAtOnce { await $0.options.lastBackup() }
            status.lastBackup = backups.compactMap(\.self).max { $0.time < $1.time }
        }
        let start = [RemedyStep.martlet(.up(), in: self.options.dataDirectory)]
        let cause = "the host's process has ended, which also keeps the host's firewall rules"
        let ports = record?.findings ?? [Finding(.portUnpublished, "no port is published", cause: cause, steps: start)]
        let findings = host.networkFindings + ports + layout.damagedFiles + reports.flatMap(\.findings)
        status.attention = self.isRunning ? findings : [Finding(.stopped, "the cluster is not running", steps: start)]
        return status
    }

    /// The saved options of the first node, or else the host's. Blocks.
    private var firstNodesOptions: ClusterOptions {
        self.nodes.first.flatMap { try? InstalledNode.options(in: $0.options.dataDirectory) } ?? self.options
    }

    /// The host has no store of its own, although it may have the record of one that it has handed to its first node.
    package func startBlockers(logger: Logger) async -> [Finding] {
        let blockers = StartBlockers(options: self.options, logger: logger)
        let ofNodes = self.nodes.compactMap { node in
            blockers.blocker { try ClusterLayout(node.options).settings.check() }?.on(node.name)
        }
        return blockers.findingsWithoutStore + ofNodes
    }

    /// Checks from the first control plane that runs, which reaches all nodes, and adds the status of all machines.
    package func checks(logger: Logger) async -> [CheckResult] {
        let status = await self.status(logger: logger)
        let own = [CheckResult("status", "\(self.nodes.count) nodes", findings: status.attention)]
        let node = self.nodes.first { $0.name == status.name }
        guard let node, node.isControlPlane, node.state() == .running else { return own }
        do {
            let checks: [CheckResult] = try await node.report(of: "check", within: .seconds(180))
            return own + checks.dropFirst()
        } catch {
            return own + [CheckResult("pods", finding: node.silence(error))]
        }
    }

    package func supportFiles() async -> [SupportBundle.Entry] {
        var entries = await SupportBundle.files(of: self.options)
        for node in self.nodes {
            let files = await SupportBundle.files(of: node.options) { try ["nsenter"] + node.entering($0) }
            entries += files.map { ("nodes/\(node.name)/\($0.name)", $0.text) }
        }
        return entries
    }
}

extension LocalNode {
    /// Runs `martlet status` or `martlet check` on the machine, and returns its report.
    fileprivate func report<Report: Decodable>(of command: String, within limit: Duration) async throws -> Report {
        let program = Program.ownFile
        let arguments = try self.entering([program, command, "-o", "json", "--data-dir", self.options.dataDirectory])
        let outcome = try await withTimeLimit(limit) {
            try await Program.required("nsenter").outcome(arguments, outputBytesMax: EventStream.bytesMax)
        }
        guard [0, DiagnosticOutput.attention.code].contains(outcome.status) else {
            throw BootstrapError(.process, outcome.failureText)
        }
        return try JSONDecoder().decode(Report.self, from: Data(outcome.output))
    }

    /// The finding for a machine that gave no report.
    fileprivate func silence(_ error: any Error) -> Finding {
        switch self.state() {
        case .off: self.finding("is off")
        // A start would fail with the same error, which has its own remedy.
        case .unknown: Finding(.machineOff, "\(self.name) cannot be asked", cause: "\(error)")
        case .running, .paused, .disconnected: self.finding("gave no report: \(error)")
        }
    }

    fileprivate func finding(_ state: String) -> Finding {
        Finding(.machineOff, "\(self.name) \(state)", steps: [.run(.startNode(self.name))])
    }
}
