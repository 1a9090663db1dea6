internal import Blocking
internal import Core
internal import KubernetesAPI
package import Logging
internal import NodeTunnel
package import Store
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
    let server: HTTPServer
    let logger: Logger
    private let parts: ServerParts

    var service: ResourceService { self.parts.service }
    var access: Access { self.parts.access }

    /// Prepares the server; nothing is listening yet.
    package init(configuration: Configuration, store: any KeyValueStore, logger: Logger) throws {
        let parts = try ServerParts(configuration, store: store, logger: logger)
        let metrics = RequestMetrics(catalog: parts.stored.catalog, in: parts.registry)
        self.configuration = configuration
        self.current = Replaceable(configuration)
        self.logger = logger
        self.parts = parts
        self.server = try HTTPServer(
            addresses: configuration.addresses,
            tls: configuration.serverTLS,
            limits: configuration.limits,
            logger: logger,
            handler: HTTPAPIHandler(
                router: APIRouter(parts, requests: metrics),
                metrics: metrics,
                dashboard: configuration.dashboard,
                timeout: configuration.requestTimeout,
                clock: configuration.clock,
                logger: logger,
                makeUID: ServerParts.makeUID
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

    /// Serves until the task is cancelled, and then shuts down in order: `/readyz` fails, and the server leaves the
    /// Service `kubernetes`; after `shutdownDelay` no more connections are accepted, watches end, and requests in
    /// flight are answered. The background tasks stop last.
    package func run() async throws {
        // An unstructured task turns cancellation, which would end everything at once, into that orderly shutdown.
        let serving = Task { try await self.serve() }
        let outcome = await withTaskCancellationHandler {
            await serving.result
        } onCancel: {
            self.parts.shutdown.open()
            if !self.parts.gate.isOpen { serving.cancel() }
        }
        // A start that was cut short has left its lease, and a renewal that was under way may have brought it back.
        if self.parts.shutdown.isOpen { await Task { await self.withdrawLease() }.value }
        try outcome.get()
    }

    private func serve() async throws {
        let parts = self.parts
        try await withThrowingTaskGroup(of: Void.self) { group in
            await parts.encryption?.prepare()
            group.addPart("watch caches") { await self.service.watchCaches.run() }
            group.addPart("list cache") { await self.service.stored.listCache.run(clock: self.service.clock) }
            group.addLoop("compaction", timeout: LoopTable.longTimeout) {
                await Compactor(history: parts.history, clock: self.service.clock, logger: self.logger).run()
            }
            if parts.history.isOn { group.addLoop("history") { await parts.history.run() } }
            if let definitions = parts.definitions { group.addPart("custom resources") { await definitions.run() } }
            if let index = self.service.stored.podsByNode { group.addPart("pod index") { await index.run() } }
            if let encryption = parts.encryption {
                group.addPart("encryption at rest") { await encryption.run(parts.baseStore, history: parts.history) }
            }
            let addresses = try await self.server.bind()
            let bootstrap = self.bootstrap(port: addresses.lazy.compactMap(\.port).first ?? 0)
            // A start that fails must free the port for the next one, and end the requests that wait for it.
            group.addTask { try await self.serveUntilShutdown() }
            defer { parts.gate.abandon() }
            try await bootstrap.start(logger: self.logger)
            // The caches start after the bootstrap, so that all existing and bootstrapped objects are known before the
            // first request is decided on.
            group.addPart("access control") { await self.access.run() }
            self.follow(parts.files, in: &group)
            // A webhook that is down must not keep the server from starting, so the bootstrap has not passed these.
            if !parts.manifests.directories.isEmpty {
                try await BlockingWork.run { try parts.manifests.load() }
                group.addPart("admission manifests") { await parts.manifests.run(logger: self.logger) }
            }
            if let webhooks = parts.webhooks { group.addPart("admission webhooks") { await webhooks.run() } }
            if let policies = parts.policies { group.addPart("admission policies") { await policies.run() } }
            if let flow = parts.flow { group.addPart("flow control") { await flow.run() } }
            group.addLoop("object counts") { await parts.counts.run() }
            group.addPart("resource metrics") { await parts.usage.run() }
            if let charts = parts.charts { group.addLoop("usage charts") { await charts.run() } }
            try await self.access.waitUntilFilled()
            try await parts.webhooks?.waitUntilFilled()
            try await parts.definitions?.waitUntilFilled()
            try await parts.policies?.waitUntilFilled()
            try await parts.flow?.waitUntilFilled()
            // The APIServices of custom resources depend on the CRDs, which are known by now.
            if let aggregator = parts.aggregator { group.addPart("aggregation") { await aggregator.run() } }
            try await parts.aggregator?.waitUntilFilled()
            parts.gate.open()
            group.addLoop("bootstrap controller") {
                // The status of these objects must not block the start. A failure is retried in a moment.
                try? await FlowObjects(service: self.service).keep()
                await bootstrap.keep(logger: self.logger)
            }
            if let announcement = bootstrap.announcement, announcement.leases != nil {
                group.addPart("server leases") { await announcement.followDepartures(logger: self.logger) }
            }
            group.addPart("NodePort repair") { await parts.allocation.keepPortsRepaired(logger: self.logger) }
            group.addLoop("IPAddress repair", timeout: LoopTable.longTimeout) {
                let interval = bootstrap.interval
                let caches = self.service.watchCaches
                await parts.allocation.addresses.keepRepaired(every: interval, caches: caches, logger: self.logger)
            }
            try await group.next()
            group.cancelAll()
        }
        await parts.history.close()
        await parts.audit?.log.flush()
        await parts.kubelets.shutdown()
        await self.access.servers.shutdown()
    }

    /// Without a quorum the lease cannot be withdrawn, and runs out instead.
    private func withdrawLease() async {
        _ = try? await self.configuration.clock.withTimeout(.seconds(1)) { try await self.leases?.withdraw() }
    }

    private func serveUntilShutdown() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.server.run() }
            group.addTask {
                try await self.parts.shutdown.pass()
                await self.withdrawLease()
                try await self.configuration.clock.sleep(for: self.configuration.shutdownDelay)
            }
            try await group.next()
            self.service.watchCaches.endClients()
            self.service.stored.servers.tunnels.close()
            group.cancelAll()
            try await group.waitForAll()
        }
    }

    private func bootstrap(port: Int) -> ClusterBootstrap {
        ClusterBootstrap(
            service: self.service,
            allocation: self.parts.allocation,
            roles: self.access.roles,
            flow: self.parts.flow,
            aggregator: self.parts.aggregator,
            announcement: self.announcement(port: port),
            extensionAuthentication: { self.extensionAuthentication },
            interval: self.configuration.ownObjectsInterval
        )
    }
}

