internal import APIServer
internal import ClusterPKI
internal import Core
internal import Dashboard
internal import HighAvailability
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Store
internal import Supervision
internal import Synchronization
internal import Transport

/// The store and the API server of a control plane, with the upkeep of its keys and objects. Its other processes run
/// `ControlPlaneClients`.
///
/// Components interact only through their protocols. Each has its own client and certificate, as on separate machines.
final class ControlPlaneNode: Sendable {
    let options: ClusterOptions
    let layout: ClusterLayout
    let identity: ClusterIdentity
    let console: Console
    let logger: Logger
    let clock = CoalescingClock.system
    let process: NodeProcess
    let supervisor: Supervisor
    let store = EmbeddedStore()
    /// True while this control plane holds the Lease that `campaignForLease` competes for.
    let holdsLease = Atomic(false)
    /// The client for the cluster's own maintenance. Its user name distinguishes it from people in the audit log.
    let ownClient: KubernetesClient

    /// Prepares keys, certificates and the kubeconfig, and hands the other processes their credentials.
    init(_ options: ClusterOptions, in process: NodeProcess, supervisor: Supervisor) async throws {
        let console = process.console
        let logger = process.logger
        self.options = options
        self.process = process
        self.supervisor = supervisor
        self.layout = ClusterLayout(options)
        self.console = console
        self.logger = logger
        try SharedKeys.finishWriting(in: self.layout.pki)
        try SpareKeys(directory: self.layout.pki).repair(logger: logger)
        let now = self.clock.now()
        self.identity = try await console.step("certificates") {
            let identity = try await ClusterIdentity.prepare(options, now: now, logger: logger)
            do {
                try identity.keepKubeconfig()
            } catch let error where Files.exists(options.kubeconfig) {
                // The path has worked before. The cluster does not need the file, and the renewal tries again.
                logger.error("failed to save kubeconfig", metadata: [LogKey.error: "\(error)"])
            }
            return identity
        }
        self.ownClient = try KubernetesClient(self.identity.clientConfiguration(.reconciler), logger: logger)
        self.publishCredentials()
    }

    /// Brings the other processes' credentials up to date.
    func publishCredentials() {
        for role in [ProcessRole.controllers, .node] {
            self.process.processTable[role].credentials.write(self.identity.credentials(for: role).texts)
        }
    }

