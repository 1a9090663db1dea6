internal import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient
internal import Linux
package import Logging
internal import Logs
internal import Synchronization
internal import Transport
internal import Wire

/// The ingress controller's part on every node: it runs HAProxy while the node is chosen to serve ingress and the
/// published routing table has a port.
///
/// Until then it only watches, and has no timer.
package struct IngressProxy: Sendable {
    /// The interval at which HAProxy is checked and failures are retried.
    private static let checkInterval = Duration.seconds(2)
    private static let externalProblemsMax = 20

    /// The address at whose port 10254 metrics are served while HAProxy is needed; nil for none.
    package var metricsAddress: String?
    /// Removes the endpoints on unreachable nodes from one Service's slices. Its result can change at any time.
    package var reachable: @Sendable ([DiscoveryV1.EndpointSlice]) -> [DiscoveryV1.EndpointSlice] = { $0 }
    /// The file of the access log, which is written while the routing table asks for it.
    package var accessLogPath: String?
    /// The cluster's own address ranges, to which no backend outside the cluster may lead.
    package var clusterRanges: [CIDR] = []
    private let nodeName: String
    private let process: HAProxyProcess
    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger

    /// - Parameter client: may watch EndpointSlices and the RoleBinding `IngressNames.proxyRole`, and write events.
    package init(
        nodeName: String,
        process: HAProxyProcess,
        client: KubernetesClient,
        clock: any WallClock,
        logger: Logger
    ) {
        self.nodeName = nodeName
        self.process = process
        self.client = client
        self.clock = clock
        self.logger = logger
    }

    /// Runs until cancelled; HAProxy goes on after that.
    package func run(seed: UInt64) async throws {
        self.save(omissions: [])
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let key = ObjectKey(namespace: PublishedTable.namespace, name: IngressNames.proxyRole)
        let bindings = try informers.informer(
            RBACV1.RoleBinding.self,
            namespace: key.namespace,
            fieldSelector: "metadata.name=\(key.name)"
        )
        // The binding that gives a node the keys also tells it to serve, so that the two cannot disagree.
        let loop = ReconcileLoop(clock: self.clock)
        let isChosen = Mutex<Bool?>(nil)
        bindings.onChange { _, new in
            // A binding that somebody has deleted is about to be restored.
            guard let new else { return }
            let names = ["system:nodes", "system:node:\(self.nodeName)"]
            isChosen.withLock { $0 = new.subjects.contains { names.contains($0.name) } }
            loop.noteChange()
        }
        let phase: @Sendable () -> Bool? = { isChosen.withLock { $0 } }
        try await loop.run(with: informers, phase: phase) { isChosen in
            guard let isChosen else { return }
            guard isChosen else { return try await self.process.stop() }
            try await self.follow(seed: seed)
        }
    }

    /// Runs HAProxy whenever the published table has a port.
    private func follow(seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let head = try informers.tableHead()
        let phases = ReconcileLoop(clock: self.clock)
        let loop = ReconcileLoop(clock: self.clock)
        head.onChange { _, new in
            // A deletion of the head Secret is ignored, because it is about to be published again.
            guard new != nil else { return }
            phases.noteChange()
            loop.noteChange()
        }
        let isWanted: @Sendable () -> Bool = { head.get(PublishedTable.head)?.data.isEmpty == false }
        try await phases.run(with: informers, phase: isWanted) { isWanted in
            guard isWanted else { return try await self.process.stop() }
            let client = self.client
            let clock = self.clock
            let events = EventRecorder(
                client: client,
                component: "ingress-proxy",
                host: self.nodeName,
                clock: clock,
                logger: self.logger
            )
            let slices = SharedInformers(client: client, clock: clock, seed: seed, logger: self.logger)
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { await events.run() }
                group.addTask { await AuthenticationFailures(process: self.process).report(to: events, clock: clock) }
                if let host = self.metricsAddress { group.addTask { await self.serveMetrics(at: host) } }
                let log = self.accessLogPath.map { AccessLog(pipe: self.process.logPipe, path: $0, clock: clock) }
                if let log { group.addTask { await log.run(logger: self.logger) } }
                try await self.serve(head, informers: slices, loop: loop, events: events, log: log)
            }
        }
    }

    private func serve(
        _ head: Informer<CoreV1.Secret>,
        informers: SharedInformers,
        loop: ReconcileLoop,
        events: EventRecorder,
        log: AccessLog?
    ) async throws {
        let slices = try informers.informer(DiscoveryV1.EndpointSlice.self, indexes: [.slicesByService])
        slices.onChange { _, _ in loop.noteChange() }
        var driver = HAProxyDriver(process: self.process, clock: self.clock)
        var published: (version: String, table: RoutingTable)?
        var reported: Set<String> = []
        defer { self.save(omissions: []) }
        let coder = TableCoder()
        let resolver = ExternalResolver(clock: self.clock) { loop.noteChange() }
        // HAProxy gets a minute to answer while it computes.
        try await loop.run("HAProxy", timeout: .seconds(180), with: informers) {
            var problems: [String] = []
            var failures: [String] = []
            if let secret = head.get(PublishedTable.head), secret.metadata.resourceVersion != published?.version {
                do {
                    let table = try await PublishedTable.read(head: secret, coder: coder) {
                        try await self.client.get(CoreV1.Secret.self, namespace: PublishedTable.namespace, name: $0)
                    }
                    published = (secret.metadata.resourceVersion, table)
                    self.logger.succeeded(to: "read the routing table")
                } catch {
                    self.logger.failed(to: "read the routing table", cause: error, holdsUpLoop: true)
                }
            }
            do {
                if let table = published?.table {
                    log?.setEnabled(table.settings?.logsAccess == true)
                    problems += try await self.apply(table, with: &driver, slices: slices, resolver: resolver)
                }
                self.logger.succeeded(to: "configure haproxy")
            } catch {
                try Task.checkCancellation()
                failures = ["\(error)"]
                self.logger.failed(to: "configure haproxy", cause: error, logAfter: .zero, holdsUpLoop: true)
            }
            if let reason = driver.replacement {
                self.logger.warning("replaced haproxy", metadata: [LogKey.error: "\(reason)"])
                events.record(
                    CoreV1.ObjectReference(node: self.nodeName),
                    .warning,
                    reason: "IngressProxyReplaced",
                    message: reason
                )
            }
            problems += driver.omissions
            let current = failures + problems
            for problem in current where !reported.contains(problem) { self.report(problem, to: events) }
            if problems.isEmpty {
                self.logger.succeeded(to: "serve all routes")
            } else {
                self.logger.failed(to: "serve all routes", cause: problems.joined(separator: "; "), logAfter: .zero)
            }
            if reported != Set(current) { self.save(omissions: failures + driver.omissions) }
            reported = Set(current)
            return .atTick(every: Self.checkInterval)
        }
    }

    /// Brings HAProxy to a table, and returns the problems of backends outside the cluster.
    private func apply(
        _ table: RoutingTable,
        with driver: inout HAProxyDriver,
        slices: Informer<DiscoveryV1.EndpointSlice>,
        resolver: ExternalResolver
    ) async throws -> [String] {
        let local = Set(try HostLinks().addresses.compactMap { IPAddress($0) })
        let finder = Mutex(
            EndpointFinder(table, names: resolver.names, localAddresses: local, clusterRanges: self.clusterRanges) {
                self.reachable(slices.list(by: .slicesByService, $0))
            }
        )
        try await driver.apply(table, localAddresses: local) { backend in finder.withLock { $0.endpoints(of: backend) }
        }
        let (hosts, problems) = finder.withLock { ($0.hosts, $0.problems) }
        resolver.refresh(hosts)
        return Array(problems.sorted().prefix(Self.externalProblemsMax))
    }

    /// Keeps what is not served, and why, for `martlet status`. It may fail, since the log and events have that too.
    private func save(omissions: [String]) {
        let path = self.process.omissionsPath
        let text = omissions.joined(separator: "\n")
        if text.isEmpty {
            try? Files.remove(path)
        } else {
            try? Files.replace(path, with: Array(text.utf8), durable: false)
        }
    }

    private func serveMetrics(at host: String) async {
        let server = PageServer(at: [.tcp(host: host, port: 10254)]) { path, _ in
            guard path == "/metrics" else { return .notFound }
            do {
                return PageServer.Page(try await self.process.metrics(of: nil).page)
            } catch {
                return PageServer.Page(status: 503, text: "\(error)\n")
            }
        }
        await server.run(clock: self.clock, logger: self.logger)
    }

    private func report(_ problem: String, to events: EventRecorder) {
        // The reference has the form that the kubelet uses for its Node.
        let node = CoreV1.ObjectReference(node: self.nodeName)
        events.record(node, .warning, reason: "FailedToServeIngress", message: problem)
    }
}
