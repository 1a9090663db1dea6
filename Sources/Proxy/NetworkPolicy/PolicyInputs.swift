internal import Core
package import KubernetesAPI
internal import KubernetesClient

/// The cluster's NetworkPolicies, pods and namespaces, each parsed once, when it changes.
///
/// Every `update` takes an informer's change, and returns true if the rules may differ after it.
package struct PolicyInputs: Sendable {
    /// By namespace, then by name.
    private(set) var policies: [String: [String: ParsedPolicy]] = [:]
    private(set) var namespaceLabels: [String: [String: String]] = [:]
    private var pods: [ObjectKey: PolicyPod] = [:]

    /// An empty cluster.
    package init() {}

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

    /// Forgets pods and namespaces, once their watches have ended.
    mutating func forgetAllButPolicies() {
        (self.pods, self.namespaceLabels) = ([:], [:])
    }

    /// The owner of each pod address. A status lags behind: for the node's own pods the runtime's word goes first, and
    /// an address that two pods claim with equal standing is nobody's.
    func owners(on nodeName: String, range: Range<Int>, attached: [AttachedPod]) -> [Int: PolicyPod.Identity] {
        var claims: [Int: (standing: PolicyPod.Standing, identity: PolicyPod.Identity?)] = [:]
        for pod in self.pods.values {
            guard let address = pod.address, range.contains(address) == (pod.nodeName == nodeName) else { continue }
            if let rival = claims[address], rival.standing >= pod.standing {
                if rival.standing == pod.standing, rival.identity != pod.identity { claims[address]?.identity = nil }
            } else {
                claims[address] = (pod.standing, pod.identity)
            }
        }
        var owners = claims.compactMapValues(\.identity)
        for attachment in attached {
            guard let address = attachment.address.ipv4Number else { continue }
            // A static pod may have no mirror pod, and the watch may be behind the kubelet's.
            let known = self.pods[attachment.pod].flatMap { $0.uid == attachment.uid ? $0.identity : nil }
            owners[address] = known ?? .init(namespace: attachment.pod.namespace, labels: attachment.labels)
        }
        return owners
    }
}
