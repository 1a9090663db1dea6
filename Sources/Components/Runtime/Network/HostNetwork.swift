internal import CLinux
internal import Core
internal import Crypto
internal import Documents
internal import Linux

/// A snapshot of the host network state that pods depend on: links, the gateway address and host port rules.
struct HostNetwork {
    private static let ipv6Suffix = " of IPv6"

    private let links: HostLinks
    /// The non-empty chains of the nftables `nat` tables. The names of IPv6 chains have `ipv6Suffix` appended.
    private let chains: Set<String>

    /// - Parameters:
    ///   - hasPorts: whether any pod has ports on the host.
    ///   - links: the names of the links that matter; nil for all.
    init(hasPorts: Bool, only links: [String]? = nil) throws(SyscallError) {
        self.links = try HostLinks(only: links)
        self.chains = hasPorts ? try Self.readChains() : []
    }

    /// Descriptions of the existing host network resources that a pod depends on. Any that is missing later was removed
    /// by somebody.
    /// - Parameter result: what the CNI plugins answered for the pod.
    func anchors(of result: JSONValue, network: String, sandboxID: String) -> Set<String> {
        var anchors: Set<String> = []
        for name in Self.links(in: result) {
            guard let link = self.links.links[name], link.isUp else { continue }
            anchors.insert(link.bridge.map { "link \(name) in \($0)" } ?? "link \(name)")
        }
        for address in (result["ips"]?.array ?? []).compactMap({ $0["gateway"]?.string })
        where self.links.addresses.contains(address) {
            anchors.insert("address \(address)")
        }
        let chain = Self.portChain(network: network, sandboxID: sandboxID)
        for name in [chain, chain + Self.ipv6Suffix] where self.chains.contains(name) {
            anchors.insert("chain \(name)")
        }
        return anchors
    }

    /// The names of the host's links in a CNI result.
    static func links(in result: JSONValue) -> [String] {
        let outside = (result["interfaces"]?.array ?? []).filter { ($0["sandbox"]?.string ?? "").isEmpty }
        return outside.compactMap { $0["name"]?.string }
    }

    /// The chain in which the CNI portmap plugin forwards a pod's host ports, if iptables uses the nftables backend.
    static func portChain(network: String, sandboxID: String) -> String {
        let digits = Hexadecimal.encode(SHA512.hash(data: Array((network + sandboxID).utf8)))
        // A chain's name has 28 letters at most.
        return String(("CNI-DN-" + digits).prefix(28))
    }

    private static func readChains() throws(SyscallError) -> Set<String> {
        var chains: Set<String> = []
        let type = UInt16(NFNL_SUBSYS_NFTABLES) << 8 | UInt16(NFT_MSG_GETRULE.rawValue)
        for (family, suffix) in [(MARTLET_NFPROTO_IPV4, ""), (MARTLET_NFPROTO_IPV6, Self.ipv6Suffix)] {
            // The request and each answer begin with a `struct nfgenmsg`.
            let request = [UInt8(family), 0, 0, 0] + Netlink.attribute(NFTA_RULE_TABLE, "nat")
            for rule in try Netlink.ask(.netfilter, type: type, request) {
                if let name = NetlinkAttributes(rule.dropFirst(4)).text(NFTA_RULE_CHAIN) {
                    chains.insert(name + suffix)
                }
            }
        }
        return chains
    }
}
