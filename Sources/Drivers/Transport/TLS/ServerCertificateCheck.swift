internal import Certificates
internal import NIOCore
internal import NIOSSL

/// Has a server's certificate verified during the handshake, on a direct connection as well as inside a proxy's tunnel.
/// It follows the TLS handler, and replaces that one's error with the reason. Confined to its event loop.
final class ServerCertificateCheck: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let verifier: CertificateVerifier
    private let host: String
    private var failure: CertificateError?

    /// - Parameter host: the name or the address that was asked for. The zone of an IPv6 address does not count.
    init(_ verifier: CertificateVerifier, host: String) {
        self.verifier = verifier
        self.host = host.contains(":") ? host.cut(at: "%").head : host
    }

    func verify(_ chain: [NIOSSLCertificate], verdict: EventLoopPromise<NIOSSLVerificationResult>) {
        do {
            try self.verifier.verify(chain.der, host: self.host, at: .now)
            verdict.succeed(.certificateVerified)
        } catch {
            self.failure = error
            verdict.succeed(.failed)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.fireErrorCaught(self.failure ?? error)
    }
}

extension [NIOSSLCertificate] {
    /// The certificates' bytes. One that cannot be encoded is empty, which no verifier accepts.
    var der: [[UInt8]] { self.map { (try? $0.toDERBytes()) ?? [] } }
}
