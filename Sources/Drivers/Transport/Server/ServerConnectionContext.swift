internal import Logging

/// The context for the handlers of one accepted connection.
struct ServerConnectionContext {
    /// Tells the handlers of a connection to finish: no new requests, then close.
    struct DrainEvent {}

    let dispatcher: RequestDispatcher
    let connections: ConnectionRegistry
    let limits: HTTPLimits
    let logger: Logger
    let isSecure: Bool
    /// True if the handshake does not verify client certificates, so that showing one proves nothing.
    let acceptsUnverifiedClients: Bool
    let connection: AcceptedConnection
    var peer: PeerIdentity

    var scheme: String { self.isSecure ? "https" : "http" }
}
