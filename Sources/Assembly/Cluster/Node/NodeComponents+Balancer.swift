internal import Balancer
internal import Controllers
internal import Logging

extension NodeComponents {
    /// Empty where no controller of Martlet's gives load balancers their addresses.
    var balancerComponents: [Component] {
        guard self.options.balancerSupply != .off, !self.options.isInKubeadmCluster else { return [] }
        let agent = BalancerAgent(
            nodeName: self.options.nodeName,
            nodeAddress: self.options.nodeAddress,
            client: self.registration.client,
            clock: self.registration.clock,
            logger: self.registration.logger.of("load-balancers")
        )
        return [("load-balancers", { try await agent.run(seed: .random(in: 0...UInt64.max)) })]
    }
}
