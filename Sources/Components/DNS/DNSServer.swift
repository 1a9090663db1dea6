package import Core
internal import DNSMessages
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Synchronization
internal import Wire

/// The cluster's DNS server: answers for Services and pods, and forwards all other names to upstream servers.
package struct DNSServer: Sendable {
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

    /// Serves until cancelled. External names are served at once, and the cluster's names once they have been listed.
    package func run() async throws {
        let addresses = self.configuration.addresses
        let port = self.configuration.port
        let ignored =
            self.configuration.ignoredServers.map { UpstreamServer(address: $0.description) }
            + addresses.map { UpstreamServer(address: $0.description, port: port) }
        let responder = QueryResponder(
            NameService(zone: ClusterZone(domain: WireName(self.configuration.domain))),
            forwarder: Forwarder(
                resolver: ResolverFile(path: self.configuration.resolverPath),
                ignoring: Set(ignored),
                clock: self.clock,
                logger: self.logger
            )
        )
        let permission = QueryPermission(QueryPermission.loopback + self.configuration.clients)
        let listener = DNSListener(
            addresses: addresses,
            port: port,
            permission: permission,
            responder: responder,
            logger: self.logger
        )
        let corefile = CorefileWatch(
            responder: responder,
            configuration: self.configuration,
            client: self.client,
            logger: self.logger
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("listener") { try await listener.run() }
            group.addPart("Services") { try await self.followServices(for: responder) }
            group.addPart("EndpointSlices") { try await self.followSlices(for: responder) }
            group.addPart("Corefile") { try await corefile.run(seed: self.seed &+ 2) }
            try await group.next()
        }
    }

    /// The entry that `make` derives from an object; nil while the object is in `Quarantine`.
    private static func entry(of object: Message, _ make: () -> ZoneEntry?) -> ZoneEntry? {
        let work = GuardedWork("dns", on: object)
        return work.isSkipped ? nil : work.run(make)
    }

    private func followServices(for responder: QueryResponder) async throws {
        let feed = try ObjectFeed(of: CoreV1.Service.self, client: self.client) { service in
            Self.entry(of: service.underlying) { ZoneEntry(service) }
        }
        try await feed.run(clock: self.clock, seed: self.seed, logger: self.logger) { change in
            responder.service.withLock { service in
                switch change {
                case .replace(let all): service.answers.zone.replaceServices(all.compactMap(\.self))
                case .upsert(let entry?): service.answers.zone.setService(entry, for: entry.key)
                case .remove(let entry?): service.answers.zone.setService(nil, for: entry.key)
                case .upsert(nil), .remove(nil): break
                }
            }
        }
    }

    private func followSlices(for responder: QueryResponder) async throws {
        let feed = try ObjectFeed(of: DiscoveryV1.EndpointSlice.self, client: self.client) { slice in
            let entry = Self.entry(of: slice.underlying) { ZoneEntry(slice) }
            return (name: "\(slice.metadata.namespace)/\(slice.metadata.name)", entry: entry)
        }
        try await feed.run(clock: self.clock, seed: self.seed &+ 1, logger: self.logger) { change in
            responder.service.withLock { service in
                switch change {
                case .replace(let all): service.answers.zone.replaceSlices(all)
                case .upsert(let slice): service.answers.zone.setSlice(slice.entry, named: slice.name)
                case .remove(let slice): service.answers.zone.setSlice(nil, named: slice.name)
                }
            }
        }
    }
}
