internal import Blocking
internal import Core
internal import Lifecycle
internal import Linux
package import Logging
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Signals
internal import Supervision

/// Examines the machine before a start, and the cluster after it (`martlet check`).
package struct ClusterCheck: Sendable {
    private let node: NodeQuestions

    /// Refers to the node that runs in the configuration's directories, or else to the one that it would start.
    package init(_ configuration: ClusterConfiguration, logger: Logger) throws {
        try HostRequirements.check()
        let installed = try? InstalledNode.options(in: configuration.dataDirectory)
        if let installed, Self.isRunning(installed) {
            self.node = NodeQuestions(options: installed, logger: logger)
            return
        }
        var configuration = configuration
        try configuration.assume(configuration.savedRole)
        try configuration.avoidHostNetworks()
        self.node = NodeQuestions(options: try configuration.options(), logger: logger)
    }

    private static func isRunning(_ options: ClusterOptions) -> Bool {
        LocalCluster(options)?.nodes.contains { $0.holder != nil }
            ?? (ProcessLock.holder(path: ClusterLayout(options).pidFile) != nil)
    }

    /// Prints the results. Throws an `ExitStatus` if a check has failed, or after a signal, once its pods are deleted.
    /// - Parameter storage: the drivers whose needs are checked, beside those that run on this node.
    package func run(output: DiagnosticOutput, storage: [StorageEngine]) async throws {
        let options = self.node.options
        let console = Console()
        let isRunning = Self.isRunning(options)
        if output == .text {
            console.line(isRunning ? "Checking the cluster" : "No cluster runs here: checking the machine for a start")
        }
        Signal.ignoreBrokenPipes()
        let signals = await SignalTrap.stream(of: Signal.interrupt, Signal.terminate, Signal.hangUp)
        let checks = try await race {
            let running = isRunning ? await StorageEngine.running(on: self.node) : []
            let engines = StorageEngine.allCases.filter((storage + running).contains)
            return await (isRunning ? self.afterStart() : self.beforeStart())
                + engines.map { $0.check(of: StorageHost()) }
        } against: {
            for await number in signals { throw ExitStatus(128 + number) }
            return []
        }
        let count = checks.flatMap(\.findings).count
        let ending = count == 0 ? "All is well." : "\(count) problem\(count == 1 ? "" : "s")."
        let lines = checks.flatMap(\.lines) + [ending]
        console.line(output == .json ? try DiagnosticOutput.json(checks) : lines.joined(separator: "\n"))
        guard count == 0 else { throw DiagnosticOutput.attention }
    }

    private func beforeStart() async -> [CheckResult] {
        let options = self.node.options
        let causes = NetworkCauses(options: options, host: HostFacts(options, isRunning: false))
        async let targets = ProbeTargets(causes)
        let findings = await Preflight(options: options).findings(isRunning: false) + causes.host.findings
        let blockers = await StartBlockers(options: options, logger: self.node.logger).findings(isRunning: false)
        let machine = CheckResult("machine", "programs, kernel, ports, disks, files", findings: findings + blockers)
        return await [machine, targets.nameServers]
    }

    private func afterStart() async -> [CheckResult] {
        if let cluster = LocalCluster(self.node.options) { return await self.checks(on: cluster) }
        let status = await StatusCollector(self.node.options, logger: self.node.logger).status()
        let causes = NetworkCauses(self.node.options, host: status.host)
        let targets = Task { await ProbeTargets(causes) }
        var checks = [CheckResult("status", "machine, components, nodes, certificates", findings: status.attention)]
        let losses = await self.largePackets(toPeersOf: status, causes: causes)
        if !losses.isEmpty { checks.append(CheckResult("MTU between nodes", findings: losses.map(\.finding))) }
        if status.apiFailure == nil, status.isReady {
            checks += await CanaryPods(node: self.node, causes: causes, leavingOut: losses.map(\.node)).run {
                await targets.value
            }
        } else {
            checks.append(CheckResult("pods", skipped: "they need the API and a node that is ready"))
        }
        return await checks + [targets.value.nameServers]
    }

    private typealias Loss = (node: String, finding: Finding)

    /// Returns the other nodes to which this machine's large packets are lost. They are tried without pods, because
    /// such a node does not get the API server's larger responses either, and so starts none.
    private func largePackets(toPeersOf status: NodeStatus, causes: NetworkCauses) async -> [Loss] {
        guard let mtu = status.host.uplinkMTU else { return [] }
        var peers = status.nodes.filter { $0.name != status.name }.map { (name: $0.name, address: $0.address) }
        if self.node.options.isWorker, let host = self.node.options.endpoint?.host {
            peers = [("the control plane", host)]
        }
        return await peers.shuffled().prefix(CanaryPods.nodesMax).mapAtOnce { name, text -> Loss? in
            guard let address = IPAddress(text) else { return nil }
            let result = await NetworkChecks.largePackets(mtu, from: nil, to: (name, address), causes: causes)
            return result.finding.map { (name, $0) }
        }.compactMap(\.self)
    }

    /// Checks from the first control plane that runs, which reaches all nodes, and adds the status of all machines.
    private func checks(on cluster: LocalCluster) async -> [CheckResult] {
        let status = await StatusCollector(self.node.options, logger: self.node.logger).status()
        let own = [CheckResult("status", "\(cluster.nodes.count) nodes", findings: status.attention)]
        guard let node = cluster.nodes.first(where: { $0.isControlPlane && $0.name == status.name }) else { return own }
        do {
            let checks: [CheckResult] = try await node.report(of: "check", within: .seconds(180))
            return own + checks.dropFirst()
        } catch {
            return own + [CheckResult("pods", finding: node.silence(error))]
        }
    }
}
