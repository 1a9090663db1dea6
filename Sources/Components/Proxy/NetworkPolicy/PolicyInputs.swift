internal import Core
package import KubernetesAPI
internal import KubernetesClient

/// The cluster's policies, pods, namespaces and nodes, each parsed once, when it changes.
///
/// Every `update` takes an informer's change, and returns true if the rules may differ after it.
package struct PolicyInputs: Sendable {
    /// The NetworkPolicies, by namespace and then by name.
    private(set) var policies: [String: [String: ParsedPolicy]] = [:]
    private(set) var namespaceLabels: [String: [String: String]] = [:]
    /// The admin policies, by tier and then by name.
    private(set) var adminPolicies: [AdminPolicy.Tier: [String: AdminPolicy]] = [:]
    private var pods: [ObjectKey: PolicyPod] = [:]
    private var nodes: [String: Node] = [:]

    /// The part of a node that the `nodes` peer of an admin policy and `IngressPeer` depend on.
    private struct Node: Equatable {
        let labels: [String: String]
        let addresses: [PolicyAddress]
        /// The addresses from which it connects to pods.
        let sources: [PolicyAddress]
    }

    /// An empty cluster.
    package init() {}

    /// True if there is a policy of any kind.
    var hasPolicies: Bool { !self.policies.isEmpty || self.adminPolicies.values.contains { !$0.isEmpty } }

    /// Notes a change of an admin policy; nil if it is gone.
    @discardableResult
    mutating func update(_ policy: AdminPolicy?, named name: String, in tier: AdminPolicy.Tier) -> Bool {
        defer { self.adminPolicies[tier, default: [:]][name] = policy }
        return self.adminPolicies[tier]?[name] != policy
    }

    /// Notes a change of a node.
    @discardableResult
    package mutating func update(from old: CoreV1.Node?, to new: CoreV1.Node?) -> Bool {
        guard let name = (new ?? old)?.metadata.name else { return false }
        let parsed = new.map { node in
            let addresses = node.status.addresses.compactMap { IPAddress($0.address)?.policyAddress }
            let ranges = node.spec.podCIDRs.compactMap(CIDR.init(network:))
            let sources = node.internalIPs.map(\.policyAddress) + ranges.flatMap(\.nodeSources)
            return Node(labels: node.metadata.labels, addresses: addresses.filter { $0 != .max }, sources: sources)
        }
        defer { self.nodes[name] = parsed }
        return self.nodes[name] != parsed
    }

    /// Notes a change of a NetworkPolicy.
    @discardableResult
    package mutating func update(from old: NetworkingV1.NetworkPolicy?, to new: NetworkingV1.NetworkPolicy?) -> Bool {
        guard let metadata = (new ?? old)?.metadata else { return false }
        let parsed = new.map(ParsedPolicy.init)
        guard self.policies[metadata.namespace]?[metadata.name] != parsed else { return false }
        self.policies[metadata.namespace, default: [:]][metadata.name] = parsed
        if self.policies[metadata.namespace]?.isEmpty == true { self.policies[metadata.namespace] = nil }
        return true
    }

    /// Notes a change of a pod.
    @discardableResult
    package mutating func update(from old: CoreV1.Pod?, to new: CoreV1.Pod?) -> Bool {
        guard let key = (new ?? old).map({ ObjectKey($0.metadata) }) else { return false }
        let parsed = new.flatMap(PolicyPod.init)
        defer { self.pods[key] = parsed }
        return self.pods[key] != parsed
    }

    /// Notes a change of a namespace.
    @discardableResult
    package mutating func update(from old: CoreV1.Namespace?, to new: CoreV1.Namespace?) -> Bool {
        guard let name = (new ?? old)?.metadata.name else { return false }
        let labels = new?.metadata.labels
        defer { self.namespaceLabels[name] = labels }
        return self.namespaceLabels[name] != labels
    }

    /// Forgets pods, namespaces and nodes, once their watches have ended.
    mutating func forgetAllButPolicies() {
        self.pods = [:]
        self.namespaceLabels = [:]
        self.nodes = [:]
    }

    /// The addresses of the nodes that a selector matches.
    func addresses(ofNodes selector: LabelSelector) -> RangeSet<PolicyAddress> {
        RangeSet(self.nodes.values.filter { selector.matches($0.labels) }.flatMap(\.addresses).map { $0..<$0 + 1 })
    }

    /// The addresses from which the nodes connect to pods, by node.
    var nodeSources: [String: [PolicyAddress]] { self.nodes.mapValues(\.sources) }

    /// Returns the owner of each pod address. Pod status lags behind, so the runtime's sandboxes take precedence for
    /// the node's own pods. An address that two pods claim with equal standing has no owner.
    func owners(
        on nodeName: String,
        ranges: RangeSet<PolicyAddress>,
        attached: [AttachedPod]
    ) -> [PolicyAddress: PolicyPod.Identity] {
        var claims: [PolicyAddress: (standing: PolicyPod.Standing, identity: PolicyPod.Identity?)] = [:]
        for pod in self.pods.values {
            for address in pod.addresses where ranges.contains(address) == (pod.nodeName == nodeName) {
                guard let rival = claims[address], rival.standing >= pod.standing else {
                    claims[address] = (pod.standing, pod.identity)
                    continue
                }
                if rival.standing == pod.standing, rival.identity != pod.identity { claims[address]?.identity = nil }
            }
        }
        var owners = claims.compactMapValues(\.identity)
        for attachment in attached {
            // A static pod may have no mirror pod, and this watch may lag behind the kubelet's.
            let known = self.pods[attachment.pod].flatMap { $0.uid == attachment.uid ? $0.identity : nil }
            let identity = known ?? .init(namespace: attachment.pod.namespace, labels: attachment.labels)
            for address in attachment.addresses { owners[address.policyAddress] = identity }
        }
        return owners
    }
}
