internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
package import Logging
internal import NIOCore
package import Node
package import NodeConfiguration
internal import Reporting
internal import Runtime
internal import Supervision
internal import Transport

/// The upgrade of all machines from one control plane (`martlet upgrade apply --all-nodes`).
///
/// Every node first runs the new program on trial, from its data directory. Only when all have passed do they replace
/// their own. Until then, going back is a restart, and a node that loses its power comes up as it was.
package struct ClusterUpgrade {
    /// The choices of the command line.
    package struct Request {
        /// The paths of the programs, one for each architecture. The first must run on this machine.
        package var programs: [String]
        /// The names of the nodes to leave as they are.
        package var skipped: [String]
        /// The time that a node has to become ready.
        package var timeout = Duration.seconds(60)
        /// The time for which it must then stay healthy.
        package var observation = Duration.seconds(10)

        package init(programs: [String], skipped: [String]) {
            self.programs = programs.isEmpty ? [Program.ownPath] : programs
            self.skipped = skipped
        }
    }

    private typealias Target = ClusterUpgradePlan.Target

    private static let pollInterval = Duration.milliseconds(200)
    private static let answerTimeout = Duration.seconds(10)
    /// For its first answer a node hashes its program, which takes long on a slow machine.
    private static let firstAnswerTimeout = Duration.seconds(90)
    /// A container that has restarted within this time may do so again, whatever program its node runs.
    private static let stableSeconds: Int64 = 600

    private let request: Request
    private let client: KubernetesClient
    private let nodes: MaintenanceClient
    private let console = Console()
    private let clock = SystemWallClock()

    /// The time that a node waits for the confirmation of a program that is ready.
    private var confirmationTimeout: Duration { self.request.timeout + self.request.observation }

    /// Prints the plan, and carries it out as an operation on this node; without one, it only plans.
    /// - Throws: `BootstrapError` if the plan is refused or a node fails. Its text says what the nodes run then.
    package static func run(
        _ request: Request,
        from options: ClusterOptions,
        as operation: NodeOperation?,
        logger: Logger
    ) async throws {
        guard !options.isWorker else { throw BootstrapError(.badOption, "run this on a control plane") }
        try await MaintenanceClient.with(kubeconfig: options.kubeconfig, logger: logger) { client, nodes in
            let upgrade = ClusterUpgrade(request: request, client: client, nodes: nodes)
            let targets = try await upgrade.plan(from: options, logger: logger)
            guard !targets.isEmpty else { return upgrade.console.line("No node changes.") }
            guard let operation else {
                return upgrade.console.line(
                    "The upgrade is possible: \(command: .upgrade(allNodes: true)) carries it out."
                )
            }
            try await withCleanup({ await upgrade.tidy(targets) }) {
                try await upgrade.apply(to: targets, as: operation)
            }
        }
    }

    private func plan(from options: ClusterOptions, logger: Logger) async throws -> [Target] {
        let programs = try self.request.programs.map(ProgramFile.init)
        let version = try await NodeUpgrade.version(of: programs[0].path)
        let all = try await self.client.list(CoreV1.Node.self).items
        if let name = self.request.skipped.first(where: { name in !all.contains { $0.metadata.name == name } }) {
            throw BootstrapError(.badOption, "--skip \(name) names no node")
        }
        var known: [ClusterUpgradePlan.Node] = []
        for node in all { known.append(await self.describe(node, own: options.nodeName)) }
        let plan = ClusterUpgradePlan(known, programs: programs, version: version, own: options.nodeName)
        self.console.line("The new program is \(version.text).")
        for program in programs { self.console.line("  SHA-256 \(program.digest) \(program.architecture ?? "")") }
        for line in TextColumns(rows: plan.rows, gap: 3).lines { self.console.line(line) }
        var blockers = plan.blockers
        if plan.restartsControlPlane { blockers += try await NodeUpgrade.quorumBlockers(options, logger: logger) }
        // This holds even if no node is a target, since those with a package go back by other means.
        if let newest = known.compactMap(\.minor).max(),
            let downgrade = Downgrade(from: newest, to: version.minor, gates: options.featureGates)
        {
            blockers += try await downgrade.blockers(asking: self.client)
        }
        try BootstrapError.refuseUpgrade(for: blockers)
        return plan.targets
    }

    private func describe(_ node: CoreV1.Node, own: String) async -> ClusterUpgradePlan.Node {
        var known = ClusterUpgradePlan.Node(
            name: node.metadata.name,
            // The node of a cluster of one machine has no marks.
            isControlPlane: node.isControlPlane || node.metadata.name == own,
            architecture: node.status.nodeInfo.architecture,
            minor: VersionSkew.minor(in: node.status.nodeInfo.kubeletVersion)
        )
        guard !self.request.skipped.contains(known.name) else { return known }
        do { known.state = .success(try await self.ask(known.name, within: Self.firstAnswerTimeout)) } catch {
            known.state = .failure(error)
        }
        return known
    }

    private func apply(to targets: [Target], as operation: NodeOperation) async throws {
        let changing = targets.filter { !$0.runsProgram }
        for target in changing {
            try await operation.begin("copy to \(target.name)", leaving: .settled)
            try await self.console.step("copy to \(target.name)") { try await self.send(to: target) }
        }
        for (index, target) in changing.enumerated() {
            try await operation.begin("trial on \(target.name)")
            do {
                let title = "\(target.name) (\(index + 1) of \(changing.count))"
                try await self.console.step(title) { try await self.try(target) }
            } catch {
                let untouched = changing[(index + 1)...].map(\.name)
                throw await self.rollBack(targets.filter { !untouched.contains($0.name) }, as: operation)
            }
        }
        var unfinished: [String] = []
        for target in targets {
            try await operation.begin("install on \(target.name)")
            do {
                try await self.console.step("install on \(target.name)") { try await self.keep(target) }
            } catch {
                unfinished.append(target.name)
            }
        }
        guard unfinished.isEmpty else {
            let names = unfinished.abridged
            throw BootstrapError(.process, "a reboot takes \(names) back to the former program: run this command again")
        }
        self.console.line("Upgraded \(targets.map(\.name).abridged).")
    }

    private func send(to target: Target) async throws {
        let path = "upgrade/programs/\(target.program.digest)"
        do {
            try await self.nodes.put(target.program.content(), at: path, on: target.name)
        } catch {
            throw BootstrapError(.process, "no node was restarted, since the copy to \(target.name) failed: \(error)")
        }
    }

    /// Restarts a node with the new program, and confirms that after the time of observation.
    private func `try`(_ target: Target) async throws {
        let before = try await self.containers(on: target.name, onlyStable: true)
        var state = try await self.take(.try, on: target)
        if state.activity == .awaitingConfirmation {
            try await self.clock.sleep(for: self.request.observation)
            state = try await self.poll(until: [.idle]) { try await self.ask(target.name, to: "POST", "confirmation") }
        }
        guard state.digest == target.program.digest else { throw Self.failure(state) }
        let node = try await self.client.get(CoreV1.Node.self, name: target.name)
        guard node.status.isReady else {
            throw BootstrapError(.notReady, "it is not Ready: \(node.readyCondition?.message ?? "")")
        }
        let after = try await self.containers(on: target.name, onlyStable: false)
        let restarted = after.filter { name, count in before[name].map { $0 != count } == true }.keys.sorted()
        guard restarted.isEmpty else {
            throw BootstrapError(.notReady, "these containers have restarted: \(restarted.abridged)")
        }
    }

    private func keep(_ target: Target) async throws {
        let state = try await self.take(.keep, on: target)
        guard state.digest == target.program.digest, !state.isProvisional else { throw Self.failure(state) }
    }

    /// Takes nodes back to their former programs, the last one first. Returns the error to report.
    private func rollBack(_ targets: [Target], as operation: NodeOperation) async -> BootstrapError {
        var left: [String] = []
        for target in targets.reversed() {
            // A journal that cannot be written is no reason to leave a node on trial.
            try? await operation.begin("roll back \(target.name)")
            do {
                try await self.console.step("roll back \(target.name)") {
                    let settled = try await self.poll(until: [.idle]) { try await self.ask(target.name) }
                    guard settled.isProvisional else { return }
                    let state = try await self.take(.undo, on: target)
                    guard !state.isProvisional else { throw Self.failure(state) }
                }
            } catch {
                left.append(target.name)
            }
        }
        guard !left.isEmpty else {
            try? await operation.finish()
            return BootstrapError(.process, "the upgrade was rolled back, and the nodes run their installed programs")
        }
        let remedy = "no file was replaced there, so a reboot brings back the former program"
        return BootstrapError(
            .process,
            "the upgrade was rolled back, except on \(left.abridged): \(remedy)"
        )
    }

    /// Deletes the programs that no node runs. A node that misses this does it at its next start.
    private func tidy(_ targets: [Target]) async {
        for target in targets { _ = try? await self.ask(target.name, to: "DELETE", "programs") }
    }

    /// Returns the restart counts of a node's containers that are meant to run forever, by their names.
    private func containers(on node: String, onlyStable: Bool) async throws -> [String: Int32] {
        let pods = try await self.client.list(CoreV1.Pod.self, ListOptions(fieldSelector: "spec.nodeName=\(node)"))
            .items
        let stableSince = self.clock.now().secondsSinceEpoch - Self.stableSeconds
        var counts: [String: Int32] = [:]
        for pod in pods where pod.spec.restartPolicy == .always {
            for container in pod.status.containerStatuses {
                let lastEnd = container.lastState.terminated?.finishedAt.seconds ?? 0
                guard !onlyStable || container.ready && lastEnd < stableSince else { continue }
                counts["\(ObjectKey(pod.metadata))/\(container.name)"] = container.restartCount
            }
        }
        return counts
    }

    /// Begins a step, and returns the node's state when that has ended or waits for the confirmation.
    private func take(_ step: UpgradeStep, on target: Target) async throws -> ProgramState {
        let seconds = [self.request.timeout, self.confirmationTimeout].map { "\(max(1, $0.components.seconds))" }
        let path = (["steps", step.rawValue, target.program.digest] + seconds).joined(separator: "/")
        var requestError: (any Error)?
        // The answer may be lost in the very restart that it announces.
        do { _ = try await self.ask(target.name, to: "POST", path) } catch { requestError = error }
        var state = try await self.poll(until: [.idle, .awaitingConfirmation]) { try await self.ask(target.name) }
        if let requestError, state.activity == .idle {
            state.report.append(ConsoleEvent(.failure, "\(requestError)").line)
            state.wasInterrupted = false
        }
        return state
    }

    /// Repeats a request for as long as the node says that it works, and through the silence of two restarts.
    private func poll(until goals: [ProgramState.Activity], _ request: () async throws -> ProgramState) async throws
        -> ProgramState
    {
        let silenceMax = self.confirmationTimeout + self.request.timeout * 2 + ProcessLock.endTime * 2
        var lastAnswer = self.clock.steady()
        while true {
            do {
                let state = try await request()
                if goals.contains(state.activity) { return state }
                lastAnswer = self.clock.steady()
            } catch {
                guard self.clock.steady() - lastAnswer < silenceMax else {
                    throw BootstrapError(.notReady, "it has not answered for \(silenceMax): \(error)")
                }
            }
            try await self.clock.sleep(for: Self.pollInterval)
        }
    }

    private func ask(
        _ node: String,
        to method: String = "GET",
        _ path: String = "",
        within limit: Duration = Self.answerTimeout
    ) async throws -> ProgramState {
        try await withTimeLimit(limit) { [nodes] in
            let body = try await nodes.send(method, "upgrade/\(path)", on: node).collect(upTo: 1 << 16)
            return try JSONFile.decode(ProgramState.self, from: Array(body.readableBytesView), "the node's answer")
        }
    }

    private static func failure(_ state: ProgramState) -> BootstrapError {
        let lead =
            switch state.wasInterrupted {
            case true?: "it was interrupted, as by a reboot, after"
            case false?: "it reports"
            case nil: "it has failed or was interrupted, after"
            }
        return BootstrapError(.process, "\(lead):" + state.report.map { "\n    \($0)" }.joined())
    }
}

extension BootstrapError {
    /// Throws if anything blocks an upgrade.
    package static func refuseUpgrade(for blockers: [String]) throws {
        guard !blockers.isEmpty else { return }
        let lines = blockers.map { "\n  - \($0)" }.joined()
        throw BootstrapError(.badOption, "the upgrade is refused, nothing was changed:\(lines)")
    }
}
