internal import Core
internal import KubernetesAPI
internal import Wire

/// Warnings about IP addresses and CIDRs that are ambiguous or not in their canonical form (KEP-4858).
enum AddressWarnings {
    /// - Parameter path: returns the place of the address with an index; it is only called for a warning.
    static func texts(addresses: [String], at path: (Int) -> FieldPath) -> [String] {
        addresses.enumerated().compactMap { index, value in
            guard let text = AddressText(address: value), text.problem != nil || !text.address.isIPv4,
                text.canonical != value
            else { return nil }
            let given = GoSyntax.quoted(value)
            let wanted = GoSyntax.quoted(text.canonical)
            return text.problem == nil
                ? "\(path(index)): IPv6 address \(given) should be in RFC 5952 canonical format (\(wanted))"
                : "\(path(index)): non-standard IP address \(given) is invalid: use \(wanted)"
        }
    }

    /// - Parameter path: returns the place of the range with an index.
    static func texts(ranges: [String], at path: (Int) -> FieldPath) -> [String] {
        ranges.enumerated().flatMap { index, value -> [String] in
            guard let text = AddressText(range: value), text.canonical != value else { return [] }
            let given = GoSyntax.quoted(value)
            let wanted = GoSyntax.quoted(text.canonical)
            var warnings: [String] = []
            if text.address != text.range?.address {
                let single = GoSyntax.quoted("\(text.address)/\(text.address.family.bits)")
                warnings.append("CIDR value \(given) is ambiguous in this context (should be \(wanted) or \(single)?)")
            }
            if text.problem == nil {
                warnings.append("IPv6 CIDR value \(given) should be in RFC 5952 canonical format (\(wanted))")
            } else if text.problem != .hostBits {
                warnings.append("non-standard CIDR value \(given) is invalid: use \(wanted)")
            }
            return warnings.map { "\(path(index)): \($0)" }
        }
    }

    static func texts(_ spec: CoreV1.PodSpec, at path: FieldPath) -> [String] {
        let servers = spec.dnsConfig?.nameservers ?? []
        return Self.texts(addresses: servers) { path.child("dnsConfig.nameservers").index($0) }
            + Self.texts(addresses: spec.hostAliases.map(\.ip)) { path.child("hostAliases").index($0).child("ip") }
    }

    static func texts(_ endpoints: CoreV1.Endpoints) -> [String] {
        endpoints.subsets.enumerated().flatMap { index, subset in
            [("addresses", subset.addresses), ("notReadyAddresses", subset.notReadyAddresses)].flatMap { name, list in
                Self.texts(addresses: list.map(\.ip)) { FieldPath("subsets[\(index)].\(name)[\($0)].ip") }
            }
        }
    }

    static func texts(_ slice: DiscoveryV1.EndpointSlice) -> [String] {
        // The controller, which writes most slices, writes canonical addresses.
        guard slice.manager != DiscoveryV1.EndpointSlice.controllerName else { return [] }
        return slice.endpoints.enumerated().flatMap { index, endpoint in
            Self.texts(addresses: endpoint.addresses) { FieldPath("endpoints[\(index)].addresses[\($0)]") }
        }
    }

    static func texts(_ policy: NetworkingV1.NetworkPolicy) -> [String] {
        var rules = policy.spec.ingress.enumerated().map { (FieldPath("spec.ingress[\($0)].from"), $1.from) }
        rules += policy.spec.egress.enumerated().map { (FieldPath("spec.egress[\($0)].to"), $1.to) }
        return rules.flatMap { path, peers in
            peers.enumerated().flatMap { index, peer -> [String] in
                guard let block = peer.ipBlock else { return [] }
                let place = path.index(index).child("ipBlock")
                return Self.texts(ranges: [block.cidr]) { _ in place.child("cidr") }
                    + Self.texts(ranges: block.except, at: place.child("except").index)
            }
        }
    }

    static func texts(ofStatus object: Message) -> [String] {
        let balancer: FieldPath = "status.loadBalancer.ingress"
        switch object.schema {
        case CoreV1.Pod.schema:
            let status = CoreV1.Pod(underlying: object).status
            return Self.texts(addresses: status.podIPs.map(\.ip)) { FieldPath("status.podIPs[\($0)].ip") }
                + Self.texts(addresses: status.hostIPs.map(\.ip)) { FieldPath("status.hostIPs[\($0)].ip") }
        case CoreV1.Service.schema:
            let points = CoreV1.Service(underlying: object).status.loadBalancer.ingress
            return Self.texts(addresses: points.map(\.ip), at: balancer.index)
        case NetworkingV1.Ingress.schema:
            let points = NetworkingV1.Ingress(underlying: object).status.loadBalancer.ingress
            return Self.texts(addresses: points.map(\.ip), at: balancer.index)
        default: return []
        }
    }
}
