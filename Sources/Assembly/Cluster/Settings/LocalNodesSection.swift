internal import Settings

/// The settings of a `LocalCluster`.
struct LocalNodesSection: NodeBoundSection {
    @Setting(
        "Run this many nodes, each in namespaces of its own and in the background: see `martlet node`.",
        flag: "nodes",
        rule: .within(1...200)
    )
    var count: Int?
    @Setting("The number of control planes among these nodes.", flag: "control-planes", rule: .atLeast(1))
    var controlPlanes = 1
    @Setting(
        "CIDR ranges for these nodes' IPs, one per IP family; by default 172.30.0.0/24 and fd00:172:30::/64.",
        flag: "nodes-cidr",
        rule: .networks { $0.hostBits >= 8 ? nil : "of at least 256 addresses" }
    )
    var cidrs: [CIDR]?
    @Setting(
        """
        TCP ports of these nodes to publish on this machine beside those of the API and ingress. One that leads to \
        the API or to ingress moves that port.
        """,
        flag: "publish",
        traits: .repeatable,
        rule: SettingRule { $0.count <= 256 ? nil : "has more than 256 ports" }
    )
    var publish: [PublishedPort] = []
    @Setting("This machine's address for published ports, such as 127.0.0.1; by default all.", flag: "publish-address")
    var publishAddress: IPAddress?

    var publication: PortPublication {
        PortPublication(chosen: self.publish, address: self.publishAddress?.description)
    }

    func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard let count = self.count else {
            for setting in self.settings where setting.isChanged {
                problems.add(setting, "needs \(self.$count)")
            }
            return
        }
        if options.role != .single || options.externalRuntime != nil {
            problems.add(self.$count, "is only for `martlet up`, and only with the built-in runtime")
        }
        if self.controlPlanes > count { problems.add(self.$controlPlanes, "is more than \(self.$count) \(count)") }
        for network in self.cidrs ?? [] where !options.families.contains(network.family) {
            problems.add(self.$cidrs, "is of no IP family of the cluster", item: "\(network)")
        }
        if let (first, second) = self.publication.collision {
            problems.add(self.$publish, "and \(second) have the same port of the host", item: "\(first)")
        }
    }
}

extension ClusterOptions {
    /// The nodes that run in namespaces of this machine; nil if the machine is a node itself.
    var localShape: LocalCluster.Shape? {
        let section = self.localNodes
        guard let count = section.count else { return nil }
        let networks = self.families.compactMap { family in
            section.cidrs?.first { $0.family == family } ?? CIDR(family == .ipv4 ? "172.30.0.0/24" : "fd00:172:30::/64")
        }
        return LocalCluster.Shape(
            count: count,
            controlPlanes: section.controlPlanes,
            networks: networks,
            publication: section.publication
        )
    }
}
