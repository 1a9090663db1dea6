internal import Core
internal import Identity
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Runtime
internal import Wire

/// A node without a control plane, in this process. All its components go by the kubelet's client certificate.
struct WorkerNode: Sendable {
    private static let addressCheckInterval = Duration.seconds(2)

    let options: ClusterOptions
    let console: Console
    let logger: Logger
    private let clock = CoalescingClock.system
    private let supervisor = Supervisor()

    private var layout: ClusterLayout { ClusterLayout(self.options) }

    /// Runs the node until cancelled; calls `didBecomeReady` once. Whatever ends before that is thrown.
    func run(didBecomeReady: @escaping @Sendable () async throws -> Void) async throws {
        try KernelSettingsRecord(path: self.layout.kernelSettings).note()
        let (readiness, ready) = AsyncStream.makeStream(of: Void.self)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                try await self.supervisor.run("node", logger: self.logger) { try await self.connect { ready.finish() } }
            }
            group.addTask {
                for await _ in readiness {}
                try Task.checkCancellation()
                self.supervisor.didStart()
                try await didBecomeReady()
            }
            for try await _ in group {}
        }
    }

    /// One life of the components, which ends when the node's address changes. Containers outlive it.
    private func connect(didBecomeReady: @escaping @Sendable () -> Void) async throws {
        let authorityPEM = try self.checkedConnection().certificateAuthorityPEM
        var files = KubeletCredentials.Options(
            kubeconfigPath: self.layout.kubeletKubeconfig,
            certificateDirectory: self.layout.pki
        )
        files.rotates = true
        let credentials = try await KubeletCredentials(files, nodeName: self.options.nodeName, logger: self.logger)
        do {
            var options = self.options
            options.assignedPodRange = try await self.console.step("pod CIDR") {
                try await self.register(credentials.client)
            }
            options.nodeAddress = self.detectedAddress ?? options.nodeAddress
            try await self.stopPods(outside: options.nodePodRange)
            let node = NodeComponents(options: options, clock: self.clock, logger: self.logger) { _ in
                credentials.client
            } kubelet: { configuration, logger in
                configuration.clientCAPEM = authorityPEM
                configuration.certificateDirectory = self.layout.pki
                configuration.requestsServerCertificate = true
                // A new Node could get another pod CIDR; and whoever deletes a worker means it to go.
                configuration.restoresDeletedNode = false
                return try Kubelet(
                    configuration: configuration,
                    credentials: credentials,
                    clock: self.clock,
                    logger: logger
                )
            }
            try await self.serve(node, didBecomeReady: didBecomeReady)
        } catch {
            await credentials.client.shutdown()
            throw error
        }
    }

    private func serve(_ node: NodeComponents, didBecomeReady: @escaping @Sendable () -> Void) async throws {
        let readiness = NodeReadiness(name: self.options.nodeName, client: try node.client(.kubelet), clock: self.clock)
        let last = try await readiness.formerReport()
        let upkeep: @Sendable () async throws -> Void = {
            while true {
                try await self.clock.tick(every: NodeComponents.upkeepInterval)
                try node.keepNetworkConfiguration()
            }
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (name, run) in node.all + [("upkeep", upkeep)] {
                group.addTask { try await self.supervisor.run(name, logger: self.logger.of(name), run) }
            }
            group.addTask {
                try await self.console.step("node") { try await readiness.wait(after: last) }
                didBecomeReady()
            }
            group.addTask {
                let address = node.options.nodeAddress
                while self.detectedAddress ?? address == address {
                    try await self.clock.tick(every: Self.addressCheckInterval)
                }
                throw BootstrapError(.notReady, "the node's IP is no longer \(address)")
            }
            for try await _ in group {}
        }
    }

    /// The address from which the control plane is reached now; nil if `--node-ip` was given or there is no network.
    private var detectedAddress: String? {
        self.options.isNodeAddressFixed ? nil : self.options.endpoint?.localAddress
    }

    /// The kubelet's kubeconfig; throws, with the remedy, unless its certificate is valid.
    private func checkedConnection() throws -> Kubeconfig.Connection {
        let remedy = "join again with the line from `martlet token create --print-join-command` on the control plane"
        guard let connection = try? ClientFlags.connection(self.layout.kubeletKubeconfig),
            let pair = connection.clientKeyPair
        else { throw BootstrapError(.notReady, "this node has no client certificate: \(remedy)") }
        let (certificate, now) = (try PeerCertificate(pem: pair.certificatePEM), self.clock.now())
        if certificate.isValid(at: now) { return connection }
        let times = [certificate.notBefore, certificate.notAfter, now].map {
            TimeText.encode(seconds: $0.secondsSinceEpoch)
        }
        throw BootstrapError(
            .notReady,
            "this node's client certificate is valid from \(times[0]) to \(times[1]), and its clock says \(times[2]): "
                + "set the clock and run `martlet up --detach`, or \(remedy)"
        )
    }

    /// Makes the Node if there is none, and returns its pod CIDR; waits for the control plane as long as it takes.
    private func register(_ client: KubernetesClient) async throws -> CIDR {
        var pause = Duration.milliseconds(10)
        while true {
            var reason = "the Node has no pod CIDR; is \(self.options.podRange) used up?"
            do {
                if let range = CIDR(ipv4Network: try await self.node(client).spec.podCIDR) { return range }
            } catch {
                reason = "\(error)"
            }
            if pause > .seconds(1) { self.logger.warning("waiting to register", metadata: [LogKey.error: "\(reason)"]) }
            try await self.clock.sleep(for: pause)
            pause = min(pause * 2, .seconds(5))
        }
    }

    private func node(_ client: KubernetesClient) async throws -> CoreV1.Node {
        do {
            return try await client.get(name: self.options.nodeName)
        } catch let error as StatusError where error.isNotFound {
            return try await client.create(CoreV1.Node { $0.metadata.name = self.options.nodeName })
        }
    }

    /// A Node that was deleted and made anew may have another pod CIDR, and another node its old one.
    private func stopPods(outside range: CIDR) async throws {
        let gateways = try HostLinks().links[self.options.bridgeName]?.addresses.compactMap { IPAddress($0) } ?? []
        guard gateways.contains(where: { !range.contains($0) }) else { return }
        try await self.console.step("pods of the former pod CIDR") {
            try await RuntimeShutdown.run(self.layout.runtimeConfiguration, logger: self.logger)
            try await PodBridge(options: self.options).remove()
        }
    }
}
