internal import Linux
public import ServiceLifecycle
internal import Synchronization
internal import Transport

/// Runs controllers on shared informers, with leader election, health checks and metrics.
///
/// Call ``main()`` if the operator is the whole program, or add it to a `ServiceGroup` beside your other services.
///
/// ```swift
/// func run(_ controller: some Controller) async {
///     var labels = Operator(name: "labels", controllers: [controller])
///     labels.watchedNamespace = "shop"
///     await labels.main()
/// }
/// ```
public struct Operator: Service {
    /// The name of the operator's Lease, and of the objects that deploy it. It must be a DNS label.
    public var name: String
    /// The custom resources whose definitions belong to the operator. Leave out those that others install.
    public var customResources: [any CustomResource.Type]
    /// The controllers, whose names must differ.
    public var controllers: [any Controller]
    /// The client. By default the operator makes one from the kubeconfig, or from its pod's service account.
    public var client: KubernetesClient?
    /// The only namespace in which to watch namespaced kinds. By default all namespaces are watched.
    public var watchedNamespace: String?
    /// True, the default, to reconcile only while this process holds the Lease ``name`` in ``leaseNamespace``.
    public var electsLeader = true
    /// The namespace of the Lease. The default is that of the pod, or of the kubeconfig's context.
    public var leaseNamespace: String?
    /// The HTTP port of `/healthz`, `/readyz` and `/metrics`, or nil to serve nothing. The default is 8080.
    ///
    /// The pages need no credentials. Outside a pod they are served on the loopback address only.
    public var monitoringPort: UInt16? = 8080
    /// Returns your own metrics in Prometheus' text format, which are appended to `/metrics`.
    public var additionalMetrics: @Sendable () -> String = { "" }
    /// Permissions that the controllers need beyond those that follow from their watches.
    public var additionalRules: [RBACV1.PolicyRule] = []
    /// The source of time.
    public var clock: any WallClock = SystemWallClock()
    /// The logger for changes of leadership and for failures.
    public var logger: Logger

    /// The seed of the informers' jitter.
    package var seed = UInt64.random(in: 0...UInt64.max)
    /// The name of this process in the election.
    package var identity = LeaderElector.makeIdentity()
    /// Says whether no other candidate is expected in the election.
    package var isOnlyCandidate: @Sendable () -> Bool = { false }
    /// Returns the client that a controller writes with; nil for the operator's own.
    package var clientOfController: @Sendable (_ name: String) -> KubernetesClient? = { _ in nil }
    /// Returns the `name` label of a controller's `workqueue_` metrics.
    package var queueOfController: @Sendable (_ name: String) -> String = { $0 }
    /// True to fail a reconcile that reads a kind which its controller does not watch.
    package var checksReads = true
    /// The functions that trim objects before they are cached.
    package var transforms: [InformerScope: SharedInformers.Transform] = [:]
    /// Called when the controllers are cancelled.
    var willStop: @Sendable () -> Void = {}

    /// Creates an operator, which does not contact the cluster until it runs.
    ///
    /// - Parameters:
    ///   - name: The operator's name, which is also the label of its logger.
    ///   - customResources: The custom resources whose definitions belong to the operator.
    ///   - controllers: The controllers to run.
    public init(name: String, defining customResources: [any CustomResource.Type] = [], controllers: [any Controller]) {
        self.name = name
        self.customResources = customResources
        self.controllers = controllers
        self.logger = Logger(label: name)
    }

    /// Runs until a graceful shutdown or a cancellation. Both cancel the work under way and then release the Lease.
    ///
    /// An API server that is away, a missing permission and a missing CRD are logged and waited for.
    ///
    /// - Throws: `ClientError` for an invalid configuration, `LeaderElector.LeadershipLost` if the Lease could not be
    ///   renewed for ten seconds, and `CancellationError`.
    public func run() async throws {
        try self.validate()
        let client = try self.client ?? KubernetesClient(logger: self.logger)
        var failure: (any Error)?
        do {
            try await self.run(with: client)
        } catch {
            failure = error
        }
        if self.client == nil { await client.shutdown() }
        if let failure { throw failure }
    }

    func validate() throws(ClientError) {
        if let problem = NameRules.dnsLabel(self.name).first {
            throw ClientError(.invalidConfiguration, "the operator's name \"\(self.name)\" is invalid: \(problem)")
        }
        var names: Set<String> = []
        for name in self.controllers.map({ type(of: $0).name }) where !names.insert(name).inserted {
            throw ClientError(.invalidConfiguration, "two controllers are named \"\(name)\"; rename one")
        }
    }

