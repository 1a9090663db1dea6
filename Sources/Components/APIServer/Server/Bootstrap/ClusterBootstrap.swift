internal import Core
internal import KubernetesAPI
internal import Logging
internal import Logs
internal import Store

/// Creates and maintains the objects that every cluster has: namespaces, priority classes, roles, flow control objects,
/// the ServiceCIDR and the Service `kubernetes`, and the APIServices of the built-in groups.
struct ClusterBootstrap: Sendable {
    private static let namespaces = ["kube-system", "kube-public", "kube-node-lease", "default"]

    let service: ResourceService
    let allocation: ServiceAllocation
    /// The parts whose caches tell when their objects change; nil if the server does not use them.
    let roles: RoleAuthorizer?
    let flow: FlowController?
    let aggregator: Aggregator?
    /// The publisher of the Service `kubernetes`; nil if the server is not advertised.
    let announcement: ServerAnnouncement?
    /// Returns the authentication settings for aggregated API servers, including reloaded files.
    let extensionAuthentication: @Sendable () -> ExtensionAuthentication
    /// Interval at which the bootstrap objects are reconciled with the store.
    let interval: Duration

    /// The reconciliation of one kind of objects. Steps are independent, so that one failure does not block the others.
    private struct Step: Sendable {
        /// Returns a number that changes with these objects; while it is nil, the step runs every time.
        var generation: @Sendable () -> UInt64?
        /// Brings back what was deleted or changed.
        var keep: @Sendable () async throws -> Void
        /// Takes the place of `keep` before the first request is served.
        var start: (@Sendable () async throws -> Void)?
    }

    /// Creates the missing objects before the first request is served. A full store must not stop that, since only a
    /// server that runs lets anybody delete objects.
    func start(logger: Logger) async throws {
        var isStoreFull = false
        for step in self.steps {
            do {
                try await StoreError.retrying(clock: self.service.clock, logger: logger, step.start ?? step.keep)
            } catch let error as StoreError where error.code == .noSpace {
                isStoreFull = true
            }
        }
        if isStoreFull { logger.warning("store is full, so bootstrap objects are written later") }
    }

    private func makeServiceCIDR() async throws {
        do {
            try await self.serviceCIDR.keep()
        } catch is DefaultServiceCIDR.Mismatch {
            // Only a running server lets anybody correct that, and its loop reports it.
        }
    }

    private func makeService() async throws {
        do {
            try await self.announcement?.keepService()
        } catch let error as StatusError where error.status.details?.causes.first?.field == "spec.clusterIPs" {
            // A server that starts beside this one has allocated the address, and is about to store the Service.
        }
    }

    /// Restores deleted or changed objects until the task is cancelled.
    func keep(logger: Logger) async {
        let steps = self.steps
        // This maps each step's index to the generation in which it had nothing left to do.
        var settled: [Int: UInt64] = [:]
        while (try? await self.service.clock.tick(every: self.interval)) != nil {
            var failure: (any Error)?
            for (place, step) in steps.enumerated() {
                let generation = step.generation()
                if let generation, settled[place] == generation { continue }
                do {
                    try await step.keep()
                    settled[place] = generation
                    logger.succeeded(to: "reconcile bootstrap objects", "step \(place)")
                } catch {
                    if Task.isCancelled { return }
                    logger.failed(to: "reconcile bootstrap objects", "step \(place)", cause: error)
                    failure = error
                }
            }
            Loop.setBlocker(to: "keep objects", failure.map { "failed to reconcile bootstrap objects: \($0)" })
        }
    }

    private var serviceCIDR: DefaultServiceCIDR {
        DefaultServiceCIDR(service: self.service, cidrs: self.allocation.addresses.defaults.map(\.description))
    }

    private var steps: [Step] {
        let stored = self.service.stored
        let caches = self.service.watchCaches
        let common = [
            stored.of(CoreV1.Namespace.self), stored.of(CoreV1.ConfigMap.self),
            stored.of(SchedulingV1.PriorityClass.self),
        ].compactMap(\.self)
        let ranges = [stored.of(NetworkingV1.ServiceCIDR.self)].compactMap(\.self)
        let services = [stored.of(CoreV1.Service.self)].compactMap(\.self)
        let endpoints = [stored.of(CoreV1.Endpoints.self), stored.of(DiscoveryV1.EndpointSlice.self)].compactMap(\.self)
        let flowObjects = FlowObjects(service: self.service)
        let renewsLease = self.announcement?.leases != nil
        return [
            // Namespaces come first: nothing can be made in one that is missing.
            Step(generation: { caches.generation(of: common) }) { try await self.makeCommon() },
            Step(generation: { self.roles?.generation ?? 0 }) { try await DefaultRoles(service: self.service).keep() },
            Step(generation: { self.flow?.generation ?? 0 }) {
                try await flowObjects.make()
                try await flowObjects.keep()
            } start: {
                try await flowObjects.make()
            },
            Step(generation: { caches.generation(of: ranges) }) {
                try await self.serviceCIDR.keep()
            } start: {
                try await self.makeServiceCIDR()
            },
            Step(generation: { renewsLease ? nil : caches.generation(of: endpoints) }) {
                try await self.announcement?.keepEndpoints()
            },
            Step(generation: { caches.generation(of: services) }) {
                try await self.announcement?.keepService()
            } start: {
                // This is safe only now: later it would free the allocations of Services that are being created.
                try await self.allocation.repair()
                try await self.makeService()
            },
            Step(generation: { UInt64(self.aggregator?.services.generation ?? 0) }) {
                try await self.aggregator?.announceBuiltIn()
            },
        ]
    }

    private func makeCommon() async throws {
        for name in Self.namespaces {
            try await self.service.ensure(CoreV1.Namespace { $0.metadata.name = name })
        }
        try await self.extensionAuthentication().publish()
        try await self.service.ensure(LegacyTokenTracking.configMap(since: self.service.clock.now()))
        for priorityClass in SystemPriorityClass.all { try await self.service.ensure(priorityClass) }
    }
}
