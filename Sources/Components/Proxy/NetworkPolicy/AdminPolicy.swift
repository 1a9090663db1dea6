internal import Core
package import Documents
package import KubernetesAPI
internal import Wire

/// An AdminNetworkPolicy or the BaselineAdminNetworkPolicy (`policy.networking.k8s.io/v1alpha1`), parsed.
///
/// A rule that cannot be read fails closed, as the API asks: an Allow matches nothing, a Deny or Pass denies all.
package struct AdminPolicy: Hashable, Sendable {
    /// The kind of a policy: its place before or after NetworkPolicies. The raw value is a part of its chains' names.
    package enum Tier: String, CaseIterable, Sendable {
        case admin, baseline

        var kind: String { self == .admin ? "AdminNetworkPolicy" : "BaselineAdminNetworkPolicy" }

        /// The resource that serves it.
        package var resource: GroupVersionResource {
            let plural = self.kind.lowercased().dropLast() + "ies"
            return GroupVersionResource(
                group: "policy.networking.k8s.io",
                version: "v1alpha1",
                resource: String(plural)
            )
        }
    }

    /// The action of a rule.
    enum Action: String, CaseIterable, Sendable {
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
    let uid: String
    /// The policy's priority. Lower values are evaluated first.
    let priority: Int64
    /// Nil if it cannot be read: the policy then applies to no pod.
    let subject: Pods?
    private(set) var rules: [ParsedPolicy.Direction: [Rule]] = [:]
    /// Messages about the fields that cannot be read, and what applies instead.
    private(set) var problems: [String] = []

    /// Parses an object of either kind.
    package init(_ object: JSONValue) {
        let spec = object["spec"]
        self.name = object["metadata"]?["name"]?.string ?? ""
        self.uid = object["metadata"]?["uid"]?.string ?? ""
        self.priority = spec?["priority"]?.integer ?? 0
        self.subject = spec?["subject"].flatMap(Self.pods)
        if self.subject == nil { self.problems.append("spec.subject is invalid: the policy applies to no pod") }
        for direction in ParsedPolicy.Direction.allCases {
            for (index, entry) in (spec?[direction.rawValue]?.array ?? []).enumerated() {
                let peers = direction == .ingress ? "from" : "to"
                let action = entry["action"]?.string.flatMap(Action.init) ?? .deny
                if let rule = Self.rule(action, peers: entry[peers]?.array ?? [], ports: entry["ports"]?.array ?? []) {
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

    private static func rule(_ action: Action, peers: [JSONValue], ports: [JSONValue]) -> Rule? {
        let entries = ports.map(Self.ports)
        guard !peers.isEmpty, !entries.contains(where: \.isEmpty) else { return nil }
        var rule = Rule(action: action, ports: PolicyPorts(Array(entries.joined())))
        for peer in peers {
            if let pods = Self.pods(peer) {
                rule.pods.append(pods)
            } else if let nodes = Self.selector(peer["nodes"]) {
                rule.nodes.append(nodes)
            } else {
                guard let networks = peer["networks"]?.array else { return nil }
                for network in networks {
                    guard let range = network.string.flatMap({ CIDR($0) }) else { return nil }
                    rule.networks.formUnion(range.policyAddresses)
                }
            }
        }
        return rule
    }

    private static func pods(_ value: JSONValue) -> Pods? {
        if let namespaces = Self.selector(value["namespaces"]) {
            return Pods(namespaces: namespaces, pods: .everything)
        }
        guard let namespaces = Self.selector(value["pods"]?["namespaceSelector"]),
            let pods = Self.selector(value["pods"]?["podSelector"])
        else { return nil }
        return Pods(namespaces: namespaces, pods: pods)
    }

    private static func selector(_ value: JSONValue?) -> LabelSelector? {
        value.flatMap { try? LabelSelector(MetaV1.LabelSelector(json: $0.encoded)) }
    }

    /// Converts an entry of `ports` to NetworkPolicy ports; empty if it cannot be read.
    private static func ports(_ value: JSONValue) -> [NetworkingV1.NetworkPolicyPort] {
        var entries: [JSONValue] = []
        if let name = value["namedPort"] {
            // The protocol is that of the container's port.
            entries = PolicyPorts.Transport.allCases.map { ["port": name, "protocol": .string($0.rawValue)] }
        } else if let range = value["portNumber"] ?? value["portRange"], let first = range["port"] ?? range["start"] {
            let last = range["end"] ?? first
            guard first.integer ?? 1 <= last.integer ?? 0 else { return [] }
            entries = [["port": first, "endPort": last, "protocol": range["protocol"] ?? "TCP"]]
        }
        return entries.compactMap { try? NetworkingV1.NetworkPolicyPort(json: $0.encoded) }
    }
}
