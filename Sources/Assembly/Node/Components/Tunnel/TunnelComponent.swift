internal import Blocking
internal import Core
package import DesiredObjects
internal import KubernetesAPI
package import KubernetesClient
package import NodeConfiguration
internal import NodeState
internal import NodeTunnel
package import Proxy
package import Reporting
internal import Settings
internal import Supervision
internal import Transport

extension TunnelSection: NodeComponent {
    /// The most nodes that `martlet status` tries, and the time that each gets.
    private static let triesMax = 64
    private static let tryTimeout = Duration.seconds(3)

    package var logNames: [String] { ["tunnel"] }

    package func desiredObjects(_ options: ClusterOptions) -> [DesiredObject] {
        guard options.isMultiNode else { return [] }
        let rule = RBACV1.PolicyRule {
            $0.verbs = ["get", "post"]
            $0.nonResourceURLs = [TunnelProtocol.path]
        }
        return DesiredObject.grant("martlet:node-tunnel", rules: [rule], to: [.nodes]).map(\.keptByAll)
    }

    package func tasks(on node: NodeContext) -> [ComponentTask] {
        guard self.enabled, node.options.isWorker, node.hasOwnControlPlane, let tls = node.nodeTLS else { return [] }
        return [("tunnel", { try await Self.keepTunnels(on: node, tls: tls) })]
    }

    /// Not every router lets a machine reach its own external address, so its pods use the internal one.
    package func configure(_ proxy: inout ProxyConfiguration, on node: NodeContext) {
        let options = node.options
        guard !options.isWorker, options.externalAddress != nil else { return }
        let port = DiscoveryV1.EndpointPort {
            $0.name = "https"
            $0.protocol = .tcp
            $0.port = Int32(options.apiServer.port)
        }
        proxy.localSlices.append(
            options.ownSlice(of: ObjectKey(namespace: "default", name: "kubernetes"), ports: [port])
        )
    }

    /// Runs an agent for each API server that the node's balancer knows.
    private static func keepTunnels(on node: NodeContext, tls: TLSClientConfiguration) async throws {
        let logger = node.logger.of("tunnel")
        let translation = node.registration.translation
        try await withThrowingDiscardingTaskGroup { group in
            var stops: [String: AsyncStream<Never>.Continuation] = [:]
            while true {
                let servers = node.layout.apiServers.readOrEmpty()
                for former in stops.keys where !servers.contains(former) { stops.removeValue(forKey: former)?.finish() }
                for text in servers where stops[text] == nil {
                    guard let server = ControlPlaneEndpoint(argument: text), let address = IPAddress(server.host) else {
                        continue
                    }
                    var agent = TunnelAgent(
                        server: address,
                        port: server.port,
                        tls: tls,
                        clock: node.clock,
                        logger: logger
                    )
                    agent.didConnect = { translation.note($0, by: address) }
                    let (stopped, stop) = AsyncStream<Never>.makeStream()
                    stops[text] = stop
                    group.addTask { [agent] in
                        try? await race(agent.run, against: { for await _ in stopped {} })
                        translation.forget(address)
                    }
                }
                try await node.clock.sleep(for: stops.isEmpty ? .milliseconds(200) : NodeContext.followInterval)
            }
        }
    }

    package func findings(_ options: ClusterOptions, asking client: KubernetesClient) async throws -> [Finding] {
        guard options.isMultiNode, !options.isWorker else { return [] }
        let nodes = try await client.list(CoreV1.Node.self).items.filter {
            $0.status.isReady && $0.metadata.name != options.nodeName
        }
        let tried = Array(nodes.map(\.metadata.name).shuffled().prefix(Self.triesMax))
        let silent = await tried.mapAtOnce { await Self.answers($0, client) ? nil : $0 }.compactMap(\.self)
        let hidden = nodes.map(\.metadata).filter { metadata in
            let isTranslated = metadata.annotations[PodRouter.translatedAddressAnnotation]?.nonEmpty != nil
            return isTranslated && ![.wireguard, .external].contains(options.networking.backend)
        }
        let findings: [(names: [String], what: String, remedy: String)] = [
            (
                silent, "the API server cannot reach these Ready nodes, so logs and exec fail there",
                "if they run, see \(command: .logs("tunnel")) on them, or open the kubelet's TCP port"
            ),
            (
                hidden.map(\.name), "these nodes are behind NAT, which the pod network does not cross",
                "give the cluster --network-backend wireguard, and a control plane --node-external-ip"
            ),
        ]
        return findings.filter { !$0.names.isEmpty }.map {
            Finding(.nodeUnreachable, "\($0.what): \($0.names.sorted().abridged)", remedy: $0.remedy)
        }
    }

    /// False only if the API server cannot connect to a node's kubelet.
    private static func answers(_ node: String, _ client: KubernetesClient) async -> Bool {
        let request = APIRequest(path: "/api/v1/nodes/\(node)/proxy/healthz")
        do {
            return try await CoalescingClock.system.withTimeout(Self.tryTimeout) { try await client.json(request) }
                != nil
        } catch {
            return (error as? StatusError)?.code != 503
        }
    }
}
