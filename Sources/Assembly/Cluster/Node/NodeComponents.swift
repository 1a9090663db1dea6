internal import APIServer
internal import Core
internal import Identity
internal import Ingress
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Proxy
internal import Runtime
internal import Transport

/// The components that every node runs, the control plane's as well as a worker.
struct NodeComponents: Sendable {
    typealias Component = (name: String, run: @Sendable () async throws -> Void)

    /// Interval at which a node reconciles the things it created itself.
    static let reconcileInterval = Duration.seconds(10)
    /// Interval at which a node looks in its caches for what other nodes have changed.
    static let followInterval = Duration.seconds(2)

    var options: ClusterOptions
    let registration: NodeRegistration
    let supervisor: Supervisor
    let console: Console
    /// The cluster's CA and the kubelet's client certificate, with which the node fetches images from others.
    let nodeTLS: TLSClientConfiguration?
    /// Makes the API client of a component.
    let client: @Sendable (ClusterCertificate) throws -> KubernetesClient
    /// Makes the kubelet, with the certificates of this kind of node.
    let kubelet: @Sendable (inout Kubelet.Configuration, Logger) throws -> Kubelet
    let addedServiceRanges = AddedServiceRanges()
    let unreachableNodes = UnreachableNodes()

    var layout: ClusterLayout { ClusterLayout(self.options) }
    var clock: any WallClock { self.registration.clock }
    var logger: Logger { self.registration.logger }

    /// Runs the components until the node's pod CIDR changes. Containers keep running after that.
    func run(didBecomeReady: @escaping @Sendable () -> Void) async throws {
        try await self.handOverPodNetwork()
        guard self.options.isMultiNode else { return try await self.serve(didBecomeReady) }
        var node = self
        let isOffline: Bool
        (node.options, isOffline) = try await self.console.step("pod CIDR") { try await self.findPodRanges() }
        if isOffline {
            self.logger.warning("the API server does not answer: running static pods until it does")
            // The wait may be long, and a component that ends meanwhile must not take the kubelet with it.
            self.supervisor.didStart()
        }
        try await node.stopPodsOfFormerRange()
        try await node.serve(isOffline: isOffline, didBecomeReady)
    }

    /// Returns the options with the pod CIDRs from the API server or, for an `OfflineStart`, with the last ones.
    private func findPodRanges() async throws -> (ClusterOptions, isOffline: Bool) {
        try await withThrowingTaskGroup(of: (ClusterOptions, isOffline: Bool).self) { group in
            group.addTask { (try await self.registration.register(), false) }
            group.addTask { (try await OfflineStart(self.options, clock: self.clock).wait(), true) }
            defer { group.cancelAll() }
            guard let first = try await group.next() else { throw CancellationError() }
            return first
        }
    }

    private func serve(isOffline: Bool = false, _ didBecomeReady: @escaping @Sendable () -> Void) async throws {
        var readiness = NodeReadiness(name: self.options.nodeName, client: self.registration.client, clock: self.clock)
        readiness.awaitsNetwork = self.options.hasExternalNetwork || self.options.externalRuntime != nil
        await self.takeHostPaths()
        await self.importImageArchives()
        let last = isOffline ? nil : try await readiness.formerReport()
        let components = try await self.components()
        try await withThrowingTaskGroup(of: Void.self) { [readiness] group in
            for (name, run) in components {
                group.addTask { try await self.supervisor.run(name, logger: self.logger.of(name), run) }
            }
            group.addTask {
                try await self.console.step("node") {
                    if isOffline { _ = try await self.registration.register() }
                    try await readiness.wait(after: last)
                }
                await ControlPlaneNode.attempt(self.logger) { try await self.registration.applyMarks(isFirst: true) }
                didBecomeReady()
            }
            group.addPart("quarantine") {
                let client = self.registration.client
                let host = self.options.nodeName
                await Quarantine.current.report(through: client, host: host, logger: self.logger)
            }
            if let board = self.supervisor.board {
                group.addPart("crash events") { try await self.announceCrashes(on: board) }
            }
            group.addPart("upkeep") {
                var spareFiles = SpareFileKeeper(self.options, logger: self.logger)
                while true {
                    try await self.clock.tick(every: Self.reconcileInterval)
                    await ControlPlaneNode.attempt(self.logger) { try spareFiles.pass() }
                    await ControlPlaneNode.attempt(self.logger) { try await self.keepNetworkConfiguration() }
                    guard !self.options.marks.isEmpty else { continue }
                    await ControlPlaneNode.attempt(self.logger) {
                        try await self.registration.applyMarks(isFirst: false)
                    }
                }
            }
            // The nodes of a kubeadm cluster may not read ServiceCIDRs.
            if !self.options.isInKubeadmCluster {
                group.addPart("service ranges") {
                    try await self.addedServiceRanges.run(
                        self.options,
                        client: self.client(.proxy),
                        logger: self.logger
                    )
                }
            }
            if let paths = self.options.hostPaths { group.addPart("usual paths") { try await self.keep(paths) } }
            if self.options.isMultiNode {
                group.addPart("registration") { try await self.registration.keep(as: self.options) }
            }
            for try await _ in group {}
        }
    }

