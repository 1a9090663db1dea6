internal import Core
internal import Identity
internal import KubernetesAPI
package import Logging
package import Store
internal import Synchronization
package import Transport

/// The Kubernetes API over a store.
package final class APIServer: Sendable {
    /// The server's key range in the store: the first key and the exclusive end.
    package static let keys = ResourceKeys.all
    /// The path at which the dashboard is served, if it is.
    package static let dashboardPath = "/dashboard/"

    let configuration: Configuration
    /// The current configuration, including reloaded files.
    let current: Replaceable<Configuration>
    let service: ResourceService
    private let definitions: CustomResourceDefinitions?
    private let aggregator: Aggregator?
    let server: HTTPServer
    private let allocation: ServiceAllocation
    private let kubelets: KubeletConnections
    private let usage: UsageCollector
    private let charts: UsageChartRecorder?
    private let history: StoreHistory
    private let gate = StartGate()
    /// Opens when the server is told to stop.
    private let shutdown = StartGate()
    let access: Access
    private let files: ReloadedFiles
    private let webhooks: AdmissionWebhooks?
    private let policies: AdmissionPolicies?
    private let encryption: EncryptionAtRest?
    private let audit: AuditTrail?
    private let flow: FlowController?
    private let counts: ObjectCounts
    private let baseStore: any KeyValueStore
    let logger: Logger

    /// Prepares the server; nothing is listening yet.
    package init(configuration: Configuration, store: any KeyValueStore, logger: Logger) throws {
        self.configuration = configuration
        self.current = Replaceable(configuration)
        self.logger = logger
        let clock = configuration.clock
        let names = Mutex(SystemRandomNumberGenerator())
        let makeUID: @Sendable () -> String = { names.withLock { RandomText.uuid(using: &$0) } }
        let encryption = try configuration.encryptionProviderConfig.map { path in
            try EncryptionAtRest(
                path: path,
                resources: .builtIn(with: configuration.features),
                clock: clock,
                logger: logger,
                makeUID: makeUID
            )
        }
        self.encryption = encryption
        self.baseStore = store
        let plain: any KeyValueStore = encryption.map { EncryptedStore(base: store, encryption: $0) } ?? store
        let history = StoreHistory(
            store: plain,
            retention: configuration.history,
            serverID: makeUID(),
            clock: clock,
            logger: logger
        )
        self.history = history
        let store: any KeyValueStore = history.isOn ? RecordedStore(history: history) : plain
        let catalog = ResourceCatalog(configuration.features)
        let registry = MetricRegistry()
        let servers = RemoteServers(logger: logger, metrics: registry)
        let stored = StoredObjects(
            catalog: catalog,
            store: store,
            eventLeases: EventLeases(clock: clock),
            servers: servers,
            routesToEndpoints: configuration.routesToEndpoints,
            clock: clock
        )
        let watchCaches = WatchCaches(store: store, clock: clock, logger: logger)
        let allocation = try Self.allocation(configuration, stored: stored, makeUID: makeUID)
        let access = try Access(
            configuration: configuration,
            stored: stored,
            watchCaches: watchCaches,
            servers: servers,
            metrics: registry
        )
        self.access = access
        let files = try ReloadedFiles(configuration, encryption: encryption?.file)
        self.files = files
        let authorizer = access.authorizer
        let webhooks = AdmissionWebhooks(
            stored: stored,
            watchCaches: watchCaches,
            servers: access.servers,
            authorizer: authorizer,
            makeUID: makeUID
        )
        self.webhooks = webhooks
        let policies = AdmissionPolicies(stored, watchCaches, authorizer: authorizer, metrics: registry)
        self.policies = policies
        let admission = try Self.admission(
            configuration,
            stored: stored,
            access: access,
            allocation: allocation,
            webhooks: webhooks,
            policies: policies
        ) {
            names.withLock { GeneratedName.suffix(using: &$0) }
        }
        let service = ResourceService(
            stored: stored,
            watchCaches: watchCaches,
            admission: admission,
            features: configuration.features,
            clock: clock,
            random: SystemRandomNumberGenerator(),
            logger: logger
        )
        self.service = service
        self.definitions = CustomResourceDefinitions(service)
        let aggregator = Aggregator(service: service, remote: servers, configuration: configuration, metrics: registry)
        self.aggregator = aggregator
        self.kubelets = KubeletConnections(tls: configuration.kubeletClient, logger: logger)
        self.usage = UsageCollector(stored: stored, kubelets: self.kubelets, clock: clock, logger: logger)
        self.charts =
            configuration.recordsUsageCharts
            ? UsageChartRecorder(stored: stored, collector: self.usage, logger: logger) : nil
        self.allocation = allocation
        let subresources = SubresourceRouter(
            service: service,
            tokens: TokenEndpoint(
                service: service,
                key: configuration.serviceAccountKey,
                issuer: configuration.serviceAccountIssuer,
                audiences: configuration.ownAudiences
            ),
            reviews: ReviewEndpoint(authorizer: authorizer, tokens: access.authenticator.tokens),
            logs: PodLogEndpoint(stored: stored, kubelets: self.kubelets),
            streams: PodStreamEndpoint(stored: stored, admission: admission, kubelets: self.kubelets),
            proxies: ProxyEndpoint(
                stored: stored,
                admission: admission,
                kubelets: self.kubelets,
                logger: logger
            ),
            components: ComponentStatusEndpoint(
                servers: servers,
                store: store,
                health: configuration.runsControlLoops ? configuration.componentHealth : nil
            ),
            metrics: ResourceMetricsEndpoint(stored: stored, collector: self.usage, clock: clock)
        )
        let audit = try Self.trail(configuration, logger)
        self.audit = audit
        let flow = FlowController(
            stored,
            watchCaches,
            totalSeats: configuration.requestsInflightMax + configuration.mutatingRequestsInflightMax,
            waitMax: configuration.requestTimeout / 4
        )
        self.flow = flow
        let counts = ObjectCounts(stored)
        self.counts = counts
        let metrics = RequestMetrics(catalog: catalog, in: registry)
        let resources = ResourceEndpoint(service: service, subresources: subresources)
        let router = APIRouter(
            gate: self.gate,
            authenticator: access.authenticator,
            impersonation: Impersonation(authorizer: authorizer, features: configuration.features, metrics: registry),
            authorizer: authorizer,
            audit: audit,
            flow: flow,
            counts: counts,
            aggregated: aggregator?.endpoint,
            customMetrics: CustomMetricsEndpoint(
                stored: stored,
                services: aggregator?.services,
                scraper: PodScraper(kubelets: self.kubelets, clock: clock, logger: logger)
            ),
            resources: resources,
            history: HistoryEndpoint(
                history: history,
                charts: UsageChartEndpoint(recorder: self.charts, stored: stored),
                resources: resources,
                authorizer: authorizer
            ),
            discovery: DiscoveryEndpoint(
                catalog: catalog,
                services: aggregator?.services,
                version: ServerVersion()
            ),
            health: HealthEndpoint(
                store: store,
                gate: self.gate,
                shutdown: self.shutdown,
                encryption: encryption,
                components: configuration.componentHealth
            ),
            issuer: IssuerEndpoint(
                key: configuration.serviceAccountKey,
                issuer: configuration.serviceAccountIssuer,
                keysURL: configuration.serviceAccountKeysURL
                    ?? configuration.serviceAccountIssuer + IssuerEndpoint.keysPath
            ),
            openAPI: OpenAPIEndpoint(
                catalog: catalog,
                services: aggregator?.services,
                version: ServerVersion()
            ),
            metrics: MetricsEndpoint(
                registry: registry,
                requests: metrics,
                counts: counts,
                flow: flow,
                audit: audit,
                files: files,
                pages: ComponentPages(name: "apiserver", paths: DiscoveryDocuments.diagnosticPaths, clock: clock)
            )
        )
        self.server = try HTTPServer(
            addresses: configuration.addresses,
            tls: configuration.serverTLS,
            limits: configuration.limits,
            logger: logger,
            handler: HTTPAPIHandler(
                router: router,
                metrics: metrics,
                dashboard: configuration.dashboard,
                timeout: configuration.requestTimeout,
                clock: clock,
                logger: logger,
                makeUID: makeUID
            )
        )
    }

    /// Starts listening, and returns the bound addresses. Requests are answered once `run()` runs.
    @discardableResult
    package func bind() async throws -> [HTTPEndpoint] {
        try await self.server.bind()
    }

    /// The bound listen addresses; empty before `bind()`.
    package var boundAddresses: [HTTPEndpoint] { self.server.boundAddresses }

    /// Serves until the task is cancelled, and then shuts down in order: `/readyz` fails; after `shutdownDelay` no more
    /// connections are accepted, watches end, and requests in flight are answered. The background tasks stop last.
    package func run() async throws {
        // An unstructured task turns cancellation, which would end everything at once, into that orderly shutdown.
        let serving = Task { try await self.serve() }
        try await withTaskCancellationHandler {
            try await serving.value
        } onCancel: {
            self.shutdown.open()
            if !self.gate.isOpen { serving.cancel() }
        }
    }

    private func serve() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            await self.encryption?.prepare()
            group.addPart("watch caches") { await self.service.watchCaches.run() }
            group.addPart("list cache") { await self.service.stored.listCache.run(clock: self.service.clock) }
            group.addPart("compaction") {
                await Compactor(history: self.history, clock: self.service.clock, logger: self.logger).run()
            }
            if self.history.isOn { group.addPart("history") { await self.history.run() } }
            if let definitions = self.definitions { group.addPart("custom resources") { await definitions.run() } }
            if let index = self.service.stored.podsByNode { group.addPart("pod index") { await index.run() } }
            if let encryption = self.encryption {
                group.addPart("encryption at rest") { await encryption.run(self.baseStore, history: self.history) }
            }
            let addresses = try await self.server.bind()
            // A start that fails must free the port for the next one, and end the requests that wait for it.
            group.addTask { try await self.serveUntilShutdown() }
            defer { self.gate.abandon() }
            let bootstrap = self.bootstrap(port: addresses.lazy.compactMap(\.port).first ?? 0)
            try await bootstrap.start(logger: self.logger)
            // The caches start after the bootstrap, so that all existing and bootstrapped objects are known before the
            // first request is decided on.
            group.addPart("access control") { await self.access.run() }
            self.follow(self.files, in: &group)
            if let webhooks = self.webhooks { group.addPart("admission webhooks") { await webhooks.run() } }
            if let policies = self.policies { group.addPart("admission policies") { await policies.run() } }
            if let flow = self.flow { group.addPart("flow control") { await flow.run() } }
            group.addPart("object counts") { await self.counts.run() }
            group.addPart("resource metrics") { await self.usage.run() }
            if let charts = self.charts { group.addPart("usage charts") { await charts.run() } }
            try await self.access.waitUntilFilled()
            try await self.webhooks?.waitUntilFilled()
            try await self.definitions?.waitUntilFilled()
            try await self.policies?.waitUntilFilled()
            try await self.flow?.waitUntilFilled()
            // The APIServices of custom resources depend on the CRDs, which are known by now.
            if let aggregator = self.aggregator { group.addPart("aggregation") { await aggregator.run() } }
            try await self.aggregator?.waitUntilFilled()
            self.gate.open()
            group.addPart("bootstrap controller") {
                // The status of these objects must not block the start. A failure is retried in a moment.
                try? await FlowObjects(service: self.service).keep()
                await bootstrap.keep(logger: self.logger)
            }
            if let announcement = bootstrap.announcement, announcement.leases != nil {
                group.addPart("server leases") { await announcement.followDepartures(logger: self.logger) }
            }
            group.addPart("NodePort repair") { await self.allocation.keepPortsRepaired(logger: self.logger) }
            group.addPart("IPAddress repair") {
                let interval = bootstrap.interval
                let caches = self.service.watchCaches
                await self.allocation.addresses.keepRepaired(every: interval, caches: caches, logger: self.logger)
            }
            try await group.next()
            group.cancelAll()
        }
        await self.history.close()
        await self.audit?.log.flush()
        await self.kubelets.shutdown()
        await self.access.servers.shutdown()
    }

    private func serveUntilShutdown() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.server.run() }
            group.addTask {
                try await self.shutdown.pass()
                try await self.configuration.clock.sleep(for: self.configuration.shutdownDelay)
            }
            try await group.next()
            self.service.watchCaches.endClients()
            group.cancelAll()
            try await group.waitForAll()
        }
    }

    private func bootstrap(port: Int) -> ClusterBootstrap {
        ClusterBootstrap(
            service: self.service,
            allocation: self.allocation,
            roles: self.access.roles,
            flow: self.flow,
            aggregator: self.aggregator,
            announcement: self.announcedAddress.map { address in
                ServerAnnouncement(
                    service: self.service,
                    clusterIP: self.allocation.addresses.defaults[0].address(at: 1)?.description ?? "",
                    address: address,
                    port: port,
                    leases: self.configuration.sharesStore
                        ? ServerLeases(store: self.service.store, address: address) : nil,
                    shouldWithdraw: self.configuration.shouldWithdraw
                )
            },
            extensionAuthentication: { self.extensionAuthentication },
            interval: self.configuration.ownObjectsInterval
        )
    }
}

extension APIServer {
    /// The advertise address if other machines can reach it, as Endpoints require; otherwise nil.
    private var announcedAddress: String? {
        guard let address = self.configuration.advertiseAddress else { return nil }
        let family = self.allocation.addresses.defaults[0].family
        guard let ip = IPAddress(address), ip.isGlobalUnicast, ip.family == family else {
            self.logger.error(
                "kubernetes Service has no endpoints: --advertise-address is unreachable or of another IP family",
                metadata: ["address": "\(address)"]
            )
            return nil
        }
        return ip.description
    }
}

extension HTTPEndpoint {
    fileprivate var port: Int? {
        guard case .tcp(_, let port) = self else { return nil }
        return port
    }
}
