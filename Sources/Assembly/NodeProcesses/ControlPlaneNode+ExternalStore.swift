internal import APIServer
internal import ClusterPKI
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Logs
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Store
internal import Supervision
internal import Synchronization

extension ControlPlaneNode {
    /// True on the one control plane that keeps the shared objects and holds the virtual IP. That is the one with the
    /// built-in store's leader, or with an external etcd the holder of a Lease.
    var isLeader: Bool {
        guard self.options.externalStore != nil else { return self.store.member?.isLeader == true }
        return !self.options.isMultiNode || self.holdsLease.load(ordering: .relaxed)
    }

    /// Runs `body` once the external etcd answers; returns or throws when that ends.
    func withExternalStore(
        _ external: ExternalStore,
        _ body: @escaping @Sendable (any KeyValueStore) async throws -> Void
    ) async throws {
        let logger = self.logger.of("store")
        let files = CertificateFiles(logger)
        async let _ = files.run()
        try await external.run(files, logger: logger) { etcd in
            try await self.console.step("external etcd") { try await self.claim(etcd, of: external, logger: logger) }
            try await self.prepareEncryption(for: etcd)
        } _: { store, etcd in
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addPart("API server") { try await body(store) }
                // An etcd that was emptied, replaced or restored must not be hidden by the cache.
                group.addPart("external etcd") {
                    var known: Int64 = 0
                    while true {
                        let revision = (try? await etcd.currentRevision()) ?? known
                        guard revision >= known else { throw external.wentBack(from: known, to: revision) }
                        known = revision
                        try await self.clock.tick(every: .seconds(10))
                        try await self.claim(etcd, of: external, logger: logger)
                    }
                }
                defer { group.cancelAll() }
                try await group.next()
            }
        }
    }

    /// Claims the etcd for this cluster. If etcd does not answer, a new cluster fails at once, while an existing one
    /// keeps trying, as it must after a power cut.
    private func claim(_ etcd: EtcdStore, of external: ExternalStore, logger: Logger) async throws {
        let id = self.identity.clusterID
        let isNew = !Files.exists(self.layout.encryption)
        while true {
            do {
                try await withStepTimeout(external.name) { try await external.claim(etcd, id: id, isNew: isNew) }
                return logger.succeeded(to: "reach the external etcd")
            } catch  where (error as? BootstrapError)?.code != .badOption && !Task.isCancelled {
                guard !isNew else {
                    let remedy = "check --etcd-servers and the files of its certificates"
                    throw BootstrapError(.notReady, "cannot use \(external.name) (\(error)): \(remedy)")
                }
                logger.failed(to: "reach the external etcd", cause: error, logAfter: .zero)
                try await self.clock.sleep(for: .seconds(2))
            }
        }
    }

    /// Takes part in the election for the Lease that determines `isLeader`, until the task is cancelled.
    func campaignForLease() async throws {
        let logger = self.logger.of("leader-election")
        let elector = LeaderElector(
            client: self.ownClient,
            name: "martlet-control-plane",
            identity: self.options.nodeName,
            clock: self.clock,
            logger: logger
        )
        try await LeaderElector.campaign(logger) {
            try await elector.run {
                self.holdsLease.store(true, ordering: .relaxed)
                defer { self.holdsLease.store(false, ordering: .relaxed) }
                while true { try await self.clock.sleep(for: .seconds(3600)) }
            }
        }
    }
}

extension ClusterIdentity {
    /// The cluster's mark in an external etcd. It is derived from the one key that no rotation changes.
    package var clusterID: String { HashName.sha256(self.frontProxyAuthority.privateKeyPEM) }
}
