internal import APIRules
internal import Core
internal import KubernetesAPI

extension ServiceAllocation {
    /// Sets `ipFamilyPolicy` and `ipFamilies` from the Service's spec and the cluster's IP families.
    func setFamilies(of service: inout CoreV1.Service, old: CoreV1.ServiceSpec?) throws {
        let name = service.metadata.name
        func check(_ errors: [FieldError]) throws {
            guard errors.isEmpty else { throw StatusError.invalid(GroupKind(group: "", kind: "Service"), name, errors) }
        }
        var spec = service.spec
        // A headless Service without a selector may be given endpoints of either family.
        let isUnbound = spec.clusterIP == Self.none && spec.selector.isEmpty
        spec.ipFamilyPolicy = spec.ipFamilyPolicy ?? (isUnbound ? .requireDualStack : .singleStack)
        try check(spec.addressErrors)
        let isSingle = spec.ipFamilyPolicy == .singleStack
        if isSingle, let old {
            // Changing only the policy to single-stack releases the second address.
            if spec.clusterIPs == old.clusterIPs { spec.clusterIPs = Array(spec.clusterIPs.prefix(1)) }
            if spec.ipFamilies == old.ipFamilies { spec.ipFamilies = Array(spec.ipFamilies.prefix(1)) }
        }
        try check(Self.policyErrors(spec, old: old) + self.inferFamilies(&spec))
        if !isUnbound { try check(self.clusterErrors(spec)) }
        if spec.ipFamilies.isEmpty { spec.ipFamilies = self.addresses.defaults.prefix(1).map(\.family.inService) }
        if !isSingle, isUnbound || self.addresses.defaults.count > 1, spec.ipFamilies.count == 1 {
            spec.ipFamilies += spec.ipFamilies.compactMap { IPFamily(rawValue: $0.rawValue)?.other.inService }
        }
        service.spec = spec
    }

    /// The errors of lists whose lengths contradict the policy.
    private static func policyErrors(_ spec: CoreV1.ServiceSpec, old: CoreV1.ServiceSpec?) -> [FieldError] {
        let lists = [
            (spec.clusterIPs, old?.clusterIPs, one: "cluster IP", two: "cluster IPs"),
            (spec.ipFamilies.map(\.rawValue), old?.ipFamilies.map(\.rawValue), one: "IP family", two: "IP families"),
        ]
        let policy = spec.ipFamilyPolicy ?? .unset
        return lists.compactMap { new, former, one, two in
            let detail: String
            if policy == .singleStack, new.count == 2 {
                detail = "must be 'RequireDualStack' or 'PreferDualStack' when multiple \(two) are specified"
            } else if policy != .singleStack, !new.isEmpty, new.count < former?.count ?? 0 {
                detail = "must be 'SingleStack' to release the secondary \(one)"
            } else {
                return nil
            }
            return .invalid("spec.ipFamilyPolicy", policy, detail)
        }
    }

    /// Fills in the IP family of each cluster IP that lacks one; returns errors for families that the cluster lacks.
    private func inferFamilies(_ spec: inout CoreV1.ServiceSpec) -> [FieldError] {
        var errors: [FieldError] = []
        for (index, address) in spec.clusterIPs.enumerated() where index >= spec.ipFamilies.count {
            guard let family = IPAddress(address)?.family.inService else { break }
            if self.defaultRange(of: family) != nil {
                spec.ipFamilies.append(family)
                continue
            }
            let place = FieldPath("spec.clusterIPs").index(index)
            let shown = BadValue.list(spec.clusterIPs)
            errors.append(.invalid(place, shown, "\(family) is not configured on this cluster"))
        }
        return errors
    }

    /// The errors of a service that asks for more than the cluster has.
    private func clusterErrors(_ spec: CoreV1.ServiceSpec) -> [FieldError] {
        var errors: [FieldError] = []
        if spec.ipFamilyPolicy == .requireDualStack, self.addresses.defaults.count < 2 {
            let detail = "this cluster is not configured for dual-stack services"
            errors.append(.invalid("spec.ipFamilyPolicy", "RequireDualStack", detail))
        }
        for (index, family) in spec.ipFamilies.enumerated() where self.defaultRange(of: family) == nil {
            errors.append(.invalid(FieldPath("spec.ipFamilies").index(index), family, "not configured on this cluster"))
        }
        return errors
    }
}