    /// Imports the archives before the kubelet starts, so that no pod asks a registry for one of their images.
    private func importImageArchives() async {
        let archives = ImageArchives(directory: self.layout.images)
        guard !archives.names.isEmpty else { return }
        let socket = self.options.externalRuntime?.socket
        let logger = self.logger.of("images")
        await ControlPlaneNode.attempt(logger) {
            try await self.console.step("image archives") {
                try await archives.importAll(externalRuntime: socket, logger: logger)
            }
        }
    }

    /// Records a Warning event on the Node for each crash of one of its processes, until the task is cancelled.
    private func announceCrashes(on board: ProcessBoard) async throws {
        while true {
            try await self.clock.tick(every: Self.reconcileInterval)
            await ControlPlaneNode.attempt(self.logger) {
                try await board.announceCrashes { try await self.recordWarning($0, reason: "ProcessCrashed") }
            }
        }
    }

    /// Creates an event of the Node itself, since an `EventRecorder` drops what it cannot write, or still holds when
    /// its process ends. The name follows from the summary, so that a second attempt makes no second event.
    func recordWarning(_ summary: String, reason: String) async throws {
        let node = CoreV1.ObjectReference(node: self.options.nodeName)
        var events = EventCorrelator(component: "martlet", host: node.name)
        var event = events.observe(node, .warning, reason: reason, message: summary, now: self.clock.now())
        event.metadata.name = "\(node.name).\(HashName.sha256(summary).prefix(16))"
        do {
            try await self.registration.client.create(event)
        } catch let error as StatusError where error.isAlreadyExists {}
    }

    private func components() async throws -> [Component] {
        // A CNI provider enforces NetworkPolicies itself.
        let attachments = self.options.hasExternalNetwork ? nil : AttachedPods(clock: self.clock)
        var all: [Component] = [("kubelet", self.runKubelet)]
        if self.options.externalRuntime == nil {
            all.insert(("runtime", { try await self.runRuntime(attachments) }), at: 0)
        }
        if let attachments { all.append(("network-policy", { try await self.runPolicyEnforcer(attachments) })) }
        if !self.options.skips(.proxy) {
            all.append(("proxy", self.runProxy))
        } else if !self.options.hasExternalNetwork {
            all.append(("pod-egress", self.keepPodEgress))
        }
        if self.options.isMultiNode, !self.options.hasExternalNetwork {
            all.append(("pod-router", self.runPodRouter))
        }
        // A kubeadm control plane has none of the add-ons' controllers and objects.
        for addOn in self.options.addOns where !self.options.isInKubeadmCluster {
            all += try await addOn.components(on: self)
        }
        return all
    }

    /// Stops the pods and removes their bridge if the node's pod CIDR has changed. A Node that was deleted and created
    /// again may have a new CIDR, and its old one may now belong to another node.
    private func stopPodsOfFormerRange() async throws {
        let gateways = try HostLinks().links[self.options.bridgeName]?.addresses.compactMap { IPAddress($0) } ?? []
        guard gateways.contains(where: { ip in !self.options.nodePodRanges.contains { $0.contains(ip) } }) else {
            return
        }
        try await self.console.step("pods of the former pod CIDR") {
            try await self.options.stopPods(logger: self.logger)
            try await PodBridge(options: self.options).remove()
        }
    }

    /// Prepares the machine for the CNI plugins, and writes their configuration if it has changed.
    private func keepNetworkConfiguration() async throws {
        // If a CNI plugin enabled forwarding first, the machine would lose its default route.
        if self.options.hasIPv6 { try IPv6Settings.enableForwarding() }
        guard !self.options.hasExternalNetwork else { return }
        try await PodBridge(options: self.options).ensure()
        let backend = self.options.role == .single ? nil : self.options.networking.backend
        let network = try NetworkTemplate.bridge(
            name: self.options.tableName,
            bridge: self.options.bridgeName,
            podCIDRs: self.options.nodePodRanges.map(\.description),
            dataDirectory: self.layout.networkState,
            masquerades: false,
            mtu: backend?.podMTU(nodeAddress: self.options.nodeAddress)
        )
        // An external runtime may be set to read the data directory.
        for directory in Set([self.layout.networkConfiguration, self.options.networkDirectory]) {
            let path = "\(directory)/\(ClusterLayout.networkListName)"
            guard let content = try NetworkTemplate.update((try? Files.read(path)) ?? [], to: network) else { continue }
            try Files.makeDirectories(directory)
            try Files.replace(path, with: content)
        }
    }

