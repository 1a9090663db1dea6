internal import Core
internal import KubernetesAPI
internal import Wire

/// `kubectl describe networkpolicy`.
extension Description {
    private typealias Rule = (ports: [NetworkingV1.NetworkPolicyPort], peers: [NetworkingV1.NetworkPolicyPeer])

    mutating func write(_ policy: NetworkingV1.NetworkPolicy) {
        let metadata = policy.metadata
        let spec = policy.spec
        self.line(0, "Name:", metadata.name)
        self.line(0, "Namespace:", metadata.namespace)
        let created = TimeText.encode(seconds: metadata.creationTimestamp.seconds)
        self.line(0, "Created on:", "\(created.dropLast().replacing("T", with: " ")) +0000 UTC")
        self.pairs("Labels:", metadata.labels)
        self.annotations(metadata.annotations)
        self.line(0, "Spec:")
        let selector = Describing.selector(spec.podSelector)
        let note = selector == "<none>" ? " (Allowing the specific traffic to all pods in this namespace)" : ""
        self.line(1, "PodSelector:     \(selector)\(note)")
        self.rules(
            spec.policyTypes.contains(.ingress) ? spec.ingress.map { ($0.ports, $0.from) } : nil,
            isIngress: true
        )
        self.rules(spec.policyTypes.contains(.egress) ? spec.egress.map { ($0.ports, $0.to) } : nil, isIngress: false)
        self.line(1, "Policy Types: \(spec.policyTypes.map(\.rawValue).joined(separator: ", "))")
    }

    /// - Parameter rules: nil where the policy is not about this direction.
    private mutating func rules(_ rules: [Rule]?, isIngress: Bool) {
        let (direction, title, end) = isIngress ? ("ingress", "From:", "source") : ("egress", "To:", "destination")
        guard let rules else { return self.line(1, "Not affecting \(direction) traffic") }
        self.line(1, "Allowing \(direction) traffic:")
        if rules.isEmpty { self.line(2, "<none> (Selected pods are isolated for \(direction) connectivity)") }
        for (index, rule) in rules.enumerated() {
            if index > 0 { self.line(2, "----------") }
            if rule.ports.isEmpty { self.line(2, "To Port: <any> (traffic allowed to all ports)") }
            for port in rule.ports {
                let first = port.port.map(Describing.text) ?? "<nil>"
                let text = port.endPort.map { "To Port Range: \(first)-\($0)" } ?? "To Port: \(first)"
                self.line(2, "\(text)/\(port.protocol ?? .tcp)")
            }
            if rule.peers.isEmpty { self.line(2, "\(title) <any> (traffic not restricted by \(end))") }
            for peer in rule.peers {
                self.line(2, title)
                if let names = peer.namespaceSelector {
                    self.line(3, "NamespaceSelector: \(Describing.selector(names))")
                }
                if let pods = peer.podSelector { self.line(3, "PodSelector: \(Describing.selector(pods))") }
                guard let block = peer.ipBlock else { continue }
                self.line(3, "IPBlock:")
                self.line(4, "CIDR: \(block.cidr)")
                self.line(4, "Except: \(block.except.joined(separator: ", "))")
            }
        }
    }
}
