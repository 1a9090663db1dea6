package import Settings

/// Addresses for Services of type LoadBalancer: a controller hands them out, and an agent on each node announces them.
package struct BalancerSection: NodeBoundSection {
    package static let scope: SettingScope? = .allControlPlanes

    @Setting("Give Services of type LoadBalancer addresses, unless there is a cloud provider.", flag: "load-balancers")
    package var enabled = true
    @Setting(
        """
        Free addresses on the nodes' link for load balancers, instead of the nodes' own: CIDRs, ranges \
        (192.0.2.240-192.0.2.250) or addresses, of IPv4 and IPv6.
        """,
        flag: "load-balancer-pool"
    )
    package var pool: AddressPool?
    @Setting(
        "Addresses from the pool for Ingresses, which fail over: one for each IP family, or auto.",
        flag: "ingress-addresses"
    )
    var ingressAddresses: [String]?

    /// The pool's addresses for Ingresses: empty for any, and nil to use the nodes' own addresses.
    package var chosenAddresses: [IPAddress]? { self.ingressAddresses?.compactMap { IPAddress($0) } }

    package func validate(_ problems: inout SettingProblems, in options: ClusterOptions) {
        guard let pool = self.pool else {
            if self.ingressAddresses != nil { problems.add(self.$ingressAddresses, "needs \(self.$pool)") }
            return
        }
        if !self.enabled || options.hasCloudProvider {
            problems.add(self.$pool, "is of no use with \(self.$enabled) false or \(options.node.$cloudProvider)")
        }
        for (setting, range) in options.ranges where pool.overlaps(range) {
            problems.add(self.$pool, "overlaps \(setting) \(range)")
        }
        if options.controlPlane.virtualIP.map(pool.contains) == true {
            problems.add(options.controlPlane.$virtualIP, "lies in \(self.$pool)")
        }
        let families = Set((self.chosenAddresses ?? []).filter(pool.contains).map(\.family)).intersection(
            options.families
        )
        if let texts = self.ingressAddresses, texts != ["auto"], families.count != texts.count {
            problems.add(
                self.$ingressAddresses,
                "must be auto, or one address from \(pool) for each of the cluster's IP families"
            )
        }
    }
}
