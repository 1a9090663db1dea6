package import Core
internal import Glibc
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import Logs

/// The pod network between nodes: keeps a route to every other node's pod CIDRs, without NAT. Routes stay when it
/// ends.
package struct PodRouter: Sendable {
    /// The transport of packets between nodes (`--network-backend`).
    package enum Backend: String, Sendable, CaseIterable {
        /// Plain routes to nodes on the same link, VXLAN to all others.
        case auto
        /// Plain routes only, at the link's full MTU.
        case routes
        /// VXLAN only, for networks that drop packets with foreign addresses.
        case vxlan
        /// WireGuard only, which encrypts and authenticates.
        case wireguard
        /// None of Martlet's: the pod network is left to a CNI provider such as flannel, Calico or Cilium.
        case external = "none"

        /// The MTU for the pods of the node with this address; nil when no link has the address.
        package func podMTU(nodeAddress: String) throws -> Int? {
            let link = try HostLinks().link(withAddress: nodeAddress)
            // The header of IPv6 is longer than that of IPv4.
            let more = self.overheadBytes > 0 && IPAddress(nodeAddress)?.family == .ipv6 ? 20 : 0
            return link.map { $0.mtu - self.overheadBytes - more }
        }

        /// The UDP port at which a node receives the tunnel's packets; nil if there is no tunnel.
        package var tunnelPort: Int? {
            switch self {
            case .routes, .external: nil
            case .auto, .vxlan: PodRouter.vxlanPort
            case .wireguard: RoutePlan.wireGuardPort
            }
        }

        private var overheadBytes: Int {
            switch self {
            case .routes, .external: 0
            // Outer IPv4, UDP and VXLAN headers, and the inner Ethernet header (RFC 7348 §5).
            case .auto, .vxlan: 50
            // Outer IPv4 and UDP headers, and WireGuard's header and tag.
            case .wireguard: 60
            }
        }
    }

    /// A node's pod network configuration. Each list has one entry per IP family, the primary one first. A node may
    /// lack an address of the secondary family.
    package struct Configuration: Sendable {
        let backend: Backend
        let nodeAddresses: [IPAddress]
        let podRanges: [CIDR]
        let nodePodRanges: [CIDR]
        let tunnel: String
        /// The node's private key for the `wireguard` backend.
        package var wireGuardKey = ""

        /// - Parameter tunnel: the name of the VXLAN or WireGuard device.
        package init(
            backend: Backend,
            nodeAddresses: [IPAddress],
            podRanges: [CIDR],
            nodePodRanges: [CIDR],
            tunnel: String
        ) {
            precondition(!nodeAddresses.isEmpty && !podRanges.isEmpty && !nodePodRanges.isEmpty, "no IP family")
            self.backend = backend
            self.nodeAddresses = nodeAddresses
            self.podRanges = podRanges
            self.nodePodRanges = nodePodRanges
            self.tunnel = tunnel
        }

        /// The node's end of the tunnel.
        var nodeAddress: IPAddress { self.nodeAddresses[0] }

        /// The VXLAN network identifier. It derives from the pod range, so that clusters that share a machine differ.
        var networkIdentifier: Int {
            let bytes = self.podRanges[0].address.bytes
            guard bytes.count > 4 else { return bytes.prefix(3).reduce(0) { $0 << 8 | Int($1) } }
            return bytes.reduce(0) { ($0 * 257 + Int($1)) & 0xFF_FFFF }
        }
    }

    /// The annotation in which a Node publishes its WireGuard public key.
    package static let publicKeyAnnotation = "martlet.io/wireguard-public-key"
    /// The annotation of a Node that was given an external address. One from a cloud provider does not count, since the
    /// nodes of a cloud reach each other without it.
    package static let externalAddressAnnotation = "martlet.io/external-address"
    /// The annotation of a Node behind NAT, with the address from which its connections reach the API server.
    package static let translatedAddressAnnotation = "martlet.io/nat-address"
    private static let checkInterval = Duration.seconds(5)
    /// The UDP port that firewall guides for Kubernetes name; Linux had it before IANA assigned 4789.
    private static let vxlanPort = 8472

    /// The prober that checks the routes' other ends; nil for none. It shares the router's watch of the Nodes.
    package var prober: NodeProber?
    private let configuration: Configuration
    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger

    /// A router that watches nodes through `client`.
    package init(_ configuration: Configuration, client: KubernetesClient, clock: any WallClock, logger: Logger) {
        self.configuration = configuration
        self.client = client
        self.clock = clock
        self.logger = logger
    }

    /// Keeps the routes until cancelled.
    package func run(seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let nodes = try informers.informer(CoreV1.Node.self)
        let wakeup = WakeupSignal()
        nodes.onChange { old, new in
            let hasMoved = old?.spec.podCIDRs != new?.spec.podCIDRs || old?.internalIPs != new?.internalIPs
            let isOtherPeer = old?.wireGuardKey != new?.wireGuardKey || old?.siteAnnotations != new?.siteAnnotations
            if hasMoved || isOtherPeer { wakeup.signal() }
            self.prober?.noteChange()
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            if let prober = self.prober {
                group.addLoop("node probes") { try await prober.run(nodes: nodes, network: self.configuration) }
            }
            group.addLoop("pod routes") {
                await informers.waitForSync()
                while !Task.isCancelled {
                    do {
                        try await self.sync(nodes.list())
                        self.logger.succeeded(to: "sync pod routes")
                    } catch  where !Task.isCancelled {
                        self.logger.failed(
                            to: "sync pod routes",
                            cause: error,
                            level: .error,
                            logAfter: .zero,
                            holdsUpLoop: true
                        )
                    }
                    await wakeup.wait(orTickEvery: Self.checkInterval, on: self.clock)
                }
            }
            try await group.next()
        }
    }

    /// Returns true if the kernel has a WireGuard device of that name, or can make one.
    package static func supportsWireGuard(tunnel: String) async -> Bool {
        guard if_nametoindex(tunnel) == 0 else { return true }
        let probe = ["link add \(tunnel) type wireguard", "link delete \(tunnel)"]
        return (try? await Self.batch("ip", probe)) != nil
    }

    /// Removes the routes into `podRanges` and the tunnel device; does nothing where there are none.
    package static func remove(podRanges: [CIDR], tunnel: String) async throws {
        if if_nametoindex(tunnel) != 0 { try await Self.batch("ip", ["link delete \(tunnel)"]) }
        let found = try KernelRoutes(podRanges: podRanges, tunnel: tunnel).plan
        try await Self.batch("ip", RoutePlan().ipCommands(from: found, tunnel: tunnel))
    }

    private func sync(_ nodes: [CoreV1.Node]) async throws {
        let ranges = self.configuration.podRanges
        let tunnel = self.configuration.tunnel
        var kernel = try KernelRoutes(podRanges: ranges, tunnel: tunnel)
        let plan = RoutePlan(nodes: nodes, connected: kernel.connected, configuration: self.configuration)
        let linkCommands = try self.linkCommands(needsVXLAN: !plan.forwarding.isEmpty)
        if !linkCommands.isEmpty {
            try await Self.batch("ip", linkCommands)
            kernel = try KernelRoutes(podRanges: ranges, tunnel: tunnel)
        }
        if self.configuration.backend == .wireguard {
            let program = try Program.required("wg")
            // `wg syncconf` compares with the device itself, and leaves the sessions of unchanged peers alone.
            let text = plan.wireGuardConfiguration(privateKey: self.configuration.wireGuardKey)
            try await program.run(["syncconf", tunnel, "/dev/stdin"], input: text)
        }
        try await Self.batch("bridge", plan.bridgeCommands(from: kernel.plan, tunnel: tunnel))
        try await Self.batch("ip", plan.ipCommands(from: kernel.plan, tunnel: tunnel))
        guard plan.unreachable.isEmpty else {
            let names = plan.unreachable.joined(separator: ", ")
            throw ProxyError(.noRoute, "--network-backend routes cannot reach nodes on other links: \(names)")
        }
    }

    /// The input for `ip -batch` that makes, corrects or deletes the tunnel device.
    private func linkCommands(needsVXLAN: Bool) throws -> [String] {
        let ranges = self.configuration.nodePodRanges
        let tunnel = self.configuration.tunnel
        let link = try HostLinks().links[tunnel]
        let backend = self.configuration.backend
        let deletion = link == nil ? [] : ["link delete \(tunnel)"]
        guard needsVXLAN || backend == .wireguard else { return deletion }
        let source = self.configuration.nodeAddress
        guard let mtu = try backend.podMTU(nodeAddress: "\(source)") else {
            throw ProxyError(.noRoute, "no link has the node's address \(source)")
        }
        // The device needs no IPv6 address: the kernel picks the one nearest to the destination, the pods' gateway.
        let addresses = ranges.filter { $0.family == .ipv4 }.map(\.address.description)
        if let link, link.isUp, link.mtu == mtu, link.addresses == Set(addresses) {
            if try backend == .wireguard || KernelRoutes.vxlanSource(link: tunnel) == source { return [] }
        }
        let setUp = addresses.map { "address add \($0)/32 dev \(tunnel)" } + ["link set \(tunnel) mtu \(mtu) up"]
        if backend == .wireguard {
            return [link == nil ? "link add \(tunnel) type wireguard" : "address flush dev \(tunnel)"] + setUp
        }
        // The other nodes' firewalls admit only the Node's address, which need not be the one that a route prefers.
        let identifier = self.configuration.networkIdentifier
        let vxlan = "type vxlan id \(identifier) dstport \(Self.vxlanPort) local \(source) nolearning"
        return deletion + ["link add \(tunnel) address \(RoutePlan.endpointMAC(of: ranges[0])) \(vxlan)"] + setUp
    }

    /// Runs a batch of commands with `-force`, so that one node's failed entry does not block the others.
    private static func batch(_ name: String, _ commands: [String]) async throws {
        guard !commands.isEmpty else { return }
        let program = try Program.required(name)
        try await program.run(["-force", "-batch", "-"], input: commands.joined(separator: "\n") + "\n")
    }
}
