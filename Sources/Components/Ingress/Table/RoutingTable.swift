/// The routing model: all that Ingresses and Gateways ask of a node's proxy, without the endpoints of Services.
package struct RoutingTable: Hashable, Codable, Sendable {
    /// A TCP port at which the nodes listen.
    struct Port: Hashable, Codable, Sendable {
        var number: Int
        var isTLS: Bool
        /// The rules for HTTP requests. Of those with the same host and path the first that matches is taken.
        var rules: [RoutingRule] = []
        /// The rules for TLS connections that are passed on as they are, by their server name.
        var passthrough: [RoutingRule] = []
        /// The certificates. If several are for the same host, the first is served.
        var certificates: [Certificate] = []
    }

    /// A certificate for a server name (SNI).
    struct Certificate: Hashable, Codable, Sendable {
        var host: HostPattern
        /// A key of `keyPairs`.
        var keyPair: String
        /// The scopes whose narrower hosts the certificate may serve, as in `RoutingRule.scopes`.
        var scopes: [RoutingScope]?
    }

    /// A host that belongs to a namespace.
    struct OwnedHost: Hashable, Codable, Sendable {
        var host: HostPattern
        /// The scope whose rules for wider hosts may serve it.
        var scope: RoutingScope
    }

    /// The ports, sorted by number.
    var ports: [Port] = []
    /// Certificate chains with their private keys (PEM), by the `namespace/name` of their Secrets.
    var keyPairs: [String: String] = [:]
    /// The hosts that have an owner; nil if there are none, as in a table that an earlier release published.
    var ownedHosts: [OwnedHost]?

    /// Adds to a port, which is opened if need be.
    mutating func edit(port number: Int, isTLS: Bool, _ change: (inout Port) -> Void) {
        let index = self.ports.firstIndex { $0.number >= number } ?? self.ports.count
        if self.ports.dropFirst(index).first?.number != number {
            self.ports.insert(Port(number: number, isTLS: isTLS), at: index)
        }
        change(&self.ports[index])
    }
}
