internal import Core
internal import NIOCore
internal import NIOSSL
internal import NIOTLS

/// Checks that a server's certificate is for the host that was asked for. It follows the rules of Go's clients, on a
/// direct connection as well as inside a proxy's tunnel. Confined to its event loop.
final class ServerNameCheck: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let host: String
    private let tls: NIOSSLClientHandler
    private var isTrusted = false

    init(host: String, tls: NIOSSLClientHandler) {
        self.host = host
        self.tls = tls
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted? = event as? TLSUserEvent {
            self.isTrusted = self.tls.peerCertificate.map(self.isForHost) ?? false
            guard self.isTrusted else { return context.fireErrorCaught(NIOSSLExtraError.failedToValidateHostname) }
        }
        context.fireUserInboundEventTriggered(event)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if self.isTrusted { context.fireChannelRead(data) }
    }

    /// Matches the subject alternative names, in which a wildcard stands for the whole first label (RFC 9525 §6.3).
    private func isForHost(_ certificate: NIOSSLCertificate) -> Bool {
        let names = certificate._subjectAlternativeNames()
        if let address = IPAddress(String(self.host.prefix { $0 != "%" })) {
            return names.contains { $0.nameType == .ipAddress && $0.contents.elementsEqual(address.bytes) }
        }
        let host = (self.host.hasSuffix(".") ? String(self.host.dropLast()) : self.host).lowercased()
        let wanted = [host] + (host.firstIndex(of: ".").map { ["*" + host[$0...]] } ?? [])
        return names.contains { name in
            name.nameType == .dnsName && name.contents.allSatisfy { $0 < 0x80 }
                && wanted.contains(String(decoding: Array(name.contents), as: UTF8.self).lowercased())
        }
    }
}
