internal import ArgumentParser
internal import Balancer
internal import ControllerRuntime
internal import Controllers
internal import Core
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient

/// Addresses for Services of type LoadBalancer: a controller hands them out, and an agent on each node announces them.
struct BalancerAddOn: AddOn {
    /// The flags of the load balancers.
    struct Flags: ParsableArguments {
        @Option(help: "Give Services of type LoadBalancer addresses, unless there is a cloud provider: true or false.")
        var loadBalancers = true

        @Option(
            help: """
                Free addresses on the nodes' link for load balancers, instead of the nodes' own: CIDRs, ranges \
                (192.0.2.240-192.0.2.250) or addresses, of IPv4 and IPv6, separated by commas.
                """
        )
        var loadBalancerPool = ""

        @Option(help: "Addresses from the pool for Ingresses, which fail over: one for each IP family, or auto.")
        var ingressAddresses = ""

        func addOn(in options: ClusterOptions) throws -> BalancerAddOn {
            let pool = try self.pool(in: options)
            let addresses = try self.addressesOfIngress(in: pool, families: options.families)
            return BalancerAddOn(isEnabled: self.loadBalancers, pool: pool, ingressAddresses: addresses)
        }

        private func addressesOfIngress(in pool: AddressPool?, families: [IPFamily]) throws -> [IPAddress]? {
            guard !self.ingressAddresses.isEmpty else { return nil }
            func refusal(_ problem: String) -> BootstrapError {
                BootstrapError(.badOption, "--ingress-addresses \(self.ingressAddresses) \(problem)")
            }
            guard let pool else { throw refusal("needs --load-balancer-pool") }
            guard self.ingressAddresses != "auto" else { return [] }
            let texts = self.ingressAddresses.split(separator: ",")
            let addresses = texts.compactMap { IPAddress(String($0)) }.filter(pool.contains)
            guard Set(addresses.map(\.family)).intersection(families).count == texts.count else {
                throw refusal("must be auto, or one address from \(pool) for each of the cluster's IP families")
            }
            return addresses
        }

        private func pool(in options: ClusterOptions) throws -> AddressPool? {
            guard !self.loadBalancerPool.isEmpty else { return nil }
            func refusal(_ problem: String) -> BootstrapError {
                BootstrapError(.badOption, "--load-balancer-pool \(self.loadBalancerPool) \(problem)")
            }
            // MetalLB allows spaces around the hyphen of a range.
            let entries = self.loadBalancerPool.replacing(" - ", with: "-").split(separator: ",")
            guard let pool = AddressPool(entries.map { String($0).trimmed }) else {
                throw refusal("is not a list of unicast addresses, CIDRs and ranges")
            }
            guard self.loadBalancers, !options.hasCloudProvider else {
                throw refusal("is of no use with --load-balancers false or --cloud-provider")
            }
            for (flag, range) in options.ranges where pool.overlaps(range) {
                throw refusal("overlaps \(flag) \(range)")
            }
            if let address = options.virtualIP, pool.contains(address) {
                throw BootstrapError(.badOption, "--control-plane-vip \(address) lies in --load-balancer-pool")
            }
            return pool
        }
    }

    static let settings = Setting.section(
        .allControlPlanes,
        [
            ("loadBalancers.enabled", "load-balancers", .flag), ("loadBalancers.pool", "load-balancer-pool", .list),
            ("loadBalancers.ingressAddresses", "ingress-addresses", .list),
        ]
    )

    /// False if Services of type LoadBalancer are left to other controllers.
    var isEnabled = true
    /// The pool of addresses for load balancers; nil to use the nodes' own addresses.
    var pool: AddressPool?
    /// The pool's addresses for Ingresses: empty for any, and nil to use the nodes' own addresses.
    var ingressAddresses: [IPAddress]?

    var flags: [String: String?] {
        [
            "--load-balancers": self.isEnabled ? nil : "false", "--load-balancer-pool": self.pool?.description,
            "--ingress-addresses": self.ingressAddresses.map { FamilyList.text($0).nonEmpty ?? "auto" },
        ]
    }

    func keeper(on controlPlane: ControlPlaneNode, informers: SharedInformers?) throws -> Keeper? {
        guard let informers else { return nil }
        let key = IngressAddressService.key
        let cache = try informers.informer(
            CoreV1.Service.self,
            namespace: key.namespace,
            fieldSelector: "metadata.name=\(key.name)"
        )
        let service = IngressAddressService(
            addresses: self.ingressAddresses,
            settings: controlPlane.options.addOns.ingress.routing
        )
        return { try await service.keep(controlPlane.ownClient, cache: cache) }
    }

    /// Returns the controller even if the add-on is disabled, so that it takes back the addresses that it assigned.
    func controllers(_ options: ClusterOptions) -> [any Controller] {
        let record = ObjectKey(namespace: PublishedTable.namespace, name: IngressNames.hostsConfigMap)
        let ingress = options.addOns.ingress
        let controller = BalancerAddressController(
            self.supply(options),
            ingressRecord: ingress.isEnabled ? record : nil,
            ingressNodes: ingress.routing.nodes
        )
        return [controller]
    }

    func components(on node: NodeComponents) -> [NodeComponents.Component] {
        guard self.supply(node.options) != .off else { return [] }
        var agent = BalancerAgent(
            nodeName: node.options.nodeName,
            nodeAddress: node.options.nodeAddress,
            client: node.registration.client,
            clock: node.clock,
            logger: node.logger.of("load-balancers")
        )
        agent.ownPorts = node.options.ownPorts
        let haproxy = IngressAddOn.haproxy(node.options)
        agent.ingress = (IngressAddressService.key, { haproxy.configurationVersion != nil && haproxy.isRunning })
        return [("load-balancers", { [agent] in try await agent.run(seed: .random(in: 0...UInt64.max)) })]
    }

    private func supply(_ options: ClusterOptions) -> BalancerAddressController.Supply {
        guard self.isEnabled, !options.hasCloudProvider else { return .off }
        return self.pool.map { .pool($0) } ?? .nodes
    }
}
