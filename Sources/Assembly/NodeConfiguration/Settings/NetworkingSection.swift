package import Proxy
package import Settings

/// The cluster's address ranges, and its pod network.
package struct NetworkingSection: NodeBoundSection {
    package static let scope: SettingScope? = .cluster

    @Setting(
        """
        CIDR ranges for pod IPs, one per IP family; by default 10.244.0.0/16 and fd00:10:244::/56, as far as the \
        machine has a route to the world of their family. Others are chosen if the machine's networks use these.
        """,
        flag: .direct("pod-cidr", aliases: ["pod-network-cidr"]),
        traits: .identity,
        rule: .networks { $0.hostBits >= 3 && $0.prefixLength >= 8 ? nil : "of at least 8 addresses and /8 at most" }
    )
    package var podCIDRs: [CIDR]?
    @Setting(
        "CIDR ranges for Service IPs, one per IP family; by default 10.96.0.0/12 and fd00:10:96::/112.",
        flag: "service-cidr",
        traits: .identity,
        rule: .networks {
            (4...20).contains($0.hostBits) ? nil : "of /\($0.family.bits - 20) to /\($0.family.bits - 4)"
        }
    )
    package var serviceCIDRs: [CIDR]?
    @Setting(
        "The cluster's DNS domain.",
        flag: .direct("cluster-domain", aliases: ["service-dns-domain"]),
        traits: .identity,
        rule: .domain
    )
    package var dnsDomain = "cluster.local"
    @Setting(
        """
        Pod network between nodes: routes (one link), vxlan (UDP port 8472), auto (routes where possible), wireguard \
        (UDP port 51820), or none (a CNI provider of your own, configured in /etc/cni/net.d).
        """,
        flag: "network-backend"
    )
    package var backend = PodRouter.Backend.auto
    @Setting(
        "Install the AdminNetworkPolicy and BaselineAdminNetworkPolicy CRDs and enforce them.",
        flag: "admin-network-policy"
    )
    package var adminNetworkPolicy = false

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        let pods = options.podRanges
        let services = options.serviceRanges
        if pods.map(\.family) != services.map(\.family) {
            let problem: SettingPhrase =
                "must have the IP families of \(self.$serviceCIDRs) \(services.flagText), in that order"
            problems.add(self.$podCIDRs, problem)
        }
        for (pods, services) in zip(pods, services) where pods.overlaps(services) {
            let free = RangeKind.services.candidates(pods.family).first { !$0.overlaps(pods) }
            let remedy = free.map { "use \($0) for the latter" } ?? "choose other ranges"
            problems.add(self.$podCIDRs, "overlaps \(self.$serviceCIDRs) \(services): \(remedy)", item: "\(pods)")
        }
    }
}

extension ClusterOptions {
    /// False for a second cluster on its machine, which has other ports.
    private var hasUsualPorts: Bool { self.kubelet.port == NodeSettings.defaults.kubelet.port }

    /// The ports of the service proxy's health and metrics endpoints; nil for none.
    package var proxyPorts: (health: UInt16?, metrics: UInt16?) {
        let standard = self.hasUsualPorts ? ProxyConfiguration.standardPorts : nil
        let health = self.proxy.healthzPort ?? standard?.health
        let metrics = self.proxy.metricsPort ?? standard?.metrics
        return (health == 0 ? nil : health, metrics == 0 ? nil : metrics)
    }

    /// The listen address of the components' metrics; nil if they are not served.
    package var metricsAddress: String? {
        self.metrics.address?.description ?? (self.hasUsualPorts ? "127.0.0.1" : nil)
    }

    /// The ranges of the addresses at which node ports are open; empty for all. With `primary`, a family in which the
    /// node has no IP gets a range that contains no address of any link.
    package var nodePortRanges: [CIDR] {
        guard self.proxy.nodePortAddresses == ["primary"] else {
            return self.proxy.nodePortAddresses.compactMap { CIDR($0) }
        }
        return self.families.compactMap { family in
            let address = self.nodeAddresses.first { $0.family == family } ?? IPAddress(number: 0, family: family)
            return CIDR(address: address, prefixLength: family.bits)
        }
    }
}

extension SettingRule where Value == [CIDR] {
    /// Allows one network of each IP family.
    /// - Parameter size: returns nil for a range of a good size, and else the words that follow "is not a CIDR".
    static func networks(_ size: @escaping @Sendable (CIDR) -> String?) -> Self {
        Self { ranges in
            guard !ranges.isEmpty else { return "has no range" }
            if let range = ranges.first(where: { $0 != $0.masked }) {
                return "has host bits set: did you mean \(range.masked)?"
            }
            guard Set(ranges.map(\.family)).count == ranges.count else { return "has two ranges of one IP family" }
            return ranges.compactMap(size).first.map { "is not a CIDR \($0)" }
        }
    }
}