    private func run(with client: KubernetesClient) async throws {
        let informers = SharedInformers(client: client, clock: self.clock, seed: self.seed, logger: self.logger)
        let pages = Pages(of: self, informers: informers)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await gracefulShutdown() }
            if let port = self.monitoringPort { group.addPart("monitoring") { await pages.serve(port: port) } }
            group.addTask {
                try await self.lead(with: client) {
                    pages.isLeading.store(true, ordering: .relaxed)
                    try await withTaskCancellationHandler {
                        try await self.runControllers(on: informers)
                    } onCancel: {
                        self.willStop()
                    }
                }
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func lead(with client: KubernetesClient, _ body: @escaping @Sendable () async throws -> Void) async throws {
        guard self.electsLeader else { return try await body() }
        let elector = LeaderElector(
            client: client,
            namespace: self.leaseNamespace,
            name: self.name,
            identity: self.identity,
            clock: self.clock,
            logger: self.logger,
            isAlone: self.isOnlyCandidate
        )
        try await elector.run(body)
    }

    private func runControllers(on informers: SharedInformers) async throws {
        for (scope, transform) in self.transforms { informers.transform(scope, by: transform) }
        let runs = self.controllers.map { self.prepare($0, on: informers) }
        let metrics = informers.client.metrics
        metrics.collect("workqueue") { writer in
            WorkQueueStatistics.write(runs.map { (self.queueOfController($0.name), $0.statistics()) }, to: &writer)
        }
        // The informers' handlers do not keep their runners alive.
        defer { withExtendedLifetime(runs) { metrics.collect("workqueue", nil) } }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (name, run, _) in runs { group.addPart(name) { await run() } }
            group.addPart("informers") { try await informers.run() }
            try await group.next()
        }
    }

    /// The custom types that controllers watch, without those that any watch of the operator marks as optional.
    private func requiredTypes(of controllers: [any Controller]) -> [any KubernetesObject.Type] {
        func types(of controller: some Controller, optional: Bool) -> [any KubernetesObject.Type] {
            controller.watches.filter { $0.versions.isEmpty != optional }.compactMap { $0.scope()?.customType }
        }
        let watched = controllers.flatMap { types(of: $0, optional: false) }
        guard !watched.isEmpty else { return [] }
        let optional = self.controllers.flatMap { types(of: $0, optional: true) }.map { $0.resource }
        return watched.filter { !optional.contains($0.resource) }
    }

    /// Registers a controller with the informers, and returns its name, its work and its queue's metrics.
    private func prepare<C: Controller>(
        _ controller: C,
        on informers: SharedInformers
    ) -> (name: String, run: @Sendable () async -> Void, statistics: @Sendable () -> WorkQueueStatistics) {
        let account = self.clientOfController(C.name)
        let client = account ?? informers.client
        let recorder = EventRecorder(client: client, component: C.eventSource, clock: self.clock, logger: self.logger)
        var logger = self.logger
        logger[metadataKey: "controller"] = "\(C.name)"
        let runner = ControllerRunner(
            controller,
            namespace: self.watchedNamespace,
            awaitsAccount: account != nil,
            checksReads: self.checksReads,
            client: client,
            informers: informers,
            recorder: recorder,
            clock: self.clock,
            logger: logger
        )
        let required = self.requiredTypes(of: [controller])
        let run: @Sendable () async -> Void = {
            await Loop.run(C.name) { await runner.waitForSync() }
            while informers.unserved(among: required) != nil, !Task.isCancelled {
                try? await self.clock.sleep(for: .seconds(1))
            }
            // Neither task ends by itself; if one does, the controller stops.
            await race({ await runner.run() }, against: { await recorder.run() })
        }
        return (C.name, run, { runner.statistics })
    }
}

extension Operator {
    /// The health checks and metrics of one run.
    private final class Pages: Sendable {
        let isLeading = Atomic(false)
        private let owner: Operator
        private let informers: SharedInformers

        init(of owner: Operator, informers: SharedInformers) {
            self.owner = owner
            self.informers = informers
        }

        func serve(port: UInt16) async {
            let inPod = CurrentProcess.environment("KUBERNETES_SERVICE_HOST").map {
                $0.contains(":") ? "::" : "0.0.0.0"
            }
            let server = PageServer(at: [.tcp(host: inPod ?? "127.0.0.1", port: Int(port))]) { path, _ in
                self.page(at: path)
            }
            await server.run(clock: self.owner.clock, logger: self.owner.logger)
        }

        private func page(at path: String) -> PageServer.Page {
            let isLeading = self.isLeading.load(ordering: .relaxed)
            switch path {
            // A candidate that waits is ready, or else a rolling update would never replace the leader.
            case "/readyz" where isLeading && !self.informers.hasSynced:
                return PageServer.Page(status: 503, text: "the watched objects have not been listed yet\n")
            case "/readyz" where isLeading:
                let required = self.owner.requiredTypes(of: self.owner.controllers)
                guard let missing = self.informers.unserved(among: required) else { fallthrough }
                return PageServer.Page(status: 503, text: "the CRD \(missing) is not installed\n")
            case "/healthz", "/readyz":
                return PageServer.Page(text: "ok")
            case "/metrics":
                var writer = MetricsWriter()
                let series = [(labels: MetricsWriter.label("name", self.owner.name), isLeading ? 1 : 0)]
                writer.add("leader_election_master_status", .gauge, "1 if this process leads, else 0.", series)
                writer.addProcess()
                self.informers.client.metrics.write(to: &writer)
                var page = PageServer.Page(writer)
                page.text += self.owner.additionalMetrics()
                return page
            default:
                return .notFound
            }
        }
    }
}

extension SharedInformers {
    /// Returns the first of the watched types whose CRD is missing.
    fileprivate func unserved(among types: [any KubernetesObject.Type]) -> GroupResource? {
        for type in types where self.world.servedResource(of: type) == nil { return type.resource.groupResource }
        return nil
    }
}
