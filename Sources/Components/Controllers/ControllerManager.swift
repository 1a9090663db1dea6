package import ControllerRuntime
package import Core
package import Identity
package import KubernetesAPI
package import KubernetesClient
package import Logging

/// The equivalent of kube-controller-manager: all controllers in one process, on one set of informers.
package struct ControllerManager: Sendable {
    /// The controller manager's configuration.
    package struct Configuration: Sendable {
        /// The client of the API server.
        package var client: KubernetesClient
        /// Connections without credentials, over which each controller authenticates as its own service account
        /// (`--use-service-account-credentials`). If nil, all controllers use `client`.
        package var accountConnections: HTTPAPITransport?
        /// The CA bundle that pods verify the API server with (PEM).
        package var rootCAPEM: String
        /// The pod CIDRs of the cluster, one per IP family; empty if something else assigns the nodes' ranges.
        package var clusterCIDRs = [CIDR("10.244.0.0/16")].compactMap(\.self)
        /// The node heartbeat grace periods and eviction rates.
        package var nodeLifecycle = NodeLifecycleOptions()
        /// The interval at which each HorizontalPodAutoscaler is evaluated.
        package var autoscalerPeriod = HorizontalPodAutoscalerController.defaultPeriod
        /// The maximum number of terminated pods to keep; 0 keeps all.
        package var terminatedPodThreshold = 12_500
        /// The CA that signs CSRs; nil turns signing off.
        package var signingAuthority: CertificateAuthority?
        /// The feature gates; they must serve no resource that the API server's do not.
        package var features = FeatureGates()
        /// Controllers that run beside those that Kubernetes starts by default.
        package var additionalControllers: [any Controller] = []
        /// False if nodes have no kubelets. No node is then expected to report, and no pod is removed for its node's
        /// sake.
        package var hasKubelets = true
        /// The identity of this process in the leader election, or nil to run without an election.
        package var leaderElectionIdentity: String?
        /// Says whether no other candidate is expected in that election.
        package var isOnlyCandidate: @Sendable () -> Bool = { false }
        /// The wall clock.
        package var clock: any WallClock
        /// The seed of the random number generator.
        package var seed: UInt64
        /// The logger for failures.
        package var logger: Logger

        /// The defaults for a cluster that `client` reaches.
        package init(
            client: KubernetesClient,
            rootCAPEM: String,
            clock: any WallClock = SystemWallClock(),
            seed: UInt64,
            logger: Logger
        ) {
            self.client = client
            self.rootCAPEM = rootCAPEM
            self.clock = clock
            self.seed = seed
            self.logger = logger
        }
    }

    private let configuration: Configuration

    /// Makes the controllers; nothing runs yet.
    package init(_ configuration: Configuration) {
        self.configuration = configuration
    }

    /// Runs until cancelled.
    /// - Throws: `LeadershipLost` when another process has to take over.
    package func run() async throws {
        try await self.run(self.controllers(), as: "kube-controller-manager")
    }

    /// Runs controllers while this process holds the lease of a name.
    func run(_ controllers: [any Controller], as name: String) async throws {
        let configuration = self.configuration
        var manager = Operator(name: name, controllers: controllers)
        manager.client = configuration.client
        manager.logger = configuration.logger
        manager.clock = configuration.clock
        manager.seed = configuration.seed
        manager.electsLeader = configuration.leaderElectionIdentity != nil
        manager.identity = configuration.leaderElectionIdentity ?? ""
        manager.leaseNamespace = "kube-system"
        manager.isOnlyCandidate = configuration.isOnlyCandidate
        // The component's own port serves the client's metrics, with TLS and authorization.
        manager.monitoringPort = nil
        manager.clientOfController = { self.client(of: $0) }
        manager.queueOfController = { QueueName.of(controller: $0) }
        // Some watches depend on settings. Reading a kind that one leaves out must not stop a controller.
        manager.checksReads = false
        manager.transforms = CachedForm.transforms(for: controllers)
        try await manager.run()
    }

    func controllers() throws -> [any Controller] {
        let monitor = NodeMonitor(self.configuration.nodeLifecycle)
        let resources = ResourceRegistry.builtIn(with: self.configuration.features)
        var controllers: [any Controller] = [
            DeploymentController(), ReplicaSetController(), ReplicationManager(), EndpointsController(),
            EndpointSliceController(), EndpointSliceMirroringController(), NamespaceController(resources: resources),
            ServiceAccountController(), ServiceCIDRController(),
            RootCAController(rootCAPEM: self.configuration.rootCAPEM), GarbageCollector(resources: resources),
            JobController(), JobOrphanController(), FinishedJobController(), DaemonSetController(),
            StatefulSetController(), CronJobController(), VolumeBinderController(),
            ResourceQuotaController(resources: resources, clock: self.configuration.clock), ClaimProtectionController(),
            VolumeProtectionController(), VolumeAttachmentController(), EphemeralVolumeController(),
            AttributesClassProtectionController(), ClusterRoleAggregationController(), AccountTokenController(),
            CertificateApprovalController(), CertificateCleaner(),
            AdmissionPolicyStatusController(), DisruptionController(), StaleDisruptionController(),
            HorizontalPodAutoscalerController(
                period: self.configuration.autoscalerPeriod,
                scalesToZero: self.configuration.features.has(.hpaScaleToZero)
            ),
            NodeTTLController(), LegacyTokenCleaner(),
        ]
        controllers += [ResourceClaimController(), ResourceClaimCleaner()]
        if self.configuration.hasKubelets {
            controllers += [
                NodeLifecycleController(monitor: monitor), TaintEvictionController(monitor: monitor),
                PodGarbageController(terminatedPodThreshold: self.configuration.terminatedPodThreshold),
            ]
        }
        if self.configuration.features.has(.draDeviceTaints) {
            let hasRules = self.configuration.features.has(.draDeviceTaintRules)
            controllers.append(DeviceTaintEvictionController(hasRules: hasRules))
            if hasRules { controllers.append(DeviceTaintRuleController()) }
        }
        if self.configuration.features.has(.podCertificateRequest) { controllers.append(PodCertificateCleaner()) }
        if self.configuration.features.has(.clusterTrustBundle), !self.configuration.rootCAPEM.isEmpty {
            controllers.append(TrustBundlePublisher(rootCAPEM: self.configuration.rootCAPEM))
        }
        if self.configuration.features.has(.storageVersionMigrator) {
            controllers.append(StorageMigrationController(resources: resources))
        }
        if let authority = self.configuration.signingAuthority {
            controllers.append(CertificateSigningController(authority: authority))
        }
        let pools = try self.configuration.clusterCIDRs.map { range in
            guard let pool = CIDRPool(range: range, partBits: range.nodeMaskSize) else {
                throw ClientError(.invalidConfiguration, "cluster CIDR \"\(range)\" cannot be split into pod CIDRs")
            }
            return pool
        }
        if !pools.isEmpty { controllers.append(NodeIPAMController(pools: pools)) }
        return controllers + self.configuration.additionalControllers
    }

    /// Returns the client that a controller writes with. All controllers read through the manager's informers.
    private func client(of controller: String) -> KubernetesClient {
        guard let connections = self.configuration.accountConnections,
            let account = ControllerAccount.key(of: controller)
        else { return self.configuration.client }
        return KubernetesClient(
            transport: ServiceAccountTransport(
                account,
                issuer: self.configuration.client,
                connections: connections,
                clock: self.configuration.clock
            )
        )
    }
}

