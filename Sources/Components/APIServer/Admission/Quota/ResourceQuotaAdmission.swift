internal import Core
internal import KubernetesAPI

/// The ResourceQuota admission plugin: charges writes to the namespace's quotas, and rejects those that exceed them.
///
/// A charge is one compare-and-swap of the quota's status, so that two writes cannot both take the remaining quota. The
/// quota controller accounts for usage that is freed.
struct ResourceQuotaAdmission: AdmissionStep {
    let stored: StoredObjects
    let clock: any WallClock

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard Self.isCounted(attributes) else { return }
        let namespace = attributes.object.objectMeta.namespace
        let quotas = try await self.stored.list(CoreV1.ResourceQuota.self, namespace: namespace)
            .filter { Self.concerns($0, attributes) }
        guard !quotas.isEmpty else { return }
        for quota in quotas { try Self.checkCompleteness(quota, attributes) }
        let extended = try await self.extendedUsage(attributes)
        let deltas = quotas.map { quota in
            (quota, self.delta(attributes, for: quota).merging(extended) { $1 }.filter { !$0.value.isZero })
        }
        // All quotas are checked before any is charged.
        for (quota, delta) in deltas { _ = try Self.charged(quota, delta: delta, attributes: attributes) }
        guard !attributes.isDryRun else { return }
        for (quota, delta) in deltas where !delta.isEmpty {
            try await self.charge(quota, delta: delta, attributes: &attributes)
        }
    }

    func undo(_ attributes: AdmissionAttributes) async {
        for charge in attributes.quotaCharges { await self.giveBack(charge) }
    }

    /// True if the write can raise usage: a creation, an update of a Service or PVC, the resize of a pod, or its
    /// move to another scope.
    private static func isCounted(_ attributes: AdmissionAttributes) -> Bool {
        if attributes.isResize { return true }
        guard attributes.subresource.isEmpty, attributes.definition.isNamespaced else { return false }
        switch attributes.operation {
        case .create: return true
        case .update:
            if let old = attributes.old, QuotaScope.changes(from: old, to: attributes.object) { return true }
            return attributes.isOn(CoreV1.Service.self) || attributes.isOn(CoreV1.PersistentVolumeClaim.self)
        case .delete, .connect: return false
        }
    }

    private static func limited(_ quota: CoreV1.ResourceQuota, _ attributes: AdmissionAttributes) -> [String] {
        quota.status.hard.keys.filter { QuotaUsage.concerns($0, attributes.definition.groupResource) }.sorted()
    }

    private static func concerns(_ quota: CoreV1.ResourceQuota, _ attributes: AdmissionAttributes) -> Bool {
        !Self.limited(quota, attributes).isEmpty && QuotaScope.covers(quota.spec, attributes.object)
    }

    private static func checkCompleteness(_ quota: CoreV1.ResourceQuota, _ attributes: AdmissionAttributes) throws {
        let limited = Self.limited(quota, attributes)
        if let pod = attributes.object(as: CoreV1.Pod.self),
            let violation = QuotaConstraint.violation(of: pod.spec, limited: limited)
        {
            throw attributes.forbidden("failed quota: \(quota.metadata.name): \(violation)")
        }
        guard limited.allSatisfy({ quota.status.used[$0] != nil }) else {
            throw attributes.forbidden(
                "status unknown for quota: \(quota.metadata.name), resources: \(limited.joined(separator: ","))"
            )
        }
    }

    /// The increase in a quota's usage caused by the write. An object that enters the quota's scope counts in full.
    private func delta(_ attributes: AdmissionAttributes, for quota: CoreV1.ResourceQuota) -> [String: Quantity] {
        let resource = attributes.definition.groupResource
        let now = self.clock.now()
        var usage = QuotaUsage.of(attributes.object, resource, now: now)
        guard let old = attributes.old, QuotaScope.covers(quota.spec, old) else { return usage }
        for (name, amount) in QuotaUsage.of(old, resource, now: now) {
            usage[name] = usage[name].map { max(.zero, $0 - amount) }
        }
        return usage
    }

    /// The extended resources that a new ResourceClaim uses; none for other kinds.
    private func extendedUsage(_ attributes: AdmissionAttributes) async throws -> [String: Quantity] {
        guard let claim = attributes.object(as: ResourceV1.ResourceClaim.self) else { return [:] }
        var pod = CoreV1.Pod?.none
        var claims = [ResourceV1.ResourceClaim]()
        if let owner = DeviceQuota.owner(of: claim) {
            pod = try await self.stored.find(CoreV1.Pod.self, namespace: attributes.namespace, name: owner.name)
            claims = try await self.stored.list(ResourceV1.ResourceClaim.self, namespace: attributes.namespace)
        }
        let classes = try await self.stored.list(ResourceV1.DeviceClass.self)
        return DeviceQuota(classes: classes, claims: claims).usage(of: claim, pod: pod, now: self.clock.now())
    }

    /// Returns the quota with the charge added; nil if the quota limits none of the charged resources.
    private static func charged(
        _ quota: CoreV1.ResourceQuota,
        delta: [String: Quantity],
        attributes: AdmissionAttributes
    ) throws -> (quota: CoreV1.ResourceQuota, amounts: [String: Quantity])? {
        let amounts = delta.filter { quota.status.hard[$0.key] != nil }
        guard !amounts.isEmpty else { return nil }
        var charged = quota
        for (name, amount) in amounts {
            charged.status.used[name] = Resource.Quantity((quota.status.used[name]?.amount ?? .zero) + amount)
        }
        let exceeded = amounts.keys.filter { name in
            guard let hard = quota.status.hard[name]?.amount, let used = charged.status.used[name]?.amount else {
                return false
            }
            return used > hard
        }.sorted()
        guard exceeded.isEmpty else {
            func list(_ values: [String: Quantity]) -> String {
                exceeded.map { "\($0)=\(values[$0] ?? .zero)" }.joined(separator: ",")
            }
            throw attributes.forbidden(
                "exceeded quota: \(quota.metadata.name), requested: \(list(amounts)), "
                    + "used: \(list(quota.status.used.mapValues(\.amount))), "
                    + "limited: \(list(quota.status.hard.mapValues(\.amount)))"
            )
        }
        return (charged, amounts)
    }

    private func charge(
        _ quota: CoreV1.ResourceQuota,
        delta: [String: Quantity],
        attributes: inout AdmissionAttributes
    ) async throws {
        let meta = quota.metadata
        var charge: QuotaCharge?
        let seen = attributes
        do {
            _ = try await self.stored.of(CoreV1.ResourceQuota.self)?
                .update(namespace: meta.namespace, name: meta.name) { current in
                    charge = nil
                    let quota = CoreV1.ResourceQuota(underlying: current)
                    guard let charged = try Self.charged(quota, delta: delta, attributes: seen) else { return .none }
                    charge = QuotaCharge(namespace: meta.namespace, quota: meta.name, amounts: charged.amounts)
                    return .write(charged.quota.underlying)
                }
        } catch let error as StatusError where error.reason == .notFound {
            // The quota has been deleted meanwhile: it limits nothing any more.
            return
        }
        if let charge { attributes.quotaCharges.append(charge) }
    }

    private func giveBack(_ charge: QuotaCharge) async {
        _ = try? await self.stored.of(CoreV1.ResourceQuota.self)?
            .update(namespace: charge.namespace, name: charge.quota) { current in
                var quota = CoreV1.ResourceQuota(underlying: current)
                for (name, amount) in charge.amounts {
                    guard let used = quota.status.used[name]?.amount else { continue }
                    quota.status.used[name] = Resource.Quantity(max(.zero, used - amount))
                }
                return .write(quota.underlying)
            }
    }
}
