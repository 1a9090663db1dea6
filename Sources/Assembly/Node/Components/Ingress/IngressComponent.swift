internal import Core
internal import DNS
package import DesiredObjects
internal import Ingress
package import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
package import NodeConfiguration
package import Proxy
package import Reporting
internal import Settings
internal import Supervision

extension IngressSection: NodeComponent {
    static let certificate = ClusterCertificate(
        "ingress-controller",
        user: "system:martlet:ingress-controller",
        holders: [.controllers]
    )
    private static let sshPort = 22

    package var logNames: [String] { ["ingress-controller", "ingress-proxy"] }
    package var fileNames: [String] { ["ingress"] }
    package var leases: [String] { [IngressNames.lease] }
    package var certificates: [ClusterCertificate] { [Self.certificate] }

    package func watchPublishedPorts(_ options: ClusterOptions) -> PortWatch { Self.haproxy(options).watchPorts() }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        self.enabled ? IngressObjects.all(for: self.routing) : []
    }

    package func tasks(on controlPlane: ControlPlaneClients) -> [ComponentTask] {
        guard self.enabled else { return [] }
        return [("ingress-controller", { try await self.runController(on: controlPlane) })]
    }

    package func tasks(on node: NodeContext) async throws -> [ComponentTask] {
        guard node.hasOwnControlPlane else { return [] }
        guard !self.enabled else { return [("ingress-proxy", { try await Self.runProxy(on: node) })] }
        // HAProxy outlives the node's processes, and may be left from a start with other settings.
        try await Self.haproxy(node.options).stop()
        return []
    }

    package func configure(_ kubelet: inout Kubelet.Configuration, on node: NodeContext) {
        kubelet.reservedUserIDs.insert(Int64(HAProxyProcess.account.user))
        kubelet.ingressLogPath = Self.accessLogPath(node.options)
        kubelet.ingressMetrics = { try await Self.haproxy(node.options).metrics(of: $0) }
    }

    package func configure(_ policies: inout PolicyCompiler, on node: NodeContext) {
        guard self.enabled else { return }
        policies.ingress = IngressPeer(podRanges: node.options.podRanges, account: HAProxyProcess.account)
    }

    package func removeFromHost(_ options: ClusterOptions) async throws {
        try await Self.haproxy(options).kill()
        try await ControlGroups.remove(Self.cgroupName(options))
    }

    private func runController(on controlPlane: ControlPlaneClients) async throws {
        let logger = controlPlane.logger.of("ingress-controller")
        var controller = IngressController(
            settings: self.controllerSettings(controlPlane.options),
            client: try controlPlane.client(Self.certificate),
            clock: controlPlane.clock,
            logger: logger
        )
        controller.leaderElectionIdentity = controlPlane.candidate
        controller.isOnlyCandidate = controlPlane.isOnlyControlPlane
        try await LeaderElector.campaign(logger) { try await controller.run(seed: .random(in: 0...UInt64.max)) }
    }

    private static func runProxy(on node: NodeContext) async throws {
        var proxy = IngressProxy(
            nodeName: node.options.nodeName,
            process: Self.haproxy(node.options),
            client: try node.client(.proxy),
            clock: node.clock,
            logger: node.logger.of("ingress-proxy")
        )
        proxy.reachable = node.unreachableNodes.removed
        proxy.metricsAddress = node.options.metricsAddress
        proxy.accessLogPath = Self.accessLogPath(node.options)
        let virtualIP = node.options.controlPlane.virtualIP.flatMap { CIDR(address: $0, prefixLength: $0.family.bits) }
        proxy.clusterRanges = node.options.podRanges + node.options.serviceRanges + [virtualIP].compactMap(\.self)
        try await proxy.run(seed: .random(in: 0...UInt64.max))
    }

    /// The node's HAProxy, whether it runs or not.
    static func haproxy(_ options: ClusterOptions) -> HAProxyProcess {
        HAProxyProcess(directory: "\(options.stateDirectory)/ingress", cgroup: Self.cgroupName(options))
    }

    /// Returns the findings about the ports and certificates that a running node's HAProxy cannot serve.
    package func findings(_ options: ClusterOptions) -> [Finding] {
        guard self.enabled else { return [] }
        let remedy = "mctl get events -n default --field-selector reason=FailedToServeIngress"
        return (Files.line(Self.haproxy(options).omissionsPath) ?? "").parts("\n").prefix(3).map {
            Finding(.ingress, "the ingress does not serve all routes", cause: $0, remedy: remedy)
        }
    }

    package func servers(_ options: ClusterOptions) -> [ServedPorts] {
        let bound = self.enabled ? self.watchPublishedPorts(options)() : []
        let ports = [self.httpPort, self.httpsPort].filter(bound.contains)
        return ports.isEmpty ? [] : [("ingress", ports)]
    }

    private static func accessLogPath(_ options: ClusterOptions) -> String {
        "\(options.dataDirectory)/ingress/access.log"
    }

    private static func cgroupName(_ options: ClusterOptions) -> String { options.cgroupName + "-ingress" }

    /// Returns the controller's settings. The ports of SSH and of the cluster, and the NodePort range, are reserved:
    /// no Gateway may use them, even while they are free.
    private func controllerSettings(_ options: ClusterOptions) -> IngressSettings {
        var settings = self.routing
        settings.domain = options.networking.dnsDomain
        settings.podRanges = options.podRanges
        if options.loadBalancers.pool != nil { settings.gatewayAddresses = .pool }
        if !options.loadBalancers.enabled || options.hasCloudProvider { settings.gatewayAddresses = .external }
        let own = options.ports.map(\.port) + [Self.sshPort, MetricsSection.storePort, DNSConfiguration.metricsPort]
        settings.reservedPorts = own.map { $0...$0 } + [10_248...10_259, options.apiServer.nodePortRange.ports]
        return settings
    }
}