extension APIServer {
    private func announcement(port: Int) -> ServerAnnouncement? {
        guard let advertised = self.configuration.advertiseAddress else { return nil }
        if self.announcedAddress == nil {
            self.logger.error(
                "kubernetes Service has no endpoints: --advertise-address is unreachable or of another IP family",
                metadata: ["address": "\(advertised)"]
            )
        }
        return ServerAnnouncement(
            service: self.service,
            clusterIP: self.parts.allocation.addresses.defaults[0].address(at: 1)?.description ?? "",
            address: self.announcedAddress,
            port: port,
            leases: self.leases,
            shouldWithdraw: { self.parts.shutdown.isOpen || self.configuration.shouldWithdraw() }
        )
    }

    /// The leases of the servers that share the store; nil if this one is alone, or is not announced.
    private var leases: ServerLeases? {
        guard self.configuration.sharesStore, let address = self.announcedAddress else { return nil }
        return ServerLeases(store: self.service.store, address: address, nodeName: self.configuration.nodeName)
    }

    /// The advertise address if other machines can reach it, as Endpoints require; otherwise nil.
    private var announcedAddress: String? {
        let family = self.parts.allocation.addresses.defaults[0].family
        guard let ip = self.configuration.advertiseAddress.flatMap({ IPAddress($0) }) else { return nil }
        return ip.isGlobalUnicast && ip.family == family ? ip.description : nil
    }
}

extension HTTPEndpoint {
    fileprivate var port: Int? {
        guard case .tcp(_, let port) = self else { return nil }
        return port
    }
}
