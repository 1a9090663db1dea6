internal import Core
internal import DNS
internal import Ingress
package import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
package import Proxy
package import Settings

/// Ingresses and Gateways: a controller publishes a routing table, and HAProxy serves it on the nodes.
package struct IngressComponent: NodeComponent {
    package static let scope: SettingScope? = .allControlPlanes

    /// The nodes that get the TLS keys by default. The holder of a join token can register any other node.
    static let defaultNodes = [
        NodeTrust.controlPlaneLabel,
        "\(NodeTrust.label) in (\(NodeTrust.values.keys.sorted().joined(separator: ",")))",
    ].compactMap { try? LabelSelector($0) }
    static let certificate = ClusterCertificate(
        "ingress-controller",
        user: "system:martlet:ingress-controller",
        holders: [.controllers]
    )
    private static let allNodes = "all"
    private static let sshPort = 22

    @Setting(
        "Serve Ingresses and Gateways by HAProxy on the nodes, once there are any.",
        flag: "ingress",
        scope: .cluster
    )
    package var enabled = true
    @Setting("The nodes' port for Ingresses without TLS.", scope: .cluster, rule: .port)
    package var httpPort = 80
    @Setting("The nodes' port for Ingresses with TLS.", scope: .cluster, rule: .port)
    package var httpsPort = 443
    @Setting(
        "Name of a GatewayClass to create as soon as the Gateway API's CRDs are installed.",
        rule: SettingRule { NameRules.dnsSubdomain($0).first.map { "is not a name: \($0)" } }
    )
    var gatewayClass: String?
    @Setting(
        """
        Label selector for the nodes that serve ingress and get its TLS keys, such as node-role.kubernetes.io/ingress. \
        By default, control planes and trusted workers do; with `all`, every node does.
        """,
        // Without it, the nodes that it has shut out could read the keys again.
        traits: .survivesRestore,
        rule: SettingRule(Self.objection(toSelector:))
    )
    var nodeSelector: String?
    @Setting("The Secret for hosts without a certificate, instead of a self-signed one.")
    var defaultCertificate: ObjectKey?
    @Setting(
        "The proxies in front of ingress whose X-Forwarded-* headers are trusted.",
        rule: SettingRule {
            $0.count <= HAProxySettings.trustedProxiesMax
                ? nil : "has more than \(HAProxySettings.trustedProxiesMax) CIDRs"
        }
    )
    var trustedProxies: [CIDR] = []
    @Setting("Expect the PROXY protocol from the trusted proxies, instead of those headers.") var proxyProtocol = false
    @Setting("Log every request to Ingresses and Gateways, for `mctl logs`.") var accessLog = false

    /// The settings of the controller.
    var routing: IngressSettings {
        var routing = IngressSettings()
        routing.httpPort = self.httpPort
        routing.httpsPort = self.httpsPort
        routing.gatewayClass = self.gatewayClass
        routing.defaultCertificate = self.defaultCertificate
        routing.proxy.trustedProxies = self.trustedProxies.map(\.description)
        routing.proxy.usesProxyProtocol = self.proxyProtocol
        routing.proxy.logsAccess = self.accessLog
        routing.nodes =
            switch self.nodeSelector {
            case nil: Self.defaultNodes
            case Self.allNodes?: [.everything]
            case let text?: [try? LabelSelector(text)].compactMap(\.self)
            }
        return routing
    }

    package func validate(_ problems: inout SettingProblems) {
        if self.httpPort == self.httpsPort { problems.add(self.$httpsPort, "is also \(self.$httpPort)") }
        if self.proxyProtocol, self.trustedProxies.isEmpty {
            problems.add(self.$proxyProtocol, "needs the senders' CIDRs in \(self.$trustedProxies)")
        }
    }

    /// Refuses labels that a node may set on itself, because any node could then obtain the TLS keys.
    private static func objection(toSelector text: String) -> String? {
        guard text != Self.allNodes else { return nil }
        do {
            return try LabelSelector(text).requirements.map(\.key).first(where: KubeletLabels.isAllowed).map { key in
                "is unsafe: a node may set the label \(key) on itself, and so choose itself; use a label that begins "
                    + "with node-role.kubernetes.io/ or node-restriction.kubernetes.io/"
            }
        } catch {
            return "is not a label selector: \(error)"
        }
    }

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        for claim in options.ports where self.enabled {
            guard let own = [self.$httpPort, self.$httpsPort].first(where: { $0.wrappedValue == claim.port }) else {
                continue
            }
            // The API server may take port 443 from an ingress that nobody has configured.
            if claim.isVital, own.isChanged { problems.add(own, "is also \(claim.setting)") }
            if !claim.isVital, claim.setting.isSet { problems.add(claim.setting, "is a port of the ingress") }
        }
    }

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
        return SavedLines(path: Self.haproxy(options).omissionsPath).lines.prefix(3).map {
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
