internal import Core
internal import KubernetesClient
internal import Linux
internal import Node
internal import NodeConfiguration
internal import Proxy
internal import Reporting

/// Names the likely cause of a failed probe, and its remedy. It does no I/O.
struct NetworkCauses: Sendable {
    let options: ClusterOptions
    let host: HostFacts
    /// The command that opens the tunnel's port in this machine's firewall, if it has one.
    var tunnelCommand: String?

    /// A problem of the host that explains lost packets comes before any guess.
    private func finding(_ what: String, cause: String, remedy: String) -> Finding {
        let known = self.host.networkFindings.first { !$0.what.hasPrefix("net.bridge.") }
        return Finding(.podNetwork, what, cause: known?.what ?? cause, steps: known?.steps ?? [.manual(remedy)])
    }

    private func filtered(_ what: String, chain: String, rule: String, addition: String = "") -> Finding {
        let firewall = self.host.firewalls.joined(separator: " or ").nonEmpty ?? "a firewall of this machine"
        if !self.host.managesFirewalls, !self.host.firewallGaps.isEmpty {
            return self.finding(
                what,
                cause: "\(firewall) drops the pods' packets in its \(chain) chain, and --manage-firewall is false",
                remedy: "accept the traffic of \(self.options.podRange) there, or run \(command: .stop()) and "
                    + "\(command: .up(.manageFirewall))"
            )
        }
        let program = self.options.podRange.family == .ipv4 ? "iptables" : "ip6tables"
        return self.finding(
            what,
            cause: "\(firewall) drops the pods' packets in its \(chain) chain",
            remedy: "\(program) -I \(chain) \(rule) -j ACCEPT\(addition); "
                + "for nftables, find the rule in `nft list ruleset`"
        )
    }

    private func unforwarded(_ what: String) -> Finding {
        self.filtered(what, chain: "FORWARD", rule: "-s \(self.options.podRange)", addition: ", and the same with -d")
    }

    func neighbour(_ address: IPAddress, failure: String) -> Finding {
        self.unforwarded("a pod cannot reach another one on its node, at \(address): \(failure)")
    }

    /// - Parameter isTunnelled: true if the route to that pod leads into the tunnel.
    /// - Parameter nodeAnswers: true if the other node answers this one at its own address.
    func remote(_ node: String, at address: IPAddress, failure: String, isTunnelled: Bool, nodeAnswers: Bool) -> Finding
    {
        let what = "a pod cannot reach one on \(node), at \(address): \(failure)"
        let there = "run \(command: .check) on \(node)"
        guard nodeAnswers else {
            return self.finding(what, cause: "this machine does not reach \(node) either", remedy: there)
        }
        guard isTunnelled else {
            return self.finding(
                what,
                cause: "one of the nodes does not forward, or the network drops foreign source addresses, as clouds do",
                remedy: "\(there); if that passes, the cluster needs --network-backend vxlan"
            )
        }
        let name = self.options.networking.backend == .wireguard ? "WireGuard" : "VXLAN"
        let port = self.options.networking.backend.tunnelPort ?? 0
        let command = self.tunnelCommand ?? "ufw allow \(port)/udp"
        return self.finding(
            what,
            cause: "a firewall on one of the nodes or between them blocks \(name)'s UDP port \(port)",
            remedy:
                "open it on both and between them, as by `\(command)`; else \(there)"
        )
    }

    func service(_ address: IPAddress, failure: String, podsAnswer: Bool) -> Finding {
        let what = "a pod cannot reach a Service, at \(address): \(failure)"
        guard podsAnswer else { return self.unforwarded(what) }
        return self.finding(
            what,
            cause: "the proxy's rules are missing or out of date, or those of another program take \(address) first",
            remedy: "see \(command: .logs("proxy")) and `nft list ruleset`"
        )
    }

    /// - Parameter serverAnswers: true if the pod can connect to its node's DNS server directly.
    func dns(_ name: String, failure: String, serverAnswers: Bool) -> Finding {
        let what = "a pod cannot resolve \(name): \(failure)"
        // The rule admits only what the service proxy has sent to the node, and none of the machine's own ports.
        let rule = "-i \(self.options.bridgeName) -m conntrack --ctstate DNAT"
        guard serverAnswers else { return self.filtered(what, chain: "INPUT", rule: rule) }
        return self.finding(
            what,
            cause: "a firewall drops UDP to port \(self.options.dns.port), or the Service kube-dns is broken",
            remedy:
                "see \(command: .logs("dns")), `kubectl -n kube-system describe service kube-dns` "
                + "and `nft list ruleset`"
        )
    }

    func egress(_ address: IPAddress, failure: String) -> Finding {
        self.unforwarded("a pod cannot reach \(address), although its node can: \(failure)")
    }

    func nameServers(_ addresses: [IPAddress], in path: String, failure: String) -> Finding {
        let names = addresses.map(\.description).joined(separator: ", ")
        return Finding(
            .podNetwork,
            "the name server \(names) is dead: \(failure)",
            cause: "it is down or blocked, or \(path) is out of date; image pulls and the pods' lookups fail",
            remedy: "name one that works in \(path), or by `resolvectl dns \(self.host.uplink ?? "LINK") ADDRESS`"
        )
    }

    /// - Parameter largest: the largest size that got through; nil if only small packets did.
    func mtu(_ mtu: Int, to place: String, largest: Int?) -> Finding {
        // The pods' MTU follows that of the uplink, less the tunnel's headers.
        let size = (largest ?? 1200) + max(0, (self.host.uplinkMTU ?? mtu) - mtu)
        return Finding(
            .podNetwork,
            "packets of \(mtu) bytes, the MTU, vanish on the way to \(place)"
                + (largest.map { ", while those of \($0) pass" } ?? ""),
            cause: "a link on the way has a smaller MTU than this node's, so large transfers hang",
            remedy: "raise that MTU; or on each node `ip link set \(self.host.uplink ?? "LINK") mtu \(size)`, and "
                + "delete its pods"
        )
    }
}

extension NetworkCauses {
    /// Takes the facts of this machine, and reads its firewall.
    init(_ options: ClusterOptions, host: HostFacts) {
        let firewall = try? HostFirewall.examine(options)
        let command = options.networking.backend.tunnelPort.flatMap { firewall?.command(opening: $0, .udp) }
        self.init(options: options, host: host, tunnelCommand: command)
    }
}
