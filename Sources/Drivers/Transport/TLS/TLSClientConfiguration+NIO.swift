internal import NIOCore
internal import NIOSSL

extension TLSClientConfiguration {
    /// The configuration in NIOSSL's terms. Parses certificates; throws `TransportError.badCredentials`.
    /// It checks only who has signed the server's certificate: `ServerNameCheck` must follow it in the pipeline.
    func makeContext(version: HTTPClientOptions.Version) throws -> NIOSSLContext {
        do {
            var configuration = TLSConfiguration.makeClientConfiguration()
            configuration.minimumTLSVersion = .tlsv12
            configuration.certificateVerification = .noHostnameVerification
            // A server that is gone never answers `close_notify`.
            configuration.shutdownTimeout = .seconds(1)
            configuration.applicationProtocols =
                switch version {
                case .http1: ["http/1.1"]
                case .http2: ["h2"]
                case .negotiated: ["h2", "http/1.1"]
                }
            switch self.trust {
            case .system: break
            case .systemAnd(let pem):
                configuration.additionalTrustRoots = [
                    .certificates(try NIOSSLCertificate.fromPEMBytes(Array(pem.utf8)))
                ]
            case .authorities(let pem):
                configuration.trustRoots = .certificates(try NIOSSLCertificate.fromPEMBytes(Array(pem.utf8)))
            case .anyone: configuration.certificateVerification = .none
            }
            let renewed = self.certificate?.current
            if let certificateChainPEM = renewed?.chainPEM ?? self.certificateChainPEM,
                let privateKeyPEM = renewed?.privateKeyPEM ?? self.privateKeyPEM, !certificateChainPEM.isEmpty
            {
                let chain = try NIOSSLCertificate.fromPEMBytes(Array(certificateChainPEM.utf8))
                configuration.certificateChain = chain.map { .certificate($0) }
                let key = try NIOSSLPrivateKey(bytes: Array(privateKeyPEM.utf8), format: .pem)
                configuration.privateKey = .privateKey(key)
            }
            return try NIOSSLContext(configuration: configuration)
        } catch {
            throw TransportError(.badCredentials, "load a client's certificates and key", cause: error)
        }
    }
}
