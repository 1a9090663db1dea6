internal import Certificates
internal import NIOCore
internal import NIOSSL

extension TLSClientConfiguration {
    /// Returns the verifier of the server's certificate; nil if any is trusted. Throws `TransportError.badCredentials`.
    func makeVerifier() throws -> CertificateVerifier? {
        var roots: CertificatePool
        switch self.trust {
        case .anyone: return nil
        case .system: roots = SystemCertificates.pool()
        case .authorities(let pem): roots = try CertificatePool(bundle: pem)
        case .systemAnd(let pem):
            roots = SystemCertificates.pool()
            roots.add(try CertificatePool(bundle: pem))
        }
        return CertificateVerifier(trusting: roots, for: .server)
    }

    /// The configuration in NIOSSL's terms. Parses certificates; throws `TransportError.badCredentials`.
    /// Unless any server is trusted, it trusts none by itself, and leaves that to a `ServerCertificateCheck`.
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
            configuration.trustRoots = .certificates([])
            if case .anyone = self.trust { configuration.certificateVerification = .none }
            configuration.allowKeysOfGo()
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
