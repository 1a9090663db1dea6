internal import ArgumentParser
internal import Controllers
internal import Core

/// The flags of Martlet's own load balancers.
struct LoadBalancerFlags: ParsableArguments {
    @Option(help: "Give Services of type LoadBalancer addresses, unless there is a cloud provider: true or false.")
    var loadBalancers = true

    @Option(
        help: """
            Free addresses on the nodes' link for load balancers, instead of the nodes' own: CIDRs, ranges \
            (192.0.2.240-192.0.2.250) or addresses, of IPv4 and IPv6, separated by commas.
            """
    )
    var loadBalancerPool = ""

    func apply(to options: inout ClusterOptions) throws {
        options.hasLoadBalancers = self.loadBalancers
        guard !self.loadBalancerPool.isEmpty else { return }
        func refusal(_ problem: String) -> BootstrapError {
            BootstrapError(.badOption, "--load-balancer-pool \(self.loadBalancerPool) \(problem)")
        }
        guard let pool = AddressPool(self.loadBalancerPool.split(separator: ",").map(String.init)) else {
            throw refusal("is not a list of unicast addresses, CIDRs and ranges")
        }
        guard self.loadBalancers, !options.hasCloudProvider else {
            throw refusal("is of no use with --load-balancers false or --cloud-provider")
        }
        for (flag, range) in options.ranges where pool.overlaps(range) { throw refusal("overlaps \(flag) \(range)") }
        options.loadBalancerPool = pool
    }
}

extension ClusterOptions {
    /// The addresses that the control plane gives to load balancers.
    var balancerSupply: BalancerAddressController.Supply {
        guard self.hasLoadBalancers, !self.hasCloudProvider else { return .off }
        return self.loadBalancerPool.map { .pool($0) } ?? .nodes
    }
}
