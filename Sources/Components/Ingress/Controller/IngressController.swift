internal import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient
package import Logging
internal import Wire

/// The control plane part of the ingress controller. While the cluster has no Ingress and no Gateway API CRD, it only
/// watches for them. Then it joins the leader election, and the leader runs `RoutingReconciler`.
package struct IngressController: Sendable {
    /// The cluster state that decides whether the controller must do more than watch.
    private struct Demand: Equatable {
        var isNeeded: Bool
        var gatewayResources: [GatewayKind: GroupVersionResource]
    }

    private let settings: IngressSettings
    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    /// The controller's identity in the leader election; nil skips the election, if there can be no other candidate.
    package var leaderElectionIdentity: String?
    /// Says whether no other candidate is expected in that election.
    package var isOnlyCandidate: @Sendable () -> Bool = { false }

    /// A controller that does not run yet.
    package init(settings: IngressSettings, client: KubernetesClient, clock: any WallClock, logger: Logger) {
        self.settings = settings
        self.client = client
        self.clock = clock
        self.logger = logger
    }

    /// Runs until cancelled.
    /// - Throws: `LeaderElector.LeadershipLost`.
    package func run(seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let loop = ReconcileLoop(clock: self.clock)
        let head = try informers.tableHead()
        head.onChange { _, _ in loop.noteChange() }
        loop.watch(NetworkingV1.Ingress.self, in: informers) { _, _ in }
        loop.watch(APIExtensionsV1.CustomResourceDefinition.self, in: informers) { definition, kept in
            guard definition.spec.group == GatewayKind.group, definition.isTrue(.established) else { return }
            kept.spec.versions = definition.spec.versions.filter(\.served).map { version in
                APIExtensionsV1.CustomResourceDefinitionVersion { $0.name = version.name }
            }
        }
        let demand: @Sendable () -> Demand = {
            let world = informers.withWorld { copy $0 }
            let isPublished = head.get(PublishedTable.head)?.data.isEmpty == false
            let hasRoutes = isPublished || world[NetworkingV1.Ingress.resource].count > 0
            let resources = Self.gatewayResources(in: world)
            return Demand(isNeeded: hasRoutes || !resources.isEmpty, gatewayResources: resources)
        }
        try await loop.run(with: informers, phase: demand) { demand in
            guard demand.isNeeded else { return }
            try await self.lead {
                var reconciler = RoutingReconciler(
                    settings: self.settings,
                    gateways: demand.gatewayResources,
                    client: self.client,
                    clock: self.clock,
                    logger: self.logger
                )
                try await reconciler.run(seed: seed)
            }
        }
    }

    private static func gatewayResources(in world: World) -> [GatewayKind: GroupVersionResource] {
        var resources: [GatewayKind: GroupVersionResource] = [:]
        for kind in GatewayKind.allCases {
            let key = ObjectKey(name: "\(kind.plural).\(GatewayKind.group)")
            let served = world.get(APIExtensionsV1.CustomResourceDefinition.self, key)?.spec.versions.map(\.name) ?? []
            resources[kind] = ["v1", "v1beta1", "v1alpha3", "v1alpha2"].first(where: served.contains).map {
                GroupVersionResource(group: GatewayKind.group, version: $0, resource: kind.plural)
            }
        }
        return resources
    }

    private func lead(_ body: @escaping @Sendable () async throws -> Void) async throws {
        guard let identity = self.leaderElectionIdentity else { return try await body() }
        try await LeaderElector(
            client: self.client,
            name: IngressNames.lease,
            identity: identity,
            clock: self.clock,
            logger: self.logger,
            isAlone: self.isOnlyCandidate
        )
        .run(body)
    }
}
