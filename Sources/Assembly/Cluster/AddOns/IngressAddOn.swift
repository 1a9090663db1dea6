internal import ArgumentParser
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient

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
                    + "node-role.kubernetes.io/ingress. If it is empty, all nodes do."
            )
        )
        var nodeSelector = ""

        func addOn() throws -> IngressAddOn {
            guard [self.httpPort, self.httpsPort].allSatisfy((1...65_535).contains), self.httpPort != self.httpsPort
            else {
                throw BootstrapError(.badOption, "--ingress-http-port and --ingress-https-port must be two valid ports")
            }
            return IngressAddOn(
                isEnabled: self.ingress,
                httpPort: self.httpPort,
                httpsPort: self.httpsPort,
                nodes: try self.nodes()
            )
        }

        /// Parses the node selector. Refuses labels that a node may set on itself, because any node could then obtain
        /// the TLS keys.
        private func nodes() throws -> LabelSelector {
            let selector: LabelSelector
            do {
                selector = try LabelSelector(self.nodeSelector)
            } catch {
                throw BootstrapError(.badOption, "--ingress-node-selector \(self.nodeSelector): \(error)")
            }
            guard let key = selector.requirements.map(\.key).first(where: KubeletLabels.isAllowed) else {
                return selector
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
        ) + Setting.section(.allControlPlanes, [("ingress.nodeSelector", "ingress-node-selector", .text)])

    var isEnabled = true
    /// The nodes' port for Ingresses without TLS.
    var httpPort = 80
    /// The nodes' port for Ingresses with TLS.
    var httpsPort = 443
    /// The nodes that serve ingress, and that therefore get the private keys of its certificates.
    var nodes = LabelSelector.everything

    var flags: [String: String?] {
        [
            "--ingress": self.isEnabled ? nil : "false",
            "--ingress-http-port": self.httpPort == 80 ? nil : "\(self.httpPort)",
            "--ingress-https-port": self.httpsPort == 443 ? nil : "\(self.httpsPort)",
            "--ingress-node-selector": self.nodes.isEverything ? nil : self.nodes.description,
        ]
    }

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard self.isEnabled else { return nil }
        let caches = try informers.map { try IngressObjects.Caches($0, nodes: self.nodes) }
        return { try await IngressObjects.keep(controlPlane.ownClient, nodes: self.nodes, caches: caches) }
    }

    func components(on controlPlane: ControlPlaneNode) -> [NodeComponents.Component] {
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

    private func runController(on controlPlane: ControlPlaneNode) async throws {
        let logger = controlPlane.logger.of("ingress-controller")
        var controller = IngressController(
            ports: self.ports(controlPlane.options),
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
        proxy.metricsAddress = node.options.metrics.address
        try await proxy.run(seed: .random(in: 0...UInt64.max))
    }

    /// The node's HAProxy, whether it runs or not.
    static func haproxy(_ options: ClusterOptions) -> HAProxyProcess {
        HAProxyProcess(directory: "\(options.stateDirectory)/ingress", cgroup: Self.cgroupName(options))
    }

    private static func cgroupName(_ options: ClusterOptions) -> String { options.cgroupName + "-ingress" }

    /// Returns the ports for Ingresses. The ports of SSH and of the cluster, and the NodePort range, are reserved: no
    /// Gateway may use them, even while they are free.
    private func ports(_ options: ClusterOptions) -> IngressPorts {
        var ports = IngressPorts()
        (ports.http, ports.https, ports.nodes) = (self.httpPort, self.httpsPort, self.nodes)
        let own =
            [
                22, options.securePort, options.storePort, options.storePeerPort, options.kubeletPort,
                options.addOns.dns.port, MetricsListener.storePort, 9153,
            ] + [options.proxyPorts.health, options.proxyPorts.metrics].compactMap { $0.map(Int.init) }
        ports.reserved = own.map { $0...$0 } + [10_248...10_259, 30_000...32_767]
        return ports
    }
}
