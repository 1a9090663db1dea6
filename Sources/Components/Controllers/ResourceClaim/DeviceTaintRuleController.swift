package import ControllerRuntime
package import Core
internal import Documents
internal import KubernetesAPI
package import KubernetesClient

/// Keeps the `EvictionInProgress` condition of DeviceTaintRules. With the effect `None`, it previews `NoExecute`.
package struct DeviceTaintRuleController: Controller {
    package static let name = "device-taint-rule-controller"

    private static let conditionType = "EvictionInProgress"

    /// Makes the controller.
    package init() {}

    package var watches: [Watch<ObjectKey>] {
        // A pod that has ended leaves its claims, so these report the progress.
        let claims = Watch<ObjectKey>(ResourceV1.ResourceClaim.resource) { _, world in
            world.list(ResourceV1.DeviceTaintRule.self).map { ObjectKey($0.metadata) }
        }
        return [
            .objects(ResourceV1.DeviceTaintRule.self), claims, .reading(ResourceV1.ResourceSlice.self),
            .reading(CoreV1.Pod.self),
        ]
    }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let rule = world.get(ResourceV1.DeviceTaintRule.self, key) else { return Reconciliation() }
        let generation = rule.metadata.generation
        let old = rule.status.conditions.first { $0.type == Self.conditionType && $0.observedGeneration == generation }
        var new = MetaV1.Condition {
            $0.type = Self.conditionType
            $0.status = .false
            $0.observedGeneration = generation
        }
        switch rule.spec.taint.effect {
        case .noExecute:
            let pods = Self.reach(of: rule, world).pods
            new.reason = old == nil || old?.reason == "NotStarted" ? "NotStarted" : "Completed"
            guard !pods.isEmpty else { break }
            new.status = .true
            new.reason = "PodsPendingEviction"
            new.message =
                "\(Self.count(pods.count, "pod needs", or: "pods need")) to be evicted in \(Self.places(pods))."
        case .noneValue:
            guard old == nil else { return Reconciliation() }
            new.reason = "NoEffect"
            new.message = Self.preview(of: rule, world)
        default:
            new.reason = "OtherEffect"
            new.message = "Eviction only happens for the NoExecute effect."
        }
        guard new.reason != old?.reason || new.message != old?.message else { return Reconciliation() }
        new.lastTransitionTime = MetaV1.Time(now)
        let status: JSONValue = ["conditions": .array([new.underlying.jsonValue])]
        let manager = DeviceTaintEvictionController.name
        return Reconciliation([.apply(["status": status], to: rule, subresource: "status", manager: manager)])
    }

    /// The number of allocated devices that a rule selects, and the pods that it evicts with the effect `NoExecute`.
    private static func reach(of rule: ResourceV1.DeviceTaintRule, _ world: borrowing World) -> (
        devices: Int, pods: Set<ObjectKey>
    ) {
        var devices = 0
        var pods = Set<ObjectKey>()
        var taint = rule.spec.taint
        taint.effect = .noExecute
        for claim in world.list(ResourceV1.ResourceClaim.self) {
            let selected = claim.allocatedDevices.filter {
                rule.taint(driver: $0.driver, pool: $0.pool, device: $0.device) != nil
            }
            devices += selected.count
            guard selected.contains(where: { $0.evictionTime(by: taint) != nil }) else { continue }
            pods.formUnion(claim.runningPods(in: world).map { ObjectKey($0.metadata) })
        }
        return (devices, pods)
    }

    private static func preview(of rule: ResourceV1.DeviceTaintRule, _ world: borrowing World) -> String {
        let (allocated, pods) = Self.reach(of: rule, world)
        var published = 0
        for spec in ResourceV1.ResourceSlice.current(world.list()).map(\.spec) {
            published += spec.devices.count {
                rule.taint(driver: spec.driver, pool: spec.pool.name, device: $0.name) != nil
            }
        }
        return """
            \(Self.count(published, "published device", or: "published devices")) selected. \
            \(Self.count(allocated, "allocated device", or: "allocated devices")) selected. \
            \(Self.count(pods.count, "pod", or: "pods")) would be evicted in \(Self.places(pods)) if the effect was \
            NoExecute. This information will not be updated again. Recreate the DeviceTaintRule to trigger an update.
            """
    }

    private static func places(_ pods: Set<ObjectKey>) -> String {
        Self.count(Set(pods.map(\.namespace)).count, "namespace", or: "different namespaces")
    }

    private static func count(_ count: Int, _ one: String, or many: String) -> String {
        "\(count) \(count == 1 ? one : many)"
    }
}