    /// Runs the components of this process until cancelled, and calls `didBecomeReady` once they serve. If a component
    /// ends during the node's startup, its error is thrown. One that ends later is restarted while the others keep
    /// running.
    /// - Throws: `AuthorityRotated` when the components must restart with rotated keys.
    func run(didBecomeReady: @escaping @Sendable () async throws -> Void) async throws {
        let (served, serves) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                try await self.supervise("control-plane") { try await self.runControlPlane { serves.yield() } }
            }
            group.addTask { for await _ in served { return } }
            // This returns once the API server serves, because the control plane's task ends only by throwing.
            try await group.next()
            await self.logger.attempt { try SpareKeys(directory: self.layout.pki).save() }
            await self.logger.attempt { try await self.registration.create() }
            await self.installDefaultObjects()
            await self.releaseLeasesOfFormerMembers()
            for (name, run) in self.maintenanceComponents { group.addTask { try await self.supervise(name, run) } }
            if self.options.isMultiNode { group.addTask { try await self.followSharedKeys() } }
            try await didBecomeReady()
            for try await _ in group {}
        }
    }

    /// The components beside the store and the API server, by name.
    private var maintenanceComponents: [ComponentTask] {
        let renewal = CertificateRenewal(self.identity)
        var components: [ComponentTask] = [
            ("certificate-renewal", { await renewal.run(clock: self.clock, didLook: self.publishCredentials) }),
            ("default-objects", self.reconcileDefaultObjects),
        ]
        if self.options.isMultiNode { components.append(("membership", self.keepMembership)) }
        if self.options.isMultiNode, self.options.externalStore != nil {
            components.append(("leader-election", self.campaignForLease))
        }
        return components
    }

    /// This control plane's Node, which only this process has the right to give its labels and taints.
    var registration: NodeRegistration {
        NodeRegistration(options: self.options, client: self.ownClient, logger: self.logger) { [:] }
    }

    /// Runs the store and the API server. If either ends, both restart, because the server uses the store directly.
    private func runControlPlane(didBeginToServe: @escaping @Sendable () -> Void) async throws {
        guard let external = self.options.externalStore else {
            return try await self.withStore { try await self.serve($0, member: $0, didBeginToServe) }
        }
        try await self.withExternalStore(external) { try await self.serve($0, member: nil, didBeginToServe) }
    }

    /// - Parameter member: the same as `store` if that is the built-in one.
    private func serve(_ store: any KeyValueStore, member: StoreMember?, _ didBegin: @Sendable () -> Void) async throws
    {
        var configuration = try self.apiServerConfiguration()
        if let member { configuration.shouldWithdraw = { FullDiskWatch(options: self.options, member: member).isFull } }
        if self.options.dashboard.enabled {
            configuration.dashboard = try self.dashboard(issuers: configuration.openIDIssuers)
        }
        let server = try APIServer(configuration: configuration, store: store, logger: self.logger.of("apiserver"))
        try await withThrowingTaskGroup(of: Void.self) { group in
            // The store is served first, so that `martlet status` can name a damaged value that the API server needs.
            if let member {
                group.addTask { try await self.supervise("store") { try await self.runStoreServer(member) } }
            }
            try await self.console.step("API server") {
                try self.prepareLowPort()
                try await server.bind()
                group.addPart("API server") { try await self.withVirtualIP { try await server.run() } }
                group.addTask { _ = try await self.readiness.report() }
                // This returns once the API server has answered, because the other tasks end only by throwing.
                try await group.next()
            }
            didBegin()
            try await group.next()
        }
    }

    /// Has the helper open the API server's port if that needs privileges, and an upgrade has not handed it on.
    private func prepareLowPort() throws {
        let port = self.options.apiServer.port
        guard port < ProcessJail.firstFreePort, !InheritedListeners.has(port: port),
            let listener = try PrivilegedTask.listen.run()
        else { return }
        InheritedListeners.add(descriptor: try listener.duplicate(), port: port)
    }

    /// Runs `body`, and holds the virtual IP while this is the leader. The address is kept until `body` has ended,
    /// because the last responses are sent from it.
    private func withVirtualIP(_ body: () async throws -> Void) async throws {
        guard self.options.controlPlane.virtualIP != nil else { return try await body() }
        let logger = self.logger.of("virtual-ip")
        // An unstructured task outlives cancellation, which would otherwise remove the address too early.
        let holding = Task {
            let timeout = Duration.milliseconds(self.options.store.electionTimeoutMilliseconds)
            await Loop.run("virtual IP") {
                await VirtualIPHolder.run(electionTimeout: timeout, clock: self.clock, logger: logger) {
                    await self.isConfirmedLeader
                }
            }
        }
        var failure: (any Error)?
        do { try await body() } catch { failure = error }
        holding.cancel()
        await holding.value
        if let failure { throw failure }
    }

    /// True if this control plane leads, and a quorum says so now. A member whose disk hangs never learns that it was
    /// replaced. It then gets no answer here either, and the kernel takes the virtual IP away.
    private var isConfirmedLeader: Bool {
        get async {
            guard self.isLeader, let member = self.store.member else { return self.isLeader }
            return (try? await member.currentRevision()) != nil && self.isLeader
        }
    }

    private var readiness: NodeReadiness {
        NodeReadiness(name: self.options.nodeName, client: self.ownClient, clock: self.clock)
    }

    private func apiServerConfiguration() throws -> APIServer.Configuration {
        var configuration = APIServer.Configuration(
            tls: TLSServerConfiguration(
                certificate: self.identity.certificate(.apiServer),
                clientCAPEM: self.identity.authority.certificatePEM,
                clientCertificates: .unverified
            )
        )
        configuration.addresses = [.tcp(host: self.options.anyAddress, port: self.options.apiServer.port)]
        configuration.serviceAccountKey = self.identity.serviceAccountKey
        try self.options.apply(to: &configuration)
        configuration.clock = self.clock
        configuration.runsControlLoops = true
        configuration.sharesStore = self.options.isMultiNode || self.options.externalStore != nil
        configuration.loopHealth = { self.process.processTable.loops }
        configuration.componentHealth = { self.process.processTable.health(now: self.clock.steady()) }
        var kubelets = TLSClientConfiguration(trust: .authorities(pem: self.identity.authority.certificatePEM))
        kubelets.certificate = self.identity.certificate(.kubeletClient)
        configuration.kubeletClient = kubelets
        var proxy = ProxyAuthentication(caPEM: self.identity.frontProxyAuthority.certificatePEM)
        proxy.allowedNames = [ClusterCertificate.frontProxyClient.user]
        configuration.proxyAuthentication = proxy
        configuration.proxyIdentity = APIServer.ProxyIdentity(self.identity.certificate(.frontProxyClient))
        return configuration
    }

    private func dashboard(issuers: [OpenIDIssuer]) throws -> DashboardHandler {
        let logger = self.logger.of("dashboard")
        let authority = self.identity.authority.certificatePEM
        return DashboardHandler(
            .served(
                path: APIServer.dashboardPath,
                login: try self.options.dashboard.login(at: issuers, logger: logger)
            ),
            backend: try ServedDashboard(port: self.options.apiServer.port, caPEM: authority, logger: logger),
            context: self.options.nodeName
        )
    }

    /// Starts a component anew when it ends; the others go on meanwhile.
    func supervise(_ name: String, _ body: @escaping @Sendable () async throws -> Void) async throws {
        try await self.supervisor.run(name, logger: self.logger.of(name), body)
    }
}
