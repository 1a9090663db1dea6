package import Core
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Synchronization

/// Keeps the node's nftables table as the services and endpoint slices say.
///
/// State lives in `run`'s own task: changes only ring a bell, and each ring is answered with the whole of what is true
/// then, so that a burst of changes costs one transaction. What others do to the table or to the kernel's settings is
/// undone within seconds.
package struct ServiceProxy: Sendable {
    /// The time for which changes are batched before a transaction.
    private static let gatheringTime = Duration.milliseconds(20)
    /// The interval at which the kernel's rules are checked for drift.
    private static let checkInterval = Duration.seconds(5)
    /// The initial and maximum backoff after a failed transaction.
    private static let retryDelay = (first: Duration.seconds(1), last: Duration.seconds(30))

    private let configuration: ProxyConfiguration
    private let client: KubernetesClient
    private let clock: any WallClock
    private let seed: UInt64
    private let logger: Logger

    /// A proxy that watches through `client`.
    package init(
        configuration: ProxyConfiguration,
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

    /// Keeps the table until cancelled. The table stays behind: connections go on while the proxy restarts.
    package func run() async throws {
        let nft = try NftClient()
        try KernelSettings.apply()
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: self.seed, logger: self.logger)
        let services = try informers.informer(CoreV1.Service.self)
        let slices = try informers.informer(DiscoveryV1.EndpointSlice.self)
        let news = News()
        services.onChange { _, _ in news.announce() }
        slices.onChange { _, _ in news.announce() }
        let checks = HealthCheckServers(clock: self.clock, logger: self.logger)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            group.addPart("health checks") { await checks.run() }
            group.addPart("rule sync") {
                await informers.waitForSync()
                try await self.keep(services: services, slices: slices, news: news, nft: nft, checks: checks)
            }
            try await group.next()
        }
    }

    /// Says whether services or endpoints have changed, and wakes who waits for that.
    private final class News: Sendable {
        private let bell = Doorbell()
        private let isThere = Atomic(true)

        func announce() {
            self.isThere.store(true, ordering: .releasing)
            self.bell.ring()
        }

        /// Returns true if there were changes since the last call; waits to batch related ones.
        func take(on clock: any WallClock) async throws -> Bool {
            guard self.isThere.load(ordering: .acquiring) else { return false }
            try await clock.sleep(for: ServiceProxy.gatheringTime)
            self.isThere.store(false, ordering: .releasing)
            return true
        }

        func wait(orTickEvery interval: Duration, on clock: any WallClock) async {
            if !self.isThere.load(ordering: .acquiring) { await self.bell.wait(orTickEvery: interval, on: clock) }
        }
    }

    private func keep(
        services: Informer<CoreV1.Service>,
        slices: Informer<DiscoveryV1.EndpointSlice>,
        news: News,
        nft: NftClient,
        checks: HealthCheckServers
    ) async throws {
        var kernel = KernelTable(nft)
        var kept: (rules: ServiceRules, ports: [ServicePort])?
        var retryDelay = Self.retryDelay.first
        while true {
            try Task.checkCancellation()
            do {
                try KernelSettings.apply()
                let isNews = try await news.take(on: self.clock)
                let rules = self.rules()
                let finding = try kernel.look()
                if finding == .changed { self.logger.warning("nftables rules were modified externally: resyncing") }
                if isNews || finding != .whole || kept?.rules != rules {
                    let ports = self.ports(services, slices)
                    try await kernel.put(rules.table(for: ports))
                    checks.update(HealthCheck.all(for: ports))
                    await self.forgetStaleConnections(from: kept?.ports ?? [], to: ports)
                    kept = (rules, ports)
                }
                retryDelay = Self.retryDelay.first
                await news.wait(orTickEvery: Self.checkInterval, on: self.clock)
            } catch {
                try Task.checkCancellation()
                self.logger.error("failed to sync nftables rules", metadata: ["error": "\(error)"])
                try await self.clock.sleep(for: retryDelay)
                retryDelay = min(retryDelay * 2, Self.retryDelay.last)
                news.announce()
            }
        }
    }

    private func ports(
        _ services: Informer<CoreV1.Service>,
        _ slices: Informer<DiscoveryV1.EndpointSlice>
    ) -> [ServicePort] {
        var slices = slices.list()
        if let local = self.configuration.localSlice {
            let key = ObjectKey(local.metadata)
            slices = slices.map { ObjectKey($0.metadata) == key ? local : $0 }
        }
        return ServiceTable.ports(services: services.list(), slices: slices, nodeName: self.configuration.nodeName)
    }

    private func rules() -> ServiceRules {
        ServiceRules(
            tableName: self.configuration.tableName,
            podCIDR: self.configuration.podCIDR,
            unfilteredBridgeCIDR: KernelSettings.filterBridges() ? nil : self.configuration.nodePodCIDR,
            masqueradedCIDR: self.configuration.nodePodCIDR
        )
    }

    private func forgetStaleConnections(from old: [ServicePort], to new: [ServicePort]) async {
        guard let conntrack = Program("conntrack") else { return }
        for flow in StaleConnections.flows(from: old, to: new) {
            // It fails when there is no such connection, which is just as well.
            try? await conntrack.run(flow.arguments)
        }
    }
}
