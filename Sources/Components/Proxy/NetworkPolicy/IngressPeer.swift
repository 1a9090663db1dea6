package import Core
internal import KubernetesAPI
internal import Linux

/// The nodes' ingress proxies, which policies see as pods of `kube-system`.
///
/// A proxy connects from its node's addresses, as do the node's other processes and the outside clients that it
/// masquerades. So the proxy's connections alone begin with a TTL of 255, which no packet that the sending node has
/// forwarded can have (RFC 5082). Nodes are one hop apart, with or without a tunnel.
package struct IngressPeer: Sendable {
    static let pod = PolicyPod.Identity(
        namespace: "kube-system",
        labels: ["k8s-app": "martlet-ingress", "app.kubernetes.io/name": "martlet-ingress"]
    )

    /// Linux 7.3 lets no rule in a user namespace change a header. There, only the node's own proxy is recognized.
    private static let marksPackets = UserNamespace.current == nil

    private let podRanges: [CIDR]
    private let account: (user: UInt32, group: UInt32)

    /// Describes the proxies that run as a user, in a cluster with one pod range for each IP family.
    package init(podRanges: [CIDR], account: (user: UInt32, group: UInt32)) {
        self.account = account
        self.podRanges = podRanges
    }

    /// Returns the chain for the node's own connections. It sets their TTL, and applies the policies of the node's pods
    /// to the proxy's.
    func outputChain(nodePodRanges: [CIDR]) -> NftTable.Chain {
        var rules = [
            "ct state established,related accept", "meta l4proto != tcp accept", "fib daddr type local accept",
        ]
        for (all, own) in zip(self.podRanges, nodePodRanges) {
            let words = PolicyWords(direction: .ingress, family: all.family)
            let toPods = "\(words.destination) \(all.masked)"
            if Self.marksPackets { rules.append("\(toPods) \(words.hopLimit) 255 \(words.hopLimit) set 254") }
            let proxy = "meta skuid \(self.account.user) meta skgid \(self.account.group)"
            if Self.marksPackets { rules.append("\(proxy) \(toPods) \(words.hopLimit) set 255") }
            rules.append("\(proxy) \(words.destination) \(own.masked) goto \(words.name)")
        }
        return NftTable.Chain(hook: "type filter hook output priority filter; policy accept;", rules: rules)
    }

    /// Makes a family's ingress chain judge all other packets from the nodes' addresses by `ipBlock`s alone.
    static func exemptOthers(from addresses: [PolicyAddress], words: PolicyWords, in table: inout NftTable) {
        let name = "\(words.name)-nodes"
        table.collections[name] = .init(setOf: words.family.nftAddressType, Set(words.texts(addresses)))
        table.chains[name] = .init(rules: ["\(words.pod) vmap @\(words.name)-pods", "drop"])
        // This node has decremented the TTL before its forward hook.
        let isNoProxy = Self.marksPackets ? "\(words.hopLimit) < 254" : "meta iif != 0"
        let rules = [isNoProxy, "meta l4proto != tcp"].map {
            "\(words.source) @\(name) \($0) goto \(name)"
        }
        table.chains[words.name]?.rules.insert(contentsOf: rules, at: 0)
    }
}
