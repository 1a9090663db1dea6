internal import Transport

/// The names that both ends of a tunnel know.
package enum TunnelProtocol {
    /// The path at the API server.
    package static let path = "/martlet/tunnel"
    /// The request's header with the address from which the worker has sent it.
    static let sourceHeader = "martlet-source-address"
    /// The response's header with the address from which it has arrived, if that is another.
    static let translatedHeader = "martlet-translated-address"
    /// The header of a relayed connection, with the token of the line that has asked for it.
    static let tokenHeader = "martlet-connection"
    static let upgrade: HTTPHeaders = ["connection": "Upgrade", "upgrade": "martlet-tunnel"]
    static let heartbeatInterval = Duration.seconds(1)
}
