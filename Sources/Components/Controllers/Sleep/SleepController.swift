package import ControllerRuntime
package import Core
internal import Documents
package import KubernetesAPI
package import KubernetesClient
internal import Synchronization

/// The control plane's part in wake on request. It marks the Services of the workloads that opt in, and scales those
/// workloads to zero and back by what the nodes' proxies report in their Leases.
///
/// State: `Mutex` for the times since which workloads are idle. A restart resets them, which only delays sleep.
package final class SleepController: Controller {
    /// A workload to scale, or a Service to mark.
    package enum Key: Hashable, Comparable, Sendable, ResourceKey {
        case service(ObjectKey)
        case deployment(ObjectKey)
        case statefulSet(ObjectKey)

        package var subject: (resource: GroupVersionResource, key: ObjectKey)? { self.object }

        var object: (resource: GroupVersionResource, key: ObjectKey) {
            switch self {
            case .service(let key): (CoreV1.Service.resource, key)
            case .deployment(let key): (AppsV1.Deployment.resource, key)
            case .statefulSet(let key): (AppsV1.StatefulSet.resource, key)
            }
        }
    }

    package static let name = "sleep-controller"

    /// The annotation of a node's Lease that lists the Services in use there. `*` stands for any that are awake.
    private static let reportAnnotation = "martlet.io/services-in-use"
    private static let leaseNamespace = "kube-node-lease"
    private static let leasesByService = ObjectIndex("services-in-use") { SleepController.report(in: $0).sorted() }
    /// The interval at which a workload in use is looked at, because the end of a report of `*` queues nothing.
    private static let resyncInterval = Duration.seconds(30)

    /// The rules of the controller's role, which is none of Kubernetes' own.
    package static var rules: [RBACV1.PolicyRule] {
        [
            ("apps", ["deployments", "statefulsets"], ["patch"]), ("", ["services"], ["patch"]),
            ("", ["events"], ["create", "patch", "update"]),
        ].map { group, resources, verbs in
            RBACV1.PolicyRule {
                $0.apiGroups = [group]
                $0.resources = resources
                $0.verbs = verbs
            }
        }
    }

    private let idle = Mutex<[Key: (since: Instant, revision: String)]>([:])

    /// Makes the controller.
    package init() {}

    /// Lists the workloads that have been put to sleep, as `NAMESPACE/KIND/NAME`.
    package static func sleepingWorkloads(_ client: KubernetesClient) async throws -> [String] {
        var names: [String] = []
        for (kind, resource) in [
            ("deployment", AppsV1.Deployment.resource), ("statefulset", AppsV1.StatefulSet.resource),
        ] {
            var request = APIRequest(.list, resource)
            request.accept = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
            for metadata in try await client.json(request)["items"]?.array?.compactMap({ $0["metadata"] }) ?? []
            where metadata["annotations"]?[SleepyWorkload.replicasAnnotation]?.string != nil {
                names.append("\(metadata["namespace"]?.string ?? "")/\(kind)/\(metadata["name"]?.string ?? "")")
            }
        }
        return names.sorted()
    }

    package var watches: [Watch<Key>] {
        let workloads = [AppsV1.Deployment.resource, AppsV1.StatefulSet.resource].map { resource in
            Watch<Key>(resource, indexes: [SleepyWorkload.index]) { change, world in
                [change.old, change.new].compactMap { $0.flatMap(SleepyWorkload.init) }.flatMap { workload in
                    workload.services(world).map { Key.service(ObjectKey($0.metadata)) } + [workload.key]
                }
            }
        }
        let services = Watch<Key>(CoreV1.Service.resource, indexes: [LabelIndex.services]) { change, world in
            let versions = [change.old, change.new].compactMap { $0.map(CoreV1.Service.init(underlying:)) }
            let keys = versions.flatMap { SleepyWorkload.all(behind: $0, world).map(\.key) }
            guard !keys.isEmpty || versions.last?.wakesOnRequest == true else { return [] }
            return [.service(ObjectKey(change.metadata))] + keys
        }
        let leases = Watch<Key>(CoordinationV1.Lease.resource, indexes: [Self.leasesByService]) { change, world in
            Self.keys(behind: Self.report(in: change.old).symmetricDifference(Self.report(in: change.new)), world)
        }
        let nodes = Watch<Key>(CoreV1.Node.resource) { change, world in
            let lease = ObjectKey(namespace: Self.leaseNamespace, name: change.metadata.name)
            return Self.keys(behind: Self.report(in: world[CoordinationV1.Lease.resource][lease]), world)
        }
        return workloads + [services, leases, nodes]
    }

    package func reconcile(_ key: Key, _ world: borrowing World, now: Instant) -> Reconciliation {
        if case .service(let key) = key { return Self.mark(key, world) }
        // The entry is put back only if the workload is still idle.
        let idle = self.idle.withLock { $0.removeValue(forKey: key) }
        guard let workload = world[key.object.resource][key.object.key].flatMap(SleepyWorkload.init) else {
            return Reconciliation()
        }
        if workload.replicas > 0, workload.formerReplicas != nil {
            return Reconciliation([workload.scaling(to: workload.replicas)])
        }
        let services = workload.services(world)
        let blocker = workload.blocker(with: services)
        guard blocker == nil, let idleTime = workload.idleTime else {
            var result = workload.formerReplicas == nil ? .init() : Self.wake(workload, "as it may no longer sleep")
            result.events = blocker.map { [workload.event(.warning, reason: "CannotSleep", $0)] } ?? []
            return result
        }
        let used = services.first { Self.isReported("\(ObjectKey($0.metadata))", world) }
        guard workload.replicas > 0 else {
            return used.map { Self.wake(workload, "for a connection to the Service \($0.metadata.name)") } ?? .init()
        }
        var result = Reconciliation()
        guard used == nil, !Self.isReported("*", world),
            services.allSatisfy(\.wakesOnRequest)
        else {
            result.requeue(at: now + Self.resyncInterval)
            return result
        }
        let revision = "\(workload.metadata.uid)/\(workload.metadata.generation)"
        var since = idle.flatMap { $0.revision == revision ? min($0.since, now) : nil } ?? now
        if since + idleTime <= now, let node = Self.silentNode(world) {
            let message = "the node \(node) does not report connections: upgrade it, or read the log of its proxy"
            result.events = [workload.event(.warning, reason: "CannotSleep", message)]
            since = now
        }
        self.idle.withLock { $0[key] = (since, revision) }
        guard since + idleTime <= now else {
            result.requeue(at: since + idleTime)
            return result
        }
        let message = "Scaled to 0 after \(DurationText.rounded(idleTime)) without connections"
        return Reconciliation([workload.scaling(to: 0, event: workload.event(.normal, reason: "Sleeping", message))])
    }

    private static func wake(_ workload: SleepyWorkload, _ cause: String) -> Reconciliation {
        let replicas = workload.formerReplicas ?? 1
        let event = workload.event(.normal, reason: "Waking", "Scaled to \(replicas) \(cause)")
        return Reconciliation([workload.scaling(to: replicas, event: event)])
    }

    private static func mark(_ key: ObjectKey, _ world: borrowing World) -> Reconciliation {
        guard let service = world.get(CoreV1.Service.self, key) else { return Reconciliation() }
        let mark = SleepyWorkload.all(behind: service, world).compactMap(\.idleTime).min().map(DurationText.rounded)
        guard mark != service.metadata.annotations[CoreV1.Service.wakeAnnotation] else { return Reconciliation() }
        var annotations = JSONObject()
        annotations[CoreV1.Service.wakeAnnotation] = mark.map(JSONValue.string) ?? JSONValue.null
        return Reconciliation([
            .patchMetadata(service.metadata, in: CoreV1.Service.resource, ["annotations": .object(annotations)])
        ])
    }

    // MARK: The nodes' reports

    /// Returns the names that a Lease reports. Tenants can write Leases too, but not in the nodes' namespace.
    private static func report(in lease: Message?) -> Set<String> {
        guard let metadata = lease.map({ CoordinationV1.Lease(underlying: $0).metadata }),
            metadata.namespace == Self.leaseNamespace, let text = metadata.annotations[Self.reportAnnotation]
        else { return [] }
        return Set(text.split(separator: ",").map { String($0) })
    }

    /// Returns the workloads behind the Services of a report.
    private static func keys(behind names: Set<String>, _ world: borrowing World) -> [Key] {
        names.sorted().flatMap { name -> [Key] in
            let parts = name.split(separator: "/").map { String($0) }
            let key = ObjectKey(namespace: parts.first ?? "", name: parts.last ?? "")
            return world.get(CoreV1.Service.self, key).map { SleepyWorkload.all(behind: $0, world).map(\.key) } ?? []
        }
    }

    /// True if a node reports the name. The last report of an unreachable node does not count.
    private static func isReported(_ name: String, _ world: borrowing World) -> Bool {
        world.list(CoordinationV1.Lease.self, by: Self.leasesByService, name).contains { lease in
            world.get(CoreV1.Node.self, ObjectKey(name: lease.metadata.name)).map(Self.readiness) ?? .unknown
                != .unknown
        }
    }

    /// Returns a ready node without a report, whose clients would neither be noticed nor be able to wake anything.
    private static func silentNode(_ world: borrowing World) -> String? {
        world.list(CoreV1.Node.self).filter { Self.readiness(of: $0) == .true }.map(\.metadata.name).first { name in
            let lease = world.get(CoordinationV1.Lease.self, ObjectKey(namespace: Self.leaseNamespace, name: name))
            return lease?.metadata.annotations[Self.reportAnnotation] == nil
        }
    }

    private static func readiness(of node: CoreV1.Node) -> MetaV1.ConditionStatus {
        node.status.conditions.first { $0.type == .ready }?.status ?? .unknown
    }
}
