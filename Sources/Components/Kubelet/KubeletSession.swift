internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Synchronization

/// All parts of a running kubelet, put together.
final class KubeletSession: Sendable {
    private let context: KubeletContext
    private let tools: PodTools
    private let pressure = NodePressureState()
    private let shutdown = ShutdownState()
    private let pods: PodManager
    private let cluster: ClusterParts?
    private let machine: MachineFacts
    private let runtimeVersion: String

    /// The components that need an API server.
    private struct ClusterParts: Sendable {
        var client: KubernetesClient
        var api: APICluster
        var informers: SharedInformers
        var recorder: EventRecorder
        var references: ReferenceWatcher
        /// The manager that rotates the kubelet's client certificate; nil if the kubelet does not rotate it.
        var credentials: CertificateManager?
    }

    init(
        configuration: Kubelet.Configuration,
        client: KubernetesClient?,
        credentials: CertificateManager?,
        cri: CRIClient,
        node: NodeFacts,
        machine: MachineFacts,
        runtimeVersion: String,
        clock: any WallClock,
        logger: Logger,
        metrics: MetricRegistry
    ) throws {
        self.machine = machine
        self.runtimeVersion = runtimeVersion
        self.cluster = try client.map { client in
            let seed = UInt64(truncatingIfNeeded: clock.now().nanosecondsSinceEpoch)
            let informers = SharedInformers(client: client, clock: clock, seed: seed, logger: logger)
            let recorder = EventRecorder(
                client: client,
                component: "kubelet",
                host: node.name,
                clock: clock,
                logger: logger
            )
            let references = ReferenceWatcher(client: client, clock: clock, logger: logger)
            let api = try APICluster(
                client: client,
                recorder: recorder,
                references: references,
                informers: informers,
                nodeName: node.name
            )
            return ClusterParts(
                client: client,
                api: api,
                informers: informers,
                recorder: recorder,
                references: references,
                credentials: credentials
            )
        }
        let pods: any PodCluster = self.cluster?.api ?? NoCluster()
        var cgroups: PodCgroups?
        if configuration.groupsPods {
            let writer = try configuration.cgroupDriver.writer(clock: clock)
            cgroups = PodCgroups(
                configuration,
                machine: machine,
                memoryQoS: node.memoryQoS,
                writer: writer,
                logger: logger,
                metrics: metrics
            )
        }
        self.context = KubeletContext(
            cri: cri,
            configuration: configuration,
            node: node,
            system: LinuxSystemCalls(),
            clock: clock,
            logger: logger,
            metrics: metrics
        )
        self.tools = PodTools(
            context: self.context,
            cluster: pods,
            resources: try ResourceManager(configuration, logger: logger),
            claims: try ClaimManager.make(self.context, client: client),
            csi: CSIMounter(
                drivers: CSIDrivers(root: configuration.rootDirectory, clock: clock, logger: logger) {
                    [client] name, info in
                    guard let client else { return }
                    try await CSINodeRecorder(client: client, nodeName: node.name, clock: clock).record(name, info)
                },
                cluster: pods,
                system: LinuxSystemCalls(),
                nodeName: node.name,
                root: configuration.rootDirectory
            ),
            cgroups: cgroups,
            pulls: try PullRecords(configuration),
            users: UserNamespaces(configuration)
        )
        let admission = PodAdmission(
            context: self.context,
            cluster: pods,
            pressure: self.pressure,
            shutdown: self.shutdown,
            sysctls: try SysctlAllowList(unsafe: configuration.allowedUnsafeSysctls),
            resources: self.tools.resources
        )
        self.pods = PodManager(tools: self.tools, admission: admission, references: self.cluster?.references)
    }

