internal import Core
internal import Documents
internal import KubernetesAPI

/// Applies NetworkPolicies to one connection. Pure.
struct PolicyVerdict {
    /// One end of the connection.
    struct Peer {
        /// Nil for an address that belongs to no pod of the pod network.
        var namespace: String?
        var labels: [String: String] = [:]
        var namespaceLabels: [String: String] = [:]
        var addresses: [IPAddress] = []
    }

    enum Direction: String { case ingress, egress }

    var source: Peer
    var destination: Peer
    var port: Int64
    /// The names that the destination gives that port.
    var portNames: [String] = []
    var transport = "TCP"

    /// Returns the policies that isolate one end if none of them allows the connection, and else none.
    /// - Parameter policies: those of the source's namespace for egress, and of the destination's for ingress.
    func obstacles(among policies: [Manifest], _ direction: Direction) -> [Manifest] {
        let (own, other) = direction == .egress ? (self.source, self.destination) : (self.destination, self.source)
        let isolating = policies.filter { policy in
            policy.json.texts("spec.policyTypes").contains { $0.lowercased() == direction.rawValue }
                && Self.matches(policy.json[at: "spec.podSelector"], own.labels)
        }
        let isAllowed = isolating.flatMap { $0.json.list("spec.\(direction)") }.contains { rule in
            let peers = rule.list(direction == .egress ? "to" : "from")
            let ports = rule.list("ports")
            return (peers.isEmpty || peers.contains { Self.covers($0, other, namespace: own.namespace) })
                && (ports.isEmpty || ports.contains(where: self.covers))
        }
        return isAllowed ? [] : isolating
    }

    /// Returns the first obstacle as a cause, with the missing rule as its fix; nil if there is none.
    func cause(among policies: [Manifest], _ direction: Direction, from source: String, to target: String) -> Cause? {
        let obstacles = self.obstacles(among: policies, direction)
        guard let policy = obstacles.first else { return nil }
        let rule = self.rule(direction)
        let hasRules = policy.json.has("spec.\(direction)")
        return Cause(
            policy,
            "PolicyDenies",
            message: "it has no \(direction) rule that lets \(source) reach \(target) "
                + "at port \(self.port)/\(self.transport)",
            details: obstacles.dropFirst().map { "\($0.shortTitle) applies too, and has none either" },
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

    private func covers(port entry: JSONValue) -> Bool {
        guard entry["protocol"]?.string ?? "TCP" == self.transport else { return false }
        guard let first = entry["port"]?.integer else {
            return entry["port"]?.string.map(self.portNames.contains) ?? true
        }
        return first <= self.port && self.port <= entry["endPort"]?.integer ?? first
    }

    private static func covers(_ entry: JSONValue, _ peer: Peer, namespace: String?) -> Bool {
        if let block = CIDR(entry.text("ipBlock.cidr")) {
            let exceptions = entry.texts("ipBlock.except").compactMap { CIDR($0) }
            return peer.addresses.contains { address in
                block.contains(address) && !exceptions.contains { $0.contains(address) }
            }
        }
        guard peer.namespace != nil, entry.has("namespaceSelector") || peer.namespace == namespace else { return false }
        return Self.matches(entry["namespaceSelector"], peer.namespaceLabels)
            && Self.matches(entry["podSelector"], peer.labels)
    }

    private static func matches(_ selector: JSONValue?, _ labels: [String: String]) -> Bool {
        (try? LabelSelector(MetaV1.LabelSelector(json: (selector ?? [:]).encoded)))?.matches(labels) ?? false
    }
}
