internal import APIServer
internal import Core
internal import Identity
package import Kubelet
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
internal import Logging
package import NodeConfiguration
internal import NodeState
internal import Proxy
package import Reporting
internal import Runtime
package import Supervision
package import Transport

/// Runs the tasks of a node's components, on a control plane as well as on a worker, and holds what they share.
package struct NodeContext: Sendable {
    /// Interval at which a node reconciles the things it created itself.
    package static let reconcileInterval = Duration.seconds(10)
    /// Interval at which a node looks in its caches for what other nodes have changed.
    package static let followInterval = Duration.seconds(2)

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
    /// The pods that the runtime has attached to the network; nil if a CNI provider enforces NetworkPolicies itself.
    private(set) var attachments: AttachedPods?

    package init(
        options: ClusterOptions,
        registration: NodeRegistration,
        supervisor: Supervisor,
        console: Console,
        nodeTLS: TLSClientConfiguration?,
        client: @escaping @Sendable (ClusterCertificate) throws -> KubernetesClient,
        kubelet: @escaping @Sendable (inout Kubelet.Configuration, Logger) throws -> Kubelet
    ) {
        self.options = options
        self.registration = registration
        self.supervisor = supervisor
        self.console = console
        self.nodeTLS = nodeTLS
        self.client = client
        self.kubelet = kubelet
    }

    var layout: ClusterLayout { ClusterLayout(self.options) }
    var clock: any WallClock { self.registration.clock }
    var logger: Logger { self.registration.logger }

    /// False in a kubeadm cluster, whose control plane has no controllers and objects for Martlet's own components.
    var hasOwnControlPlane: Bool { !self.options.isInKubeadmCluster }

    /// Runs the components until the node's pod CIDR changes. Containers keep running after that.
    package func run(didBecomeReady: @escaping @Sendable () -> Void) async throws {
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
        try await race {
            (try await self.registration.register(), false)
        } against: {
            (try await OfflineStart(self.options, clock: self.clock).wait(), true)
        }
    }

    private func serve(isOffline: Bool = false, _ didBecomeReady: @escaping @Sendable () -> Void) async throws {
        var readiness = NodeReadiness(name: self.options.nodeName, client: self.registration.client, clock: self.clock)
        readiness.awaitsNetwork = self.options.hasExternalNetwork || self.options.externalRuntime != nil
        await self.takeHostPaths()
        await self.importImageArchives()
        let last = isOffline ? nil : try await readiness.formerReport()
        var node = self
        if !self.options.hasExternalNetwork { node.attachments = AttachedPods(clock: self.clock) }
        var tasks: [ComponentTask] = []
        for component in self.options.components { tasks += try await component.tasks(on: node) }
        try await withThrowingTaskGroup(of: Void.self) { [readiness, tasks] group in
            for (name, run) in tasks {
                group.addTask { try await self.supervisor.run(name, logger: self.logger.of(name), run) }
            }
            group.addTask {
                try await self.console.step("node") {
                    if isOffline { _ = try await self.registration.register() }
                    try await readiness.wait(after: last)
                }
                await self.logger.attempt { try await self.registration.applyMarks(isFirst: true) }
                didBecomeReady()
            }
            group.addPart("quarantine") {
                let client = self.registration.client
                let host = self.options.nodeName
                await Quarantine.current.report(through: client, host: host, logger: self.logger)
            }
            if let processTable = self.supervisor.processTable {
                group.addLoop("crash events") { try await self.announceCrashes(on: processTable) }
            }
            group.addLoop("upkeep") {
                var spareFiles = SpareFileReconciler(self.options, logger: self.logger)
                while true {
                    try await self.clock.tick(every: Self.reconcileInterval)
                    await self.logger.attempt { try spareFiles.pass() }
                    await self.logger.attempt { try await self.keepNetworkConfiguration() }
                    guard !self.options.marks.isEmpty else { continue }
                    await self.logger.attempt {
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
        await logger.attempt {
            try await self.console.step("image archives") {
                try await archives.importAll(externalRuntime: socket, logger: logger)
            }
        }
    }

    /// Records a Warning event on the Node for each crash of one of its processes, until the task is cancelled.
    private func announceCrashes(on processTable: ProcessTable) async throws {
        while true {
            try await self.clock.tick(every: Self.reconcileInterval)
            await self.logger.attempt {
                try await processTable.announceCrashes { try await self.recordWarning($0, reason: "ProcessCrashed") }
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
        try await self.registration.client.createIfMissing(event)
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
}
