package import ControllerRuntime
package import Core
internal import KubernetesAPI
package import KubernetesClient

/// Deletes the pods of a ResourceClaim when a device has a `NoExecute` taint that the claim does not tolerate,
/// or not for longer (KEP-5055).
package struct DeviceTaintEvictionController: Controller {
    package static let name = "device-taint-eviction-controller"

    /// Slices by `driver/pool`.
    private static let slicesByPool = ObjectIndex("pool") { [ResourceV1.ResourceSlice(underlying: $0).poolKey] }
    /// Claims by the `driver/pool` of their devices.
    private static let claimsByPool = ObjectIndex("allocatedPool") { message in
        Set(ResourceV1.ResourceClaim(underlying: message).allocatedDevices.map { "\($0.driver)/\($0.pool)" }).sorted()
    }

    private let hasRules: Bool

    /// - Parameter hasRules: true if DeviceTaintRules are served.
    package init(hasRules: Bool) {
        self.hasRules = hasRules
    }

    package var watches: [Watch<ObjectKey>] {
        let slices = Watch<ObjectKey>(ResourceV1.ResourceSlice.resource, indexes: [Self.slicesByPool]) {
            change,
            world in
            guard let slice = (change.new ?? change.old).map(ResourceV1.ResourceSlice.init) else { return [] }
            let claims = world.list(ResourceV1.ResourceClaim.self, by: Self.claimsByPool, slice.poolKey)
            return claims.map { ObjectKey($0.metadata) }
        }
        let pods = Watch<ObjectKey>(CoreV1.Pod.resource) { change, _ in
            guard let pod = change.new.map(CoreV1.Pod.init) else { return [] }
            return ResourceClaims.names(of: pod).map { ObjectKey(namespace: pod.metadata.namespace, name: $0) }
        }
        let watches = [.objects(ResourceV1.ResourceClaim.self, indexes: [Self.claimsByPool]), slices, pods]
        guard self.hasRules else { return watches }
        let rules = Watch<ObjectKey>(ResourceV1.DeviceTaintRule.resource) { change, world in
            let old = change.old.map(ResourceV1.DeviceTaintRule.init)
            let new = change.new.map(ResourceV1.DeviceTaintRule.init)
            guard old?.spec != new?.spec else { return [] }
            return world.list(ResourceV1.ResourceClaim.self).map { ObjectKey($0.metadata) }
        }
        return watches + [rules]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        var result = Reconciliation()
        guard let claim = world.get(ResourceV1.ResourceClaim.self, key),
            let moment = self.evictionTime(of: claim, world)
        else { return result }
        guard now >= moment else {
            result.requeue(at: moment)
            return result
        }
        let text = "Device Taint manager: deleting due to NoExecute taint"
        let condition = CoreV1.PodCondition(disruption: "DeletionByDeviceTaintManager", text, at: now)
        for pod in claim.runningPods(in: world) where pod.isActive {
            let reason = "DeviceTaintManagerEviction"
            let event = EventNote(object: pod, type: .normal, reason: reason, message: "Marking for deletion")
            result.writes += [.mark(pod, isFailed: false, condition), .delete(pod, onSuccess: event)]
        }
        return result
    }

    private func evictionTime(of claim: ResourceV1.ResourceClaim, _ world: borrowing World) -> Instant? {
        var rules: [ResourceV1.DeviceTaintRule] = []
        if self.hasRules { rules = world.list() }
        var moments: [Instant] = []
        for used in claim.allocatedDevices {
            let slices = world.list(ResourceV1.ResourceSlice.self, by: Self.slicesByPool, "\(used.driver)/\(used.pool)")
            let device = ResourceV1.ResourceSlice.current(slices).flatMap(\.spec.devices).first {
                $0.name == used.device
            }
            let ruled = rules.compactMap { $0.taint(driver: used.driver, pool: used.pool, device: used.device) }
            moments += (ruled + (device?.taints ?? [])).compactMap(used.evictionTime)
        }
        return moments.min()
    }
}

extension ResourceV1.ResourceSlice {
    fileprivate var poolKey: String { "\(self.spec.driver)/\(self.spec.pool.name)" }

    /// The slices that are of the newest generation of their pools.
    static func current(_ slices: [Self]) -> [Self] {
        let newest = Dictionary(slices.map { ($0.poolKey, $0.spec.pool.generation) }, uniquingKeysWith: max)
        return slices.filter { $0.spec.pool.generation == newest[$0.poolKey] }
    }
}

extension ResourceV1.ResourceClaim {
    var allocatedDevices: [ResourceV1.DeviceRequestAllocationResult] { self.status.allocation?.devices.results ?? [] }

    /// The pods that use the claim on a node, and have not ended.
    func runningPods(in world: borrowing World) -> [CoreV1.Pod] {
        var pods: [CoreV1.Pod] = []
        for consumer in self.status.reservedFor {
            guard
                let pod = world.get(
                    CoreV1.Pod.self,
                    ObjectKey(namespace: self.metadata.namespace, name: consumer.name)
                ),
                pod.metadata.uid == consumer.uid, !pod.spec.nodeName.isEmpty, !pod.status.hasTerminalPhase,
                ResourceClaims.names(of: pod).contains(self.metadata.name)
            else { continue }
            pods.append(pod)
        }
        return pods
    }
}

extension ResourceV1.DeviceRequestAllocationResult {
    /// The time at which a taint on this device ends the use of it; nil if it never does.
    func evictionTime(by taint: ResourceV1.DeviceTaint) -> Instant? {
        guard taint.effect == .noExecute else { return nil }
        // As in Kubernetes, a toleration without an effect lets a pod be scheduled, but does not let it stay.
        let periods = self.tolerations.filter { $0.effect == .noExecute && $0.tolerates(taint) }.map(
            \.tolerationSeconds
        )
        guard !periods.contains(nil) else { return nil }
        return (taint.timeAdded ?? MetaV1.Time()).instant + .wished(seconds: periods.compactMap(\.self).min() ?? 0)
    }
}
