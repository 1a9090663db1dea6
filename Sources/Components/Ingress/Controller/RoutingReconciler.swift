internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Wire

/// The one writer of the routing table, and of the statuses and events of Ingresses and Gateways. Each pass translates
/// all of them, and writes what differs.
struct RoutingReconciler {
    /// The time for which changes are batched into one pass, and so into one reload.
    private static let gatheringTime = Duration.milliseconds(50)
    private static let retryInterval = Duration.seconds(2)
    /// The interval at which events are repeated. They expire after an hour, and nothing else shows an Ingress's
    /// problems.
    private static let reminderInterval = Duration.seconds(1800)
    /// The pause after a quota or a policy has refused a Gateway's Service. Any tenant can bring that about.
    private static let rejectionInterval = Duration.seconds(30)
    private static let eventsPerObjectMax = 10
    /// The limit that keeps changed routes from waiting while all Ingresses get a new status. The writes
    /// themselves bring about the next pass.
    private static let statusesPerPassMax = 200
    private static let component = "ingress-controller"
    private static let claimsScope = InformerScope(
        CoreV1.ConfigMap.resource,
        namespace: HostClaim.configMapKey.namespace,
        fieldSelector: "metadata.name=\(HostClaim.configMapKey.name)"
    )

    private let settings: IngressSettings
    private let client: KubernetesClient
    private let clock: any WallClock
    private let logger: Logger
    private let events: EventRecorder
    private let coder = TableCoder()
    /// The kinds of the Gateway API that have a CRD, each in its best version.
    private let gateways: [GatewayKind: GroupVersionResource]
    /// Nil until the claims of the former leader have been read.
    private var memory: ClusterTranslation.Memory?
    /// The problems and addresses last recorded for each of our Ingresses, by UID.
    private var reported: [String: (problems: [FieldProblem], addresses: [String], time: Instant)] = [:]
    /// The times at which Services were refused, by their owners' UIDs and versions.
    private var rejections: [String: Instant] = [:]
    private var hasFailed = false
    private var statusesWritten = 0

    init(
        settings: IngressSettings,
        gateways: [GatewayKind: GroupVersionResource],
        client: KubernetesClient,
        clock: any WallClock,
        logger: Logger
    ) {
        self.settings = settings
        self.gateways = gateways
        self.client = client
        self.clock = clock
        self.logger = logger
        self.events = EventRecorder(client: client, component: Self.component, clock: clock, logger: logger)
    }

    /// Runs until cancelled.
    mutating func run(seed: UInt64) async throws {
        let informers = SharedInformers(client: self.client, clock: self.clock, seed: seed, logger: self.logger)
        let loop = ReconcileLoop(clock: self.clock, gatheringTime: Self.gatheringTime)
        self.watch(informers, for: loop)
        try await withThrowingTaskGroup(of: Void.self) { [events = self.events] group in
            group.addTask { await events.run() }
            try await loop.run("routing", with: informers) {
                self.hasFailed = false
                do {
                    try await self.pass(informers.withWorld { copy $0 })
                    self.logger.succeeded(to: "publish routes")
                } catch {
                    // A pass throws only if it has published no table. A single object's failure holds up nothing.
                    self.fail(to: "publish routes", cause: error, holdsUpLoop: true)
                }
                if !self.hasFailed { self.logger.succeeded(to: "reconcile routes") }
                let pause = self.rejections.isEmpty ? Self.reminderInterval : Self.rejectionInterval
                return .within(self.hasFailed ? Self.retryInterval : pause)
            }
        }
    }

    private func watch(_ informers: SharedInformers, for loop: ReconcileLoop) {
        loop.watch(InformerScope(NetworkingV1.Ingress.self), in: informers)
        loop.watch(InformerScope(NetworkingV1.IngressClass.self), in: informers)
        for (kind, resource) in self.gateways {
            informers.serve(InformerScope(kind.type), inAnyOf: [resource.version])
            loop.watch(InformerScope(kind.type), in: informers)
        }
        loop.watch(Self.claimsScope, in: informers)
        loop.watch(CoreV1.Namespace.self, in: informers) { $1.metadata.labels = $0.metadata.labels }
        let hasGateways = self.gateways[.gateway] != nil
        loop.watch(DiscoveryV1.EndpointSlice.self, in: informers) { slice, kept in
            if ProxyService.owns(slice.metadata) || hasGateways && slice.ports.contains(where: { $0.protocol == .udp })
            {
                kept = slice
            }
        }
        loop.watch(CoreV1.Service.self, in: informers) {
            if ProxyService.owns($0.metadata) { $1 = $0 }
            $1.spec.type = $0.spec.type
            $1.spec.ports = $0.spec.ports
            $1.status = $0.status
            $1.spec.externalName = $0.spec.externalName
            let sharing = IngressNames.sharingAnnotation
            $1.metadata.annotations[sharing] = $0.metadata.annotations[sharing]
            guard let mark = $0.metadata.annotations[CoreV1.Service.wakeAnnotation] else { return }
            $1.metadata.annotations[CoreV1.Service.wakeAnnotation] = mark
            $1.spec.clusterIP = $0.spec.clusterIP
        }
        loop.watch(CoreV1.Secret.self, in: informers) { secret, kept in
            let isPart =
                secret.metadata.namespace == PublishedTable.namespace
                && PublishedTable.names.contains(secret.metadata.name)
            kept.data = secret.data.filter { isPart || AnnotationObjects.isNeeded($0.key, bytes: $0.value) }
        }
        loop.watch(CoreV1.ConfigMap.self, in: informers) { $1.data = AnnotationObjects.needed(of: $0.data) }
        loop.watch(CoreV1.Node.self, in: informers) { node, kept in
            kept.metadata.labels = node.metadata.labels
            kept.status.addresses = node.status.addresses
            kept.status.conditions = node.status.conditions.filter { $0.type == .ready }.map { ready in
                CoreV1.NodeCondition {
                    $0.type = ready.type
                    $0.status = ready.status
                }
            }
        }
    }

