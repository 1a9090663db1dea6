package import Core
internal import DNSMessages
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import Synchronization

/// The cluster's DNS server: answers for services and pods, and asks others for all other names.
package struct DNSServer: Sendable {
    /// The delay for batching changes before the zone is rebuilt.
    private static let gatheringTime = Duration.milliseconds(20)

    private let configuration: DNSConfiguration
    private let client: KubernetesClient
    private let clock: any WallClock
    private let seed: UInt64
    private let logger: Logger

    /// A server that watches through `client`.
    package init(
        configuration: DNSConfiguration,
        client: KubernetesClient,
        clock: any WallClock,
        seed: UInt64,
        logger: Logger
    ) {
        self.configuration = configuration
        self.client = client
        self.clock = clock
        self.seed = seed
        self.logger = logger
    }

    /// Serves until cancelled; from the first moment on for other names, for the cluster's once they are known.
    package func run() async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: self.seed, logger: self.logger)
        let services = try informers.informer(CoreV1.Service.self)
        let slices = try informers.informer(DiscoveryV1.EndpointSlice.self)
        let (bell, ring) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        services.onChange { _, _ in ring.yield() }
        slices.onChange { _, _ in ring.yield() }
        let domain = self.configuration.domain
        let zone = ZoneBox(ClusterZone(unknown: domain))
        let resolver = ResolverFile(
            path: self.configuration.resolverPath,
            ignoring: self.configuration.ignoredServers
        )
        let listener = DNSListener(
            address: self.configuration.address,
            port: self.configuration.port,
            permission: QueryPermission(QueryPermission.loopback + self.configuration.clients),
            responder: QueryResponder(
                zone: zone,
                forwarder: Forwarder(clock: self.clock) { resolver.servers(now: self.clock.steady()) }
            )
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            group.addPart("listener") { try await listener.run() }
            group.addPart("zone") {
                await informers.waitForSync()
                ring.yield()
                for await _ in bell {
                    try await self.clock.sleep(for: Self.gatheringTime)
                    zone.current = ClusterZone(domain: domain, services: services.list(), slices: slices.list())
                }
            }
            try await group.next()
        }
    }
}

/// The servers that a resolv.conf(5) names, as it says them by now: a machine that changes networks gets other ones.
///
/// State: `Mutex`.
final class ResolverFile: Sendable {
    /// Cache TTL of the file's contents.
    private static let age = Duration.seconds(5)

    private struct State {
        var servers: [UpstreamServer] = []
        var readAt: Instant?
    }

    private let path: String
    private let ignored: Set<String>
    private let state = Mutex(State())

    /// - Parameter ignored: addresses of servers that are never asked, as they would ask this one in turn.
    init(path: String, ignoring ignored: Set<String>) {
        self.path = path
        self.ignored = ignored
    }

    /// The servers to ask, in order. While the file cannot be read they are those that it named before.
    func servers(now: Instant) -> [UpstreamServer] {
        self.state.withLock { state in
            if let readAt = state.readAt, now - readAt < Self.age { return state.servers }
            state.readAt = now
            guard let bytes = try? Files.read(self.path) else { return state.servers }
            state.servers = UpstreamServer.all(inResolvConf: String(decoding: bytes, as: UTF8.self))
                .filter { !self.ignored.contains($0.address) }
            return state.servers
        }
    }
}
