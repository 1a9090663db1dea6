internal import Core
internal import NIOCore

extension SocketAddress {
    /// The IP address of a peer. A listener at `::` takes IPv4 too, and knows such a peer by a mapped address.
    var peerAddress: String? {
        self.ipAddress.map { $0.hasPrefix("::ffff:") ? IPAddress($0)?.description ?? $0 : $0 }
    }
}
