internal import KubernetesAPI

/// The aggregation layer: combines this server's API with those of aggregated API servers.
final class Aggregator: Sendable {
    let services: APIServices
    let endpoint: AggregatedEndpoint
    private let registration: APIServiceRegistration
    private let availability: AvailabilityLoop

    /// Returns nil if APIServices are not served.
    init?(
        service: ResourceService,
        remote: RemoteServers,
        configuration: APIServer.Configuration,
        metrics: MetricRegistry
    ) {
        guard let objects = service.stored.of(APIRegistrationV1.APIService.self) else { return nil }
        let services = APIServices(objects, service.watchCaches)
        let servers = AggregatedServers(
            resolver: ServiceResolver(stored: service.stored, usesEndpoints: configuration.routesToEndpoints),
            servers: remote,
            identity: configuration.proxyIdentity
        )
        self.services = services
        self.endpoint = AggregatedEndpoint(
            stored: service.stored,
            services: services,
            servers: servers,
            proxy: configuration.proxyAuthentication
        )
        self.registration = APIServiceRegistration(service: service, services: services)
        self.availability = AvailabilityLoop(
            service: service,
            services: services,
            check: AvailabilityCheck(stored: service.stored, servers: servers),
            reader: OfferReader(servers: servers),
            outages: metrics.counter(
                "aggregator_unavailable_apiservice_total",
                help: "Times that an APIService became unavailable, by reason.",
                labels: ["name", "reason"]
            )
        )
        metrics.collect("aggregator_unavailable_apiservice") { writer in
            writer.add(
                "aggregator_unavailable_apiservice",
                .gauge,
                "1 if an APIService is unavailable, else 0.",
                services.all.map { (MetricsWriter.label("name", $0.metadata.name), $0.isAvailable ? 0 : 1) }
            )
        }
    }

    /// Registers the APIServices of the built-in groups.
    func announceBuiltIn() async throws { try await self.registration.announceBuiltIn() }

    /// Returns once the APIServices that were in the store when `run()` began are known.
    func waitUntilFilled() async throws { try await self.services.waitUntilFilled() }

    /// Maintains the APIServices until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.services.run() }
            group.addTask { await self.registration.run() }
            group.addTask { await self.availability.run() }
        }
    }
}
