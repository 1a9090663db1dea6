package import ControllerRuntime
package import Core
package import KubernetesAPI
package import KubernetesClient

/// Recalculates the usage of ResourceQuotas.
///
/// Admission charges for created objects. This controller recounts when a quota is created or changed, when an object
/// is deleted or ends, and periodically. A creation can only raise the usage, because the cache may lack other new
/// objects, whose charges would be lost.
package struct ResourceQuotaController: Controller {
    /// A quota, and the way in which its usage may change.
    package enum Key: Hashable, Comparable, Sendable, ResourceKey {
        case recount(ObjectKey)
        /// The last count may have missed an object that admission has not charged for, since caches lag.
        case raise(ObjectKey)

        package var subject: (resource: GroupVersionResource, key: ObjectKey)? {
            (CoreV1.ResourceQuota.resource, self.quota)
        }

        var quota: ObjectKey {
            switch self {
            case .recount(let key), .raise(let key): key
            }
        }
    }

    package static let name = "resourcequota-controller"
    static let resyncInterval = Duration.seconds(300)
    /// The time within which a new quota has normally been counted.
    private static let firstCountSeconds: Int64 = 10
    /// Retry interval while a quota's first count is due.
    private static let firstCountPeriod = Duration.milliseconds(100)

    private let builtIn: [CountedKind]
    private let clock: any WallClock

    /// Makes the controller.
    package init(resources: ResourceRegistry = .builtIn, clock: any WallClock) {
        self.builtIn = CountedKind.builtIn(resources)
        self.clock = clock
    }

    package var watches: [Watch<Key>] {
        [
            Watch(CoreV1.ResourceQuota.resource) { change, _ in
                guard let new = change.new.map({ CoreV1.ResourceQuota(underlying: $0) }) else { return [] }
                let old = change.old.map { CoreV1.ResourceQuota(underlying: $0) }
                let isCounted = old?.spec == new.spec && new.status.hard == new.spec.hard
                return isCounted ? [] : [.recount(ObjectKey(new.metadata))]
            },
            Watch(ResourceV1.DeviceClass.resource) { _, world in
                world.list(CoreV1.ResourceQuota.self).map { .recount(ObjectKey($0.metadata)) }
            },
            .custom { self.work(CountedKind(resource: $0), change: $1, in: $2) },
        ]
            + self.builtIn.map { kind in
                Watch(kind.resource) { self.work(kind, change: $0, in: $1) }.outlines().evenIfUnlisted()
            }
    }

    private func work(_ kind: CountedKind, change: ObjectChange, in world: borrowing World) -> [Key] {
        let quotas = world.list(CoreV1.ResourceQuota.self, namespace: change.metadata.namespace)
        guard let old = change.old else {
            // Admission has charged for the objects that are younger than a quota's first count.
            let created = change.metadata.creationTimestamp.seconds
            return quotas.filter { created <= $0.metadata.creationTimestamp.seconds &+ Self.firstCountSeconds }
                .map { .raise(ObjectKey($0.metadata)) }
        }
        guard !quotas.isEmpty, kind.matters(from: old, to: change.new, now: self.clock.now()) else { return [] }
        return quotas.map { .recount(ObjectKey($0.metadata)) }
    }

    package func reconcile(_ work: Key, _ world: borrowing World, now: Instant) -> Reconciliation {
        let key = work.quota
        guard let quota = world.get(CoreV1.ResourceQuota.self, key) else { return Reconciliation() }
        var used = quota.spec.hard.mapValues { _ in Quantity.zero }
        let kinds = self.builtIn + CountedKind.custom(world)
        for name in used.keys where quota.status.used[name] != nil {
            guard !kinds.contains(where: { QuotaUsage.concerns(name, $0.resource.groupResource) }) else { continue }
            // For a kind that is not watched here, admission's count is the best available.
            used[name] = quota.status.used[name]?.amount
        }
        for kind in kinds {
            let resource = kind.resource.groupResource
            guard used.keys.contains(where: { QuotaUsage.concerns($0, resource) }) else { continue }
            for object in kind.objects(world, namespace: key.namespace) where QuotaScope.covers(quota.spec, object) {
                for (name, amount) in QuotaUsage.of(object, resource, now: now) {
                    if let sum = used[name] { used[name] = sum + amount }
                }
            }
        }
        if QuotaScope.covers(quota.spec, ResourceV1.ResourceClaim().underlying) {
            Self.addExtendedUsage(in: key.namespace, world, now: now, to: &used)
        }
        // A kind that is not listed yet keeps its old count. Correcting a wrong one could lose admission's charges.
        let unlisted = world.unlisted.map(\.groupResource)
        let awaited = used.keys.filter { name in unlisted.contains { QuotaUsage.concerns(name, $0) } }
        for name in awaited { used[name] = quota.status.used[name]?.amount }
        let hasLimits = quota.status.hard.mapValues(\.amount) == quota.spec.hard.mapValues(\.amount)
        var result = Reconciliation()
        if case .raise = work {
            // If this were the first count, the recount that is still due could lose the charges made in between.
            guard hasLimits else {
                result.requeue(at: now + Self.firstCountPeriod)
                return result
            }
            used = used.filter { quota.status.used[$0.key] != nil }
            for (name, charged) in quota.status.used { used[name] = used[name].map { max($0, charged.amount) } }
        } else {
            result.requeue(at: now + (awaited.isEmpty ? Self.resyncInterval : world.listingPause))
        }
        let status = CoreV1.ResourceQuotaStatus {
            $0.hard = quota.spec.hard
            $0.used = used.mapValues { Resource.Quantity($0) }
        }
        let isSame = hasLimits && used == quota.status.used.mapValues(\.amount)
        guard !isSame else { return result }
        var counted = quota
        counted.status = status
        result.writes = [.updateStatus(counted).tolerating(.notFound)]
        return result
    }

    /// Adds the extended resources that a namespace's ResourceClaims use.
    private static func addExtendedUsage(
        in namespace: String,
        _ world: borrowing World,
        now: Instant,
        to used: inout [String: Quantity]
    ) {
        let claims = world.list(ResourceV1.ResourceClaim.self, namespace: namespace)
        let devices = DeviceQuota(classes: world.list(ResourceV1.DeviceClass.self), claims: claims)
        for claim in claims {
            let owner = ObjectKey(namespace: namespace, name: DeviceQuota.owner(of: claim)?.name ?? "")
            for (name, amount) in devices.usage(of: claim, pod: world.get(CoreV1.Pod.self, owner), now: now) {
                used[name]? += amount
            }
        }
    }
}

