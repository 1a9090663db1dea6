internal import Core
internal import KubernetesAPI

/// A node's place among routers, which decides how WireGuard reaches it. Pure.
struct NodeSite {
    /// The way from one node to another.
    enum Path: Equatable {
        case direct(IPAddress)
        /// The other node is behind NAT, and WireGuard learns its address from the packets that it sends.
        case learned
        /// Neither can reach the other, so a node that both reach forwards their packets.
        case relayed
    }

    let address: IPAddress
    /// The address at which everybody reaches it, such as that of a 1:1 NAT.
    var external: IPAddress?
    /// The address of the router behind which it is hidden.
    var translated: IPAddress?

    private static let privateRanges = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7"]
        .compactMap { CIDR($0) }

    /// True if nodes behind NAT can send to it.
    var isPublic: Bool {
        self.external != nil || self.translated == nil && !Self.privateRanges.contains { $0.contains(self.address) }
    }

    /// Returns the way to another node. Both ends agree on whether it is relayed.
    /// - Parameter isOnLink: true if the other's address lies in this node's network.
    func path(to other: NodeSite, isOnLink: Bool) -> Path {
        if isOnLink, self.translated == other.translated { return .direct(other.address) }
        switch (self.translated, other.translated) {
        case (nil, nil): return .direct(other.external ?? other.address)
        case (nil, _): return self.isPublic ? .learned : .relayed
        default: return other.isPublic ? .direct(other.external ?? other.address) : .relayed
        }
    }
}

extension NodeSite {
    init(of node: CoreV1.Node, at address: IPAddress) {
        func noted(_ annotation: String) -> IPAddress? {
            node.metadata.annotations[annotation].flatMap { IPAddress($0) }.flatMap { $0.isGlobalUnicast ? $0 : nil }
        }
        self.address = address
        self.external = noted(PodRouter.externalAddressAnnotation)
        self.translated = self.external == nil ? noted(PodRouter.translatedAddressAnnotation) : nil
    }
}

extension CoreV1.Node {
    /// The annotations from which its `NodeSite` follows.
    var siteAnnotations: [String] {
        [PodRouter.externalAddressAnnotation, PodRouter.translatedAddressAnnotation].map {
            self.metadata.annotations[$0] ?? ""
        }
    }
}
