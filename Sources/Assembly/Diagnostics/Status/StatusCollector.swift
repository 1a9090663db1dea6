internal import APIServer
internal import ClusterPKI
internal import Controllers
internal import Core
internal import DesiredObjects
internal import Documents
internal import HighAvailability
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Runtime
internal import Settings
internal import StateFiles
internal import Store
internal import Supervision
internal import Transport

/// Gathers the status of this machine's node (`martlet status`). All servers are asked at the same time.
struct StatusCollector: Sendable {
    private let node: NodeQuestions

    private var options: ClusterOptions { self.node.options }

    /// Refers to the node that has these options.
    init(_ options: ClusterOptions, logger: Logger) {
        self.node = NodeQuestions(options: options, logger: logger)
    }

    func collect() async -> NodeStatus {
        var status = NodeStatus(self.options)
        status.process = self.node.process
        let isRunning = status.process != nil
        status.lastBackup = await self.options.lastBackup()
        status.remedies = Remedies(self.options, backup: status.lastBackup)
        async let preflight = Preflight(options: self.options).findings(isRunning: isRunning)
        async let blockers = StartBlockers(options: self.options, logger: self.node.logger).findings(
            isRunning: isRunning
        )
        // For a stopped node, the preflight checks include the settings.
        async let ofSettings = isRunning ? self.settingFindings() : []
        async let hungDirectory = self.hungDirectory()
        async let ofComponents = isRunning ? self.askedFindings() : []
        status.host = await HostFacts.settled(self.options, isRunning: isRunning)
        status.certificates = NodeCertificates(self.options).validities
        status.awaitsServingCertificate =
            self.options.isWorker && !self.options.isInKubeadmCluster
            && !Files.exists(WorkerIdentity(options: self.options, logger: self.node.logger).serverCertificatePath)
        self.addRecords(to: &status)
        if let process = status.process {
            status.startedAt = (try? FileStatus(self.node.layout.pidFile)).map { Int64($0.modifiedSeconds) }
            status.isSupervisorStopped = ProcessTree.isStopped(process)
            status.components = self.components(of: process)
            status.stuckPods = self.node.layout.stuckPods.readOrEmpty()
            status.publishedPorts = PublicationRecord.read(self.node.layout)?.entries
            await self.addAnswers(to: &status)
            self.addLoops(to: &status)
            status.checks = await self.checks(after: status)
        } else {
            status.pods = self.pods(try? await self.node.inventory())
        }
        status.hungDirectory = await hungDirectory
        let files =
            self.addManifests(to: &status) + ManifestDirectory(self.options).staticPodFindings
            + ImageArchives(directory: self.node.layout.images).findings + self.node.layout.damagedFiles
        let reported = FindingRecord.Topic.running.flatMap { FindingRecord(self.node.layout, $0).findings }
        let ofFiles = isRunning ? self.options.components.flatMap { $0.findings(self.options) } : []
        let startErrors = await preflight + blockers + ofSettings
        // The remedy of a blocker ends with a start, which by itself would only fail again.
        let hasRemedy = await !blockers.isEmpty
        let findings = status.findings(including: await ofComponents.compactMap(\.self).flatMap(\.self) + ofFiles)
        status.attention =
            startErrors + findings.filter { $0.kind != .stopped || !hasRemedy } + reported + files
        let isUnchecked = await ofComponents.contains(nil) || status.checks == nil
        if status.attention.isEmpty, isUnchecked { status.attention = [Self.unchecked] }
        return status
    }

    /// Reads the files that the settings name, as a start does. A node that runs goes on with their last valid
    /// contents, so that a mistake in one would otherwise show only as an outage.
    private func settingFindings() async -> [Finding] {
        let what = "the node would not start again, nor recover from a crash"
        do {
            let problems = try await withTimeLimit(StatusChecks.timeout) { [options] in
                try await abandonable { options.componentProblems().texts }
            }
            return problems.map {
                Finding(.settingUnusable, what, cause: $0, remedy: "fix that before the node is stopped or restarted")
            }
        } catch {
            return [Finding(.checkFailed, "the files that the settings name cannot be checked", cause: "\(error)")]
        }
    }

    /// - Returns: nil if the API or the node is not ready, since the checks would then only show the effects of that.
    private func checks(after status: NodeStatus) async -> [CheckResult]? {
        guard status.apiFailure == nil, status.isReady else { return nil }
        let checks = try? await self.node.askAPI(within: StatusChecks.timeout * 2) { [options] client in
            await StatusChecks(options: options, client: client, startedAt: status.startedAt ?? 0).run()
        }
        return checks ?? [CheckResult("checks", finding: Self.unchecked)]
    }

