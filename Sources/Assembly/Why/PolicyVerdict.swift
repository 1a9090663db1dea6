internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI

/// Applies NetworkPolicies to one connection, parsed as the proxy parses them. Pure.
struct PolicyVerdict {
    /// One end of the connection.
    struct Peer {
        /// Nil for an address that belongs to no pod of the pod network.
        var namespace: String?
        var labels: [String: String] = [:]
        var namespaceLabels: [String: String] = [:]
        var addresses: [IPAddress] = []

        fileprivate func isCovered(by peer: PolicyPeer) -> Bool {
            switch peer {
            case .addresses(let range):
                peer == .everyone || self.addresses.contains { range.contains($0.policyAddress) }
            case .neighbours(let pods, let namespace): self.namespace == namespace && pods.matches(self.labels)
            case .pods(let pods, let namespaces):
                self.namespace != nil && namespaces.matches(self.namespaceLabels) && pods.matches(self.labels)
            }
        }
    }

    typealias Direction = ParsedPolicy.Direction

    var source: Peer
    var destination: Peer
    var port: Int64
    /// The names that the destination gives that port.
    var portNames: [String] = []
    var transport = "TCP"

    /// Returns the policies that isolate one end if none of them allows the connection, and else none.
    /// - Parameter policies: those of the source's namespace for egress, and of the destination's for ingress.
    func blockers(among policies: [Manifest], _ direction: Direction) -> [Manifest] {
        let own = direction == .egress ? self.source : self.destination
        let other = direction == .egress ? self.destination : self.source
        var isolating: [Manifest] = []
        for manifest in policies {
            guard let policy = try? ParsedPolicy(NetworkingV1.NetworkPolicy(json: manifest.json.encoded)),
                let grants = policy.grants[direction], policy.podSelector.matches(own.labels)
            else { continue }
            if grants.contains(where: { other.isCovered(by: $0.key) && self.isAllowed(by: $0.value) }) { return [] }
            isolating.append(manifest)
        }
        return isolating
    }

    /// Returns the first obstacle as a cause, with the missing rule as its fix; nil if there is none.
    func cause(among policies: [Manifest], _ direction: Direction, from source: String, to target: String) -> Cause? {
        let blockers = self.blockers(among: policies, direction)
        guard let policy = blockers.first else { return nil }
        let rule = self.rule(direction)
        let hasRules = policy.json.has("spec.\(direction)")
        return Cause(
            policy,
            .policyDenies,
            message: "it has no \(direction) rule that lets \(source) reach \(target) "
                + "at port \(self.port)/\(self.transport)",
            details: blockers.dropFirst().map { "\($0.shortTitle) applies too, and has none either" },
            fix: policy.setting("/spec/\(direction)" + (hasRules ? "/-" : ""), to: hasRules ? rule : [rule])
        )
    }

    /// Returns a rule that allows this connection, and as little else as labels can say.
    func rule(_ direction: Direction) -> JSONValue {
        let other = direction == .egress ? self.destination : self.source
        var peers = other.addresses.map { address -> JSONValue in
            ["ipBlock": ["cidr": .string("\(address)/\(address.isIPv4 ? 32 : 128)")]]
        }
        // The hashes change with every rollout.
        let labels = other.labels.filter { !$0.key.hasSuffix("-hash") && $0.key != "pod-template-generation" }
        if let namespace = other.namespace, !labels.isEmpty {
            let pods = JSONValue.object(JSONObject(byKey: labels.mapValues(JSONValue.string)))
            peers = [
                [
                    "namespaceSelector": ["matchLabels": ["kubernetes.io/metadata.name": .string(namespace)]],
                    "podSelector": ["matchLabels": pods],
                ]
            ]
        }
        return [
            direction == .egress ? "to" : "from": .array(peers),
            "ports": [["port": .integer(self.port), "protocol": .string(self.transport)]],
        ]
    }

    private func isAllowed(by ports: PolicyPorts) -> Bool {
        guard let transport = PolicyPorts.Transport(rawValue: self.transport.lowercased()) else { return false }
        var declared: [PolicyPorts.Name: [Int]] = [:]
        for name in self.portNames { declared[PolicyPorts.Name(transport: transport, text: name)] = [Int(self.port)] }
        return ports.resolved(by: declared).contains(Int(self.port), of: transport)
    }
}
