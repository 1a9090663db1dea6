package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Marks ServiceCIDRs ready, and keeps a deleted one while a Service has an address that no other offers (KEP-1880).
package struct ServiceCIDRController: Controller {
    private typealias ServiceCIDR = NetworkingV1.ServiceCIDR

    package static let name = "service-cidr-controller"
    private static let finalizer = "networking.k8s.io/service-cidr-finalizer"
    /// The time after a deletion in which an API server may still allocate from the range.
    private static let grace = Duration.seconds(10)

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        [
            Watch(ServiceCIDR.resource) { change, world in [ObjectKey(change.metadata)] + Self.deleted(in: world) },
            Watch(NetworkingV1.IPAddress.resource) { _, world in Self.deleted(in: world) },
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let present = world.get(ServiceCIDR.self, key) else { return Reconciliation() }
        var wanted = present
        if let deletion = present.metadata.deletionTimestamp?.instant {
            guard Self.isNeeded(present, in: world) else {
                if now >= deletion + Self.grace { return .protecting(present, by: Self.finalizer) { false } }
                var waiting = Reconciliation()
                waiting.requeue(at: deletion + Self.grace)
                return waiting
            }
            let message =
                "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new "
                + "ServiceCIDR"
            wanted.setReady(false, message: message, now: now)
        } else {
            let protection = Reconciliation.protecting(present, by: Self.finalizer) { true }
            guard protection.writes.isEmpty else { return protection }
            wanted.setReady(true, message: "Kubernetes Service CIDR is ready", now: now)
        }
        return Reconciliation(wanted == present ? [] : [.updateStatus(wanted).tolerating(.notFound)])
    }

    private static func deleted(in world: borrowing World) -> [ObjectKey] {
        world.list(ServiceCIDR.self).filter(\.metadata.isDeleting).map { ObjectKey($0.metadata) }
    }

    /// Other deleted ServiceCIDRs do not count, or two of them could each leave an address to the other.
    private static func isNeeded(_ deleted: ServiceCIDR, in world: borrowing World) -> Bool {
        let own = deleted.ranges
        let others = world.list(ServiceCIDR.self).filter { !$0.metadata.isDeleting }.flatMap(\.ranges)
        return world.list(NetworkingV1.IPAddress.self).contains { record in
            guard record.isClusterIP, let address = IPAddress(record.metadata.name) else { return false }
            return own.contains { $0.offers(clusterIP: address) } && !others.contains { $0.offers(clusterIP: address) }
        }
    }
}
