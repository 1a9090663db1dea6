internal import KubernetesAPI

/// The isolation of one node's pods in one direction: the union of the policies that select each pod, indexed by peer.
/// Policies that select no pod of the node are left out.
struct PodIsolation {
    /// The isolated pods that have the same grants.
    struct Group {
        let addresses: [PolicyAddress]
        let grants: ParsedPolicy.Grants
    }

    /// A peer, and the ports that each group (an index of `groups`) grants it.
    struct Peer {
        /// A fingerprint of the peer, which stays the same while policies come and go.
        let id: Int
        let grants: [(group: Int, ports: PolicyPorts)]
        /// True if its ports depend on the pod at the other end.
        let hasNamedPorts: Bool
    }

    typealias Selector = (pods: LabelSelector, peer: Peer)

    /// The limit on the total `weight` of the distinct grants of one namespace's pods on the node.
    static let weightMax = 200_000

    /// The namespaces that exceed `weightMax`. Their isolated pods get no grants, so that other namespaces still work.
    private(set) var excessive: Set<String> = []
    /// The addresses of the pods that no policy isolates.
    private(set) var open: [PolicyAddress] = []
    private(set) var groups: [Group] = []
    private(set) var blocks: [(addresses: RangeSet<PolicyAddress>, peer: Peer)] = []
    private var neighbours: [String: [Selector]] = [:]
    private var others: [LabelSelector: [Selector]] = [:]
    private let namespaceLabels: [String: [String: String]]

    init(_ direction: ParsedPolicy.Direction, of pods: [PolicyPod.Identity: [PolicyAddress]], inputs: PolicyInputs) {
        self.namespaceLabels = inputs.namespaceLabels
        var members: [ParsedPolicy.Grants: [PolicyAddress]] = [:]
        for (namespace, pods) in Dictionary(grouping: pods, by: \.key.namespace) {
            let policies = inputs.policies[namespace] ?? [:]
            members.merge(self.group(pods, of: namespace, direction, policies: policies), uniquingKeysWith: +)
        }
        var granted: [PolicyPeer: [(group: Int, ports: PolicyPorts)]] = [:]
        for (grants, addresses) in members {
            for (peer, ports) in grants { granted[peer, default: []].append((self.groups.count, ports)) }
            self.groups.append(Group(addresses: addresses, grants: grants))
        }
        for (key, grants) in granted {
            let peer = Peer(
                id: key.hashValue,
                grants: grants,
                hasNamedPorts: grants.contains { !$0.ports.names.isEmpty }
            )
            switch key {
            case .addresses(let addresses): self.blocks.append((addresses, peer))
            case .neighbours(let pods, let namespace): self.neighbours[namespace, default: []].append((pods, peer))
            case .pods(let pods, let namespaces): self.others[namespaces, default: []].append((pods, peer))
            }
        }
    }

    /// The addresses of one namespace's isolated pods by their grants. The other pods are added to `open`.
    private mutating func group(
        _ pods: [(key: PolicyPod.Identity, value: [PolicyAddress])],
        of namespace: String,
        _ direction: ParsedPolicy.Direction,
        policies: [String: ParsedPolicy]
    ) -> [ParsedPolicy.Grants: [PolicyAddress]] {
        var groups = [ParsedPolicy.Grants: [PolicyAddress]]()
        var weight = 0
        for (pod, addresses) in pods {
            guard let grants = Self.grants(direction, of: pod, policies: policies) else {
                self.open += addresses
                continue
            }
            if weight <= Self.weightMax, groups[grants] == nil { weight += Self.weight(of: grants) }
            groups[weight > Self.weightMax ? [:] : grants, default: []] += addresses
        }
        guard weight > Self.weightMax else { return groups }
        self.excessive.insert(namespace)
        return [[:]: Array(groups.values.joined())]
    }

    /// An estimate of the elements that grants need in nftables, and so of the time to compile them. Blocks are cut
    /// where they overlap, and each piece may have the ports of all of them.
    private static func weight(of grants: ParsedPolicy.Grants) -> Int {
        let listed = grants.values.reduce(0) { $0 + $1.size }
        guard listed <= Self.weightMax else { return listed }
        var ranges = 0
        var layers = Set<PolicyPorts>()
        for case (.addresses(let addresses), let ports) in grants {
            ranges += addresses.ranges.count
            layers.insert(ports)
        }
        return max(listed, ranges * layers.reduce(0) { $0 + $1.size })
    }

    /// Returns the union of the grants of the policies that select the pod; nil if none isolates it.
    private static func grants(
        _ direction: ParsedPolicy.Direction,
        of pod: PolicyPod.Identity,
        policies: [String: ParsedPolicy]
    ) -> ParsedPolicy.Grants? {
        var sum = ParsedPolicy.Grants()
        var isIsolated = false
        for policy in policies.values {
            guard let grants = policy.grants[direction], policy.podSelector.matches(pod.labels) else { continue }
            isIsolated = true
            for (peer, ports) in grants {
                // A port name is resolved against the destination, which for ingress is this pod.
                let own = direction == .ingress ? ports.resolved(by: pod.ports) : ports
                sum[peer, default: PolicyPorts()].formUnion(own)
            }
        }
        return isIsolated ? sum : nil
    }

    /// The pod selectors that apply in a namespace. One whose labels are not known yet matches no namespace selector.
    func selectors(in namespace: String) -> [Selector] {
        let own = self.neighbours[namespace] ?? []
        guard let labels = self.namespaceLabels[namespace] else { return own }
        return own + self.others.flatMap { $0.key.matches(labels) ? $0.value : [] }
    }

    /// Returns the ports that each group grants a pod that matches all of `peers` and has the named ports `declared`.
    func ports(for peers: [Peer], declared: [PolicyPorts.Name: [Int]]) -> [Int: PolicyPorts] {
        var sums: [Int: PolicyPorts] = [:]
        for peer in peers {
            for (group, ports) in peer.grants { sums[group, default: PolicyPorts()].formUnion(ports) }
        }
        return sums.mapValues { $0.resolved(by: declared) }
    }
}
