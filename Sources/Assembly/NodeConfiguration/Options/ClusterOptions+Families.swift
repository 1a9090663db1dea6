internal import Controllers
package import Core

/// The lists with one entry per IP family of the cluster, the primary family's first. None is empty.
extension ClusterOptions {
    /// The pod CIDRs of the cluster.
    package var podRanges: [CIDR] { [self.podRange, self.secondPodRange].compactMap(\.self) }

    /// The Service CIDRs of the cluster.
    package var serviceRanges: [CIDR] { [self.serviceRange, self.secondServiceRange].compactMap(\.self) }

    /// The node's pod CIDRs. Unless some were assigned, they are the first subnets of the cluster's pod CIDRs.
    package var nodePodRanges: [CIDR] {
        guard self.assignedPodRanges.isEmpty else { return self.assignedPodRanges }
        return self.podRanges.map { $0.subnet(at: 0, prefixLength: $0.nodeMaskSize) ?? $0 }
    }

    /// The node's addresses. In a dual-stack cluster it may lack the second.
    package var nodeAddresses: [IPAddress] { [IPAddress(self.nodeAddress), self.secondNodeAddress].compactMap(\.self) }

    /// The addresses of the cluster's DNS service, which is single-stack as kubeadm's is.
    package var dnsServiceAddresses: [IPAddress] { [self.serviceRange.address(at: 10)].compactMap(\.self) }

    package var families: [IPFamily] { self.podRanges.map(\.family) }

    package var hasIPv6: Bool { self.families.contains(.ipv6) }

    /// The address to listen at for clients of all the cluster's families.
    package var anyAddress: String { self.hasIPv6 ? "::" : "0.0.0.0" }

    /// The address with which packets of the second family leave the machine now. Among several nodes, it must be on
    /// the link of the primary address: behind another link, such as a hypervisor's NAT, all may have the same one.
    /// - Parameter current: the address that the node has beside that primary one, which needs no further look.
    func detectSecondAddress(beside primary: String, keeping current: IPAddress? = nil) -> IPAddress? {
        // A cloud provider refuses a node that claims an address unknown to the provider.
        guard let range = self.secondPodRange, !self.hasCloudProvider,
            let source = NodeAddress.address(towards: NodeAddress.elsewhere(range.family), keeping: current),
            // A machine that has a route but no address of its own would use that of a CNI provider's bridge.
            !range.contains(source)
        else { return nil }
        guard self.isMultiNode, source != current else { return source }
        return NodeAddress.address(like: source, onLinkOf: primary)
    }

    /// The addresses that the node would have now. One that has no successor yet stays, except that a single node
    /// falls back on its pods' gateway and drops its second address.
    var presentAddresses: [IPAddress] {
        guard let current = IPAddress(self.nodeAddress) else { return [] }
        var primary: IPAddress? = current
        if self.isWorker, !self.isNodeAddressFixed {
            primary = self.endpoint.flatMap(self.address(towards:)).flatMap { IPAddress($0) }
        }
        if primary == nil || self.role == .single && !self.isNodeAddressFixed {
            let gateway = IPAddress(self.podGateway)
            primary = NodeAddress.detect(
                current.family,
                keeping: current == gateway ? nil : current,
                outside: self.isWorker ? self.podRanges : self.nodePodRanges
            )
            if primary == nil, self.role == .single, !self.hasExternalNetwork { primary = gateway }
        }
        var second = self.secondNodeAddress
        if !self.isSecondNodeAddressFixed {
            second = self.detectSecondAddress(beside: (primary ?? current).description, keeping: second)
        }
        if second == nil, let former = self.secondNodeAddress, self.isMultiNode || NodeAddress.isOnMachine("\(former)")
        {
            second = former
        }
        return [primary ?? current, second].compactMap(\.self)
    }

    /// The address of the primary family from which the machine reaches an API server; nil without a route.
    package func address(towards endpoint: ControlPlaneEndpoint) -> String? {
        let family = self.podRange.family
        let host = IPAddress(endpoint.host).flatMap { $0.family == family ? $0 : nil }
        let current = self.nodeAddress == self.podGateway ? nil : IPAddress(self.nodeAddress)
        return NodeAddress.address(towards: host ?? NodeAddress.elsewhere(family), keeping: current)?.description
    }
}
