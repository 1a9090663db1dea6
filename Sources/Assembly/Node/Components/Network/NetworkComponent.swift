internal import APIServer
package import DesiredObjects
internal import Identity
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import NodeConfiguration
internal import NodeState
internal import Proxy
internal import Reporting
internal import Runtime
internal import Supervision

/// The pod network: the pods' bridge, the routes between nodes, and the enforcement of NetworkPolicies.
extension NetworkingSection: NodeComponent {
    package var logNames: [String] { ["network", "network-policy", "pod-router"] }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        // A CNI provider enforces the policies, with rights of its own.
        guard !options.hasExternalNetwork else { return [] }
        let rules = [
            ("", ["namespaces"]), (APIServer.podAddresses.group, [APIServer.podAddresses.resource]),
            ("networking.k8s.io", ["networkpolicies"]),
            ("policy.networking.k8s.io", ["adminnetworkpolicies", "baselineadminnetworkpolicies"]),
        ].map { RBACV1.PolicyRule(["list", "watch"], on: $1, group: $0) }
        let subjects: [RBACV1.Subject] = [.controlPlaneProxies] + (options.isMultiNode ? [.nodes] : [])
        return DesiredObject.grant("martlet:policy-enforcer", rules: rules, to: subjects).map(\.keptByAll)
    }

    package func install(with client: KubernetesClient, clock: any WallClock) async throws {
        if self.adminNetworkPolicy { try await AdminPolicyDefinitions.install(client) }
    }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard let attachments = node.attachments else { return [] }
        let enforcer: ComponentTask = ("network-policy", { try await node.runPolicyEnforcer(attachments) })
        return node.options.isMultiNode ? [enforcer, ("pod-router", node.runPodRouter)] : [enforcer]
    }
}

extension NodeContext {
    /// Prepares the machine for the CNI plugins, and writes their configuration if it has changed.
    func keepNetworkConfiguration() async throws {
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

    fileprivate func runPodRouter() async throws {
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

    fileprivate func runPolicyEnforcer(_ attachments: AttachedPods) async throws {
        var compiler = PolicyCompiler(
            tableName: self.options.policyTableName,
            nodeName: self.options.nodeName,
            nodePodRanges: self.options.nodePodRanges,
            bridge: self.options.bridgeName
        )
        compiler.hasAdminPolicies = self.options.networking.adminNetworkPolicy
        for component in self.options.components { component.configure(&compiler, on: self) }
        try await PolicyEnforcer(
            compiler: compiler,
            attachments: attachments,
            pods: APIServer.podAddresses,
            client: try self.client(.proxy),
            clock: self.clock,
            logger: self.logger.of("network-policy"),
            observer: self.recordPolicyTrouble
        ).run(seed: .random(in: 0...UInt64.max))
    }

    private func recordPolicyTrouble(_ cause: String?) {
        let finding = Finding(.policyUnenforced, "NetworkPolicies do not fully hold on this node", cause: cause)
        FindingRecord(self.layout, .policies).write(cause == nil ? [] : [finding])
    }
}
