internal import Core
internal import KubernetesAPI
internal import Wire

/// An AdminNetworkPolicy or the BaselineAdminNetworkPolicy (`policy.networking.k8s.io/v1alpha1`), parsed.
///
/// A rule that cannot be read fails closed, as the API asks: an Allow matches nothing, a Deny or Pass denies all.
struct AdminPolicy: Hashable, Sendable {
    /// The kind of a policy: its place before or after NetworkPolicies. The raw value is a part of its chains' names.
    enum Tier: String, CaseIterable, Sendable {
        case admin, baseline
    }

    /// The action of a rule.
    enum Action: String, CaseIterable, Codable, Sendable {
        case allow = "Allow"
        case deny = "Deny"
        /// The rest of the tier is skipped.
        case pass = "Pass"
    }

    /// A `namespaces` or `pods` field, of a subject or a peer.
    struct Pods: Hashable, Sendable {
        let namespaces: LabelSelector
        let pods: LabelSelector
    }

    struct Rule: Hashable, Sendable {
        var action: Action
        var pods: [Pods] = []
        var nodes: [LabelSelector] = []
        var networks = RangeSet<PolicyAddress>()
        var ports = PolicyPorts([])
    }

    let name: String
    /// The policy's priority. Lower values are evaluated first.
    let priority: Int64
    /// Nil if it cannot be read: the policy then applies to no pod.
    let subject: Pods?
    private(set) var rules: [ParsedPolicy.Direction: [Rule]] = [:]
    /// Messages about the fields that cannot be read, and what applies instead.
    private(set) var problems: [String] = []

    /// Parses an object of either kind.
    init(name: String, spec: AdminPolicyAPI.Spec) {
        self.name = name
        self.priority = spec.priority ?? 0
        self.subject = spec.subject.flatMap(Self.pods)
        if self.subject == nil { self.problems.append("spec.subject is invalid: the policy applies to no pod") }
        for direction in ParsedPolicy.Direction.allCases {
            let entries = direction == .ingress ? spec.ingress : spec.egress
            for (index, entry) in (entries ?? []).enumerated() {
                let action = entry.action ?? .deny
                let peers = direction == .ingress ? entry.from : entry.to
                if let rule = Self.rule(action, peers: peers ?? [], ports: entry.ports ?? []) {
                    self.rules[direction, default: []].append(rule)
                    continue
                }
                let effect = action == .allow ? "allows nothing" : "denies everything"
                self.problems.append(
                    "spec.\(direction)[\(index)] has an invalid or unsupported peer or port: it \(effect)"
                )
                guard action != .allow else { continue }
                self.rules[direction, default: []].append(
                    Rule(action: .deny, networks: RangeSet(0..<PolicyAddress.max))
                )
            }
        }
    }

    private static func rule(_ action: Action, peers: [AdminPolicyAPI.Peer], ports: [AdminPolicyAPI.Port]) -> Rule? {
        let entries = ports.map(Self.ports)
        guard !peers.isEmpty, !entries.contains(where: \.isEmpty) else { return nil }
        var rule = Rule(action: action, ports: PolicyPorts(Array(entries.joined())))
        for peer in peers {
            if let pods = Self.pods(peer) {
                rule.pods.append(pods)
            } else if let nodes = Self.selector(peer.nodes) {
                rule.nodes.append(nodes)
            } else {
                guard let networks = peer.networks else { return nil }
                for network in networks {
                    guard let range = CIDR(network) else { return nil }
                    rule.networks.formUnion(range.policyAddresses)
                }
            }
        }
        return rule
    }

    private static func pods(_ peer: AdminPolicyAPI.Peer) -> Pods? {
        if let namespaces = Self.selector(peer.namespaces) {
            return Pods(namespaces: namespaces, pods: .everything)
        }
        guard let namespaces = Self.selector(peer.pods?.namespaceSelector),
            let pods = Self.selector(peer.pods?.podSelector)
        else { return nil }
        return Pods(namespaces: namespaces, pods: pods)
    }

    private static func selector(_ value: MetaV1.LabelSelector?) -> LabelSelector? {
        value.flatMap { try? LabelSelector($0) }
    }

    /// Converts an entry of `ports` to NetworkPolicy ports; empty if it cannot be read.
    private static func ports(_ entry: AdminPolicyAPI.Port) -> [NetworkingV1.NetworkPolicyPort] {
        if let name = entry.namedPort {
            // The protocol is that of the container's port.
            return PolicyPorts.Transport.allCases.map {
                .init(protocol: .init(rawValue: $0.rawValue), port: .init(stringLiteral: name))
            }
        }
        let single = entry.portNumber.map {
            AdminPolicyAPI.PortRange(protocol: $0.protocol, start: $0.port, end: $0.port)
        }
        guard let range = single ?? entry.portRange, range.start <= range.end else { return [] }
        let transport = range.protocol ?? "TCP"
        return [
            .init(protocol: .init(rawValue: transport), port: .init(integerLiteral: range.start), endPort: range.end)
        ]
    }
}
