internal import Core
internal import KubernetesAPI
internal import Logging
internal import Store

/// The long-lived parts of an API server, which its endpoints share and its background tasks keep up to date.
final class ServerParts: Sendable {
    let configuration: APIServer.Configuration
    let logger: Logger
    let registry = MetricRegistry()
    let gate = StartGate()
    /// Opens when the server is told to stop.
    let shutdown = StartGate()
    /// The store below encryption and history.
    let baseStore: any KeyValueStore
    let encryption: EncryptionAtRest?
    let history: StoreHistory
    let allocation: ServiceAllocation
    let access: Access
    let files: ReloadedFiles
    let manifests: AdmissionManifests
    let webhooks: AdmissionWebhooks?
    let policies: AdmissionPolicies?
    let service: ResourceService
    let definitions: CustomResourceDefinitions?
    let aggregator: Aggregator?
    let kubelets: KubeletConnections
    let usage: UsageCollector
    let charts: UsageChartRecorder?
    let audit: AuditTrail?
    let flow: FlowController?
    let counts: ObjectCounts

    var stored: StoredObjects { self.service.stored }

    init(_ configuration: APIServer.Configuration, store: any KeyValueStore, logger: Logger) throws {
        let clock = configuration.clock
        let registry = self.registry
        self.configuration = configuration
        self.logger = logger
        self.baseStore = store
        self.encryption = try Self.encryption(configuration, logger: logger)
        self.history = StoreHistory(
            store: store,
            encryption: self.encryption,
            retention: configuration.history,
            serverID: Self.makeUID(),
            clock: clock,
            logger: logger
        )
        let servers = RemoteServers(logger: logger, metrics: registry)
        let recorded: any KeyValueStore = RecordedStore(history: self.history)
        let stored = Self.objects(configuration, in: recorded, servers: servers)
        let caches = WatchCaches(store: recorded, budget: stored.budget, clock: clock, logger: logger)

        self.allocation = try APIServer.allocation(configuration, stored: stored, makeUID: Self.makeUID)
        self.access = try Access(
            configuration: configuration,
            stored: stored,
            watchCaches: caches,
            servers: servers,
            metrics: registry
        )
        let manifests = try AdmissionManifests(configuration.admission, features: configuration.features, clock: clock)
        self.manifests = manifests
        self.files = try ReloadedFiles(configuration, encryption: self.encryption?.file, manifests: manifests)
        let authorizer = self.access.authorizer
        self.webhooks = AdmissionWebhooks(
            stored,
            caches,
            manifests: manifests,
            authorizer: authorizer,
            makeUID: Self.makeUID
        )
        self.policies = AdmissionPolicies(
            stored,
            caches,
            manifests: manifests,
            authorizer: authorizer,
            metrics: registry
        )
        let admission = try APIServer.admission(
            configuration,
            stored: stored,
            access: self.access,
            allocation: self.allocation,
            webhooks: self.webhooks,
            policies: self.policies
        )
        let service = ResourceService(
            stored: stored,
            watchCaches: caches,
            admission: admission,
            features: configuration.features,
            clock: clock,
            random: SystemRandomNumberGenerator(),
            logger: logger
        )

        self.service = service
        self.definitions = CustomResourceDefinitions(service)
        self.aggregator = Aggregator(service: service, remote: servers, configuration: configuration, metrics: registry)
        self.kubelets = KubeletConnections(
            tls: configuration.kubeletClient,
            tunnels: servers.tunnels,
            clock: clock,
            logger: logger
        )
        self.usage = UsageCollector(stored: stored, kubelets: self.kubelets, clock: clock, logger: logger)
        self.charts =
            configuration.recordsUsageCharts
            ? UsageChartRecorder(stored: stored, collector: self.usage, logger: logger) : nil
        self.audit = try APIServer.trail(configuration, logger)
        let seats = configuration.requestsInflightMax + configuration.mutatingRequestsInflightMax
        self.flow = FlowController(stored, caches, totalSeats: seats, waitMax: configuration.requestTimeout / 4)
        self.counts = ObjectCounts(stored)
    }

    /// Returns a random UUID.
    static func makeUID() -> String {
        var generator = SystemRandomNumberGenerator()
        return RandomText.uuid(using: &generator)
    }

    private static func encryption(_ configuration: APIServer.Configuration, logger: Logger) throws -> EncryptionAtRest?
    {
        guard let path = configuration.encryptionProviderConfig else { return nil }
        return try EncryptionAtRest(
            path: path,
            resources: .builtIn(with: configuration.features),
            clock: configuration.clock,
            logger: logger,
            makeUID: Self.makeUID
        )
    }

    private static func objects(
        _ configuration: APIServer.Configuration,
        in store: any KeyValueStore,
        servers: RemoteServers
    ) -> StoredObjects {
        StoredObjects(
            catalog: ResourceCatalog(configuration.features),
            store: store,
            eventLeases: EventLeases(clock: configuration.clock),
            servers: servers,
            routesToEndpoints: configuration.routesToEndpoints,
            clock: configuration.clock
        )
    }
}
