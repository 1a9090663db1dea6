internal import ArgumentParser
internal import Core
internal import Glibc
internal import Identity
internal import Linux
internal import Proxy
internal import Runtime

/// A cluster of several `LocalNode`s on this machine (`martlet up --nodes`), set up by `init` and `join`.
package struct LocalCluster: Sendable {
    /// The flags that ask for a cluster of local nodes.
    package struct Flags: ParsableArguments {
        @Option(help: "Run this many nodes, each in namespaces of its own and in the background: see `martlet node`.")
        var nodes: Int?
        @Option(help: "With --nodes: the number of control planes among them.") var controlPlanes = 1
        @Option(
            help: """
                With --nodes: CIDR ranges for the nodes' IPs, one per IP family; by default 172.30.0.0/24 and \
                fd00:172:30::/64.
                """
        )
        var nodesCIDR: String?

        /// Creates the flags for the argument parser to fill in.
        package init() {}

        func networks() throws -> [CIDR]? { try self.nodesCIDR.map { try FamilyList.ranges($0, flag: "--nodes-cidr") } }

        /// - Parameter families: the cluster's IP families.
        func shape(families: [IPFamily]) throws -> Shape? {
            guard let count = self.nodes else {
                if self.controlPlanes == 1, self.nodesCIDR == nil { return nil }
                throw BootstrapError(
                    .badOption,
                    "\(self.nodesCIDR == nil ? "--control-planes" : "--nodes-cidr") needs --nodes"
                )
            }
            guard (1...200).contains(count), (1...count).contains(self.controlPlanes) else {
                throw BootstrapError(.badOption, "--nodes is from 1 to 200, and --control-planes from 1 to --nodes")
            }
            let given = try self.networks() ?? []
            for network in given where network.hostBits < 8 || !families.contains(network.family) {
                let text = "--nodes-cidr \(network) has less than 256 addresses, or is of no IP family of the cluster"
                throw BootstrapError(.badOption, text)
            }
            let networks = families.compactMap { family in
                given.first { $0.family == family } ?? CIDR(family == .ipv4 ? "172.30.0.0/24" : "fd00:172:30::/64")
            }
            return Shape(count: count, controlPlanes: self.controlPlanes, networks: networks)
        }
    }

    /// The number of nodes, and their networks, the primary IP family's first.
    struct Shape: Hashable, Sendable {
        static let flagNames = ["--nodes", "--control-planes", "--nodes-cidr"]

        var count: Int
        var controlPlanes: Int
        var networks: [CIDR]

        var flags: [String: String] {
            [
                "--nodes": "\(self.count)", "--control-planes": "\(self.controlPlanes)",
                "--nodes-cidr": FamilyList.text(self.networks),
            ]
        }

        /// Returns the address at an index in each network. Index 1 is the host, 2 the virtual IP, and 10 + N node N.
        func addresses(_ index: Int) -> [IPAddress] { self.networks.compactMap { $0.address(at: index) } }

        /// Returns the address at an index in the network of the primary IP family.
        func address(_ index: Int) -> String { self.addresses(index).first?.description ?? "" }
    }

    private let options: ClusterOptions
    private let shape: Shape

    /// Returns nil if the options describe a single node instead of a cluster of local nodes.
    init?(_ options: ClusterOptions) {
        guard let shape = options.localNodes else { return nil }
        self.options = options
        self.shape = shape
    }

    /// All nodes, with the control planes first.
    var nodes: [LocalNode] { (1...self.shape.count).map(self.node) }

    /// Looks up a node by its name. Throws `BootstrapError` if there is none, or if the cluster has no local nodes.
    package static func find(_ name: String, in options: ClusterOptions) throws -> (
        node: LocalNode, cluster: LocalCluster
    ) {
        guard let cluster = LocalCluster(options) else {
            throw BootstrapError(.badOption, "this cluster was not made by `martlet up --nodes`")
        }
        guard let node = cluster.nodes.first(where: { $0.name == name }) else {
            let names = cluster.nodes.map(\.name)
            throw BootstrapError(.badOption, "there is no node \(name), only \(OwnedDirectory.list(names))")
        }
        return (node, cluster)
    }

    private var bridge: String { "mnodes" + self.options.suffix }
    private var virtualIP: String? { self.shape.controlPlanes > 1 ? self.shape.address(2) : nil }

    private func node(_ number: Int) -> LocalNode {
        var options = self.options
        (options.localNodes, options.endpoint) = (nil, nil)
        options.nodeName = "node-\(number)"
        options.nodeAddress = self.shape.address(10 + number)
        options.secondNodeAddress = self.shape.addresses(10 + number).dropFirst().first
        options.isSecondNodeAddressFixed = options.secondNodeAddress != nil
        options.dataDirectory += "/nodes/\(options.nodeName)"
        options.stateDirectory += "/nodes/\(options.nodeName)"
        options.kubeconfigPath = "\(options.dataDirectory)/pki/admin.conf"
        return LocalNode(
            options: options,
            isControlPlane: number <= self.shape.controlPlanes,
            networks: self.shape.networks,
            bridge: self.bridge,
            link: "mn\(number)" + self.options.suffix
        )
    }

    /// Starts the nodes that are off, and sets up those that are new.
    /// - Parameter configuration: the settings that the options were made from.
    func start(_ configuration: ClusterConfiguration, console: Console, withSample: Bool) async throws {
        try self.checkFitsWhatIsThere(changed: configuration.changed)
        try await Preflight(options: self.options).checkAndClaim()
        try configuration.save()
        console.line("Starting a cluster of \(self.shape.count) nodes in \(FamilyList.text(self.shape.networks))")
        let layout = ClusterLayout(self.options)
        for path in [layout.manifests, layout.images] where (try? Files.names(in: path))?.isEmpty == false {
            console.line("\(path) is not read: each node has its own, as in \(self.node(1).options.dataDirectory)")
        }
        try await console.step("network") { try await self.makeNetwork() }
        let (first, fresh) = (self.node(1), self.nodes.filter { !$0.isSetUp })
        // The nodes start concurrently, because a control plane is not ready until a quorum is running.
        try await Self.each(self.nodes) { node in
            try await node.powerOn()
            if node.isSetUp { try await console.step(node.name) { try await Self.run(node) } }
        }
        if !first.isSetUp {
            var flags = first.options.flags.filter { !ClusterOptions.recordedFlags.contains($0.key) }
            flags["--control-plane-vip"] = self.virtualIP
            _ = try await console.step(first.name) { try await first.martlet(["init"] + SavedFlags.arguments(flags)) }
        }
        try await self.join(fresh.filter { $0.name != first.name }, console: console)
        try self.writeKubeconfig()
        console.line("Ready after \(console.elapsed): \(UserKubeconfig.offer(self.options))")
        guard withSample else { return }
        for node in self.nodes {
            let store = try ImageStore(directory: ClusterLayout(node.options).images)
            try await SampleImage.ensure(in: store, scratch: self.options.stateDirectory)
        }
        let report = try await first.martlet(first.options.upArguments + ["--detach", "--sample"])
        for line in report.split(separator: "\n").dropFirst() { console.line(String(line)) }
    }

    /// Starts one node again.
    package func start(_ node: LocalNode) async throws {
        try await self.makeNetwork()
        try await node.powerOn()
        try await Self.run(node)
    }

    /// Stops the pods of all running nodes, with their stop signals and grace periods.
    func stopPods() async throws {
        try await Self.each(self.nodes.filter { $0.holder != nil && $0.isSetUp }) { node in
            // A paused node must be resumed before it can stop its pods.
            try await node.powerOn()
            _ = try await node.martlet(["stop", "--all", "--data-dir", node.options.dataDirectory])
        }
    }

    /// Powers all nodes off, and removes their bridge.
    func stop() async throws {
        for node in self.nodes { try await node.powerOff() }
        if if_nametoindex(self.bridge) != 0 { try await Program.required("ip").run(["link", "delete", self.bridge]) }
    }

    private static func run(_ node: LocalNode) async throws {
        try await node.martlet(node.options.upArguments + ["--detach"])
    }

    /// Throws if the nodes that exist could not follow a change of these flags.
    func checkFitsWhatIsThere(changed flags: Set<String>) throws {
        let before = (try? InstalledNode.options(in: self.options.dataDirectory))
        guard let before else { return }
        guard var shape = before.localNodes else {
            throw BootstrapError(
                .badOption,
                "\(self.options.dataDirectory) holds a cluster that was made without --nodes: leave the flag out, "
                    + "choose other directories, or `martlet reset` deletes it for good"
            )
        }
        shape.count = max(shape.count, self.shape.count)
        guard shape == self.shape else {
            let flags = SavedFlags.arguments(shape.flags).joined(separator: " ")
            throw BootstrapError(.badOption, "the cluster has \(flags), and only workers can be added to it")
        }
        // Nodes that exist start with the flags that they were set up with.
        let asked = flags.subtracting(["--nodes"])
        let changed = RunningCluster.differences(asked: self.options.flags, running: before.flags, among: asked)
        guard changed.isEmpty else {
            let remedy = "`martlet reset` deletes it for good, to make another"
            throw BootstrapError(.badOption, "in this cluster \(changed.joined(separator: "; ")): \(remedy)")
        }
    }

    private func join(_ nodes: [LocalNode], console: Console) async throws {
        guard !nodes.isEmpty else { return }
        let first = self.node(1)
        let asked =
            nodes.contains(where: \.isControlPlane)
            ? ["certs", "upload", "--data-dir", first.options.dataDirectory]
            : ["token", "create", "--print-join-command", "--ttl", "1h", "--kubeconfig", first.options.kubeconfigPath]
        let line = try await first.martlet(asked).split(whereSeparator: \.isWhitespace).dropFirst().map(String.init)
        try await Self.each(nodes) { node in
            // The node gets its other flags from the cluster when it joins.
            let scopes: [Setting.Scope] = node.isControlPlane ? [.node, .controlPlane] : [.node]
            let flags = node.options.flags.filter {
                scopes.contains(Setting.scope(of: $0.key)) && !ClusterOptions.recordedFlags.contains($0.key)
            }
            let command = node.isControlPlane ? line : Array(line.prefix { $0 != "--control-plane" })
            _ = try await console.step(node.name) {
                try await node.martlet(command + SavedFlags.arguments(flags))
            }
        }
    }

    /// Creates the bridge with the host's address, and the NAT rules for the nodes' outgoing traffic.
    private func makeNetwork() async throws {
        for (name, link) in try HostLinks().links where name != self.bridge {
            for network in self.shape.networks where link.networks.contains(where: { network.contains($0.address) }) {
                throw BootstrapError(.badOption, "the link \(name) is in \(network): choose another with --nodes-cidr")
            }
        }
        try KernelSettingsRecord(path: ClusterLayout(self.options).kernelSettings).note(withIPv6: self.options.hasIPv6)
        let ip = try Program.required("ip")
        if if_nametoindex(self.bridge) == 0 {
            let mac = PodBridge.mac(for: self.shape.address(1))
            try await ip.run(["link", "add", self.bridge, "address", mac, "type", "bridge"])
        }
        if self.options.families.contains(.ipv4) {
            try Files.write(Array("1".utf8), to: "/proc/sys/net/ipv4/ip_forward")
        }
        if self.options.hasIPv6 {
            try IPv6Settings.prepare(bridge: self.bridge)
            try IPv6Settings.enableForwarding()
        }
        let addresses = zip(self.shape.addresses(1), self.shape.networks).map { own, network in
            "address replace \(own)/\(network.prefixLength) dev \(self.bridge)\n"
        }
        try await ip.run(["-batch", "-"], input: addresses.joined() + "link set \(self.bridge) up\n")
        try await NftClient().apply(self.rules)
        try await self.options.addOns.firewall.admitLocalNodes(
            self.options,
            bridge: self.bridge,
            networks: self.shape.networks
        )
    }

    private var rules: String {
        let rules = self.shape.networks.map { network in
            "\(network.family == .ipv4 ? "ip" : "ip6") saddr \(network) oifname != \"\(self.bridge)\" masquerade"
        }
        return """
            table inet \(self.options.tableName)
            flush table inet \(self.options.tableName)
            table inet \(self.options.tableName) {
                chain nodes {
                    type nat hook postrouting priority srcnat
                    \(rules.joined(separator: "; "))
                }
            }

            """
    }

    /// Writes a copy of the first control plane's kubeconfig, with the address at which the host reaches the API.
    private func writeKubeconfig() throws {
        let first = self.node(1).options
        var kubeconfig = try Kubeconfig(path: first.kubeconfigPath)
        let server = ControlPlaneEndpoint(host: self.virtualIP ?? first.nodeAddress, port: first.securePort).url
        kubeconfig.clusters[AdministratorFile.clusterName]?.server = server
        try kubeconfig.write(to: self.options.kubeconfigPath)
    }

    private static func each(_ nodes: [LocalNode], _ body: @escaping @Sendable (LocalNode) async throws -> Void)
        async throws
    {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for node in nodes { group.addTask { try await body(node) } }
            try await group.waitForAll()
        }
    }
}