    /// Returns the findings for which each component asks the API; nil for one that has had no answer.
    private func askedFindings() async -> [[Finding]?] {
        let answers = try? await self.node.askAPI { [options] client in
            await options.components.mapAtOnce { try? await $0.findings(options, asking: client) }
        }
        return answers ?? [nil]
    }

    private static var unchecked: Finding {
        Finding(
            .apiUnavailable,
            "the cluster could not be checked",
            cause: "the API has failed, lacks this node, or took over \(probeTimeLimit.components.seconds) s",
            steps: [.wait("ask again; if this lasts, see \(command: .logs()) and the machine's load")]
        )
    }

    /// Counts the objects of the manifests directory, and returns the findings about it.
    private func addManifests(to status: inout NodeStatus) -> [Finding] {
        guard !self.options.isWorker else { return ManifestDirectory(self.options).workerFindings }
        // A record that cannot be read is logged and replaced by the component that keeps it.
        guard let record = try? self.node.layout.manifestFile.read() else { return [] }
        if !record.objects.isEmpty {
            status.manifests = Dictionary(grouping: record.objects, by: \.file).mapValues(\.count)
        }
        return record.findings
    }

    private func addAnswers(to status: inout NodeStatus) async {
        async let store = self.members()
        async let skew = self.clockSkew()
        async let inventory = try? self.node.inventory()
        async let ociRuntime = try? self.node.ociRuntime()
        async let nodes = self.nodes()
        async let sleeping =
            self.options.isWorker ? nil : try? self.node.askAPI { try await SleepController.sleepingWorkloads($0) }
        async let failure = self.apiFailure()
        async let volumes = try? withTimeLimit { try await abandonable { try VolumeStatus(self.options) } }
        async let history = try? self.node.askAPI {
            do {
                return try await NodeStatus.History($0.json(.historyExtent()))
            } catch let error as StatusError where error.isNotFound {
                return NodeStatus.History(.null)
            }
        }
        (status.store, status.clockSkewSeconds, status.nodes) = await (store, skew, (try? nodes.get()) ?? [])
        (status.apiFailure, status.sleeping) = await (failure, sleeping)
        if self.options.isWorker, case .failure(let error) = await nodes {
            status.isNodeDeleted = (error as? StatusError)?.isNotFound == true
            // A wrong clock makes a good certificate look bad, too.
            let skew = status.clockSkewSeconds?.magnitude ?? 0
            let isClockRight = skew <= ServerGreeting.clockSkewSecondsMax
            status.distrustsServer =
                isClockRight && (error as? TransportError)?.isDistrust == true
        }
        if !self.options.isWorker {
            status.storeQuotaBytes = self.options.builtInStoreQuotaBytes
            status.history = await history
            if self.options.dashboard.enabled {
                let endpoint = HTTPEndpoint.tcp(host: self.options.nodeAddress, port: self.options.apiServer.port)
                status.dashboard = "https://\(endpoint)\(APIServer.dashboardPath)"
            }
        }
        status.ociRuntime = await ociRuntime
        status.volumes = await volumes
        let answer = await inventory
        if answer == nil {
            // A node that still waits for the API has not set them yet.
            status.host.disabledSysctls = []
            status.components.removeAll { $0.name == "runtime" && $0.failure == nil }
            if !status.components.contains(where: { $0.name == "runtime" }) {
                status.components.append(ComponentHealth(name: "runtime", failure: "its socket does not answer"))
            }
        }
        if status.apiFailure != nil { status.pods = self.pods(answer) }
    }

    /// Returns the first of the node's directories whose disk does not answer.
    private func hungDirectory() async -> String? {
        let layout = self.node.layout
        let store = self.options.runsStore ? [layout.store] : []
        let directories = [self.options.dataDirectory] + store + [layout.volumes]
        async let probed = directories.mapAtOnce { await HungDisk.holdsUpWrite(to: $0) ? $0 : nil }
        if self.options.runsStore, await HungDisk.holdsUpStore(holding: layout.pidFile) { return layout.store }
        return await probed.compactMap(\.self).first
    }

    private func addLoops(to status: inout NodeStatus) {
        let record = self.node.layout.loops
        // The supervisor writes a missing record again.
        do { status.loops = try record.read() ?? [] } catch { status.damagedLoopRecord = record.path }
    }

    private func components(of supervisor: Int32) -> [ComponentHealth] {
        let processes = ProcessTree.forks(of: supervisor)
        return self.options.processes.flatMap { role -> [ComponentHealth] in
            let name = role.processName
            guard let process = processes.first(where: { $0.name == name }) else {
                return [ComponentHealth(name: name, failure: "its process has ended")]
            }
            guard !process.isStopped else { return [.init(name: name, failure: "its process is stopped")] }
            // Components of these names only run others, and are worth naming only if they fail.
            let parts = self.node.layout.components(of: role).read(now: SystemWallClock().now())
            return [.init(name: name, process: process.pid)]
                + parts.filter { $0.failure != nil || !["node", "control-plane"].contains($0.name) }
        }
    }

