internal import ControllerRuntime
internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Tells whether another load balancer controller, such as MetalLB or kube-vip, writes a Service's addresses.
///
/// A condition of the Service lists the addresses that Martlet wrote last, so any difference is somebody else's work.
/// The condition turns false, and stays so, when Martlet leaves the Service to that controller.
struct StatusOwnership {
    static let conditionType = "martlet.io/OwnAddresses"
    /// The reason after addresses that had been removed were written again.
    private static let restored = "Restored"
    /// Addresses vanish once when a Service's type is changed and changed back. Twice in this time, it is a controller.
    private static let contestTime = Duration.seconds(60)

    private let service: CoreV1.Service
    private let record: MetaV1.Condition?

    init(_ service: CoreV1.Service) {
        self.service = service
        self.record = service.status.conditions.first { $0.type == Self.conditionType }
    }

    /// True if the Service has one of the controller's conditions.
    var hasCondition: Bool { self.record != nil || BalancerAddressSource(of: self.service) != nil }

    /// True if the Service has been left to another controller.
    var isCeded: Bool { self.record?.status == .false }

    private var written: [String] { self.record?.message.split(separator: " ").map(String.init) ?? [] }
    private var present: [String] { self.service.status.loadBalancer.ingress.map { $0.ip.nonEmpty ?? $0.hostname } }
    private var hasLostAddresses: Bool { !Set(self.written).isSubset(of: self.present) }

    /// True if another controller has written the addresses.
    /// - Parameter couldAssign: true for an address that Martlet might have assigned. A Service that has only such
    ///   addresses, from the balancer of a former cluster for example, is taken over.
    func isContested(now: Instant, couldAssign: (IPAddress) -> Bool) -> Bool {
        guard let record = self.record else {
            return !self.hasCondition && !self.present.allSatisfy { IPAddress($0).map(couldAssign) ?? false }
        }
        guard Set(self.present).isSubset(of: self.written) else { return true }
        return self.hasLostAddresses && record.reason == Self.restored
            && record.lastTransitionTime.instant > now - Self.contestTime
    }

    /// Returns the condition that goes with a write of these addresses.
    func condition(for addresses: [IPAddress], now: Instant) -> MetaV1.Condition {
        var condition = self.record ?? Self.condition(.true, reason: "Assigned", now: now)
        if self.hasLostAddresses { condition = Self.condition(.true, reason: Self.restored, now: now) }
        condition.message = addresses.map(\.description).joined(separator: " ")
        return condition
    }

    /// Returns the write that withdraws Martlet's addresses and leaves the Service to the other controller.
    func cession(now: Instant) -> Write {
        var condition = Self.condition(.false, reason: "OtherController", now: now)
        condition.message =
            "Another controller writes status.loadBalancer, so Martlet leaves this Service to it; "
            + "--load-balancers false does that for all Services"
        var updated = self.withoutConditions
        let written = Set(self.written)
        updated.status.loadBalancer.ingress.removeAll { written.contains($0.ip) }
        updated.status.conditions.append(condition)
        var write = Write.updateStatus(updated).tolerating(.notFound)
        write.onSuccess = self.event("LeftToOtherController", condition.message)
        return write
    }

    /// Returns the write for a Service that is no longer a load balancer of Martlet's.
    func release() -> Write {
        var updated = self.withoutConditions
        guard !self.isCeded else { return Write.updateStatus(updated).tolerating(.notFound) }
        updated.status.loadBalancer.ingress = []
        var write = Write.updateStatus(updated).tolerating(.notFound)
        write.onSuccess = self.event("DeletedLoadBalancer", "Deleted load balancer")
        return write
    }

    /// The Service without the controller's conditions.
    var withoutConditions: CoreV1.Service {
        var service = self.service
        service.status.conditions.removeAll {
            [Self.conditionType, AddressRequest.conditionType, CoreV1.Service.ownPortsCondition].contains($0.type)
                || BalancerAddressSource(rawValue: $0.type) != nil
        }
        return service
    }

    private func event(_ reason: String, _ message: String) -> EventNote {
        EventNote(object: self.service, type: .normal, reason: reason, message: message)
    }

    private static func condition(_ status: MetaV1.ConditionStatus, reason: String, now: Instant) -> MetaV1.Condition {
        MetaV1.Condition {
            $0.type = Self.conditionType
            $0.status = status
            $0.reason = reason
            $0.lastTransitionTime = MetaV1.Time(now)
        }
    }
}
