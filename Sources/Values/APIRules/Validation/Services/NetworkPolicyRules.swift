internal import Core
internal import KubernetesAPI

/// Validation of NetworkPolicies.
enum NetworkPolicyRules {
    private static let protocols: [CoreV1.PortProtocol] = [.sctp, .tcp, .udp]
    private static let types: [NetworkingV1.PolicyType] = [.egress, .ingress]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(NetworkingV1.NetworkPolicy.self) { Self.errors($0.spec, "spec") }
    }

    private static func errors(_ spec: NetworkingV1.NetworkPolicySpec, _ path: FieldPath) -> [FieldError] {
        var errors = Check.selector(spec.podSelector, path.child("podSelector"))
        for (index, rule) in spec.ingress.enumerated() {
            errors += Self.errors(
                ports: rule.ports,
                peers: rule.from,
                direction: "from",
                at: path.child("ingress").index(index)
            )
        }
        for (index, rule) in spec.egress.enumerated() {
            errors += Self.errors(
                ports: rule.ports,
                peers: rule.to,
                direction: "to",
                at: path.child("egress").index(index)
            )
        }
        let place = path.child("policyTypes")
        guard spec.policyTypes.count <= Self.types.count else {
            let shown = BadValue.list(spec.policyTypes)
            return errors + [.invalid(place, shown, "may not specify more than two policyTypes")]
        }
        for (index, type) in spec.policyTypes.enumerated() where !Self.types.contains(type) {
            errors.append(.notSupported(place.index(index), type, Self.types))
        }
        return errors
    }

    private static func errors(
        ports: [NetworkingV1.NetworkPolicyPort],
        peers: [NetworkingV1.NetworkPolicyPeer],
        direction: String,
        at path: FieldPath
    ) -> [FieldError] {
        ports.enumerated().flatMap { Self.errors($1, path.child("ports").index($0)) }
            + peers.enumerated().flatMap { Self.errors($1, path.child(direction).index($0)) }
    }

    private static func errors(_ port: NetworkingV1.NetworkPolicyPort, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        if let name = port.protocol, !Self.protocols.contains(name) {
            errors.append(.notSupported(path.child("protocol"), name, Self.protocols))
        }
        let place = path.child("endPort")
        guard let number = port.port else {
            guard let end = port.endPort else { return errors }
            return errors + [.invalid(place, .integer(Int64(end)), "may not be specified when `port` is not specified")]
        }
        guard number.isString else {
            errors += Check.portNumber(number.intVal, path.child("port"))
            guard let end = port.endPort else { return errors }
            if end < number.intVal {
                errors.append(.invalid(place, .integer(end), "must be greater than or equal to `port`"))
            }
            return errors + Check.portNumber(end, place)
        }
        if let end = port.endPort {
            errors.append(.invalid(place, .integer(Int64(end)), "may not be specified when `port` is non-numeric"))
        }
        return errors + Check.portNumberOrName(number, path.child("port"))
    }

    private static func errors(_ peer: NetworkingV1.NetworkPolicyPeer, _ path: FieldPath) -> [FieldError] {
        var errors = Check.selector(peer.podSelector, path.child("podSelector"))
        errors += Check.selector(peer.namespaceSelector, path.child("namespaceSelector"))
        if let block = peer.ipBlock { errors += Self.errors(block, path.child("ipBlock")) }
        let hasSelector = peer.podSelector != nil || peer.namespaceSelector != nil
        if !hasSelector, peer.ipBlock == nil {
            errors.append(.required(path, "must specify a peer"))
        } else if hasSelector, peer.ipBlock != nil {
            errors.append(.forbidden(path, "may not specify both ipBlock and another peer"))
        }
        return errors
    }

    private static func errors(_ block: NetworkingV1.IPBlock, _ path: FieldPath) -> [FieldError] {
        guard !block.cidr.isEmpty else { return [.required(path.child("cidr"))] }
        var errors = Check.network(block.cidr, path.child("cidr"))
        guard let whole = AddressText(range: block.cidr)?.range else { return errors }
        for (index, text) in block.except.enumerated() {
            let place = path.child("except").index(index)
            errors += Check.network(text, place)
            guard let part = AddressText(range: text)?.range else { continue }
            let isInside = part.prefixLength > whole.prefixLength && whole.contains(part)
            if !isInside { errors.append(.invalid(place, text, "must be a strict subset of `cidr`")) }
        }
        return errors
    }
}
