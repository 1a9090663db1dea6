/// The source of addresses for the Gateways that do not share those of the nodes.
package enum GatewayAddressSupply: Sendable {
    /// Load balancers have the nodes' addresses, so that only a ClusterIP can be a Gateway's own.
    case clusterIPs
    /// Martlet's address pool, from which every new Gateway gets an address.
    case pool
    /// A cloud provider or another controller of load balancers. They may cost money, so they are used only at need.
    case external
}
