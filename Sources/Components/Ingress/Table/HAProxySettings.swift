/// The cluster's settings for the nodes' proxies. They are part of the routing table, so that workers need no restart.
package struct HAProxySettings: Hashable, Codable, Sendable {
    /// The limit on `trustedProxies`.
    package static let trustedProxiesMax = 1000

    /// The CIDRs of the proxies in front of the nodes, which are trusted to name the client.
    package var trustedProxies: [String] = []
    /// True if the trusted proxies name the client by the PROXY protocol, and false if by `X-Forwarded-*`.
    package var usesProxyProtocol = false
    /// True if every request is logged.
    package var logsAccess = false

    /// True if `X-Forwarded-Proto` can differ from the protocol of the port at which a request arrives.
    var trustsForwardedHeaders: Bool { !self.trustedProxies.isEmpty && !self.usesProxyProtocol }
}
