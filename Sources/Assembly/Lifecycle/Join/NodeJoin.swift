internal import ClusterPKI
internal import Core
internal import HighAvailability
package import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import Supervision
internal import Transport

/// The joining of this machine to a cluster, as a worker or a further control plane (`martlet join`).
package struct NodeJoin {
    /// The key of the uploaded certificates, which a control plane needs; nil for a worker.
    private let key: CertificateKey?
    private let trustNewCa: Bool
    private let dryRun: Bool
    private let logger: Logger

    /// Takes the choices of the command line. With a key the machine becomes a control plane, otherwise a worker.
    package init(key: CertificateKey?, trustNewCa: Bool, dryRun: Bool, logger: Logger) {
        self.key = key
        self.trustNewCa = trustNewCa
        self.dryRun = dryRun
        self.logger = logger
    }

    private var controlPlane: Bool { self.key != nil }

    /// The configuration and keys that the cluster gives to a machine with a valid token.
    private struct Invitation: Sendable {
        var configuration: SharedConfiguration
        var keys: SharedKeys?
    }

    /// Verifies the cluster, obtains the node's credentials, and starts the node in the background.
    /// - Parameter hashes: the accepted hashes of the cluster CA's public key, as `sha256:HEX` in lower case.
    /// - Throws: `BootstrapError` if the cluster cannot be verified, refuses the node, or has other settings.
    package func run(
        _ configuration: ClusterConfiguration,
        at endpoint: ControlPlaneEndpoint,
        token: BootstrapToken,
        hashes: [String]
    ) async throws {
        func join(as operation: NodeOperation?) async throws {
            try await self.join(configuration, at: endpoint, token: token, hashes: hashes, as: operation)
        }
        guard !self.dryRun else { return try await join(as: nil) }
        try await NodeOperation.run(.join, in: configuration.dataDirectory) { try await join(as: $0) }
    }

    private func join(
        _ configuration: ClusterConfiguration,
        at endpoint: ControlPlaneEndpoint,
        token: BootstrapToken,
        hashes: [String],
        as operation: NodeOperation?
    ) async throws {
        let key = self.key
        let console = Console()
        let logger = self.logger
        var configuration = configuration
        let own = try self.ownOptions(&configuration, joining: endpoint)
        let info = try await console.step("discovery") { [isMember = ClusterLayout(own).hasStore] in
            do {
                return try await ClusterInfo.discover(at: endpoint, token: token, hashes: hashes, logger: logger)
            } catch  where isMember {
                let hint =
                    "This machine has a member of the store, which the quorum may need: "
                    + "\(command: .up(.detach)) starts it"
                throw BootstrapError(.notReady, "\(error). \(hint)")
            }
        }
        let isKnown = try self.hasJoinedBefore(own, info)
        if try await self.isRunningAlready(own, logger: logger) {
            return console.line("This node has joined already and is ready; nothing to do.")
        }
        let client = endpoint.client(trust: .authorities(pem: info.caPEM), token: token)
        let invitation = try await KubernetesClient.with(client, logger: logger) { [own] client in
            try await Self.checkIsFree(own, isKnown: isKnown, client: client)
            var invitation = Invitation(configuration: try await SharedConfiguration(client))
            guard let key else { return invitation }
            guard invitation.configuration.storeURL != nil else {
                throw BootstrapError(.badOption, "kubeadm made this cluster, whose store is etcd: join it as a worker")
            }
            invitation.keys = try await UploadedCertificates.download(sealedWith: key, client)
            return invitation
        }
        let options = try self.options(&configuration, own: own, joining: endpoint, invitation.configuration)
        try options.checkIsOnNetwork()
        if options.isWorker, !options.isInKubeadmCluster {
            try options.checkIsNotReserved(byControlPlanes: invitation.configuration.controlPlaneSettings)
        }
        let problems = try await ServerGreeting(from: endpoint, logger: logger).problems(asControlPlane: key != nil)
        let preflight = Preflight(options: options, found: problems, isJoining: true)
        guard try await preflight.begin(dryRun: self.dryRun, console: console) else { return }
        if let advice = try? HostFirewall.examine(options).advice { console.line(advice) }
        if let warning = DataDiskRecord(dataDirectory: options.dataDirectory).warning { console.warning(warning) }
        let layout = ClusterLayout(options)
        try await operation?.begin("get the credentials")
        try await ProcessLock(reserving: layout.pidFile).holding {
            // From here on `martlet up` makes no new cluster on this machine.
            try configuration.save()
            try DataDiskRecord.beginAnew(options)
            if let keys = invitation.keys, let url = invitation.configuration.storeURL {
                return try await console.step("store member") {
                    try await Self.joinStore(at: url, with: keys, as: options, logger: logger)
                }
            }
            try layout.apiServers.update([])
            try await console.step("TLS bootstrap") {
                try await WorkerIdentity(options: options, logger: logger)
                    .bootstrap(at: endpoint, token: token, caPEM: info.caPEM)
            }
        }
        try await operation?.finish()
        try await options.startInBackground(console: console, logger: logger)
        guard options.isWorker else { return }
        console.line("To let this worker serve ingress and load balancers and supply images, run on a control plane:")
        console.line("  kubectl label node \(options.nodeName) \(NodeTrust.label)=")
    }

    /// Returns this machine's options, before those of the cluster are merged in.
    private func ownOptions(
        _ configuration: inout ClusterConfiguration,
        joining endpoint: ControlPlaneEndpoint
    ) throws -> ClusterOptions {
        configuration.forgetLostAddress()
        // Shared settings that were saved by an earlier join may be out of date.
        configuration.settings.remove { [configuration] in $0.scope.isShared && !configuration.isAsked($0) }
        try configuration.assume(self.controlPlane ? .controlPlane : .worker)
        let families = configuration.settings[\.node.$ips] == nil ? IPAddress(endpoint.host).map { [$0.family] } : nil
        var own = try configuration.options(preferring: families)
        if !own.isNodeAddressFixed { own.nodeAddress = own.address(towards: endpoint) ?? own.nodeAddress }
        return own
    }

    /// Adds the cluster's settings to the machine's. Throws if the machine asks for others.
    private func options(
        _ configuration: inout ClusterConfiguration,
        own: ClusterOptions,
        joining endpoint: ControlPlaneEndpoint,
        _ shared: SharedConfiguration
    ) throws -> ClusterOptions {
        let document = own.document
        var record = NodeRecord(settings: document.filter { !$0.scope.isShared }, role: own.role)
        record.hasStore = self.controlPlane
        record.isInKubeadmCluster = shared.storeURL == nil
        record.settings.merge(shared.clusterSettings)
        // Without the setting, a worker follows its address when that changes.
        record.settings[\.node.$ips] = configuration.settings[\.node.$ips]
        if self.controlPlane {
            record.settings.merge(shared.controlPlaneSettings)
            // A path may differ between control planes, so this machine's own path is kept.
            record.settings.merge(document.filter { $0.traits.contains(.path) && record.settings.entries[$0] != nil })
            var node = try ClusterOptions(record)
            if !node.isNodeAddressFixed { node.nodeAddress = node.address(towards: endpoint) ?? node.nodeAddress }
            record.settings[\.node.$ips] = node.document[\.node.$ips]
            record.settings[\.controlPlane.$endpoint] = node.controlPlane.endpoint ?? node.ownEndpoint
        } else {
            record.settings[\.controlPlane.$endpoint] = endpoint
        }
        let options = try ClusterOptions(record)
        let asked = configuration.settings.entries.keys.filter {
            configuration.isAsked($0) && $0 != own.controlPlane.$endpoint.descriptor
        }
        let conflicts = options.document.differences(from: document, among: asked)
        guard conflicts.isEmpty else {
            let notes = asked.sorted().filter { options.document.value(of: $0) != document.value(of: $0) }.map {
                configuration.settings.setting($0).note
            }
            let text = "in this cluster \(conflicts.joined(separator: "; ")): leave that out, or change it there first"
            throw BootstrapError(.badOption, text + notes.joined())
        }
        configuration.adopt(record, insteadOf: document)
        return options
    }

    private static func joinStore(
        at url: String,
        with keys: SharedKeys,
        as options: ClusterOptions,
        logger: Logger
    ) async throws {
        let layout = ClusterLayout(options)
        // A cluster that has moved to an external etcd leaves its other control planes with a store of no use.
        let hasMoved = options.externalStore != nil && layout.hasStore
        let hasOtherKeys = (try? SharedKeys(directory: layout.pki)).map { $0 != keys } == true
        if hasMoved || hasOtherKeys {
            let record = DirectoryMarker.read(in: options.dataDirectory)?.record ?? NodeRecord()
            try StoreDirectory(layout).retire(keys: layout.pki, record: record, now: SystemWallClock().now())
        }
        try keys.write(to: layout.pki)
        guard options.externalStore == nil else { return }
        let identity = try await ClusterIdentity.prepare(options, now: SystemWallClock().now(), logger: logger)
        do {
            try await withStepTimeout("the store at \(url)") {
                try await StoreMembership(options, logger: logger).join(at: url, identity: identity)
            }
        } catch  where (error as? BootstrapError).map({ $0.code == .notReady }) ?? !Task.isCancelled {
            throw BootstrapError(
                .notReady,
                "cannot join the store at \(url): \(error)\nOpen the TCP ports \(options.store.port) and "
                    + "\(options.store.peerPort) on all control planes, this one too, and run this command again. "
                    + "\(command: .logs("firewall")) on one that runs shows how."
            )
        }
    }

    /// True if this machine has been in this cluster under its name. Throws if it is in another one.
    private func hasJoinedBefore(_ own: ClusterOptions, _ info: ClusterInfo) throws -> Bool {
        let layout = ClusterLayout(own)
        let worker = WorkerIdentity(options: own, logger: self.logger)
        let former = try KeyFile.read("\(layout.pki)/ca.crt") ?? worker.knownCAPEM
        let known = Set(try PublicKeyPin.all(in: former ?? info.caPEM).map(\.hash))
        guard
            try self.trustNewCa || PublicKeyPin.all(in: info.caPEM).contains(where: { known.contains($0.hash) })
        else {
            throw BootstrapError(
                .badOption,
                "this machine is in a cluster with another CA. If it is the same cluster, restored from a backup or "
                    + "rotated while this node was off, add --trust-new-ca. Otherwise run `martlet leave` first"
            )
        }
        guard self.controlPlane || !layout.hasStore && !Files.exists(layout.encryption) else {
            throw BootstrapError(.badOption, "this machine is a control plane: run `martlet leave` first")
        }
        return former != nil && DirectoryMarker.read(in: own.dataDirectory)?.settings[\.node.$name] == own.nodeName
    }

    /// True if the node of an earlier join is running, after waiting for it to be ready. Throws if it does not become
    /// ready, or has another role or name.
    private func isRunningAlready(_ own: ClusterOptions, logger: Logger) async throws -> Bool {
        guard let process = ProcessLock.holder(path: ClusterLayout(own).pidFile) else { return false }
        let installed = try InstalledNode.options(in: own.dataDirectory)
        let remedy = "to join anew, run \(command: .stop()) first"
        guard installed.isWorker != self.controlPlane, installed.nodeName == own.nodeName else {
            throw BootstrapError(.badOption, "this machine runs the node \(installed.nodeName) already: \(remedy)")
        }
        do {
            return try await RunningCluster(options: installed, process: process, logger: logger)
                .becomesReady(changed: [])
        } catch {
            throw BootstrapError(.notReady, "\(error); \(remedy)")
        }
    }

    /// Throws if another node has this one's name or address.
    /// - Parameter isKnown: this machine has joined under the name before.
    private static func checkIsFree(_ own: ClusterOptions, isKnown: Bool, client: KubernetesClient) async throws {
        let nodes: [CoreV1.Node]
        do {
            nodes = try await client.list(CoreV1.Node.self).items
        } catch let error as StatusError where error.status.code == 403 {
            // In a kubeadm cluster, a bootstrap token may get a Node by name, but may not list Nodes.
            nodes = [try? await client.get(CoreV1.Node.self, name: own.nodeName)].compactMap(\.self)
        }
        for node in nodes {
            let name = node.metadata.name
            if name == own.nodeName {
                guard !isKnown, node.readyCondition?.status == .true else { continue }
                throw BootstrapError(
                    .badOption,
                    "a Ready node has the name \(name): if this machine is or replaces that node, repeat the command "
                        + "once it is NotReady, in about a minute; otherwise choose another name with --node-name"
                )
            } else if node.status.addresses.contains(where: { $0.address == own.nodeAddress }) {
                let remedy = "if that machine is gone, run `kubectl delete node \(name)`; otherwise choose another with"
                throw BootstrapError(.badOption, "node \(name) has the address \(own.nodeAddress): \(remedy) --node-ip")
            }
        }
    }
}
