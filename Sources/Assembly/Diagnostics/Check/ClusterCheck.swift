internal import Blocking
internal import Core
internal import Lifecycle
internal import Linux
package import Logging
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Signals
internal import Supervision

/// Examines the machine before a start, and the cluster after it (`martlet check`).
package struct ClusterCheck: Sendable {
    private let subject: any DiagnosticSubject
    private let node: NodeQuestions

    /// Refers to nodes that run, or to those that a start would make.
    package init(_ subject: any DiagnosticSubject, logger: Logger) {
        self.subject = subject
        self.node = NodeQuestions(options: subject.options, logger: logger)
    }

    /// Prints the results. Throws an `ExitStatus` if a check has failed, or after a signal, once its pods are deleted.
    /// - Parameter storage: the drivers whose needs are checked, beside those that run on this node.
    package func run(output: DiagnosticOutput, storage: [StorageEngine]) async throws {
        let console = Console()
        let isRunning = self.subject.isRunning
        if output == .text {
            console.line(isRunning ? "Checking the cluster" : "No cluster runs here: checking the machine for a start")
        }
        Signal.ignoreBrokenPipes()
        let signals = await SignalTrap.stream(of: Signal.interrupt, Signal.terminate, Signal.hangUp)
        let checks = try await race {
            let running = isRunning ? await StorageEngine.running(on: self.node) : []
            let engines = StorageEngine.allCases.filter((storage + running).contains)
            return await (isRunning ? self.subject.checks(logger: self.node.logger) : self.beforeStart())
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
        let preflight = await self.subject.preflight.findings(isRunning: false)
        let findings = await preflight + self.subject.startBlockers(logger: self.node.logger) + causes.host.findings
        let machine = CheckResult("machine", "programs, kernel, ports, disks, files", findings: findings)
        return await [machine, targets.nameServers]
    }

    /// Tries the cluster from the node on this machine.
    func checksOfNode() async -> [CheckResult] {
        let status = await self.subject.status(logger: self.node.logger)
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
}
