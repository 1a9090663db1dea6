internal import Core
internal import Identity
internal import KubernetesClient
internal import Logging
internal import Transport

/// The components of a control plane that are clients of its API server: the controllers in one process, and the
/// node's in another. Each has its own client and certificate, as on separate machines, and the process has no other
/// credentials than those of its `ProcessRole`.
final class ControlPlaneClients: Sendable {
    let options: ClusterOptions
    let process: NodeProcess
    let supervisor: Supervisor
    let clock = CoalescingClock.system
    /// The client for the process's own upkeep. That of the node's process has only the rights of its kubelet.
    let ownClient: KubernetesClient
    /// The credentials as they were at the start.
    private let credentials: ProcessCredentials
    private let certificates: [ClusterCertificate: RenewableCertificate]

    var layout: ClusterLayout { ClusterLayout(self.options) }
    var logger: Logger { self.process.logger }
    var authorityPEM: String { self.credentials.authorityPEM }

    /// Waits for the credentials from the API server's process.
    init(_ options: ClusterOptions, in process: NodeProcess, supervisor: Supervisor) async throws {
        self.options = options
        self.process = process
        self.supervisor = supervisor
        let role = process.role
        if role == .node { try await PodBridge(options: options).ensure() }
        var texts: [String] = []
        try await process.board.wait(on: self.clock) { board in
            texts = board[role].credentials.read()
            return !texts.isEmpty
        }
        guard let credentials = ProcessCredentials(texts, for: role) else {
            throw BootstrapError(.file, "the CA bundle is larger than 1 MiB")
        }
        let certificates = Dictionary(
            uniqueKeysWithValues: zip(role.certificates, credentials.pairs.map { RenewableCertificate($0) })
        )
        let own: ClusterCertificate = role == .node ? .kubelet : .reconciler
        let shown = certificates[own] ?? RenewableCertificate(nil)
        self.credentials = credentials
        self.certificates = certificates
        self.ownClient = try KubernetesClient(
            ClientConfiguration(
                own,
                showing: shown,
                authorityPEM: credentials.authorityPEM,
                port: options.apiServer.port
            ),
            logger: process.logger
        )
    }

    /// Runs the components from the moment when the API server first serves. A node with static pods waits only for a
    /// while, since the store may lack a quorum.
    /// - Throws: `AuthorityRotated` when the components must restart with rotated keys.
    func run(didBecomeReady: @escaping @Sendable () async throws -> Void) async throws {
        let offline = self.process.role == .node ? OfflineStart(self.options, clock: self.clock) : nil
        try await self.process.board.wait(on: self.clock) { $0[.api].hasStarted || offline?.readyOptions != nil }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("credentials") { try await self.followCredentials() }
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

    /// The latest credentials; nil if they are from other CAs than the first ones.
    private var latest: ProcessCredentials? {
        let role = self.process.role
        let latest = ProcessCredentials(self.process.board[role].credentials.read(), for: role)
        return latest?.version == self.credentials.version ? latest : nil
    }

    /// The generation of the shared keys with which this process runs.
    var generationInForce: Int { (self.latest ?? self.credentials).generation }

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

    /// Returns a certificate with its key, which is renewed while the process runs.
    func certificate(_ name: ClusterCertificate) throws -> RenewableCertificate {
        if let certificate = self.certificates[name] { return certificate }
        throw BootstrapError(.process, "\(self.process.role.processName) has no certificate \(name.path)")
    }

    /// Returns the cluster's CA with its key, which only the controllers' process has.
    func signingAuthority() throws -> CertificateAuthority {
        try CertificateAuthority(certificatePEM: self.authorityPEM, privateKeyPEM: self.credentials.authorityKeyPEM)
    }

    func clientConfiguration(_ component: ClusterCertificate) throws -> ClientConfiguration {
        let shown = try self.certificate(component)
        let port = self.options.apiServer.port
        return ClientConfiguration(component, showing: shown, authorityPEM: self.authorityPEM, port: port)
    }

    func client(_ component: ClusterCertificate) throws -> KubernetesClient {
        try KubernetesClient(self.clientConfiguration(component), logger: self.logger.of(component.path))
    }
}
