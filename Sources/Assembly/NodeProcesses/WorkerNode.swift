internal import Backup
internal import ClusterPKI
internal import Core
internal import DesiredObjects
internal import HighAvailability
internal import Identity
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

/// A node without a control plane, running in this process. All its components authenticate with the kubelet's client
/// certificate, and connect through the node's `APIServerBalancer`.
struct WorkerNode: Sendable {
    let options: ClusterOptions
    let supervisor: Supervisor
    let console: Console
    let logger: Logger
    private let clock = CoalescingClock.system

    private var layout: ClusterLayout { ClusterLayout(self.options) }
    private var identity: WorkerIdentity { WorkerIdentity(options: self.options, logger: self.logger) }

    /// Runs the node until cancelled, and calls `didBecomeReady` once. Throws if a component ends before that.
    func run(didBecomeReady: @escaping @Sendable () async throws -> Void) async throws {
        let balancer = APIServerBalancer(self.options, clock: self.clock, logger: self.logger.of("balancer"))
        let (binding, bound) = AsyncStream.makeStream(of: Void.self)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                try await self.supervisor.run("balancer", logger: self.logger) {
                    try await balancer.run { bound.finish() }
                }
            }
            group.addTask { try await BackupScheduler.run(self.options, under: self.supervisor, logger: self.logger) }
            group.addTask {
                for await _ in binding {}
                try await self.supervisor.runNode(logger: self.logger, didBecomeReady: didBecomeReady) { ready in
                    while true {
                        do {
                            try await self.connect(through: balancer, didBecomeReady: ready)
                        } catch is AuthorityRotated {
                            self.logger.notice("restarting with the rotated CA")
                            try await self.clock.sleep(for: .milliseconds(500))
                        }
                    }
                }
            }
            for try await _ in group {}
        }
    }

    /// Runs the node's components with the current CA bundle, until they fail or the CA is rotated.
    private func connect(
        through balancer: APIServerBalancer,
        didBecomeReady: @escaping @Sendable () -> Void
    ) async throws {
        try self.identity.repair()
        let caPEM = try self.identity.checkedAuthority(now: self.clock.now())
        await self.logger.attempt { try self.identity.saveSpare() }
        try await self.identity.renewCertificates(notSignedBy: caPEM)
        let credentials = try await self.identity.credentials()
        let node = self.components(credentials, caPEM: caPEM)
        do {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("node") { try await node.run(didBecomeReady: didBecomeReady) }
                // In a kubeadm cluster, a node may read neither the API servers' endpoints nor `martlet-config`.
                if !self.options.isInKubeadmCluster {
                    group.addPart("control plane") {
                        try await self.follow(credentials.client, balancer: balancer, caPEM: caPEM)
                    }
                }
                try await group.next()
            }
        } catch {
            balancer.disconnectAll()
            await credentials.client.shutdown()
            throw error
        }
    }

    private func components(_ credentials: KubeletCredentials, caPEM: String) -> NodeContext {
        let isCurrent = self.identity.outdatedCertificates(notSignedBy: caPEM).isEmpty
        let annotations = isCurrent ? [KeyRotation.bundleAnnotation: HashName.sha256(caPEM)] : [:]
        return NodeContext(
            options: self.options,
            registration: .init(options: self.options, client: credentials.client, logger: self.logger) { annotations },
            supervisor: self.supervisor,
            console: self.console,
            nodeTLS: credentials.tls,
            client: { _ in credentials.client },
            kubelet: { configuration, logger in
                configuration.clientCAPEM = caPEM
                configuration.certificateDirectory = self.layout.pki
                // kubeadm's clusters approve no serving certificates, and verify none.
                configuration.requestsServerCertificate = !self.options.isInKubeadmCluster
                // Deleting a worker's Node is meant to remove the worker, so the kubelet must not recreate it.
                configuration.restoresDeletedNode = false
                return try Kubelet(
                    configuration: configuration,
                    credentials: credentials,
                    clock: self.clock,
                    logger: logger
                )
            }
        )
    }

    /// Keeps the balancer's list of API servers up to date. Throws `AuthorityRotated` when the CA has been rotated.
    private func follow(_ client: KubernetesClient, balancer: APIServerBalancer, caPEM: String) async throws {
        let informers = SharedInformers(client, logger: self.logger)
        let servers = ObjectKey(namespace: "default", name: "kubernetes")
        let slices = try informers.informer(DiscoveryV1.EndpointSlice.self, named: servers)
        let configMaps = try informers.informer(CoreV1.ConfigMap.self, named: SharedConfiguration.key)
        try await informers.run("control planes", passingEvery: NodeContext.followInterval) {
            await self.logger.attempt { try self.identity.repair() }
            await self.logger.attempt { try slices.get(servers).map(balancer.learn) }
            let published = configMaps.get(SharedConfiguration.key).map { SharedConfiguration(data: $0.data) }
            if let bundle = published?.caPEM, bundle != caPEM,
                (try? PublicKeyPin.all(in: bundle))?.isEmpty == false
            {
                try self.identity.trust(bundle)
                throw AuthorityRotated()
            }
            // A control plane that had not yet received the rotated CA may have signed the certificates.
            if !self.identity.outdatedCertificates(notSignedBy: caPEM).isEmpty { throw AuthorityRotated() }
        }
    }
}
