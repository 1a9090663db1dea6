internal import ClusterPKI
internal import Core
internal import Glibc
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
internal import Logging
internal import Machines
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Runtime
package import Settings
internal import StateFiles
internal import Supervision

/// A cluster of several `LocalNode`s on this machine (`martlet up --nodes`), set up by `init` and `join`.
package struct LocalCluster: Sendable {
    package let options: ClusterOptions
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
            let remedy =
                options.canBecomeLocalNode
                ? "\(command: .addNode) adds a second" : "to add nodes later, make a cluster with --nodes 1"
            throw BootstrapError(.badOption, "this cluster was made without --nodes, and has only one: \(remedy)")
        }
        self = cluster
    }

    /// Finds the nodes by the records of their machines, so that they can be stopped although the settings are lost.
    /// Returns nil if there are none. Only their names and directories are right.
    init?(machinesOf place: ClusterOptions) {
        var options = place
        options.localNodes.count = ClusterLayout(place).machineNames.compactMap(LocalNode.number(named:)).max()
        self.init(options)
    }

    /// Returns the cluster of which a node is a part; nil for a node that has a machine of its own.
    package static func containing(_ node: ClusterOptions) throws -> LocalCluster? {
        let placement = NodePlacement(node)
        guard !placement.ownsMachine else { return nil }
        return try LocalCluster(installed: InstalledNode.options(in: placement.commandDirectory))
    }

    /// All nodes, with the control planes first.
    package var nodes: [LocalNode] {
        (1...self.shape.count).filter { !self.options.localNodes.removed.contains($0) }.map(self.node)
    }

    /// Looks up a node by its name. Throws `BootstrapError` if there is none.
    package func node(named name: String) throws -> LocalNode {
        guard let node = self.nodes.first(where: { $0.name == name }) else {
            let names = self.nodes.map(\.name)
            throw BootstrapError(.badOption, "there is no node \(name), only \(names.abridged)")
        }
        return node
    }

    /// Returns the first control plane that runs. Throws if none does.
    package func servingControlPlane() throws -> LocalNode {
        let links = try? HostLinks()
        guard let node = self.nodes.first(where: { $0.isControlPlane && $0.isServing(links) }) else {
            throw BootstrapError(.notReady, "no control plane is running: \(command: .up()) starts the cluster")
        }
        return node
    }

    /// The settings that the host's process follows.
    var shapeSettings: NodeDocument { self.options.document.filter { $0.isAt("localNodes") } }

    var bridge: String { "mnodes" + self.options.suffix }
    var virtualIP: String? { self.shape.controlPlanes > 1 ? self.shape.address(2) : nil }

    private var journal: OperationJournal { OperationJournal(dataDirectory: self.options.dataDirectory) }

    private var pendingKeys: NodeStateFile<[String]> { ClusterLayout(self.options).pendingKeys }

    private func node(_ number: Int) -> LocalNode {
        var options = self.options
        options.localNodes = NodeSettings.defaults.localNodes
        options.endpoint = nil
        options.nodeName = LocalNode.name(number)
        options.nodeAddress = self.shape.address(10 + number)
        options.secondNodeAddress = self.shape.addresses(10 + number).dropFirst().first
        options.isSecondNodeAddressFixed = options.secondNodeAddress != nil
        let layout = ClusterLayout(self.options).localNode(named: options.nodeName)
        options.dataDirectory = layout.dataDirectory
        options.stateDirectory = layout.stateDirectory
        options.kubeconfig = "\(options.dataDirectory)/pki/admin.conf"
        return LocalNode(
            options: options,
            number: number,
            isControlPlane: number <= self.shape.controlPlanes,
            networks: self.shape.networks,
            port: BridgePort(link: "mn\(number)" + self.options.suffix, bridge: self.bridge)
        )
    }

    /// Starts the nodes that are off, and sets up those that are new.
    /// - Parameter configuration: the settings that the options were made from.
    package func start(_ configuration: ClusterConfiguration, console: Console, withSample: Bool) async throws {
        try self.journal.checkMayStartLocalNodes()
        var configuration = configuration
        try await self.stopSingleNode(changing: configuration.changed, console: console)
        // From now on, the store is that of the first node.
        configuration.record.hasStore = false
        try await self.claim(configuration)
        do {
            let keys = self.pendingKeys.readOrEmpty()
            let pending = NodeSettings.schema.settings.filter { keys.contains($0.key) }
            try await self.startNodes(changing: Set(pending), console: console)
            try Files.remove(self.pendingKeys.path)
        } catch  where self.isBlank {
            await self.undoFirstStart()
            throw error
        }
        try self.announce(on: console)
        if withSample { try await self.runSample(console: console) }
    }

    /// True until a node has been set up, and so while all settings can still be changed.
    private var isBlank: Bool {
        let host = ClusterLayout(self.options)
        // What cannot be read is not known to be blank.
        guard let nodes = try? host.localNodes() else { return false }
        return !host.hasStore && !Files.exists(HostFiles(layout: host).handoverMark)
            && nodes.allSatisfy(\.settings.isBlank)
    }

    /// Stops a cluster that has run without local nodes so far, so that its node can become the first of them.
    private func stopSingleNode(changing settings: Set<SettingDescriptor>, console: Console) async throws {
        guard let single = try? InstalledNode.options(in: self.options.dataDirectory), single.canBecomeLocalNode else {
            return
        }
        // There is no way back once the data have moved.
        try self.checkFitsWhatIsThere(changed: settings)
        try self.options.checkHasPodRangesForOtherNodes()
        try self.checkNetworksAreFree()
        console.note("\(single.nodeName) moves to a network that further nodes can join, so its pods restart.")
        let logger = Logger(label: "martlet")
        try await ClusterTeardown(options: single, plan: ResetPlan(single), console: console, logger: logger)
            .stopWithPods()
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

    private func startNodes(changing settings: Set<SettingDescriptor>, console: Console) async throws {
        console.line("Starting a cluster of \(self.nodes.count) nodes in \(self.shape.networks.flagText)")
        try await console.step("network") { try await self.makeNetwork(console: console) }
        let first = self.node(1)
        try HostFiles(layout: ClusterLayout(self.options)).handOverSingleNode(to: ClusterLayout(first.options))
        let fresh = self.nodes.filter { !$0.isSetUp }
        // The nodes start concurrently, because a control plane is not ready until a quorum is running.
        try await Self.each(self.nodes) { node in
            try await self.powerOn(node)
            if node.isSetUp { try await console.step(node.name) { try await Self.run(node, changing: settings) } }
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
        report.filter { $0.topic == .sample }.forEach(console.emit)
    }

    /// Starts one node again.
    package func start(_ node: LocalNode, console: Console) async throws {
        try self.journal.checkMayStartLocalNodes()
        try await self.makeNetwork(console: console)
        try await self.powerOn(node)
        try await Self.run(node)
    }

    /// Returns the lock without which no command adds or removes a node, since each rewrites all settings.
    private static func takeTurn(_ options: ClusterOptions) throws -> Descriptor {
        let turn = try Descriptor(path: "\(options.dataDirectory)/nodes.lock", [.readOnly, .create], mode: 0o600)
        guard try turn.lock() else {
            throw BootstrapError(.notReady, "another node is being added or removed: wait for that")
        }
        return turn
    }

    /// Adds a worker to a cluster of local nodes, or to a single node that can become one of them.
    package static func addNode(to installed: ClusterOptions, console: Console) async throws {
        let turn = try Self.takeTurn(installed)
        defer { withExtendedLifetime(turn) {} }
        guard installed.canBecomeLocalNode else {
            return try await Self(installed: installed).addNode(console: console)
        }
        let (grown, configuration) = try Self.changing(installed) { $0[\.localNodes.$count] = 2 }
        try await grown.start(configuration, console: console, withSample: false)
        let pods = try ResumingPods(kubeconfig: installed.kubeconfig, host: ClusterLayout(installed))
        try await pods.wait(atMost: .seconds(60), console: console)
    }

    /// Adds a worker, or finishes one whose addition was interrupted. The other nodes stay as they are.
    private func addNode(console: Console) async throws {
        try self.journal.checkMayStartLocalNodes()
        let sponsor = try self.servingControlPlane()
        let last = self.node(self.shape.count)
        let isUnfinished = !last.isSetUp && !last.isControlPlane && self.nodes.last?.number == last.number
        let count = self.shape.count + (isUnfinished ? 0 : 1)
        let (grown, configuration) = try Self.changing(self.options) { $0[\.localNodes.$count] = count }
        let node = grown.node(count)
        try await grown.claim(configuration)
        try await console.step("network") { try await grown.makeNetwork(console: console) }
        try await grown.powerOn(node)
        try await grown.join([node], through: sponsor, console: console)
        console.line("Added \(node.name) (\(node.options.nodeAddresses.flagText)).")
    }

    /// Stops a worker's pods, deletes its Node, and removes its machine with its files. It can be run again.
    /// - Parameter deletingVolumes: false to refuse if the worker has volumes that hold data.
    package func remove(_ node: LocalNode, deletingVolumes: Bool, console: Console) async throws {
        guard !node.isControlPlane else {
            throw BootstrapError(.badOption, "\(node.name) is a control plane, and only workers can be removed")
        }
        let turn = try Self.takeTurn(self.options)
        defer { withExtendedLifetime(turn) {} }
        let sponsor = try self.servingControlPlane()
        let removed = self.options.localNodes.removed.union([node.number])
        let (shrunk, configuration) = try Self.changing(self.options) { $0[\.localNodes.$removed] = removed }
        try self.journal.checkMayStartLocalNodes()
        try shrunk.checkFitsWhatIsThere(changed: configuration.changed)
        func checkVolumes() throws {
            guard !deletingVolumes, !ResetPlan.volumes(of: node.options).isEmpty else { return }
            let remedy = "--delete-volumes deletes them for good"
            throw BootstrapError(.badOption, "\(node.name) has volumes that hold data, and was not removed: \(remedy)")
        }
        try checkVolumes()
        try await console.step("pods") { try await Self.stopPods(of: node, asAtShutdown: true) }
        // Pods may have written their first data as they ended.
        try checkVolumes()
        try await console.step("machine") { try await node.powerOff() }
        try await console.step("Node") {
            try await Self.withClient(of: sponsor) { client in
                do {
                    try await client.delete(CoreV1.Node.self, name: node.name)
                } catch let error as StatusError where error.isNotFound {}
            }
        }
        try await console.step("files") { try Files.removeTree(node.options.dataDirectory) }
        try await shrunk.claim(configuration)
        console.line("Removed \(node.name).")
    }

    /// Returns a cluster with other settings, which are not saved yet.
    private static func changing(_ options: ClusterOptions, _ change: (inout NodeDocument) -> Void) throws -> (
        LocalCluster, ClusterConfiguration
    ) {
        var given = NodeDocument()
        given[\.$dataDirectory] = options.dataDirectory
        change(&given)
        let configuration = try ClusterConfiguration(commandLine: given)
        return (try LocalCluster(installed: configuration.options()), configuration)
    }

    /// Checks the settings and the host, and saves the settings.
    private func claim(_ configuration: ClusterConfiguration) async throws {
        try self.checkFitsWhatIsThere(changed: configuration.changed)
        try self.pendingKeys.check(so: "the flags of an interrupted start must be given again")
        try await self.preflight.checkAndClaim()
        if !self.isBlank {
            let keys = self.pendingKeys.readOrEmpty() + configuration.changed.sorted().map(\.key)
            try self.pendingKeys.update(keys.distinct)
        }
        try configuration.save()
    }

    /// Powers a node's machine on, with the host's manifests and image archives.
    func powerOn(_ node: LocalNode) async throws {
        let files = HostFiles(layout: ClusterLayout(self.options))
        if node.isControlPlane { try files.linkManifests(into: ClusterLayout(node.options)) }
        try files.linkImageCache(into: ClusterLayout(node.options), first: ClusterLayout(self.node(1).options))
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
        UserKubeconfig.offer(self.options, lead: "Ready after \(console.elapsed): ", on: console)
    }

    /// Stops the pods of all running nodes, with their stop signals and grace periods.
    /// - Parameter asAtShutdown: true to run their `preStop` hooks, too.
    func stopPods(asAtShutdown: Bool = false) async throws {
        try await Self.each(self.nodes) { try await Self.stopPods(of: $0, asAtShutdown: asAtShutdown) }
    }

    private static func stopPods(of node: LocalNode, asAtShutdown: Bool) async throws {
        // A machine in an unknown state is refused when it is to be powered off, which comes next.
        guard case .on = node.machine.state, node.isSetUp else { return }
        // A paused node must be resumed before it can stop its pods.
        try await node.powerOn()
        // A node that has lost its settings no longer knows its state directory.
        let place = ["--data-dir", node.options.dataDirectory, "--state-dir", node.options.stateDirectory]
        try await node.martlet(["stop", asAtShutdown ? "--shutdown" : "--all"] + place)
    }

    /// Powers all nodes off, and removes their bridge.
    /// - Throws: the error of the first node that fails, once the others are off.
    func stop() async throws {
        var errors: [any Error] = []
        for node in self.nodes {
            do {
                try await node.powerOff()
            } catch {
                errors.append(error)
            }
        }
        if let error = errors.first { throw error }
        if if_nametoindex(self.bridge) != 0 { try await Program.required("ip").run(["link", "delete", self.bridge]) }
    }

    private static func run(_ node: LocalNode, changing settings: Set<SettingDescriptor> = []) async throws {
        let given = node.options.document.entries
        let unset = settings.filter { given[$0] == nil && !$0.isAt("localNodes") }.map(\.key)
        if !unset.isEmpty {
            try await node.martlet(["config", "unset", "--data-dir", node.options.dataDirectory] + unset)
        }
        try await node.martlet(node.options.upArguments + ["--detach"] + node.arguments(for: settings))
    }

    /// Throws if the nodes that exist could not follow a change of these settings.
    package func checkFitsWhatIsThere(changed settings: Set<SettingDescriptor>) throws {
        let before = (try? InstalledNode.options(in: self.options.dataDirectory))
        guard let before, !self.isBlank || DirectoryMarker.ofCluster(in: self.options.dataDirectory) != nil else {
            return
        }
        guard let shape = before.canBecomeLocalNode ? self.shape : before.localShape else {
            throw BootstrapError(
                .badOption,
                "\(self.options.dataDirectory) holds a cluster that was made without --nodes: leave the flag out, "
                    + "choose other directories, or \(command: .reset) deletes it for good"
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
        try self.checkCanChange(settings.filter { !$0.isAt("localNodes") }, from: before)
    }

    /// Throws unless the nodes can be given these settings as flags at their next start.
    private func checkCanChange(_ settings: Set<SettingDescriptor>, from before: ClusterOptions) throws {
        let wanted = self.options.document
        func differences(among settings: Set<SettingDescriptor>) -> String? {
            before.document.differences(from: wanted, among: settings).joined(separator: "; ").nonEmpty
        }
        let networking = self.options.networking
        let ranges = [networking.$podCIDRs.descriptor, networking.$serviceCIDRs.descriptor]
        if let fixed = differences(among: settings.filter { $0.traits.contains(.identity) || ranges.contains($0) }) {
            let remedy = "\(command: .reset) deletes it for good, to make another"
            throw BootstrapError(.badOption, "in this cluster \(fixed): \(remedy)")
        }
        // The nodes would find these only after the settings have been saved.
        if !settings.isEmpty, let problem = Preflight(options: self.node(1).options).settingProblems.first {
            throw BootstrapError(.badOption, problem)
        }
        if let changed = differences(among: settings), self.isRunning {
            let remedy = "run \(command: .stop()), and then this command again"
            throw BootstrapError(.badOption, "in this cluster \(changed): \(remedy)")
        }
    }

    /// Joins nodes to the cluster of a control plane. Those that have been set up before join anew, as after a restore.
    func join(_ nodes: [LocalNode], through sponsor: LocalNode, console: Console) async throws {
        guard !nodes.isEmpty else { return }
        // The sponsor's `init`, which waits for this, may have been interrupted.
        try await Self.withClient(of: sponsor, ClusterInfo.waitUntilPublished)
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
        try await Self.withClient(of: sponsor) { client in
            for name in workers { try await client.mark(node: name, labels: [NodeTrust.label: ""]) }
        }
    }

    /// Runs `body` with the administrator's client of a control plane.
    static func withClient(
        of node: LocalNode,
        _ body: @escaping @Sendable (KubernetesClient) async throws -> Void
    )
        async throws
    {
        let kubeconfig = try Self.kubeconfig(of: node.options, at: node.options.nodeAddress)
        let configuration = try ClientConfiguration(kubeconfig.connection(), userAgent: "martlet")
        try await KubernetesClient.with(configuration, logger: Logger(label: "martlet"), body)
    }

    /// Runs a command that prints a line of `martlet join`, and returns that line's arguments.
    private static func joinCommand(_ arguments: [String], on node: LocalNode) async throws -> [String] {
        guard let join = try await node.martlet(arguments).compactMap(\.arguments).last else {
            throw BootstrapError(.process, "\(node.name) has returned no command to join it")
        }
        return join
    }

    private func checkNetworksAreFree() throws {
        for (name, link) in try HostLinks().links where name != self.bridge {
            for network in self.shape.networks where link.networks.contains(where: { network.contains($0.address) }) {
                throw BootstrapError(.badOption, "the link \(name) is in \(network): choose another with --nodes-cidr")
            }
        }
    }

    /// Creates the bridge with the host's address, and starts the process that keeps the host's rules and ports.
    func makeNetwork(console: Console) async throws {
        try self.checkNetworksAreFree()
        try KernelSettingsRecord(ClusterLayout(self.options)).note(withIPv6: self.options.hasIPv6)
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
        try await LocalClusterReconciler.start(for: self, console: console)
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

extension ClusterOptions {
    /// True for a single node that has the name of the first local node, as that of a named cluster has. Its pods and
    /// volumes are bound to that name. Blocks.
    fileprivate var canBecomeLocalNode: Bool {
        self.localShape == nil && self.role == .single && self.nodeName == LocalNode.name(1) && PrivateNetwork.isInUse
            && ClusterLayout(self).hasStore
    }
}
