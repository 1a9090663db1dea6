package import Core
internal import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import Logs
internal import Synchronization
internal import Transport
internal import Wire

/// Keeps the node's nftables table in sync with the Services and EndpointSlices.
///
/// State: `Mutex` for the names of the Services that have changed, and for the status; the table lives in `run`'s own
/// task. Others' changes to the table or to the kernel's settings are reverted within seconds.
package final class ServiceProxy: Sendable {
    /// The interval at which the kernel's rules are checked for drift.
    private static let checkInterval = Duration.seconds(5)
    /// The longest pause after a sync. The pause lasts as long as the sync took, so that a burst of changes is batched.
    private static let pauseMax = Duration.milliseconds(100)

    private struct State {
        var changed: Set<ObjectKey> = []
        /// The trigger times of the changed EndpointSlices.
        var triggerTimes: [ObjectKey: Instant] = [:]
        var zone: String?
        var status = ProxyStatus()
    }

    private struct Sources {
        var services: Informer<CoreV1.Service>
        var slices: Informer<DiscoveryV1.EndpointSlice>
    }

    /// The table, and what it was made from.
    private struct Kept {
        let nft: NftClient
        var kernel: KernelTable
        var maps: ServiceMaps?
        var zone: String?
        var lastCheck: Instant?
        var isConntrackTuned = false
        var waker: ServiceWaker?
    }

    private let configuration: ProxyConfiguration
    private let client: KubernetesClient
    private let clock: any WallClock
    private let seed: UInt64
    private let logger: Logger
    private let state = Mutex(State())
    private let wakeup = WakeupSignal()
    private let reporter = UseReporter()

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

    private var families: [IPFamily] { self.configuration.podRanges.map(\.family) }

    /// Keeps the table until cancelled. The table stays behind: connections go on while the proxy restarts.
    package func run() async throws {
        let nft = try NftClient()
        try KernelSettings.apply()
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: self.seed, logger: self.logger)
        let sources = try self.watch(through: informers)
        let servers = HealthCheckServers(
            host: self.families.contains(.ipv6) ? "::" : "0.0.0.0",
            clock: self.clock,
            logger: self.logger
        ) { self.state.withLock { $0.status.isHealthy(at: self.clock.steady()) } }
        self.queue { $0.status.families = self.families }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("informers") { try await informers.run() }
            group.addPart("health checks") { await servers.run() }
            if let port = self.configuration.healthPort {
                group.addPart("healthz") {
                    await servers.serve(port) { path, _ in
                        self.state.withLock {
                            $0.status.answer(path, now: self.clock.now(), steady: self.clock.steady())
                        }
                    }
                }
            }
            if let port = self.configuration.metricsPort {
                group.addPart("metrics") { await self.serveMetrics(on: port, by: servers) }
            }
            group.addPart("unreachable nodes") { await self.followUnreachableNodes(sources) }
            if let client = self.configuration.nodeClient {
                group.addPart("use reports") {
                    let node = self.configuration.nodeName
                    try await self.reporter.run(node: node, client: client, clock: self.clock, logger: self.logger)
                }
            }
            group.addLoop("rule sync") {
                await informers.waitForSync()
                try await self.keep(sources, nft: nft, servers: servers)
            }
            try await group.next()
        }
    }

    private func serveMetrics(on port: UInt16, by servers: HealthCheckServers) async {
        let pages = ComponentPages(
            name: "kube-proxy",
            paths: ["/healthz", "/metrics", "/proxyMode"],
            flags: self.configuration.flags,
            clock: self.clock
        )
        await servers.serve(port, host: self.configuration.metricsAddress) { path, request in
            pages.page(at: path, for: request) ?? self.metricsPage(at: path)
        }
    }

    private func metricsPage(at path: String) -> PageServer.Page {
        switch path {
        case "/healthz": return .init(text: "ok")
        case "/proxyMode": return .init(text: "nftables")
        case "/metrics":
            var writer = MetricsWriter()
            self.state.withLock(\.status).writeMetrics(to: &writer)
            self.client.metrics.write(to: &writer)
            writer.addBuildInfo()
            writer.addProcess()
            return .init(writer)
        default: return .notFound
        }
    }

    private func watch(through informers: SharedInformers) throws -> Sources {
        let start = self.clock.now()
        let sources = Sources(
            services: try informers.informer(),
            // No rule is made for the endpoints of a headless Service.
            slices: try informers.informer(
                labelSelector: "!service.kubernetes.io/headless",
                indexes: [.slicesByService]
            )
        )
        sources.services.onChange { old, new in
            guard let key = (new ?? old).map({ ObjectKey($0.metadata) }) else { return }
            self.queue { state in
                state.changed.insert(key)
                state.status.services.total += 1
                state.status.services.pending += 1
            }
        }
        sources.slices.onChange { old, new in
            let keys = [old, new].compactMap { $0?.service }
            guard !keys.isEmpty else { return }
            let trigger = new?.triggerTime
            self.queue { state in
                state.changed.formUnion(keys)
                // An older time tells how long the proxy was away, not how fast it is.
                if let new, let trigger, trigger > start, trigger != old?.triggerTime {
                    state.triggerTimes[ObjectKey(new.metadata)] = trigger
                }
                state.status.endpoints.total += 1
                state.status.endpoints.pending += 1
            }
        }
        try informers.informer(CoreV1.Node.self, fieldSelector: "metadata.name=\(self.configuration.nodeName)")
            .onChange { _, node in self.observe(node) }
        return sources
    }

    /// Queues the Services with an endpoint on a node that has become unreachable, or reachable again.
    private func followUnreachableNodes(_ sources: Sources) async {
        var known: Set<String> = []
        while !Task.isCancelled {
            let changed = self.configuration.unreachableNodes.names.symmetricDifference(known)
            known.formSymmetricDifference(changed)
            let slices = sources.slices.list().filter { $0.endpoints.contains { changed.contains($0.nodeName ?? "") } }
            if !slices.isEmpty { self.queue { $0.changed.formUnion(slices.compactMap(\.service)) } }
            await self.configuration.unreachableNodes.changes.wait()
        }
    }

    private func observe(_ node: CoreV1.Node?) {
        let zone = node?.metadata.labels["topology.kubernetes.io/zone"]
        let isDrained = node?.spec.taints.contains { $0.key == "ToBeDeletedByClusterAutoscaler" } ?? false
        let isNewZone = self.state.withLock { state in
            state.status.isNodeEligible = !isDrained && node?.metadata.deletionTimestamp == nil
            return state.zone != zone
        }
        if isNewZone { self.queue { $0.zone = zone } }
    }

    private func queue(_ change: (inout State) -> Void) {
        self.state.withLock { state in
            change(&state)
            state.status.didQueue(now: self.clock.now(), steady: self.clock.steady())
        }
        self.wakeup.signal()
    }

    private func keep(_ sources: Sources, nft: NftClient, servers: HealthCheckServers) async throws {
        var kept = Kept(nft: nft, kernel: KernelTable(nft))
        var backoff = Backoff(first: .milliseconds(250), max: .seconds(30))
        while true {
            try Task.checkCancellation()
            do {
                let start = self.clock.steady()
                let didSync = try await self.sync(&kept, from: sources, servers: servers)
                self.sweep(&kept)
                await self.wake(&kept)
                if didSync { try await self.clock.sleep(for: min(self.clock.steady() - start, Self.pauseMax)) }
                try self.check(&kept)
                self.logger.succeeded(to: "sync nftables rules")
                Loop.advance()
                backoff.reset()
                if kept.kernel.isKnown, kept.maps != nil {
                    let interval = kept.waker == nil ? Self.checkInterval : ServiceWaker.interval
                    await self.wakeup.wait(orTickEvery: interval, on: self.clock)
                }
            } catch {
                try Task.checkCancellation()
                self.logger.failed(
                    to: "sync nftables rules",
                    cause: error,
                    level: .error,
                    logAfter: .zero,
                    holdsUpLoop: true
                )
                self.queue { $0.status.failures += 1 }
                if kept.waker != nil { self.reporter.set(nil) }
                try await self.clock.sleep(for: backoff.next())
            }
        }
    }

    /// Brings the kernel up to date; returns false if nothing had changed.
    private func sync(_ kept: inout Kept, from sources: Sources, servers: HealthCheckServers) async throws -> Bool {
        let start = self.clock.steady()
        var (changed, zone, triggerTimes) = self.state.withLock { state in
            defer {
                state.changed = []
                state.triggerTimes = [:]
            }
            return (state.changed, state.zone, state.triggerTimes)
        }
        let isNew = kept.maps == nil || kept.zone != zone
        let isWhole = kept.maps == nil || !kept.kernel.isKnown
        guard isNew || isWhole || !changed.isEmpty else {
            self.state.withLock { $0.status.didFindNoChange() }
            return false
        }
        if isNew { changed.formUnion(sources.services.list().map { ObjectKey($0.metadata) }) }
        // The value is moved out, so that changing it does not copy it.
        var maps = kept.maps.take() ?? ServiceMaps(self.rules())
        defer {
            kept.maps = maps
            kept.zone = zone
        }
        let reader = ServiceTable(nodeName: self.configuration.nodeName, zone: zone)
        for key in changed {
            guard let service = sources.services.get(key), case let work = GuardedWork("proxy", on: service.underlying),
                !work.isSkipped
            else {
                maps.update(key, ports: [])
                continue
            }
            work.run {
                work.passFailPoint()
                maps.update(key, ports: self.ports(of: service, in: sources, reader: reader))
            }
        }
        if isWhole {
            kept.kernel = KernelTable(kept.nft)
            maps.unswept.formUnion(try StaleConnections.frontends(in: maps.table, families: self.families))
        }
        let elements = maps.takeChanges(isWhole: isWhole)
        try await kept.kernel.put(maps.table, elements: elements)
        self.tuneConntrack(&kept)
        let duration = self.clock.steady() - start
        let now = self.clock.now()
        self.state.withLock { state in
            state.status.didSync(in: duration, isFull: isWhole, now: now)
            state.status.didProgram(changesAt: triggerTimes.values, now: now)
        }
        servers.update(maps.healthChecks)
        return true
    }

    /// Serves the Services that wake on request, if there are any. A failure does not block any rule.
    private func wake(_ kept: inout Kept) async {
        guard let maps = kept.maps, let queue = maps.table.queue else {
            if kept.waker.take() != nil { self.reporter.set(nil) }
            return
        }
        do {
            if let failure = kept.kernel.queueFailure {
                throw ProxyError(.settingFailed, "the kernel needs nft_compat and xt_NFQUEUE: \(failure)")
            }
            kept.waker = try kept.waker ?? ServiceWaker(PacketQueue(number: queue.number) { self.wakeup.signal() })
            self.reporter.set(try await kept.waker?.step(maps, clock: self.clock))
            self.logger.succeeded(to: "wake Services on request")
        } catch {
            kept.waker = nil
            self.reporter.set(nil)
            self.logger.failed(to: "wake Services on request", cause: error)
        }
    }

    /// Tunes conntrack once, after the first rules have made the kernel load it. A failure does not block any rule.
    private func tuneConntrack(_ kept: inout Kept) {
        guard !exchange(&kept.isConntrackTuned, with: true) else { return }
        do {
            try ConntrackSettings.apply()
        } catch {
            self.logger.warning("failed to set conntrack's sysctls", metadata: ["error": "\(error)"])
        }
    }

    /// Deletes stale conntrack entries. A failure does not block any rule, and the next round tries again.
    private func sweep(_ kept: inout Kept) {
        guard kept.maps?.unswept.isEmpty == false else { return }
        do {
            let start = self.clock.steady()
            let counts = try kept.maps.map(StaleConnections.sweep) ?? [:]
            self.state.withLock { state in
                state.status.deletedConnections.merge(counts, uniquingKeysWith: +)
                state.status.sweeps.record(self.clock.steady() - start)
            }
            kept.maps?.unswept = []
        } catch {
            self.logger.warning("failed to delete stale conntrack entries", metadata: ["error": "\(error)"])
        }
    }

    /// Looks for drift in the table and in the kernel's settings, unless that was done just now.
    private func check(_ kept: inout Kept) throws {
        let now = self.clock.steady()
        // A tick may come early.
        guard now - (kept.lastCheck ?? now - Self.checkInterval) >= Self.checkInterval / 2 else { return }
        kept.lastCheck = now
        try KernelSettings.apply()
        let finding = try kept.kernel.look()
        if finding == .changed { self.logger.warning("nftables rules were modified externally: resyncing") }
        if kept.maps?.rules != self.rules() { kept.maps = nil }
    }

    /// The ports of a Service with their endpoints; none if it is too large.
    private func ports(of service: CoreV1.Service, in sources: Sources, reader: ServiceTable) -> [ServicePort] {
        let key = ObjectKey(service.metadata)
        let slices = self.configuration.unreachableNodes.removed(from: self.slices(of: key, in: sources))
        let count = ServiceTable.entryCount(of: service, slices: slices)
        guard count > ServiceTable.entriesMax else { return reader.ports(of: service, slices: slices) }
        self.logger.error(
            "service is too large to be proxied: reduce its ports, external addresses or endpoints",
            metadata: [LogKey.name: "\(key)", "entries": "\(count)", "limit": "\(ServiceTable.entriesMax)"]
        )
        return []
    }

    private func slices(of service: ObjectKey, in sources: Sources) -> [DiscoveryV1.EndpointSlice] {
        sources.slices.list(by: .slicesByService, "\(service)").map { slice in
            let own = self.configuration.localSlices.first { ObjectKey($0.metadata) == ObjectKey(slice.metadata) }
            return own ?? slice
        }
    }

    private func rules() -> ServiceRules {
        ServiceRules(
            tableName: self.configuration.tableName,
            podRanges: self.configuration.podRanges,
            nodePodRanges: self.configuration.nodePodRanges,
            unfilteredFamilies: Set(self.families.filter { !KernelSettings.filterBridges(for: $0) }),
            nodePortRanges: self.configuration.nodePortRanges
        )
    }
}

extension DiscoveryV1.EndpointSlice {
    /// The time of the change of a pod or a Service that led to this version of the slice, if its controller says so.
    fileprivate var triggerTime: Instant? {
        let text = self.metadata.annotations[Self.triggerTimeAnnotation]
        return text.flatMap { TimeText.decode($0) }.map {
            Instant(nanosecondsSinceEpoch: Int64($0.nanoseconds)) + .seconds($0.seconds)
        }
    }
}
