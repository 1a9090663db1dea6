/// Counts the devices of ResourceClaims against quotas on extended resources, so that a claim is no way around them.
package struct DeviceQuota: Sendable {
    private let classes: [ResourceV1.DeviceClass]
    /// The claims for pods' extended resources, by the UIDs of their pods.
    private let extended: [String?: [ResourceV1.ResourceClaim]]

    /// - Parameter claims: those of the namespace.
    package init(classes: [ResourceV1.DeviceClass], claims: [ResourceV1.ResourceClaim]) {
        self.classes = classes
        self.extended = Dictionary(grouping: claims) { Self.owner(of: $0)?.uid }
    }

    /// The pod for whose extended resources the claim says that it was made.
    package static func owner(of claim: ResourceV1.ResourceClaim) -> MetaV1.OwnerReference? {
        guard claim.metadata.annotations[ResourceClaims.extendedAnnotation] == "true" else { return nil }
        return claim.metadata.ownerReferences.first { $0.controller == true && $0.kind == "Pod" }
    }

    /// The most devices that a claim can get, by DeviceClass.
    static func counts(of claim: ResourceV1.ResourceClaim) -> [String: Quantity] {
        var counts: [String: Quantity] = [:]
        for request in claim.spec.devices.requests {
            var choices = request.firstAvailable.map { ($0.deviceClassName, $0.allocationMode, $0.count) }
            if let exact = request.exactly { choices = [(exact.deviceClassName, exact.allocationMode, exact.count)] }
            let amounts = choices.map { name, mode, count in
                (name, Quantity(mode == .all ? Int64(ResourceClaims.devicesMax) : count))
            }
            counts.merge(Dictionary(amounts, uniquingKeysWith: max), uniquingKeysWith: +)
        }
        return counts
    }

    /// A claim's usage of extended resources, by quota resource name, less what its pod is already charged for.
    /// - Parameter pod: the pod of the name that `owner(of:)` gives.
    package func usage(of claim: ResourceV1.ResourceClaim, pod: CoreV1.Pod?, now: Instant) -> [String: Quantity] {
        var usage: [String: Quantity] = [:]
        for (name, count) in Self.counts(of: claim) {
            usage["requests.\(ResourceClaims.classResourcePrefix)\(name)"] = count
            if let resource = self.classes.first(where: { $0.metadata.name == name })?.spec.extendedResourceName {
                usage["requests.\(resource)", default: .zero] += count
            }
        }
        guard let pod, self.isPaid(claim, by: pod) else { return usage }
        for (name, amount) in QuotaUsage.of(pod.underlying, GroupResource(group: "", resource: "pods"), now: now) {
            usage[name] = usage[name].map { max(.zero, $0 - amount) }
        }
        return usage
    }

    /// Anybody can annotate a claim, so a pod pays for only one: that which its status names, or else its oldest.
    private func isPaid(_ claim: ResourceV1.ResourceClaim, by pod: CoreV1.Pod) -> Bool {
        guard Self.owner(of: claim)?.uid == pod.metadata.uid else { return false }
        if let status = pod.status.extendedResourceClaimStatus {
            return status.resourceClaimName == claim.metadata.name
        }
        let rank = (claim.metadata.creationTimestamp.instant, claim.metadata.name)
        return self.extended[pod.metadata.uid, default: []].allSatisfy { other in
            rank <= (other.metadata.creationTimestamp.instant, other.metadata.name)
        }
    }
}
