internal import NIOCore
internal import NIOSSL

extension TLSServerConfiguration {
    /// The configuration in NIOSSL's terms. Parses certificates; throws `TransportError.badCredentials`.
    func makeContext() throws -> NIOSSLContext {
        do {
            let shown =
                self.certificate?.current ?? (chainPEM: self.certificateChainPEM, privateKeyPEM: self.privateKeyPEM)
            let chain = try NIOSSLCertificate.fromPEMBytes(Array(shown.chainPEM.utf8))
            let key = try NIOSSLPrivateKey(bytes: Array(shown.privateKeyPEM.utf8), format: .pem)
            var configuration = TLSConfiguration.makeServerConfiguration(
                certificateChain: chain.map { .certificate($0) },
                privateKey: .privateKey(key)
            )
            configuration.minimumTLSVersion = self.allowsTLS12 ? .tlsv12 : .tlsv13
            // Connections are closed only after their last write, and a peer that is gone never answers `close_notify`.
            configuration.shutdownTimeout = .seconds(1)
            configuration.applicationProtocols = ["h2", "http/1.1"]
            switch self.clientCertificates {
            case .none: configuration.certificateVerification = .none
            case .unverified, .optional: configuration.certificateVerification = .optionalVerification
            case .required: configuration.certificateVerification = .noHostnameVerification
            }
            configuration.allowKeysOfGo()
            // These only tell the client which CAs are accepted. `ServerTLS` verifies its certificate.
            if let clientCAPEM = self.clientCAPEM {
                configuration.trustRoots = .certificates(try NIOSSLCertificate.fromPEMBytes(Array(clientCAPEM.utf8)))
                configuration.sendCANameList = true
            } else {
                configuration.trustRoots = .certificates([])
            }
            return try NIOSSLContext(configuration: configuration)
        } catch {
            throw TransportError(.badCredentials, "load a server's certificate and key", cause: error)
        }
    }
}
