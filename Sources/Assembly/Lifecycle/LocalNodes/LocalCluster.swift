internal import Core
internal import Glibc
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Runtime
internal import Settings

/// A cluster of several `LocalNode`s on this machine (`martlet up --nodes`), set up by `init` and `join`.
package struct LocalCluster: Sendable {
    let options: ClusterOptions
    let shape: LocalShape

    /// Returns nil if the options describe a single node instead of a cluster of local nodes.
    package init?(_ options: ClusterOptions) {
        guard let shape = options.localShape else { return nil }
        self.options = options
        self.shape = shape
    }

    /// Throws `BootstrapError` if the options describe a single node.
    package init(installed options: ClusterOptions) throws {
        guard let cluster = LocalCluster(options) else {
            throw BootstrapError(.badOption, "this cluster was not made by `martlet up --nodes`")
        }
        self = cluster
    }

    /// All nodes, with the control planes first.
    package var nodes: [LocalNode] { (1...self.shape.count).map(self.node) }

    /// Looks up a node by its name. Throws `BootstrapError` if there is none.
    package func node(named name: String) throws -> LocalNode {
        guard let node = self.nodes.first(where: { $0.name == name }) else {
            let names = self.nodes.map(\.name)
            throw BootstrapError(.badOption, "there is no node \(name), only \(OwnedDirectory.list(names))")
        }
        return node
    }

    /// Returns the first control plane that runs. Throws if none does.
    func servingControlPlane() throws -> LocalNode {
        let links = try? HostLinks()
        guard let node = self.nodes.first(where: { $0.isControlPlane && $0.isServing(links) }) else {
            throw BootstrapError(.notReady, "no control plane is running: `martlet up` starts the cluster")
        }
        return node
    }

    /// The settings that the host's process follows.
    var shapeSettings: NodeDocument { self.options.document.filter { $0.isAt("localNodes") } }

    var bridge: String { "mnodes" + self.options.suffix }
    var virtualIP: String? { self.shape.controlPlanes > 1 ? self.shape.address(2) : nil }

    /// The path of the backup whose `LocalRestore` has not ended.
    var restoreMark: SavedLines { SavedLines(path: "\(self.options.dataDirectory)/nodes.restoring") }

    /// The address at which other machines reach the API; nil if it is not published.
    var publishedEndpoint: ControlPlaneEndpoint? {
        let ports = PublicationRecord.read(ClusterLayout(self.options))?.open ?? []
        guard let api = ports.first(where: { $0.nodePort == self.options.apiServer.port }) else { return nil }
        let named = api.address.flatMap { IPAddress($0) }
        let isAny = named.map { $0.specialRange == .unspecified } ?? true
        let host = isAny ? NodeAddress.detect(named?.family ?? self.options.podRange.family) : named
        return host.map { ControlPlaneEndpoint(host: $0.description, port: api.port) }
    }

    private func node(_ number: Int) -> LocalNode {
        var options = self.options
        options.localNodes = NodeSettings.defaults.localNodes
        options.endpoint = nil
        options.nodeName = "node-\(number)"
        options.nodeAddress = self.shape.address(10 + number)
        options.secondNodeAddress = self.shape.addresses(10 + number).dropFirst().first
        options.isSecondNodeAddressFixed = options.secondNodeAddress != nil
        options.dataDirectory += "/nodes/\(options.nodeName)"
        options.stateDirectory += "/nodes/\(options.nodeName)"
        options.kubeconfig = "\(options.dataDirectory)/pki/admin.conf"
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
    package func start(_ configuration: ClusterConfiguration, console: Console, withSample: Bool) async throws {
        try await self.claim(configuration)
        do {
            try await self.startNodes(console: console)
        } catch  where self.isBlank {
            await self.undoFirstStart()
            throw error
        }
        try self.announce(on: console)
        if withSample { try await self.runSample(console: console) }
    }

    /// True until a node has been set up, and so while all settings can still be changed.
    private var isBlank: Bool {
        let directory = "\(self.options.dataDirectory)/nodes"
        // What cannot be read is not known to be blank.
        guard let nodes = try? Files.names(inOptional: directory) else { return false }
        return nodes.allSatisfy { SavedSettings(dataDirectory: "\(directory)/\($0)").isBlank }
    }

    /// Takes down what a failed first start has made, and forgets its settings.
    private func undoFirstStart() async {
        try? await ProcessLock.endHolder(path: ClusterLayout(self.options).pidFile)
        try? await self.stop()
        let place = NodeRecord(settings: self.options.document.filter(NodeSettings.locating.contains))
        for directory in OwnedDirectory.all(self.options) { try? directory.claim(for: place) }
        let saved = SavedSettings(dataDirectory: self.options.dataDirectory)
        try? saved.write(NodeRecord())
        try? saved.write(SavedSettings.AppliedFile())
    }

    private func startNodes(console: Console) async throws {
        console.line("Starting a cluster of \(self.shape.count) nodes in \(self.shape.networks.flagText)")
        try await console.step("network") { try await self.makeNetwork(console: console) }
        let first = self.node(1)
        let fresh = self.nodes.filter { !$0.isSetUp }
        // The nodes start concurrently, because a control plane is not ready until a quorum is running.
        try await Self.each(self.nodes) { node in
            try await self.powerOn(node)
            if node.isSetUp { try await console.step(node.name) { try await Self.run(node) } }
        }
        if !first.isSetUp {
            var settings = first.options.document
            settings[\.controlPlane.$virtualIP] = self.virtualIP.flatMap { IPAddress($0) }
            _ = try await console.step(first.name) { try await first.martlet(["init"] + settings.arguments) }
        }
        try await self.join(fresh.filter { $0.name != first.name }, through: first, console: console)
    }

    private func runSample(console: Console) async throws {
        let first = self.node(1)
        for node in self.nodes {
            let store = try ImageStore(directory: ClusterLayout(node.options).images)
            try await SampleImage.ensure(in: store, scratch: self.options.stateDirectory)
        }
        let report = try await first.martlet(first.options.upArguments + ["--detach", "--sample"])
        for line in report.split(separator: "\n").dropFirst() { console.line(String(line)) }
    }

    /// Starts one node again.
    package func start(_ node: LocalNode, console: Console) async throws {
        try self.checkIsNotBeingRestored()
        try await self.makeNetwork(console: console)
        try await self.powerOn(node)
        try await Self.run(node)
    }

    /// Adds a worker, or finishes one whose addition was interrupted. The other nodes stay as they are.
    package func addNode(console: Console) async throws {
        let sponsor = try self.servingControlPlane()
        let last = self.node(self.shape.count)
        let count = self.shape.count + (last.isSetUp || last.isControlPlane ? 1 : 0)
        var given = NodeDocument()
        given[\.$dataDirectory] = self.options.dataDirectory
        given[\.localNodes.$count] = count
        let configuration = try ClusterConfiguration(commandLine: given)
        let grown = try LocalCluster(installed: configuration.options())
        let node = grown.node(count)
        try await grown.claim(configuration)
        try await console.step("network") { try await grown.makeNetwork(console: console) }
        try await grown.powerOn(node)
        try await grown.join([node], through: sponsor, console: console)
        console.line("Added \(node.name) (\(node.options.nodeAddresses.flagText)).")
    }

    /// Checks the settings and the host, and saves the settings.
    private func claim(_ configuration: ClusterConfiguration) async throws {
        try self.checkIsNotBeingRestored()
        try self.checkFitsWhatIsThere(changed: configuration.changed)
        try await Preflight(options: self.options).checkAndClaim()
        try configuration.save()
    }

    /// Throws if a restore was interrupted, since the control planes may then have the stores of two clusters.
    func checkIsNotBeingRestored() throws {
        guard let path = self.restoreMark.lines.first else { return }
        throw BootstrapError(.notReady, "the restore of \(path) has not ended: run `martlet restore` again")
    }

    /// Powers a node's machine on, with the host's manifests and image archives.
    func powerOn(_ node: LocalNode) async throws {
        let files = HostFiles(layout: ClusterLayout(self.options))
        if node.isControlPlane { try files.linkManifests(into: ClusterLayout(node.options)) }
        try files.linkImages(into: ClusterLayout(node.options))
        try await node.powerOn()
    }

    /// Writes the kubeconfig, and says how to reach the cluster.
    func announce(on console: Console) throws {
        try self.writeKubeconfig()
        if let record = PublicationRecord.read(ClusterLayout(self.options)) {
            let ports = record.open.map { "\($0.place) → \($0.nodePort)" }
            if !ports.isEmpty { console.line("Published on this machine: \(ports.joined(separator: ", "))") }
            for line in record.findings.flatMap(\.lines) { console.line(line) }
        }
        console.line("Ready after \(console.elapsed): \(UserKubeconfig.offer(self.options))")
    }

    /// Stops the pods of all running nodes, with their stop signals and grace periods.
    /// - Parameter asAtShutdown: true to run their `preStop` hooks, too.
    func stopPods(asAtShutdown: Bool = false) async throws {
        try await Self.each(self.nodes.filter { $0.holder != nil && $0.isSetUp }) { node in
            // A paused node must be resumed before it can stop its pods.
            try await node.powerOn()
            let flag = asAtShutdown ? "--shutdown" : "--all"
            _ = try await node.martlet(["stop", flag, "--data-dir", node.options.dataDirectory])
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

    /// Throws if the nodes that exist could not follow a change of these settings.
    func checkFitsWhatIsThere(changed settings: Set<SettingDescriptor>) throws {
        let before = (try? InstalledNode.options(in: self.options.dataDirectory))
        guard let before, !self.isBlank || DirectoryMarker.ofCluster(in: self.options.dataDirectory) != nil else {
            return
        }
        guard let shape = before.localShape else {
            throw BootstrapError(
                .badOption,
                "\(self.options.dataDirectory) holds a cluster that was made without --nodes: leave the flag out, "
                    + "choose other directories, or `martlet reset` deletes it for good"
            )
        }
        guard shape.count <= self.shape.count, shape.controlPlanes == self.shape.controlPlanes,
            shape.networks == self.shape.networks
        else {
            let flags = before.document.filter { $0.isAt("localNodes") && !$0.key.hasPrefix("localNodes.publish") }
                .arguments
            throw BootstrapError(
                .badOption,
                "the cluster has \(flags.joined(separator: " ")), and only workers can be added to it"
            )
        }
        // Nodes that exist start with the settings that they were set up with.
        let asked = settings.filter { !$0.isAt("localNodes") }
        let changed = before.document.differences(from: self.options.document, among: asked)
        guard changed.isEmpty else {
            let remedy = "`martlet reset` deletes it for good, to make another"
            throw BootstrapError(.badOption, "in this cluster \(changed.joined(separator: "; ")): \(remedy)")
        }
    }

    /// Joins nodes to the cluster of a control plane. Those that have been set up before join anew, as after a restore.
    func join(_ nodes: [LocalNode], through sponsor: LocalNode, console: Console) async throws {
        guard !nodes.isEmpty else { return }
        let token =
            ["token", "create", "--print-join-command", "--ttl", "1h"]
            + ["--kubeconfig", sponsor.options.kubeconfig]
        let upload = ["certs", "upload", "--data-dir", sponsor.options.dataDirectory]
        let line = try await Self.joinCommand(nodes.contains(where: \.isControlPlane) ? upload : token, on: sponsor)
        try await Self.each(nodes) { node in
            var command = node.isControlPlane ? line : Array(line.prefix { $0 != "--control-plane" })
            if node.isSetUp {
                // Only a token for its name lets a worker take the place of a Node that exists.
                let named = token + ["--node-name", node.name]
                if !node.isControlPlane { command = try await Self.joinCommand(named, on: sponsor) }
                command.append("--trust-new-ca")
            }
            _ = try await console.step(node.name) { try await node.martlet(command + node.ownArguments) }
        }
        try await self.trust(nodes.filter { !$0.isControlPlane }.map(\.name), through: sponsor)
    }

    /// Vouches for workers, which run on the same machine as the control planes.
    private func trust(_ workers: [String], through sponsor: LocalNode) async throws {
        let kubeconfig = try Self.kubeconfig(of: sponsor.options, at: sponsor.options.nodeAddress)
        let configuration = try ClientConfiguration(kubeconfig.connection(), userAgent: "martlet")
        try await KubernetesClient.with(configuration, logger: Logger(label: "martlet")) { client in
            for name in workers { try await client.mark(node: name, labels: [NodeTrust.label: ""]) }
        }
    }

    /// Runs a command that prints a line of `martlet join`, and returns that line's arguments.
    private static func joinCommand(_ arguments: [String], on node: LocalNode) async throws -> [String] {
        try await node.martlet(arguments).split(whereSeparator: \.isWhitespace).dropFirst().map(String.init)
    }

    /// Creates the bridge with the host's address, and starts the process that keeps the host's rules and ports.
    func makeNetwork(console: Console) async throws {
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
        try await LocalClusterKeeper.start(for: self, console: console)
    }

    /// Writes a copy of the first control plane's kubeconfig, with the address at which the host reaches the API.
    private func writeKubeconfig() throws {
        let first = self.node(1).options
        try Self.kubeconfig(of: first, at: self.virtualIP ?? first.nodeAddress).write(to: self.options.kubeconfig)
    }

    private static func kubeconfig(of node: ClusterOptions, at host: String) throws -> Kubeconfig {
        var kubeconfig = try Kubeconfig(path: node.kubeconfig)
        let server = ControlPlaneEndpoint(host: host, port: node.apiServer.port).url
        kubeconfig.clusters[AdministratorFile.clusterName]?.server = server
        return kubeconfig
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