    /// Runs one step and logs its failure, so that a failed write does not block the others.
    private mutating func attempt(_ body: (inout Self) async throws -> Void) async {
        do {
            try await body(&self)
        } catch {
            self.fail(to: "reconcile routes", cause: error, holdsUpLoop: false)
        }
    }

    private mutating func fail(to activity: StaticString, cause: any Error, holdsUpLoop: Bool) {
        self.hasFailed = true
        let isRace = (cause as? StatusError).map { $0.isConflict || $0.isNotFound || $0.isAlreadyExists } ?? false
        self.logger.failed(to: activity, cause: cause, logAfter: .seconds(isRace ? 300 : 0), holdsUpLoop: holdsUpLoop)
    }

    private mutating func pass(_ world: World) async throws {
        // A kind that cannot be listed looks empty, and the table would lose its routes or its policies.
        for (kind, resource) in self.gateways where world.servedResource(of: kind.type) == nil {
            throw StatusError(.notFound, "\(resource.groupResource) have not been listed yet")
        }
        let memory = try await self.recall()
        let settings = self.settings
        let now = self.clock.now()
        let hasListenerSets = self.gateways[.listenerSet] != nil
        let translation = try await offloaded {
            let documents = GatewayDocuments(world, hasListenerSets: hasListenerSets)
            return ClusterTranslation(world: world, documents: documents, settings: settings, memory: memory, now: now)
        }
        self.memory = translation.memory
        if translation.needsDefaultCertificate, world.get(CoreV1.Secret.self, IngressCertificates.selfSigned) == nil {
            await self.attempt { try await $0.create(IngressCertificates.makeSelfSigned(now: now)) }
        }
        // The claims go first, so that the next leader knows the owner of every host that has been served.
        let claims = HostClaim.configMap(for: translation.memory.claims, ports: translation.table.ports.map(\.number))
        await self.attempt { try await $0.record(claims, in: world) }
        try await self.publish(translation.table, in: world)
        await self.keepObjects(of: translation, in: world)
        for update in translation.statuses { await self.attempt { try await $0.write(update) } }
        let ingresses = world.list(NetworkingV1.Ingress.self)
        let uids = Set(ingresses.map(\.metadata.uid))
        self.reported = self.reported.filter { uids.contains($0.key) }
        self.statusesWritten = 0
        for ingress in ingresses where self.statusesWritten < Self.statusesPerPassMax {
            let key = ObjectKey(ingress.metadata)
            await self.attempt {
                try await $0.report(translation.problems[key], of: ingress, addresses: translation.addresses(of: key))
            }
        }
    }

    private mutating func keepObjects(of translation: ClusterTranslation, in world: World) async {
        let all = translation.proxyObjects
        let writer = OwnObjectWriter(world: world, client: self.client)
        let now = self.clock.steady()
        if let name = self.settings.gatewayClass, let resource = self.gateways[.gatewayClass] {
            await self.attempt { _ in try await writer.keepClass(named: name, as: resource) }
        }
        if let names = translation.classesNeedingAddress {
            await self.attempt { _ in try await writer.record(needingAddress: names) }
        }
        for slice in writer.leftovers(besides: all.flatMap(\.slices)) {
            await self.attempt { _ in try await writer.delete(slice) }
        }
        for service in writer.leftovers(besides: all.map(\.service)) {
            await self.attempt { _ in try await writer.delete(service) }
        }
        self.rejections = self.rejections.filter { now - $0.value < Self.rejectionInterval }
        for objects in all {
            let version = "\(objects.owner.uid) \(objects.version)"
            await self.attempt { reconciler in
                do {
                    for slice in objects.slices { try await writer.write(slice) }
                    if reconciler.rejections[version] == nil { try await writer.write(objects.service) }
                } catch let error as StatusError where [400, 403, 422].contains(error.code) {
                    reconciler.rejections[version] = now
                    let owner = objects.owner
                    reconciler.events.record(owner, .warning, reason: "FailedToWriteService", message: "\(error)")
                }
            }
        }
    }