    func run() async throws {
        try await self.tools.cgroups?.start()
        let cgroups = CgroupLayout(try self.context.system.mountTable())
        let stats = StatsProvider(context: self.context, csi: self.tools.csi, cgroups: cgroups)
        let client = self.cluster?.client
        let server = try KubeletServing(context: self.context, provider: stats, pods: self.pods, client: client)
        let port = try await server?.bind() ?? 0
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addLoop("pod admission") { await self.pods.run() }
            group.addPart("runtime watcher") { await RuntimeWatcher(context: self.context, pods: self.pods).run() }
            group.addLoop("log rotation", timeout: LoopTable.longTimeout) {
                await LogRotator(context: self.context).run()
            }
            group.addLoop("container collection", timeout: LoopTable.longTimeout) {
                await ContainerCollector(context: self.context, pods: self.pods).run()
            }
            group.addLoop("volume expansion", timeout: LoopTable.longTimeout) {
                await self.tools.expander.run(for: self.pods)
            }
            group.addLoop("volume unstaging", timeout: LoopTable.longTimeout) { await self.tools.unstageVolumes() }
            if let cgroups = self.tools.cgroups {
                let enforcer = NodeEnforcer(
                    configuration: self.context.configuration,
                    cgroups: cgroups,
                    clock: self.context.clock
                ) {
                    self.cluster?.recorder.record(self.context.nodeReference, $0, reason: $1, message: $2)
                }
                // This is a plain task, because it is the only one that is expected to finish.
                group.addTask { try await enforcer.run() }
            }
            self.guardNode(cgroups: cgroups, in: &group)
            self.serveResources(in: &group)
            group.addPart("pods server") { try await PodsServer(context: self.context, pods: self.pods).run() }
            group.addPart("directory sizes") { await stats.directories.run() }
            if let server { group.addPart("server") { try await server.run() } }
            if let health = try HealthServer(self.context.configuration, logger: self.context.logger) {
                group.addPart("health server") { try await health.run() }
            }
            if let path = self.context.configuration.podManifestPath {
                let source = StaticPodSource(
                    path: path,
                    context: self.context,
                    pods: self.pods,
                    client: client,
                    cluster: self.cluster?.api
                )
                // Static pods must be known before the orphan cleaner runs, or it would remove them.
                await source.scan()
                group.addLoop("static pods") { await source.run() }
            }
            if let cluster = self.cluster { try self.connect(cluster, port: port, in: &group) }
            if self.cluster == nil {
                self.pods.didReceiveAllPods()
                group.addLoop("orphan cleaner", timeout: LoopTable.longTimeout) {
                    await OrphanCleaner(tools: self.tools, pods: self.pods).run()
                }
            }
            // `waitForAll` is not used, because it reports a failed part only after all others have ended too.
            for try await _ in group {}
        }
    }

    /// Starts image garbage collection, eviction, the report of stuck pods and graceful node shutdown.
    private func guardNode(cgroups: CgroupLayout, in group: inout ThrowingTaskGroup<Void, any Error>) {
        let images = ImageCollector(context: self.context, pods: self.pods, pulls: self.tools.pulls)
        group.addLoop("image collection", timeout: LoopTable.longTimeout) { await images.run() }
        let eviction = EvictionManager(
            context: self.context,
            cgroups: cgroups,
            pressure: self.pressure,
            pods: self.pods,
            images: images,
            recorder: self.cluster?.recorder
        )
        group.addLoop("eviction", timeout: .seconds(300)) { await eviction.run() }
        group.addLoop("storage limits", timeout: .seconds(300)) { await eviction.enforceLimits() }
        group.addLoop("stuck pods") { await StuckPodReporter(context: self.context).run() }
        for source in self.shutdownSources {
            group.addPart("shutdown manager") {
                await ShutdownManager(
                    context: self.context,
                    cluster: self.tools.cluster,
                    shutdown: self.shutdown,
                    statusWakeup: self.tools.statusWakeup,
                    pods: self.pods,
                    source: source
                ).run()
            }
        }
    }

    /// Starts the device manager, the plugin registry, the CSINode sync and the CPU reconciler.
    private func serveResources(in group: inout ThrowingTaskGroup<Void, any Error>) {
        guard let resources = self.tools.resources else { return }
        group.addPart("device manager") {
            try await resources.devices.run { self.pods.refreshStatuses(uids: resources.devices.holders) }
        }
        group.addPart("pod resources server") {
            try await PodResourcesServer(resources: resources, claims: self.tools.claims) { self.pods.pods }
                .run(in: "\(self.context.configuration.rootDirectory)/pod-resources", logger: self.context.logger)
        }
        let registry = PluginRegistry(
            directory: "\(self.context.configuration.rootDirectory)/plugins_registry",
            handlers: [resources.devices.handler, self.tools.csi?.drivers.handler, self.tools.claims?.drivers.handler]
                .compactMap(\.self),
            clock: self.context.clock,
            logger: self.context.logger
        )
        group.addPart("plugin registry") { await registry.run() }
        if let drivers = self.tools.csi?.drivers {
            group.addPart("CSINode sync") { await drivers.keepAnnounced() }
            group.addPart("CSI volume limits") {
                await drivers.keepCounted {
                    try await self.tools.cluster.csiDriver($0)?.spec.nodeAllocatableUpdatePeriodSeconds
                }
            }
        }
        guard let cpus = resources.cpus else { return }
        group.addLoop("CPU reconciler") {
            await CPUReconciler(context: self.context, pods: self.pods, cpus: cpus).run()
        }
    }

    private var shutdownSources: [any ShutdownSource] {
        guard let delay = self.context.configuration.shutdownDelay else { return [] }
        let logind = LogindSource(delay: delay, logger: self.context.logger)
        guard let path = self.context.configuration.shutdownSocket else { return [logind] }
        return [logind, ShutdownSocket(path: path)]
    }

    /// Starts everything that talks to the API server.
    private func connect(
        _ cluster: ClusterParts,
        port: Int,
        in group: inout ThrowingTaskGroup<Void, any Error>
    ) throws {
        let name = self.context.node.name
        cluster.api.podInformer.onChange { old, new in self.podChanged(old, new) }
        let lease = NodeLease(
            client: cluster.client,
            nodeName: name,
            clock: self.context.clock,
            logger: self.context.logger,
            isOnlyControlPlane: self.context.configuration.isOnlyControlPlane
        )
        let reporter = NodeReporter(
            client: cluster.client,
            informer: cluster.api.nodeInformer,
            context: self.context,
            pressure: self.pressure,
            shutdown: self.shutdown,
            statusWakeup: self.tools.statusWakeup,
            resources: self.tools.resources,
            machine: self.machine,
            runtimeVersion: self.runtimeVersion,
            recorder: cluster.recorder,
            lease: lease,
            port: port
        )
        cluster.api.nodeInformer.onChange { [context = self.context] _, node in
            if let uid = node?.metadata.uid { context.nodeUID.withLock { $0 = uid } }
        }
        // If a node condition is set to Unknown, the status is reported again at once.
        cluster.api.nodeInformer.onChange { [statusWakeup = self.tools.statusWakeup] _, node in
            if node?.status.conditions.contains(where: { $0.status == .unknown }) ?? false { statusWakeup.signal() }
        }
        if let credentials = cluster.credentials {
            group.addLoop("client certificate", timeout: LoopTable.longTimeout) { await credentials.run() }
        }
        if let claims = self.tools.claims {
            group.addPart("DRA drivers") { await self.followDrivers(of: claims, cluster.client) }
        }
        group.addPart("event recorder") { await cluster.recorder.run() }
        group.addLoop("reference watcher") {
            await cluster.references.run { self.pods.referencesChanged(uids: $0) }
        }
        group.addLoop("clock watcher") {
            await self.context.clockWatcher.run {
                self.pods.referencesChanged(uids: Set(self.pods.pods.map(\.metadata.uid)))
            }
        }
        group.addPart("node status and lease") {
            await Loop.run("node status") { await reporter.register() }
            await withDiscardingTaskGroup { group in
                group.addTask { await Loop.run("node status") { await reporter.run() } }
                // High priority runs it on separate threads, so that a busy kubelet is not taken for a dead node.
                group.addTask(priority: .high) { await Loop.run("node lease") { await lease.run() } }
            }
        }
        group.addPart("informers") { try await cluster.informers.run() }
        group.addLoop("orphan cleaner", timeout: LoopTable.longTimeout) {
            await cluster.informers.waitForSync()
            if !Task.isCancelled { self.pods.didReceiveAllPods() }
            await OrphanCleaner(tools: self.tools, pods: self.pods).run()
        }
    }

    private func followDrivers(of claims: ClaimManager, _ client: KubernetesClient) async {
        await claims.drivers.run { driver in
            let fields = "spec.nodeName=\(self.context.node.name)" + (driver.isEmpty ? "" : ",spec.driver=\(driver)")
            let selection = ListOptions(fieldSelector: fields)
            try await client.deleteCollection(ResourceV1.ResourceSlice.resource, namespace: nil, selection: selection)
        } healthChanged: {
            self.pods.refreshStatuses(uids: claims.holders)
        }
    }

    private func podChanged(_ old: CoreV1.Pod?, _ new: CoreV1.Pod?) {
        if let old, old.metadata.uid != new?.metadata.uid, !old.isMirror {
            self.pods.remove(uid: old.metadata.uid)
        }
        guard let new else { return }
        if new.isMirror { self.pods.mirrorChanged(new) } else { self.pods.update(new) }
    }
}
