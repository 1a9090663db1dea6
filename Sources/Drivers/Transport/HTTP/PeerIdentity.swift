/// The peer's identity, as known from the connection itself.
package struct PeerIdentity: Hashable, Sendable {
    /// The peer's IP address, nil on a unix socket.
    package var remoteAddress: String?
    /// The peer's port, nil on a unix socket.
    package var remotePort: Int?
    /// The certificates that the client has sent, DER, leaf first; empty when there were none.
    package var certificates: [[UInt8]]

    /// An identity; tests make their own.
    package init(remoteAddress: String? = nil, remotePort: Int? = nil, certificates: [[UInt8]] = []) {
        self.remoteAddress = remoteAddress
        self.remotePort = remotePort
        self.certificates = certificates
    }
}
