internal import Core
internal import Identity
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import NIOCore
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
package import Settings
internal import Supervision
internal import Systemd
internal import Transport

/// Checks whether a cluster that another process runs has the requested settings and is ready.
package struct RunningCluster {
    private static let pollInterval = Duration.milliseconds(100)

    /// A reason why a cluster is not ready.
    private struct Problem {
        var text: String
        /// True if the problem is normal during startup.
        var mayPass = true
    }

    let options: ClusterOptions
    let process: Int32
    let logger: Logger
    /// Timeout for a newly started cluster to become ready.
    var timeout: Duration

    package init(options: ClusterOptions, process: Int32, logger: Logger, timeout: Duration = Duration.seconds(20)) {
        self.options = options
        self.process = process
        self.logger = logger
        self.timeout = timeout
    }

    private var restart: String {
        let stop = RemedyStep.martlet(.stop(), in: self.options.dataDirectory)
        return "\(stop.words), and then this command again; containers go on running meanwhile"
    }

    /// The message for a start that finds the cluster ready. It says if the cluster runs another executable, because
    /// after a new build "nothing to do" would hide that the old one is still running.
    package var summary: String {
        let state = "The cluster is running already (process \(self.process)) and ready"
        guard let running = Files.identity(of: "/proc/\(self.process)/exe"),
            let own = Files.identity(of: Program.ownPath), running != own
        else { return "\(state); nothing to do." }
        return "\(state), but from another executable than this one.\nTo change over, \(self.restart)."
    }

    /// Throws if `--force-new-cluster` was given, which a running node could only ignore.
    package func checkStartIsNotForced() throws {
        guard self.options.forcesNewCluster else { return }
        throw BootstrapError(.badOption, "--force-new-cluster needs a node that is not running: \(self.restart)")
    }

    /// Waits until the cluster is ready. Throws an error with advice if its flags differ or it does not become ready.
    /// - Parameter changed: the settings that the command line or a change in the configuration file asks for.
    /// - Returns: false when its process has ended meanwhile.
    package func becomesReady(changed: Set<SettingDescriptor>) async throws -> Bool {
        let running = DirectoryMarker.read(in: self.options.stateDirectory)?.settings ?? NodeDocument()
        let differences = running.isEmpty ? [] : running.differences(from: self.options.document, among: changed)
        guard differences.isEmpty else {
            // The Service CIDR can never change, so the error must not suggest a restart.
            let services = self.options.networking.$serviceCIDRs
            if changed.contains(services.descriptor) { try self.options.checkUnchanged(services) }
            throw BootstrapError(
                .badOption,
                "the cluster is running already (process \(self.process)), with other flags:"
                    + differences.map { "\n  \($0)" }.joined()
                    + "\nTo apply yours, \(self.restart)"
            )
        }
        let pidFile = ClusterLayout(self.options).pidFile
        var problem: Problem?
        try await becomesTrue(within: self.timeout, every: Self.pollInterval) {
            problem = await self.problem()
            return problem?.mayPass != true || ProcessLock.holder(path: pidFile) == nil
        }
        guard let problem else { return true }
        guard ProcessLock.holder(path: pidFile) != nil else { return false }
        let state = "the cluster is running (process \(self.process)), but is not ready: \(problem.text)"
        throw BootstrapError(.notReady, "\(state); \(StartProgress.whereToLook)")
    }

    /// The reason the cluster is not ready, according to its API server.
    private func problem() async -> Problem? {
        do {
            let path =
                self.options.isWorker ? ClusterLayout(self.options).kubeletKubeconfig : self.options.kubeconfig
            let connection = try Kubeconfig(path: path).connection()
            let configuration = try ClientConfiguration(connection, userAgent: "martlet-up")
            if let problem = try await self.failedCheck(configuration) { return problem }
            let client = try KubernetesClient(configuration, logger: self.logger)
            let node = try await client.shutdown { try await client.get(CoreV1.Node.self, name: self.options.nodeName) }
            let ready = node.readyCondition
            if ready?.status == .true || ready != nil && self.options.hasExternalNetwork { return nil }
            return Problem(text: "its node is not ready: \(ready?.message ?? "nothing is known of it")")
        } catch {
            return Problem(text: "\(error)")
        }
    }

    /// Returns the reason why the API server itself is not ready, whatever the health of the other components.
    package func apiFailure(_ configuration: ClientConfiguration) async throws -> String? {
        try await self.failedCheck(configuration, ignoring: "[-]component/")?.text
    }

    /// Returns the first failing check of `/readyz`, with the API server's message.
    private func failedCheck(_ configuration: ClientConfiguration, ignoring prefix: String? = nil) async throws
        -> Problem?
    {
        let http = try HTTPClient(endpoint: configuration.endpoint, tls: configuration.tls, logger: self.logger)
        return try await http.shuttingDown { () -> Problem? in
            let report = try await Self.get("/readyz", http)
            guard report.status != 200 else { return nil }
            let all = report.text.split(separator: "\n").filter { $0.hasPrefix("[-]") }
            guard let failed = all.first(where: { line in prefix.map { !line.hasPrefix($0) } ?? true }) else {
                return all.isEmpty ? Problem(text: report.text) : nil
            }
            let name = failed.dropFirst(3).prefix { $0 != " " }
            let details = try await Self.get("/readyz/\(name)", http)
            guard details.status != 200 else { return Problem(text: "its check \(name) has failed a moment ago") }
            // A worker may not ask for the details.
            let reason =
                details.status == 403
                ? "its check \(name) fails" : details.text.trimmingPrefix("internal server error: ")
            // The store does not come back by itself in a moment.
            return Problem(text: String(reason), mayPass: !name.hasPrefix("etcd"))
        }
    }

    private static func get(_ path: String, _ http: HTTPClient) async throws -> (status: Int, text: String) {
        let response = try await http.execute(HTTPRequestHead(method: "GET", path: path), timeout: .seconds(5))
        var text = ""
        while let chunk = try await response.body.next() { text += String(buffer: chunk) }
        while text.last?.isNewline == true { text.removeLast() }
        return (response.status, text)
    }
}

extension ServiceUnit {
    /// Enables the unit, and has it take over from the node that runs in the background. A failure is only a warning
    /// while the node runs, because it has been set up by then.
    /// - Parameter restartsNode: false if the unit runs no node itself, so that there is none to wait for.
    package func takeOver(restartsNode: Bool = true, console: Console, logger: Logger) async throws {
        do {
            try await console.step(Self.name) {
                // The start of the installed program has deleted any that was on trial.
                try Self.setProvisionalProgram(nil)
                try await self.manager.setEnabled(true, Self.name)
                try await self.manager.start(Self.name, timeout: Self.startTimeout)
                guard restartsNode, let process = ProcessLock.holder(path: ClusterLayout(self.options).pidFile) else {
                    return
                }
                _ = try await RunningCluster(
                    options: self.options,
                    process: process,
                    logger: logger,
                    timeout: .seconds(120)
                )
                .becomesReady(changed: [])
            }
        } catch {
            guard ProcessLock.holder(path: ClusterLayout(self.options).pidFile) != nil else {
                throw BootstrapError(
                    .process,
                    "the node is set up, but \(Self.name) cannot run it. Fix what \(command: .logs()) names, "
                        + "which may be in /etc/default/martlet, and run `systemctl restart martlet`"
                )
            }
            console.warning("see `systemctl status martlet`. `systemctl enable --now martlet` tries again.")
        }
    }
}
