internal import KubernetesAPI

/// The rules of one tier and direction that apply to a node's pods, in the order in which they are tried. Policies that
/// select no pod of the node are left out.
struct AdminRules {
    /// The node's pods that the same rules apply to.
    struct Group {
        let addresses: [PolicyAddress]
        /// Indices of `rules`.
        let rules: RangeSet<Int>
        /// The pods' named ports, if any ingress rule uses a port name.
        let declared: [PolicyPorts.Name: [Int]]
    }

    /// The action for each port under a list of rules, of which the first that matches decides.
    struct Decision: Hashable {
        /// The ports of each action. The sets are disjoint.
        var ports: [AdminPolicy.Action: [PolicyPorts.Transport: RangeSet<Int>]] = [:]
        /// The action for all other ports and protocols.
        var otherwise = AdminPolicy.Action.pass

        func action(at port: Int, of transport: PolicyPorts.Transport) -> AdminPolicy.Action {
            self.ports.first { $0.value[transport]?.contains(port) == true }?.key ?? self.otherwise
        }
    }

    /// The rules, with the addresses of their `nodes` added to their `networks`.
    private(set) var rules: [AdminPolicy.Rule] = []
    /// For each rule a fingerprint, which stays the same while other policies come and go.
    private(set) var ids: [Int] = []
    private(set) var groups: [Group] = []
    private let direction: ParsedPolicy.Direction
    private let inputs: PolicyInputs

    init(
        _ tier: AdminPolicy.Tier,
        for direction: ParsedPolicy.Direction,
        of pods: [PolicyPod.Identity: [PolicyAddress]],
        inputs: PolicyInputs
    ) {
        self.direction = direction
        self.inputs = inputs
        var applying: [PolicyPod.Identity: RangeSet<Int>] = [:]
        // The API leaves the order of equal priorities open.
        let policies = (inputs.adminPolicies[tier] ?? [:]).values.sorted {
            ($0.priority, $0.name) < ($1.priority, $1.name)
        }
        for policy in policies {
            guard let subject = policy.subject, let rules = policy.rules[direction] else { continue }
            let selected = pods.keys.filter { self.selects(subject, pod: $0) }
            guard !selected.isEmpty else { continue }
            let indices = self.rules.count..<self.rules.count + rules.count
            for pod in selected { applying[pod, default: RangeSet()].insert(contentsOf: indices) }
            for (index, var rule) in rules.enumerated() {
                for nodes in rule.nodes { rule.networks.formUnion(inputs.addresses(ofNodes: nodes)) }
                self.rules.append(rule)
                self.ids.append([policy.name.hashValue, index].hashValue)
            }
        }
        let hasNames = direction == .ingress && self.rules.contains { !$0.ports.names.isEmpty }
        for (rules, members) in Dictionary(grouping: applying.keys, by: { applying[$0] ?? RangeSet() }) {
            for (declared, members) in Dictionary(grouping: members, by: { hasNames ? $0.ports : [:] }) {
                self.groups.append(
                    Group(addresses: members.flatMap { pods[$0] ?? [] }, rules: rules, declared: declared)
                )
            }
        }
    }

    /// The indices of the rules with a peer that selects a pod.
    func indices(selecting pod: PolicyPod.Identity) -> [Int] {
        self.rules.indices.filter { self.rules[$0].pods.contains { self.selects($0, pod: pod) } }
    }

    /// The indices of the rules whose networks have an address.
    func indices(containing address: PolicyAddress) -> [Int] {
        self.rules.indices.filter { self.rules[$0].networks.contains(address) }
    }

    /// Returns the decision for a group and a peer, given the rules that match the peer and the peer's named ports.
    func decision(for group: Group, by matching: some Sequence<Int>, declared: [PolicyPorts.Name: [Int]]) -> Decision {
        var decision = Decision()
        var decided = [PolicyPorts.Transport: RangeSet<Int>]()
        for index in matching.filter(group.rules.contains).sorted() {
            let rule = self.rules[index]
            guard !rule.ports.isEverything else {
                decision.otherwise = rule.action
                break
            }
            // A port name is resolved against the destination pod.
            for (transport, numbers) in rule.ports.resolved(by: self.direction == .ingress ? group.declared : declared)
                .numbers
            {
                let open = numbers.subtracting(decided[transport] ?? RangeSet())
                decision.ports[rule.action, default: [:]][transport, default: RangeSet()].formUnion(open)
                decided[transport, default: RangeSet()].formUnion(open)
            }
        }
        decision.ports[decision.otherwise] = nil
        return decision
    }

    /// True if the selector matches the pod. A namespace that is not known yet counts as having only its
    /// `kubernetes.io/metadata.name` label, so that a rule for all namespaces applies to it.
    private func selects(_ selector: AdminPolicy.Pods, pod: PolicyPod.Identity) -> Bool {
        let labels = self.inputs.namespaceLabels[pod.namespace] ?? ["kubernetes.io/metadata.name": pod.namespace]
        return selector.namespaces.matches(labels) && selector.pods.matches(pod.labels)
    }
}