    /// Returns the state of the last pass or, for the first pass, the recorded claims, read from the API server.
    private func recall() async throws -> ClusterTranslation.Memory {
        if let memory = self.memory { return memory }
        let key = HostClaim.configMapKey
        do {
            let found = try await self.client.get(CoreV1.ConfigMap.self, namespace: key.namespace, name: key.name)
            return ClusterTranslation.Memory(claims: HostClaim.all(in: found))
        } catch let error as StatusError where error.isNotFound {
            return ClusterTranslation.Memory()
        }
    }

    private func record(_ claims: CoreV1.ConfigMap, in world: World) async throws {
        var configMap = claims
        guard let old = world[Self.claimsScope][HostClaim.configMapKey].map(CoreV1.ConfigMap.init(underlying:)) else {
            return try await self.create(configMap)
        }
        guard old.data != configMap.data else { return }
        configMap.metadata.resourceVersion = old.metadata.resourceVersion
        try await self.client.update(configMap)
    }

    /// Creates an object by server-side apply, because RBAC can restrict that to certain names, unlike a POST.
    private func create<T: BuiltInObject>(_ object: T) async throws {
        var options = WriteOptions()
        options.fieldManager = Self.component
        let namespace = object.objectMeta.namespace
        let name = object.objectMeta.name
        _ = try await self.client.patch(
            T.self,
            namespace: namespace,
            name: name,
            patchType: .apply,
            bytes: object.json(),
            options: options
        )
    }

    private func write(_ update: GatewayTranslation.Update) async throws {
        var document = update.document
        guard let resource = self.gateways[document.kind] else { return }
        document.status = update.status
        let namespace = document.key.namespace.nonEmpty
        let name = document.key.name
        try await self.client.update(
            document.encoded(),
            in: resource,
            namespace: namespace,
            name: name,
            subresource: "status"
        )
        for problem in update.warnings.prefix(Self.eventsPerObjectMax) {
            self.events.record(document.reference, .warning, reason: problem.reason, message: problem.message)
        }
    }

    private func publish(_ table: RoutingTable, in world: World) async throws {
        let secrets = try await offloaded { [coder = self.coder] in try PublishedTable.secrets(for: table, coder: coder)
        }
        for var secret in secrets.reversed() {
            if let old = world.get(CoreV1.Secret.self, ObjectKey(secret.metadata)) {
                guard old.data != secret.data else { continue }
                secret.metadata.resourceVersion = old.metadata.resourceVersion
                try await self.client.update(secret)
            } else {
                try await self.create(secret)
            }
        }
        for name in PublishedTable.names.dropFirst(secrets.count)
        where world.get(CoreV1.Secret.self, ObjectKey(namespace: PublishedTable.namespace, name: name)) != nil {
            try await self.client.delete(CoreV1.Secret.self, namespace: PublishedTable.namespace, name: name)
        }
    }

    /// - Parameter problems: nil for an Ingress of another class.
    private mutating func report(_ problems: [FieldProblem]?, of ingress: NetworkingV1.Ingress, addresses: [String])
        async throws
    {
        let uid = ingress.metadata.uid
        let now = self.clock.steady()
        let last = self.reported[uid]
        var updated = ingress
        let shown = ingress.status.loadBalancer.ingress.map { $0.ip.nonEmpty ?? $0.hostname }
        guard let problems else {
            // The Ingress has left our class. Its addresses are removed only if they are still ours.
            if shown == last?.addresses {
                updated.status.loadBalancer.ingress = []
                try await self.client.updateStatus(updated)
            }
            return self.reported[uid] = nil
        }
        if last.map({ $0.problems != problems || now - $0.time >= Self.reminderInterval }) ?? true {
            for problem in problems.prefix(Self.eventsPerObjectMax) {
                let type: EventType = problem.reason == FieldProblem.classSubstituted ? .normal : .warning
                self.events.record(ingress, type, reason: problem.reason, message: problem.message)
            }
            self.reported[uid] = (problems, addresses, now)
        }
        self.reported[uid]?.addresses = addresses
        guard shown != addresses else { return }
        updated.status.loadBalancer.ingress = addresses.map { address in
            NetworkingV1.IngressLoadBalancerIngress {
                if IPAddress(address) == nil { $0.hostname = address } else { $0.ip = address }
            }
        }
        try await self.client.updateStatus(updated)
        self.statusesWritten += 1
    }
}
