package import NodeState
package import Settings

/// The settings of a `LocalCluster`.
package struct LocalNodesSection: NodeBoundSection {
    @Setting(
        "Run this many nodes, each in namespaces of its own and in the background: see `martlet node`.",
        flag: "nodes",
        rule: .within(1...200)
    )
    package var count: Int?
    @Setting("The number of control planes among these nodes.", flag: "control-planes", rule: .atLeast(1))
    var controlPlanes = 1
    @Setting(
        "The numbers of the workers that `martlet node remove` has removed.",
        flag: "removed-nodes",
        traits: .hidden
    )
    package var removed: Set<Int> = []
    @Setting(
        "CIDR ranges for these nodes' IPs, one per IP family; by default 172.30.0.0/24 and fd00:172:30::/64.",
        flag: "nodes-cidr",
        rule: .networks { $0.hostBits >= 8 ? nil : "of at least 256 addresses" }
    )
    var cidrs: [CIDR]?
    @Setting(
        """
        TCP ports of these nodes, of a named cluster or of one without root, to publish on this machine beside those \
        of the API and ingress. One that leads to the API or to ingress moves that port.
        """,
        flag: "publish",
        traits: .repeatable,
        rule: SettingRule { $0.count <= 256 ? nil : "has more than 256 ports" }
    )
    package var publish: [PublishedPort] = []
    @Setting(
        "The address of published ports; by default all, and 127.0.0.1 for a named cluster or without root.",
        flag: "publish-address"
    )
    var publishAddress: IPAddress?

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        if let (first, second) = options.settings.publication.collision {
            problems.add(self.$publish, "and \(second) have the same port of the host", item: "\(first)")
        }
        guard let count = self.count else {
            let unused: [any AnySetting] = PrivateNetwork.isInUse ? [self.$controlPlanes, self.$cidrs] : self.settings
            for setting in unused where setting.isChanged { problems.add(setting, "needs \(self.$count)") }
            return
        }
        if options.role != .single || options.externalRuntime != nil {
            problems.add(self.$count, "is only for `martlet up`, and only with the built-in runtime")
        }
        if self.controlPlanes > count { problems.add(self.$controlPlanes, "is more than \(self.$count) \(count)") }
        for network in self.cidrs ?? [] where !options.families.contains(network.family) {
            problems.add(self.$cidrs, "is of no IP family of the cluster", item: "\(network)")
        }
    }
}

extension NodeSettings {
    /// The ports that the settings publish on the host of local nodes or of a `PrivateNetwork`.
    var chosenPorts: [PublishedPort] { self.localNodes.publish + self.localRegistry.publishedPorts }

    var publication: PortPublication {
        PortPublication(chosen: self.chosenPorts, address: self.localNodes.publishAddress?.description)
    }
}

extension ClusterOptions {
    /// The nodes that run in namespaces of this machine; nil if the machine is a node itself.
    package var localShape: LocalShape? {
        let section = self.localNodes
        guard let count = section.count else { return nil }
        let networks = self.families.compactMap { family in
            section.cidrs?.first { $0.family == family } ?? CIDR(family == .ipv4 ? "172.30.0.0/24" : "fd00:172:30::/64")
        }
        return LocalShape(
            count: count,
            controlPlanes: section.controlPlanes,
            networks: networks,
            publication: self.settings.publication
        )
    }
}

/// The number of local nodes, their networks, the primary IP family's first, and their ports on the host.
package struct LocalShape: Hashable, Sendable {
    package var count: Int
    package var controlPlanes: Int
    package var networks: [CIDR]
    package var publication: PortPublication

    /// Returns the address at an index in each network. Index 1 is the host, 2 the virtual IP, and 10 + N node N.
    package func addresses(_ index: Int) -> [IPAddress] { self.networks.compactMap { $0.address(at: index) } }

    /// Returns the address at an index in the network of the primary IP family.
    package func address(_ index: Int) -> String { self.addresses(index).first?.description ?? "" }
}
