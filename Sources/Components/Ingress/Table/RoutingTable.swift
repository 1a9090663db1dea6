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
        /// The port to which clients connect, if this one is behind the Service of a Gateway or an IngressClass that
        /// has its own address.
        var publicNumber: Int?
        /// True if it is behind the Service of an IngressClass.
        var isOfClass: Bool?
        /// True if only `insiders` and the node itself may connect.
        var isPrivate: Bool?

        /// True if `ownedHosts` apply. They do not where one Gateway has the port to itself.
        var hasOwnedHosts: Bool { self.publicNumber == nil || self.isOfClass == true }

        /// True if all connections are passed on by `passthrough`, without waiting for a server name.
        var isTCP: Bool { !self.isTLS && !self.passthrough.isEmpty }
    }

    /// A certificate for a server name (SNI).
    struct Certificate: Hashable, Codable, Sendable {
        var host: HostPattern
        /// A key of `keyPairs`.
        var keyPair: String
        /// The scopes whose narrower hosts the certificate may serve, as in `RoutingRule.scopes`.
        var scopes: [RoutingScope]?
        var clients: ClientVerification?
    }

    /// The request for a client's certificate in the handshake. `RoutingGuard.clientCertificate` judges the result.
    struct ClientVerification: Hashable, Codable, Sendable {
        /// The CA certificates, as a key of `keyPairs`.
        var authority: String
        /// True if the handshake fails without a valid certificate.
        var isRequired = false
    }

    /// A host that belongs to a namespace.
    struct OwnedHost: Hashable, Codable, Sendable {
        var host: HostPattern
        /// The scope whose rules for wider hosts may serve it.
        var scope: RoutingScope
    }

    /// The ports, sorted by number.
    var ports: [Port] = []
    /// Certificate chains with their private keys (PEM), by the `namespace/name` of their Secrets; and CA
    /// certificates, by a namespace and their digest.
    var keyPairs: [String: String] = [:]
    /// The texts of `PasswordFile`s, by a namespace and their digest.
    var passwords: [String: String]?
    /// The hosts that have an owner; nil if there are none.
    var ownedHosts: [OwnedHost]?
    /// The settings of the proxies; nil for the defaults.
    var settings: HAProxySettings?
    /// The addresses of all nodes, to which no external backend may lead.
    var nodeAddresses: [String]?
    /// The addresses and ranges of the cluster's pods and nodes; nil unless a port is private.
    var insiders: [String]?

    /// Adds to a port, which is opened if need be.
    mutating func edit(port number: Int, isTLS: Bool, _ change: (inout Port) -> Void) {
        let index = self.ports.firstIndex { $0.number >= number } ?? self.ports.count
        if self.ports.dropFirst(index).first?.number != number {
            self.ports.insert(Port(number: number, isTLS: isTLS), at: index)
        }
        change(&self.ports[index])
    }
}
