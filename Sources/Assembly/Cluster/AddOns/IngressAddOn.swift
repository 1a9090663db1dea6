internal import ArgumentParser
internal import Core
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
internal import Proxy

/// Ingresses and Gateways: a controller publishes a routing table, and HAProxy serves it on the nodes.
struct IngressAddOn: AddOn {
    /// The flags of the ingress controller and of the nodes' proxies.
    struct Flags: ParsableArguments {
        @Option(help: "Serve Ingresses and Gateways by HAProxy on the nodes, once there are any: true or false.")
        var ingress = true

        @Option(name: .customLong("ingress-http-port"), help: "The nodes' port for Ingresses without TLS.")
        var httpPort = 80

        @Option(name: .customLong("ingress-https-port"), help: "The nodes' port for Ingresses with TLS.")
        var httpsPort = 443

        @Option(
            name: .customLong("ingress-node-selector"),
            help: ArgumentHelp(
                "Label selector for the nodes that serve ingress and get its TLS keys, such as "
                    + "node-role.kubernetes.io/ingress. By default, control planes and trusted workers do; with "
                    + "`all`, every node does."
            )
        )
        var nodeSelector = ""

        @Option(
            help:
                "CIDRs of the proxies in front of ingress whose X-Forwarded-* headers are trusted, separated by commas."
        )
        var ingressTrustedProxies = ""

        @Option(help: "Expect the PROXY protocol from the trusted proxies, instead of those headers: true or false.")
        var ingressProxyProtocol = false

        @Option(help: "Log every request to Ingresses and Gateways, for `mctl logs`: true or false.")
        var ingressAccessLog = false

        @Option(help: "Name of a GatewayClass to create as soon as the Gateway API's CRDs are installed.")
        var ingressGatewayClass = ""

        @Option(help: "The Secret NAMESPACE/NAME for hosts without a certificate, instead of a self-signed one.")
        var ingressDefaultCertificate = ""

        func addOn() throws -> IngressAddOn {
            guard [self.httpPort, self.httpsPort].allSatisfy((1...65_535).contains), self.httpPort != self.httpsPort
            else {
                throw BootstrapError(.badOption, "--ingress-http-port and --ingress-https-port must be two valid ports")
            }
            var routing = IngressSettings()
            routing.nodes = try self.nodes()
            routing.httpsPort = self.httpsPort
            routing.httpPort = self.httpPort
            routing.gatewayClass = self.ingressGatewayClass.nonEmpty
            if let name = routing.gatewayClass, let problem = NameRules.dnsSubdomain(name).first {
                throw BootstrapError(.badOption, "--ingress-gateway-class \(name): \(problem)")
            }
            routing.defaultCertificate = try self.defaultCertificate()
            routing.proxy.trustedProxies = try self.trustedProxies()
            routing.proxy.usesProxyProtocol = self.ingressProxyProtocol
            routing.proxy.logsAccess = self.ingressAccessLog
            return IngressAddOn(isEnabled: self.ingress, routing: routing)
        }

        private func defaultCertificate() throws -> ObjectKey? {
            guard let text = self.ingressDefaultCertificate.nonEmpty else { return nil }
            let names = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
            guard names.count == 2, names.allSatisfy({ NameRules.dnsSubdomain($0).isEmpty }) else {
                throw BootstrapError(.badOption, "--ingress-default-certificate: \(text) is not NAMESPACE/NAME")
            }
            return ObjectKey(namespace: names[0], name: names[1])
        }

        private func trustedProxies() throws -> [String] {
            let flag = "--ingress-trusted-proxies"
            let texts = self.ingressTrustedProxies.split(separator: ",")
            guard !texts.isEmpty || !self.ingressProxyProtocol else {
                throw BootstrapError(.badOption, "--ingress-proxy-protocol needs the senders' CIDRs in \(flag)")
            }
            guard texts.count <= HAProxySettings.trustedProxiesMax else {
                throw BootstrapError(.badOption, "\(flag) has more than \(HAProxySettings.trustedProxiesMax) CIDRs")
            }
            return try texts.map { text in
                guard let range = CIDR(String(text)) else {
                    throw BootstrapError(.badOption, "\(flag): \(text) is not a CIDR, such as 192.0.2.7/32")
                }
                return range.description
            }
        }

        /// Parses the node selector. Refuses labels that a node may set on itself, because any node could then obtain
        /// the TLS keys.
        private func nodes() throws -> [LabelSelector] {
            if self.nodeSelector.isEmpty { return IngressAddOn.defaultNodes }
            if self.nodeSelector == IngressAddOn.allNodes { return [.everything] }
            let selector: LabelSelector
            do {
                selector = try LabelSelector(self.nodeSelector)
            } catch {
                throw BootstrapError(.badOption, "--ingress-node-selector \(self.nodeSelector): \(error)")
            }
            guard let key = selector.requirements.map(\.key).first(where: KubeletLabels.isAllowed) else {
                return [selector]
            }
            throw BootstrapError(
                .badOption,
                "--ingress-node-selector: a node may set the label \(key) on itself, and so choose itself; use a "
                    + "label that begins with node-role.kubernetes.io/ or node-restriction.kubernetes.io/"
            )
        }
    }