    private func runPodRouter() async throws {
        var configuration = PodRouter.Configuration(
            backend: self.options.networking.backend,
            nodeAddresses: self.options.nodeAddresses,
            podRanges: self.options.podRanges,
            nodePodRanges: self.options.nodePodRanges,
            tunnel: self.options.tunnelName
        )
        if self.options.networking.backend == .wireguard {
            configuration.wireGuardKey = try WireGuardKey(path: self.layout.wireGuardKey).privateKey
        }
        let logger = self.logger.of("pod-router")
        var router = PodRouter(configuration, client: try self.client(.proxy), clock: self.clock, logger: logger)
        if self.options.proxy.probeNodes {
            router.prober = NodeProber(
                nodeName: self.options.nodeName,
                unreachable: self.unreachableNodes,
                client: self.registration.client,
                clock: self.clock,
                logger: logger
            )
        }
        try await router.run(seed: .random(in: 0...UInt64.max))
    }

    private func runPolicyEnforcer(_ attachments: AttachedPods) async throws {
        var compiler = PolicyCompiler(
            tableName: self.options.policyTableName,
            nodeName: self.options.nodeName,
            nodePodRanges: self.options.nodePodRanges,
            bridge: self.options.bridgeName
        )
        compiler.hasAdminPolicies = self.options.networking.adminNetworkPolicy
        if !self.options.skips(.dns), let service = IPAddress(self.options.dnsServiceAddress),
            let address = IPAddress(self.options.nodeAddress)
        {
            compiler.dns = .init(service: service, address: address, port: self.options.dns.port)
        }
        if self.options.ingress.enabled {
            compiler.ingress = IngressPeer(userName: HAProxyProcess.userName, podRanges: self.options.podRanges)
        }
        try await PolicyEnforcer(
            compiler: compiler,
            attachments: attachments,
            pods: APIServer.podAddresses,
            client: try self.client(.proxy),
            clock: self.clock,
            logger: self.logger.of("network-policy")
        ).run(seed: .random(in: 0...UInt64.max))
    }

    private func runRuntime(_ attachments: AttachedPods?) async throws {
        try await self.keepNetworkConfiguration()
        var configuration = self.options.runtimeConfiguration
        configuration.prefersSystemdCgroups = try self.options.kubeletConfiguration().cgroupDriver == .systemd
        configuration.networkObserver = attachments.map(NetworkPolicyGate.init)
        let logger = self.logger.of("runtime")
        try await withThrowingTaskGroup(of: Void.self) { group in
            if self.options.sharesImages, let tls = self.nodeTLS {
                let sources = ImageSources(self.options, client: self.registration.client, logger: logger)
                configuration.imagePeers = sources.peers(tls: tls)
                group.addPart("image events") { await sources.recorder.run() }
            }
            defer { group.cancelAll() }
            try await RuntimeService(configuration, clock: self.clock, logger: logger).run()
        }
    }

    private func runKubelet() async throws {
        if self.options.externalRuntime != nil { try await self.keepNetworkConfiguration() }
        var configuration = try self.options.kubeletConfiguration()
        if self.options.sharesImages {
            let logger = self.logger.of("runtime")
            let server = ImageServer(try ImageStore(directory: self.layout.images, logger: logger), logger: logger)
            configuration.imageServer = { try await server.answer($0, from: $1, to: $2) }
        }
        configuration.stuckPodsObserver = { try StuckPodRecord(self.layout).write($0) }
        configuration.ingressLogPath = self.layout.accessLog
        configuration.ingressMetrics = { try await IngressAddOn.haproxy(self.options).metrics(of: $0) }
        try await self.kubelet(&configuration, self.logger.of("kubelet")).run()
    }

    /// Masquerades the pods' connections to the world, which the built-in proxy otherwise does.
    private func keepPodEgress() async throws {
        let table = PodEgress.table(
            named: self.options.tableName,
            nodePodRanges: self.options.nodePodRanges,
            podRanges: self.options.podRanges
        )
        var kernel = KernelTable(try NftClient())
        while true {
            _ = try kernel.look()
            try await kernel.put(table)
            try await self.clock.tick(every: Self.followInterval)
        }
    }

    private func runProxy() async throws {
        var configuration = ProxyConfiguration(
            nodeName: self.options.nodeName,
            podRanges: self.options.podRanges,
            nodePodRanges: self.options.nodePodRanges
        )
        configuration.healthPort = self.options.proxyPorts.health
        configuration.metricsPort = self.options.proxyPorts.metrics
        configuration.metricsAddress = self.options.metricsAddress ?? configuration.metricsAddress
        configuration.tableName = self.options.tableName
        configuration.nodeClient = try self.client(.kubelet)
        configuration.nodePortRanges = self.options.nodePortRanges
        configuration.unreachableNodes = self.unreachableNodes
        if self.options.isMultiNode, !self.options.skips(.dns) {
            configuration.localSlices = [DNSObjects(options: self.options).slice]
        }
        try await ServiceProxy(
            configuration: configuration,
            client: try self.client(.proxy),
            clock: self.clock,
            seed: .random(in: 0...UInt64.max),
            logger: self.logger.of("proxy")
        ).run()
    }
}

extension Logger {
    /// The logger of one component.
    func of(_ component: String) -> Logger {
        var logger = self
        logger[metadataKey: LogKey.component] = "\(component)"
        return logger
    }
}
