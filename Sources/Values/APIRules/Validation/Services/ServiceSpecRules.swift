internal import KubernetesAPI
internal import Wire

/// Validation of Services. The server checks whether an IP or node port is free.
enum ServiceSpecRules {
    private static let types: [CoreV1.ServiceType] = [.clusterIP, .externalName, .loadBalancer, .nodePort]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CoreV1.Service.self) { service in Self.errors(service, "spec") }
        table.onStatus(CoreV1.Service.self) { service, _ in
            let points = service.status.loadBalancer.ingress
            guard service.spec.type == .loadBalancer || points.isEmpty else {
                let detail = "may only be used when `spec.type` is 'LoadBalancer'"
                return [.forbidden("status.loadBalancer.ingress", detail)]
            }
            return LoadBalancerRules.statusErrors(points.map { ($0.ip, $0.hostname) })
        }
        table.onUpdate(CoreV1.Service.self) { service, old in
            ServiceAddressRules.updateErrors(service.spec, from: old.spec)
                + LoadBalancerRules.updateErrors(service.spec, from: old.spec)
        }
    }

    private static func errors(_ service: CoreV1.Service, _ path: FieldPath) -> [FieldError] {
        let spec = service.spec
        var errors: [FieldError] = []
        if spec.ports.isEmpty, !spec.isHeadless, spec.type != .externalName {
            errors.append(.required(path.child("ports")))
        }
        switch spec.type {
        case .externalName: errors += Self.externalNameErrors(spec, path)
        case .loadBalancer, .nodePort:
            if spec.isHeadless {
                let detail = "may not be set to 'None' for \(spec.type) services"
                errors.append(.invalid(path.child("clusterIPs").index(0), "None", detail))
            }
        default: break
        }
        errors += ServicePortRules.errors(spec.ports, path.child("ports"))
        errors += Check.labels(spec.selector, path.child("selector"))
        errors += Self.affinityErrors(spec, path)
        errors += ServiceAddressRules.errors(spec, path)
        for (index, address) in spec.externalIPs.enumerated() {
            let place = path.child("externalIPs").index(index)
            errors += Check.ipAddress(address, place)
            if AddressText(address: address) != nil { errors += Check.nonSpecialAddress(address, place) }
        }
        errors += Check.oneOf(spec.type, supported: Self.types, at: path.child("type"))
        errors += ServicePortRules.nodePortErrors(spec, path.child("ports"))
        errors += LoadBalancerRules.errors(service, path)
        return errors + Self.trafficErrors(spec, path)
    }

    private static func externalNameErrors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        let forbidden = [
            ("clusterIPs", !spec.clusterIP.isEmpty || !spec.clusterIPs.isEmpty),
            ("ipFamilies", !spec.ipFamilies.isEmpty), ("ipFamilyPolicy", spec.ipFamilyPolicy != nil),
        ]
        let errors = forbidden.filter(\.1).map { name, _ in
            FieldError.forbidden(path.child(name), "may not be set for ExternalName services")
        }
        let place = path.child("externalName")
        // A trailing dot marks a fully qualified name.
        let name = spec.externalName.hasSuffix(".") ? String(spec.externalName.dropLast()) : spec.externalName
        return errors + (name.isEmpty ? [.required(place)] : Check.name(name, at: place, rule: NameRules.dnsSubdomain))
    }

    private static func affinityErrors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        let errors = Check.oneOf(
            spec.sessionAffinity,
            supported: [.clientIP, .noneValue],
            at: path.child("sessionAffinity")
        )
        let place = path.child("sessionAffinityConfig")
        guard spec.sessionAffinity == .clientIP else {
            guard spec.sessionAffinity == .noneValue, spec.sessionAffinityConfig != nil else { return errors }
            return errors + [.forbidden(place, "must not be set when session affinity is None")]
        }
        let missing = "when session affinity type is ClientIP"
        guard let config = spec.sessionAffinityConfig else { return errors + [.required(place, missing)] }
        guard let client = config.clientIP else { return errors + [.required(place.child("clientIP"), missing)] }
        let timeout = place.child("clientIP").child("timeoutSeconds")
        guard let seconds = client.timeoutSeconds else { return errors + [.required(timeout, missing)] }
        guard !(1...86400).contains(seconds) else { return errors }
        return errors + [.invalid(timeout, .integer(seconds), "must be greater than 0 and less than 86400")]
    }

    private static func trafficErrors(_ spec: CoreV1.ServiceSpec, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        let policies: [CoreV1.ServiceTrafficPolicy] = [.cluster, .local]
        let isExternal =
            spec.type == .nodePort || spec.type == .loadBalancer
            || (spec.type == .clusterIP && !spec.externalIPs.isEmpty)
        let place = path.child("externalTrafficPolicy")
        if isExternal {
            errors += Check.oneOf(spec.externalTrafficPolicy, supported: policies, at: place)
        } else if !spec.externalTrafficPolicy.isEmpty {
            let detail = "may only be set for externally-accessible services"
            errors.append(.invalid(place, spec.externalTrafficPolicy, detail))
        }
        errors += LoadBalancerRules.healthCheckErrors(spec, path.child("healthCheckNodePort"))
        if let policy = spec.internalTrafficPolicy, !policies.contains(policy) {
            errors.append(.notSupported(path.child("internalTrafficPolicy"), policy, policies))
        }
        let distributions: [String] = ["PreferClose", "PreferSameZone", "PreferSameNode"]
        return errors + Check.oneOf(ifSet: spec.trafficDistribution, distributions, path.child("trafficDistribution"))
    }
}

extension CoreV1.ServiceSpec {
    /// The Service's cluster IPs: `clusterIPs`, or `clusterIP` if only that is set.
    var statedClusterIPs: [String] {
        self.clusterIPs.isEmpty && !self.clusterIP.isEmpty ? [self.clusterIP] : self.clusterIPs
    }

    /// True for a headless Service, whose name resolves directly to its pods.
    var isHeadless: Bool { self.statedClusterIPs == ["None"] }
}
