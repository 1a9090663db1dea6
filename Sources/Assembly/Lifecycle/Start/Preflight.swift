internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import KubernetesAPI
internal import Linux
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Proxy
package import Reporting
internal import Runtime
internal import Scheduler
internal import Settings
internal import Supervision
internal import Transport

/// Checks before anything starts that the machine has all that a cluster needs, and reports what is missing.
package struct Preflight {
    private static let closingTime = Duration.seconds(1)

    let options: ClusterOptions
    /// The problems that a command has found itself.
    var found: [PreflightCheck: [String]]
    /// True if the cluster on this machine is about to be replaced, so that its flags do not count.
    var replacesCluster: Bool
    /// True if the machine is about to join a cluster, whose ranges it cannot choose.
    var isJoining: Bool
    /// False if the nodes get networks of their own, so that the machine only publishes their ports.
    package var usesMachinesNetwork = true

    package init(
        options: ClusterOptions,
        found: [PreflightCheck: [String]] = [:],
        replacesCluster: Bool = false,
        isJoining: Bool = false
    ) {
        self.options = options
        self.found = found
        self.replacesCluster = replacesCluster
        self.isJoining = isJoining
    }

    /// Runs the checks before anything is written, and then claims the cluster's directories.
    package func checkAndClaim() async throws {
        try await self.check()
        for directory in OwnedDirectory.all(self.options) { try directory.claim(for: self.options.record) }
    }

    /// Runs all checks, and throws a single error that lists every problem.
    package func check() async throws {
        let lines = try await self.problems(of: PreflightCheck.allCases).map { "\n  - \($0.line)" }.joined()
        guard lines.isEmpty else {
            throw BootstrapError(.notReady, "preflight checks failed, nothing was started:\(lines)")
        }
        try self.checkSettings()
    }

    /// Runs the checks of the settings and their files, which do not need the node to be stopped.
    func checkSettings() throws {
        try self.options.componentProblems().check()
        guard !self.options.isWorker else { return }
        try AdministratorFile(path: self.options.kubeconfig).checkIsReplaceable()
        guard !self.replacesCluster else { return }
        try self.options.checkFitsExistingCluster()
        // A control plane that joins takes the cluster's store, wherever that has moved.
        if !self.isJoining { try self.options.checkKeepsStore() }
    }

    /// Returns the problems for `martlet status` and `martlet check`. A node that runs has taken its ports itself.
    package func findings(isRunning: Bool) async -> [Finding] {
        do {
            let problems = try await self.problems(of: isRunning ? [.programs, .selinux] : PreflightCheck.allCases)
            if !isRunning, problems.isEmpty { try self.checkSettings() }
            return problems.map(\.finding)
        } catch {
            return [Remedies(self.options).finding(forStartError: error)]
        }
    }

    private func problems(of checks: [PreflightCheck]) async throws -> [PreflightProblem] {
        // kubeadm's check names may have a suffix, as in Port-6443.
        let ignored = self.options.ignoredChecks.map { $0.prefix { $0 != "-" } }
        // All other checks would only report the effects of these two.
        guard CurrentProcess.mayMount else { return [PreflightProblem(KernelRequirements.unprivileged)] }
        do {
            _ = try BundledFiles.directory(restoringLostFiles: true)
        } catch {
            return [PreflightProblem("\(error)")]
        }
        var problems: [PreflightProblem] = []
        for check in checks where !ignored.contains("all") && !ignored.contains(check.rawValue.lowercased()[...]) {
            let name = self.options.role == .single ? "" : "[\(check.rawValue)] "
            let found = self.found[check, default: []].map { PreflightProblem($0) }
            for var problem in try await self.problems(check) + found {
                problem.what = name + problem.what
                problems.append(problem)
            }
        }
        return problems
    }

    /// Runs the additional checks for a machine that is about to join or create a multi-node cluster, and adds their
    /// problems to `found`. Later starts skip these checks.
    mutating func addFirstStartChecks() async throws {
        if let host = self.options.endpoint?.host, (try? await NameLookups.shared.addresses(of: host)) == nil {
            self.found[.nameResolution] = ["\(host) does not resolve: add it to DNS or to /etc/hosts"]
        }
        if let address = self.options.controlPlane.virtualIP, let problem = await VirtualIPHolder.problem(of: address) {
            self.found[.virtualIP] = [problem]
        }
    }

    /// Runs the checks of a first start, and claims the cluster's directories.
    /// - Returns: false after a dry run, which only prints the settings.
    func begin(dryRun: Bool, console: Console) async throws -> Bool {
        var preflight = self
        try await preflight.addFirstStartChecks()
        guard dryRun else {
            try await preflight.checkAndClaim()
            return true
        }
        try await preflight.check()
        console.line("The checks pass. Nothing was changed; the node would run with:")
        for argument in self.options.document.assignments { console.line("  \(argument)") }
        return false
    }

    /// The problems that the checks would find on any machine.
    package var settingProblems: [String] { self.nameProblems + PortPlan(self.options).problems { _, _, _ in nil } }

    private var nameProblems: [String] {
        NameRules.dnsSubdomain(self.options.nodeName).map {
            "--node-name \(self.options.nodeName): \($0). Choose a name such as --node-name node-1"
                + self.options.node.$name.note
        }
    }

    /// Returns a problem if containers cannot run from the data directory. The kernel cannot put their writable layers
    /// on an overlay file system, such as the root of a CI container.
    private func dataDirectoryProblem() throws -> String? {
        guard self.options.externalRuntime != nil || Files.allowsPrograms(at: self.options.dataDirectory) else {
            return "--data-dir \(self.options.dataDirectory) is on a file system with the option noexec, so that "
                + "programs in volumes cannot run: mount it with `exec`, or choose another directory"
        }
        let holder = try LinuxSystemCalls().mountTable().holder(of: self.options.dataDirectory)
        guard ["overlay", "fuse.fuse-overlayfs"].contains(holder?.type), self.options.externalRuntime == nil else {
            return nil
        }
        return "--data-dir \(self.options.dataDirectory) is on an overlay file system, where no container can start: "
            + "choose a directory on a disk or a volume"
    }

    private func problems(_ check: PreflightCheck) async throws -> [PreflightProblem] {
        let layout = ClusterLayout(self.options)
        switch check {
        case .programs:
            if let runtime = self.options.externalRuntime {
                return runtime.problem.map { [PreflightProblem($0 + self.options.runtime.$endpoint.note)] } ?? []
            }
            return self.options.runtimeConfiguration.missingPrograms().map {
                PreflightProblem($0.what, installing: $0.program)
            }
        case .selinux:
            guard KernelRequirements.isSELinuxEnforcing, self.options.externalRuntime == nil else { return [] }
            let what =
                "\(KernelRequirements.unconfined): use a runtime that does with --container-runtime-endpoint, or "
                + "accept that with --ignore-preflight-errors \(check.rawValue)"
            return [PreflightProblem(what)]
        case .hostname:
            return self.nameProblems.map { PreflightProblem($0) }
        case .kernel:
            var problems = try await KernelRequirements.problems()
            if let problem = try self.dataDirectoryProblem() { problems.append(PreflightProblem(problem)) }
            if self.options.hasIPv6, let problem = IPv6Settings.problem { problems.append(PreflightProblem(problem)) }
            if let problem = await self.wireGuardProblem() { problems.append(problem) }
            return problems
        case .ports:
            let own = self.usesMachinesNetwork ? try await self.portProblems() : []
            let isPublishing = !self.usesMachinesNetwork && ProcessLock.holder(path: layout.pidFile) != nil
            guard !isPublishing, let network = PrivateNetwork(self.options) else {
                return own.map { PreflightProblem($0) }
            }
            let published = try network.portProblems(served: self.options.watchPublishedPorts()())
            return (own + published).map { PreflightProblem($0) }
        case .diskSpace:
            guard self.options.runsStore else { return [] }
            return try StoreRoom(path: layout.store).problem().map { [PreflightProblem($0)] } ?? []
        // A restored cluster has the ranges of its backup.
        case .ranges:
            guard !self.replacesCluster else { return [] }
            let pool = self.isJoining ? [] : try self.options.poolProblems()
            return try (self.options.rangeProblems(isJoining: self.isJoining) + pool).map { PreflightProblem($0) }
        case .nameResolution, .virtualIP, .clock, .versionSkew: return []
        }
    }

    private func wireGuardProblem() async -> PreflightProblem? {
        guard self.options.networking.backend == .wireguard, self.usesMachinesNetwork else { return nil }
        let what = "the pod network cannot be encrypted"
        guard Program("wg") != nil else { return PreflightProblem("\(what): wg is not installed", installing: "wg") }
        guard await !PodRouter.supportsWireGuard(tunnel: self.options.tunnelName) else { return nil }
        let cause = "the kernel has no WireGuard: Linux 5.6 or later with CONFIG_WIREGUARD is needed"
        return PreflightProblem("\(what): \(cause)")
    }

    /// Checks the ports, and retries briefly, because those of a cluster that was just killed may still be open.
    private func portProblems() async throws -> [String] {
        let plan = PortPlan(self.options)
        var problems: [String] = []
        try await becomesTrue(within: Self.closingTime, every: .milliseconds(50)) {
            problems = plan.problems(PortCheck.problem)
            return problems.isEmpty
        }
        return problems
    }
}
