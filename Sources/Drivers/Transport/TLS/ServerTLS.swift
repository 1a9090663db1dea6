internal import Certificates
internal import Logging
internal import NIOCore
internal import NIOSSL
internal import Synchronization

/// A server's side of TLS: its context, and the check of its clients' certificates. State: `Mutex`.
final class ServerTLS: Sendable {
    /// The TLS of one connection. Confined to its event loop.
    final class Handshake {
        private let server: ServerTLS
        /// The client's certificates; nil if it has sent none, as when it resumes a session.
        fileprivate var presented: [[UInt8]]?

        fileprivate init(_ server: ServerTLS) { self.server = server }

        /// Returns the client's certificates, the leaf first. Call it once the handshake has proved that the client has
        /// the leaf's key.
        func clientChain(of handler: NIOSSLServerHandler) -> [[UInt8]] {
            if let presented {
                self.server.remember(presented)
                return presented
            }
            guard let leaf = try? handler.peerCertificate?.toDERBytes() else { return [] }
            return self.server.chains.withLock { $0.byLeaf[leaf] } ?? [leaf]
        }
    }

    private static let chainBytesMax = 1 << 20

    private let context: RenewableContext
    /// Nil if the handshake takes any client certificate.
    private let verifier: CertificateVerifier?
    /// The chains that have intermediate CAs. Of a resumed session, NIOSSL gives only the leaf.
    private let chains = Mutex<(byLeaf: [[UInt8]: [[UInt8]]], bytes: Int)>(([:], 0))

    /// - Throws: `TransportError.badCredentials`.
    init(_ tls: TLSServerConfiguration) throws {
        self.context = try RenewableContext(tls.certificate) { try tls.makeContext() }
        // Without a client CA no client can be verified; the system's CAs are not meant for clients.
        let roots = try tls.clientCAPEM.map(CertificatePool.init(bundle:)) ?? CertificatePool()
        self.verifier = tls.clientCertificates == .unverified ? nil : .init(trusting: roots, for: .client)
    }

    /// Adds the handler for a new connection.
    func begin(in pipeline: ChannelPipeline.SynchronousOperations, logger: Logger) throws -> Handshake {
        let handshake = Handshake(self)
        let handler = NIOSSLServerHandler(context: self.context.current) { chain, verdict in
            let der = chain.der
            do {
                try self.verifier?.verify(der, at: .now)
                handshake.presented = der
                verdict.succeed(.certificateVerified)
            } catch {
                logger.debug("refused a client certificate", metadata: [LogKey.error: "\(error)"])
                verdict.succeed(.failed)
            }
        }
        try pipeline.addHandler(handler)
        return handshake
    }

    private func remember(_ chain: [[UInt8]]) {
        guard chain.count > 1 else { return }
        self.chains.withLock { chains in
            guard chains.byLeaf.updateValue(chain, forKey: chain[0]) != chain else { return }
            chains.bytes += chain.joined().count
            guard chains.bytes > Self.chainBytesMax else { return }
            // A new context resumes no earlier session, so that no client comes back without its chain.
            self.context.replace()
            chains = ([:], 0)
        }
    }
}
