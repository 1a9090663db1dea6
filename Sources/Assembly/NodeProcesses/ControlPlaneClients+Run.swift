internal import Backup
internal import ClusterPKI
internal import Controllers
internal import Core
internal import DesiredObjects
internal import Identity
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Scheduler
internal import Supervision
internal import Transport

extension ControlPlaneClients {
    /// Runs the components from the moment when the API server first serves. A node with static pods waits only for a
    /// while, since the store may lack a quorum.
    /// - Throws: `AuthorityRotated` when the components must restart with rotated keys.
    func run(didBecomeReady: @escaping @Sendable () async throws -> Void) async throws {
        let offline = self.process.role == .node ? OfflineStart(self.options, clock: self.clock) : nil
        try await self.process.processTable.wait(on: self.clock) { $0[.api].hasStarted || offline?.readyOptions != nil }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addLoop("credentials") { try await self.followCredentials() }
            if self.process.role == .node {
                group.addTask {
                    try await BackupScheduler.run(self.options, under: self.supervisor, logger: self.logger)
                }
                group.addTask {
                    try await self.supervisor.runNode(logger: self.logger, didBecomeReady: didBecomeReady) {
                        try await self.node().run(didBecomeReady: $0)
                    }
                }
            } else {
                for (name, run) in self.controllers {
                    group.addTask { try await self.supervisor.run(name, logger: self.logger.of(name), run) }
                }
                group.addPart("quarantine") {
                    let host = self.options.nodeName
                    await Quarantine.current.report(through: self.ownClient, host: host, logger: self.logger)
                }
            }
            for try await _ in group {}
        }
    }

    /// Takes over renewed certificates, until the CAs change.
    private func followCredentials() async throws {
        let usual = self.options.role == .single ? NodeContext.reconcileInterval : NodeContext.followInterval
        while let latest = self.latest {
            for (name, pair) in zip(self.process.role.certificates, latest.pairs) {
                let shown = try self.certificate(name)
                if shown.pair != pair { try shown.renew(pair) }
            }
            try await self.clock.tick(every: min(usual, CertificateRenewal.interval(for: self.options)))
        }
        throw AuthorityRotated()
    }

    /// The tasks of the controllers' process.
    private var controllers: [ComponentTask] {
        self.options.components.flatMap { $0.tasks(on: self) } + [("manifests", self.keepManifests)]
    }

    /// Returns the context of the node's process.
    private func node() throws -> NodeContext {
        var registration = NodeRegistration(options: self.options, client: self.ownClient, logger: self.logger) {
            [
                KeyRotation.bundleAnnotation: HashName.sha256(self.caPEM),
                KeyRotation.generationAnnotation: "\(self.generationInForce)",
            ]
        }
        registration.appliesMarks = false
        return NodeContext(
            options: self.options,
            registration: registration,
            supervisor: self.supervisor,
            console: self.process.console,
            nodeTLS: try self.clientConfiguration(.kubelet).tls,
            client: self.client
        ) { configuration, logger in
            configuration.serverCertificate = try self.certificate(.kubeletServer)
            configuration.clientCAPEM = self.caPEM
            configuration.isOnlyControlPlane = self.isOnlyControlPlane
            configuration.sharesPodManifestPath = ManifestDirectory(self.options).hasStaticPods
            let client = try self.client(.kubelet)
            let certificate = try self.certificate(.kubelet)
            client.metrics.reportKubeletCertificate("client", clock: self.clock) { certificate.current.chainPEM }
            return try Kubelet(configuration: configuration, client: client, clock: self.clock, logger: logger)
        }
    }

    private func keepManifests() async throws {
        var reconciler = ManifestReconciler(
            ManifestDirectory(self.options),
            record: self.layout.manifestFile,
            nodeName: self.options.nodeName,
            client: self.ownClient,
            logger: self.logger.of("manifests")
        )
        try await Loop.run("manifests", timeout: LoopTable.longTimeout) { try await reconciler.run(clock: self.clock) }
    }
}