    static let settings =
        Setting.section(
            .cluster,
            [
                ("ingress.enabled", "ingress", .flag),
                ("ingress.httpPort", "ingress-http-port", .number),
                ("ingress.httpsPort", "ingress-https-port", .number),
            ]
        )
        + Setting.section(
            .allControlPlanes,
            [
                ("ingress.gatewayClass", "ingress-gateway-class", .text),
                ("ingress.nodeSelector", "ingress-node-selector", .text),
                ("ingress.defaultCertificate", "ingress-default-certificate", .text),
                ("ingress.trustedProxies", "ingress-trusted-proxies", .list),
                ("ingress.proxyProtocol", "ingress-proxy-protocol", .flag),
                ("ingress.accessLog", "ingress-access-log", .flag),
            ]
        )

    /// The nodes that get the TLS keys by default. The holder of a join token can register any other node.
    static let defaultNodes = [
        NodeTrust.controlPlaneLabel, "\(NodeTrust.label) in (\(NodeTrust.values.keys.sorted().joined(separator: ",")))",
    ].compactMap { try? LabelSelector($0) }
    private static let allNodes = "all"

    var isEnabled = true
    /// The settings of the controller.
    var routing = {
        var settings = IngressSettings()
        settings.nodes = IngressAddOn.defaultNodes
        return settings
    }()

    private var nodeSelector: String? {
        if self.routing.nodes == Self.defaultNodes { return nil }
        return self.routing.nodes.first.map { $0.isEverything ? Self.allNodes : $0.description }
    }

    var flags: [String: String?] {
        [
            "--ingress": self.isEnabled ? nil : "false",
            "--ingress-http-port": self.routing.httpPort == 80 ? nil : "\(self.routing.httpPort)",
            "--ingress-https-port": self.routing.httpsPort == 443 ? nil : "\(self.routing.httpsPort)",
            "--ingress-gateway-class": self.routing.gatewayClass,
            "--ingress-node-selector": self.nodeSelector,
            "--ingress-default-certificate": self.routing.defaultCertificate.map { "\($0)" },
            "--ingress-trusted-proxies": self.routing.proxy.trustedProxies.joined(separator: ",").nonEmpty,
            "--ingress-proxy-protocol": self.routing.proxy.usesProxyProtocol ? "true" : nil,
            "--ingress-access-log": self.routing.proxy.logsAccess ? "true" : nil,
        ]
    }

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard self.isEnabled else { return nil }
        let caches = try informers.map { try IngressObjects.Caches($0, nodes: self.routing.nodes) }
        return { try await IngressObjects.keep(controlPlane.ownClient, for: self.routing, caches: caches) }
    }

    func components(on controlPlane: ControlPlaneClients) -> [NodeComponents.Component] {
        guard self.isEnabled else { return [] }
        return [("ingress-controller", { try await self.runController(on: controlPlane) })]
    }

    func components(on node: NodeComponents) async throws -> [NodeComponents.Component] {
        guard !self.isEnabled else { return [("ingress-proxy", { try await Self.runProxy(on: node) })] }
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
            settings: self.settings(controlPlane.options),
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
        proxy.metricsAddress = node.options.metrics.address
        proxy.accessLogPath = node.layout.accessLog
        let virtualIP = node.options.virtualIP.flatMap { CIDR(address: $0, prefixLength: $0.family.bits) }
        proxy.clusterRanges = node.options.podRanges + node.options.serviceRanges + [virtualIP].compactMap(\.self)
        try await proxy.run(seed: .random(in: 0...UInt64.max))
    }

    /// The node's HAProxy, whether it runs or not.
    static func haproxy(_ options: ClusterOptions) -> HAProxyProcess {
        HAProxyProcess(directory: "\(options.stateDirectory)/ingress", cgroup: Self.cgroupName(options))
    }

    /// Returns the findings about the ports and certificates that a running node's HAProxy cannot serve.
    static func findings(_ options: ClusterOptions) -> [Finding] {
        guard options.addOns.ingress.isEnabled else { return [] }
        let remedy = "mctl get events -n default --field-selector reason=FailedToServeIngress"
        return SavedLines(path: Self.haproxy(options).omissionsPath).lines.prefix(3).map {
            Finding(.ingress, "the ingress does not serve all routes", cause: $0, remedy: remedy)
        }
    }

    private static func cgroupName(_ options: ClusterOptions) -> String { options.cgroupName + "-ingress" }

    /// Returns the controller's settings. The ports of SSH and of the cluster, and the NodePort range, are reserved:
    /// no Gateway may use them, even while they are free.
    private func settings(_ options: ClusterOptions) -> IngressSettings {
        var settings = self.routing
        settings.domain = options.domain
        if options.addOns.balancer.pool != nil { settings.gatewayAddresses = .pool }
        if !options.addOns.balancer.isEnabled || options.hasCloudProvider { settings.gatewayAddresses = .external }
        let metrics = [options.proxyPorts.health, options.proxyPorts.metrics].compactMap { $0.map(Int.init) }
        let own = options.ownPorts + metrics + [22, MetricsListener.storePort, 9153]
        settings.reservedPorts = own.map { $0...$0 } + [10_248...10_259, 30_000...32_767]
        return settings
    }
}

extension ClusterOptions {
    /// The ports without which the cluster cannot work. No tenant gets them, even while nothing listens there.
    var ownPorts: [Int] {
        [self.securePort, self.storePort, self.storePeerPort, self.kubeletPort, self.addOns.dns.port]
    }
}