    private func apiFailure() async -> String? {
        do {
            let configuration = try self.node.clientConfiguration()
            let options = self.options
            let logger = self.node.logger
            return try await withTimeLimit {
                try await RunningCluster(options: options, process: 0, logger: logger).apiFailure(configuration)
            }
        } catch {
            return "\(error)"
        }
    }

    /// Compares the clock with that of the API on a worker, and else with the nearest of the other control planes.
    private func clockSkew() async -> Int64? {
        let others = self.node.layout.otherMembers.readOrEmpty()
        let hosts = self.options.isWorker ? ["127.0.0.1"] : others.compactMap { HTTPURL(origin: $0.url)?.host }
        let skews = await hosts.mapAtOnce { [port = self.options.apiServer.port, logger = self.node.logger] host in
            let server = ControlPlaneEndpoint(host: host, port: port)
            return try? await withTimeLimit { try await ServerGreeting(from: server, logger: logger).skewSeconds }
        }
        return skews.compactMap(\.self).min { $0.magnitude < $1.magnitude }
    }

    private func nodes() async -> Result<[NodeStatus.Node], any Error> {
        do {
            return .success(try await self.node.askAPI { [options] in try await Self.nodes($0, options: options) })
        } catch {
            return .failure(error)
        }
    }

    private static func nodes(_ client: KubernetesClient, options: ClusterOptions) async throws -> [NodeStatus.Node] {
        let nodes: [CoreV1.Node]
        var leases: [CoordinationV1.Lease] = []
        if options.isWorker {
            nodes = [try await client.get(CoreV1.Node.self, name: options.nodeName)]
        } else {
            nodes = try await client.list(CoreV1.Node.self).items
            leases = try await client.list(CoordinationV1.Lease.self, namespace: "kube-node-lease").items
        }
        let renewals = Dictionary(leases.map { ($0.metadata.name, $0.spec.renewTime?.seconds ?? 0) }) { first, _ in
            first
        }
        return nodes.map { node in
            NodeStatus.Node(
                name: node.metadata.name,
                isReady: node.readyCondition?.status == .true,
                address: node.status.addresses.first { $0.type == .internalIP }?.address ?? "",
                version: node.status.nodeInfo.kubeletVersion,
                message: node.readyCondition?.message ?? "",
                pressures: node.status.conditions.filter { $0.status == .true }.map(\.type.rawValue).filter {
                    $0.hasSuffix("Pressure") || $0 == "NetworkUnavailable"
                },
                renewedAt: renewals[node.metadata.name].flatMap { $0 > 0 ? $0 : nil }
            )
        }
    }

    private func members() async -> [MemberReport] {
        guard !self.options.isWorker, let store = try? StoreMembership(self.options, logger: self.node.logger) else {
            return []
        }
        let others: [(name: String, urls: [String])] = store.othersIfKnown.map { ($0.name, [$0.url]) }
        let external = self.options.externalStore?.servers.map { (name: $0, urls: [$0]) }
        let all = external ?? [(self.options.nodeName, [])] + others
        return await all.mapAtOnce { name, urls in await store.ask(name, at: urls) }
    }

    /// - Parameter answer: the runtime's lists; nil to read its records instead.
    private func pods(_ answer: RuntimeInventory?) -> [NodeStatus.Pod] {
        let inventory = answer ?? RuntimeInventory(recordsOf: self.options.runtimeConfiguration)
        let containers = Dictionary(grouping: inventory.containers, by: \.podSandboxId)
        return inventory.sandboxes.filter { $0.state == .sandboxReady }.map { sandbox in
            let states = containers[sandbox.id, default: []].map {
                ($0.metadata.name, $0.state == .containerRunning ? "running" : "not running")
            }
            let namespace = sandbox.metadata.namespace
            let name = sandbox.metadata.name
            return .init(namespace: namespace, name: name, containers: Dictionary(states) { $0 == "running" ? $0 : $1 })
        }.sorted { "\($0.namespace)/\($0.name)" < "\($1.namespace)/\($1.name)" }
    }

    private func addRecords(to status: inout NodeStatus) {
        let layout = self.node.layout
        status.backupIntervalSeconds = self.options.backupSchedule?.intervalSeconds
        guard let path = CrashDirectory(path: layout.crashes).reports.last, let file = try? FileStatus(path) else {
            return
        }
        let summary = (Files.line(path) ?? "").parts("\n").filter {
            $0.hasPrefix("process: ") || $0.hasPrefix("cause: ")
        }
        .map { $0.drop { $0 != " " }.dropFirst() }.joined(separator: ", ")
        status.lastCrash = FileRecord(time: Int64(file.modifiedSeconds), path: path, summary: summary)
    }
}
