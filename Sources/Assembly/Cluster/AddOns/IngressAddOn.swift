internal import Core
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
internal import Proxy
internal import Settings

/// Ingresses and Gateways: a controller publishes a routing table, and HAProxy serves it on the nodes.
struct IngressAddOn: AddOn {
    static let scope: SettingScope? = .allControlPlanes

    /// The nodes that get the TLS keys by default. The holder of a join token can register any other node.
    static let defaultNodes = [
        NodeTrust.controlPlaneLabel,
        "\(NodeTrust.label) in (\(NodeTrust.values.keys.sorted().joined(separator: ",")))",
    ].compactMap { try? LabelSelector($0) }
    private static let allNodes = "all"

    @Setting(
        "Serve Ingresses and Gateways by HAProxy on the nodes, once there are any.",
        flag: "ingress",
        scope: .cluster
    )
    var enabled = true
    @Setting("The nodes' port for Ingresses without TLS.", scope: .cluster, rule: .port) var httpPort = 80
    @Setting("The nodes' port for Ingresses with TLS.", scope: .cluster, rule: .port) var httpsPort = 443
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
        rule: SettingRule(Self.objection(toSelector:))
    )
    var nodeSelector: String?
    @Setting("The Secret for hosts without a certificate, instead of a self-signed one.") var defaultCertificate:
        ObjectKey?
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

    func validate(_ problems: inout SettingProblems) {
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

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard self.enabled else { return nil }
        let caches = try informers.map { try IngressObjects.Caches($0, nodes: self.routing.nodes) }
        return { try await IngressObjects.keep(controlPlane.ownClient, for: self.routing, caches: caches) }
    }

    func components(on controlPlane: ControlPlaneClients) -> [NodeComponents.Component] {
        guard self.enabled else { return [] }
        return [("ingress-controller", { try await self.runController(on: controlPlane) })]
    }

    func components(on node: NodeComponents) async throws -> [NodeComponents.Component] {
        guard !self.enabled else { return [("ingress-proxy", { try await Self.runProxy(on: node) })] }
        // HAProxy outlives the node's processes, and may be left from a start with other settings.
        try await Self.haproxy(node.options).stop()
        return []
    }

    func removeFromHost(_ options: ClusterOptions) async throws {
        try await Self.haproxy(options).kill()
        try await ControlGroups.remove(Self.cgroupName(options))
    }

    private func runController(on controlPlane: ControlPlaneClients) async throws {
        let logger = controlPlane.logger.of("ingress-controller")
        var controller = IngressController(
            settings: self.controllerSettings(controlPlane.options),
            client: try controlPlane.client(.ingressController),
            clock: controlPlane.clock,
            logger: logger
        )
        controller.leaderElectionIdentity = controlPlane.candidate
        controller.isOnlyCandidate = controlPlane.isOnlyControlPlane
        try await ControlPlaneNode.campaign(logger) { try await controller.run(seed: .random(in: 0...UInt64.max)) }
    }

    private static func runProxy(on node: NodeComponents) async throws {
        var proxy = IngressProxy(
            nodeName: node.options.nodeName,
            process: Self.haproxy(node.options),
            client: try node.client(.proxy),
            clock: node.clock,
            logger: node.logger.of("ingress-proxy")
        )
        proxy.reachable = node.unreachableNodes.removed
        proxy.metricsAddress = node.options.metricsAddress
        proxy.accessLogPath = node.layout.accessLog
        let virtualIP = node.options.controlPlane.virtualIP.flatMap { CIDR(address: $0, prefixLength: $0.family.bits) }
        proxy.clusterRanges = node.options.podRanges + node.options.serviceRanges + [virtualIP].compactMap(\.self)
        try await proxy.run(seed: .random(in: 0...UInt64.max))
    }

    /// The node's HAProxy, whether it runs or not.
    static func haproxy(_ options: ClusterOptions) -> HAProxyProcess {
        HAProxyProcess(directory: "\(options.stateDirectory)/ingress", cgroup: Self.cgroupName(options))
    }

    /// Returns the findings about the ports and certificates that a running node's HAProxy cannot serve.
    static func findings(_ options: ClusterOptions) -> [Finding] {
        guard options.ingress.enabled else { return [] }
        let remedy = "mctl get events -n default --field-selector reason=FailedToServeIngress"
        return SavedLines(path: Self.haproxy(options).omissionsPath).lines.prefix(3).map {
            Finding(.ingress, "the ingress does not serve all routes", cause: $0, remedy: remedy)
        }
    }

    private static func cgroupName(_ options: ClusterOptions) -> String { options.cgroupName + "-ingress" }

    /// Returns the controller's settings. The ports of SSH and of the cluster, and the NodePort range, are reserved:
    /// no Gateway may use them, even while they are free.
    private func controllerSettings(_ options: ClusterOptions) -> IngressSettings {
        var settings = self.routing
        settings.domain = options.networking.dnsDomain
        if options.loadBalancers.pool != nil { settings.gatewayAddresses = .pool }
        if !options.loadBalancers.enabled || options.hasCloudProvider { settings.gatewayAddresses = .external }
        let metrics = [options.proxyPorts.health, options.proxyPorts.metrics].compactMap { $0.map(Int.init) }
        let own = options.ownPorts + metrics + [22, MetricsSection.storePort, 9153]
        settings.reservedPorts = own.map { $0...$0 } + [10_248...10_259, 30_000...32_767]
        return settings
    }
}

extension ClusterOptions {
    /// The ports without which the cluster cannot work. No tenant gets them, even while nothing listens there.
    var ownPorts: [Int] {
        [self.apiServer.port, self.store.port, self.store.peerPort, self.kubelet.port, self.dns.port]
    }
}