/// The service accounts of controllers. Each has the role `system:controller:NAME` and no other right.
enum ControllerAccount {
    /// The accounts whose names differ from their controllers'; nil stands for the controller manager's own identity.
    private static let names: [String: String?] = [
        BalancerAddressController.name: "service-controller",
        CertificateApprovalController.name: "certificate-controller",
        CertificateCleaner.name: "certificate-controller",
        CertificateSigningController.name: "certificate-controller",
        CloudNodeController.name: "node-controller",
        CloudNodeLifecycleController.name: "node-controller",
        DaemonSetController.name: "daemon-set-controller",
        DeviceTaintRuleController.name: DeviceTaintEvictionController.name,
        EndpointSliceController.name: "endpointslice-controller",
        EndpointSliceMirroringController.name: "endpointslicemirroring-controller",
        EphemeralVolumeController.name: "ephemeral-volume-controller",
        GarbageCollector.name: "generic-garbage-collector",
        JobOrphanController.name: "job-controller",
        NodeIPAMController.name: "node-controller",
        NodeRouteController.name: "route-controller",
        PodCertificateCleaner.name: "podcertificaterequestcleaner",
        PodGarbageController.name: "pod-garbage-collector",
        ResourceClaimCleaner.name: "resource-claim-controller",
        ResourceClaimController.name: "resource-claim-controller",
        RootCAController.name: "root-ca-cert-publisher",
        ServiceAccountController.name: "service-account-controller",
        ServiceCIDRController.name: "service-cidrs-controller",
        ServiceLoadBalancerController.name: "service-controller",
        StaleDisruptionController.name: "disruption-controller",
        TaintEvictionController.name: "node-controller",
        VolumeBinderController.name: "persistent-volume-binder",
        LocalVolumeProvisioner.name: LocalVolumeControllers.account,
        LocalVolumeReclaimer.name: LocalVolumeControllers.account,
        LocalVolumeReconciler.name: LocalVolumeControllers.account,
        LocalVolumeResizer.name: LocalVolumeControllers.account,
        SnapshotContentController.name: LocalVolumeControllers.account,
        SnapshotSourceController.name: LocalVolumeControllers.account,
        VolumeSnapshotController.name: LocalVolumeControllers.account,
        // It writes the Secrets of all service accounts, which no controller's account may do.
        AccountTokenController.name: nil,
    ]

    /// Returns a controller's service account; nil if it acts as the controller manager itself.
    static func key(of controller: String) -> ObjectKey? {
        let name: String? = self.names[controller] ?? controller
        return name.map { ObjectKey(namespace: "kube-system", name: $0) }
    }
}