extension ResourceQuotaController {
    /// A kind whose objects quotas count.
    private struct CountedKind: Sendable {
        let resource: GroupVersionResource

        /// Returns all namespaced built-in kinds that can be watched, except events, which quotas do not limit.
        static func builtIn(_ served: ResourceRegistry) -> [CountedKind] {
            served.resources.filter { definition in
                definition.isNamespaced && definition.isPrimary && definition.kind != "Event"
                    && Set([.create, .delete, .list, .watch]).isSubset(of: definition.verbs)
            }.map { CountedKind(resource: $0.groupVersionResource) }
        }

        /// Returns the custom resources whose objects are watched.
        static func custom(_ world: borrowing World) -> [CountedKind] {
            let unlisted = world.unlisted
            let custom = world.customResources.filter { $0.isNamespaced && $0.isWatchable }
            return custom.filter { !unlisted.contains($0.resource) }.map { CountedKind(resource: $0.resource) }
        }

        func objects(_ world: borrowing World, namespace: String) -> [Message] {
            world[self.resource].objects(by: ObjectIndex.namespace.name, namespace)
        }

        /// True if a change releases or consumes quota that admission did not account for.
        func matters(from old: Message, to new: Message?, now: Instant) -> Bool {
            guard let new, !QuotaScope.changes(from: old, to: new) else { return true }
            return QuotaUsage.of(old, self.resource.groupResource, now: now)
                != QuotaUsage.of(new, self.resource.groupResource, now: now)
        }
    }
}
