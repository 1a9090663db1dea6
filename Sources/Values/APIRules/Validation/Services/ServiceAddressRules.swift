internal import Core
package import KubernetesAPI
internal import Wire

/// Validation of a Service's cluster IPs, at most one per IP family.
enum ServiceAddressRules {
    private static let families: [CoreV1.IPFamily] = [.ipv4, .ipv6]
    private static let policies: [CoreV1.IPFamilyPolicy] = [.preferDualStack, .requireDualStack, .singleStack]

    static func errors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        // An ExternalName Service may not set these fields at all, which is checked separately.
        guard spec.type != .externalName else { return [] }
        let place = path.child("clusterIPs")
        let addresses = spec.statedClusterIPs
        let shown = BadValue.list(spec.clusterIPs)
        var errors: [FieldError] = []
        if spec.clusterIP.isEmpty, !spec.clusterIPs.isEmpty {
            errors.append(.invalid(place, shown, "must be empty when `clusterIP` is not specified"))
        } else if let first = addresses.first, first != spec.clusterIP {
            errors.append(.invalid(place, shown, "first value must match `clusterIP`"))
        }
        errors += Self.familyErrors(spec, path)
        var invalid: [FieldError] = []
        for (index, address) in addresses.enumerated() {
            if index > 0 || address != "None" {
                invalid += Check.ipAddress(address, place.index(index))
            } else if addresses.count > 1 {
                invalid.append(.invalid(place, shown, "'None' must be the first and only value"))
            }
        }
        errors += invalid
        if addresses.count > 2 { errors.append(.invalid(place, shown, "may only hold up to 2 values")) }
        guard invalid.isEmpty, !spec.isHeadless else { return errors }
        if addresses.count > 1, !addresses.contains(where: Self.isIPv6) || addresses.allSatisfy(Self.isIPv6) {
            errors.append(.invalid(place, shown, "may specify no more than one IP for each IP family"))
        }
        for (index, (address, family)) in zip(addresses, spec.ipFamilies).enumerated()
        where Self.families.contains(family) && Self.isIPv6(address) != (family == .ipv6) {
            let detail = "expected an \(family) value as indicated by `ipFamilies[\(index)]`"
            errors.append(.invalid(place.index(index), address, detail))
        }
        return errors
    }

    /// Returns true for an IPv6 address. An IPv4-mapped one (`::ffff:10.96.0.10`) counts as IPv4, so it cannot be the
    /// second address of an IPv4 Service.
    private static func isIPv6(_ address: String) -> Bool { IPAddress(address)?.isIPv4 == false }

    private static func familyErrors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        var seen: Set<CoreV1.IPFamily> = []
        for (index, family) in spec.ipFamilies.enumerated() {
            let place = path.child("ipFamilies").index(index)
            if !Self.families.contains(family) { errors.append(.notSupported(place, family, Self.families)) }
            if !seen.insert(family).inserted { errors.append(.duplicate(place, .string(family.rawValue))) }
        }
        if let policy = spec.ipFamilyPolicy, !Self.policies.contains(policy) {
            errors.append(.notSupported(path.child("ipFamilyPolicy"), policy, Self.policies))
        }
        return errors
    }

    /// Validates an update: a second cluster IP may be added or removed, but the first is immutable, unless the Service
    /// is or was of type ExternalName.
    static func updateErrors(_ spec: CoreV1.ServiceSpec, from old: CoreV1.ServiceSpec) -> [FieldError] {
        guard spec.type != .externalName, old.type != .externalName, !(spec.isHeadless && old.isHeadless) else {
            return []
        }
        let errors = Self.changeErrors(
            in: spec.statedClusterIPs,
            from: old.statedClusterIPs,
            spec: spec,
            field: (path: "spec.clusterIPs", one: "clusterIP")
        )
        guard !spec.isHeadless, !old.isHeadless else { return errors }
        return errors
            + Self.changeErrors(
                in: spec.ipFamilies.map(\.rawValue),
                from: old.ipFamilies.map(\.rawValue),
                spec: spec,
                field: (path: "spec.ipFamilies", one: "ipFamily")
            )
    }

    private static func changeErrors(
        in new: [String],
        from old: [String],
        spec: CoreV1.ServiceSpec,
        field: (path: FieldPath, one: String)
    ) -> [FieldError] {
        let shown = BadValue.list(new)
        guard !new.isEmpty || old.isEmpty else {
            return [.invalid(field.path.index(0), shown, "primary \(field.one) can not be unset")]
        }
        var errors: [FieldError] = []
        // If the lists differ in length, only their first elements are compared.
        let count = new.count == old.count ? new.count : min(1, old.count)
        for index in 0..<count where new[index] != old[index] {
            errors.append(.invalid(field.path.index(index), shown, "may not change once set"))
        }
        if old.count > new.count, spec.ipFamilyPolicy != .singleStack {
            let detail = "must be set to 'SingleStack' when releasing the secondary \(field.one)"
            let policy = spec.ipFamilyPolicy.map { BadValue.string($0.rawValue) } ?? .null
            errors.append(.invalid("spec.ipFamilyPolicy", policy, detail))
        }
        return errors
    }
}

extension CoreV1.ServiceSpec {
    /// The errors in `clusterIPs`, `ipFamilies` and `ipFamilyPolicy`. No address is allocated if there are any.
    package var addressErrors: [FieldError] { ServiceAddressRules.errors(self, "spec") }
}
