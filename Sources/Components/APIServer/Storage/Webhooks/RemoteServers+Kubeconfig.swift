internal import Core
internal import Identity
internal import Transport

extension RemoteServers.Peer {
    /// Reads the server from a kubeconfig, the format in which authentication and authorization webhooks are
    /// configured.
    init(kubeconfig yaml: String) throws {
        let connection = try Kubeconfig(yaml: yaml).connection()
        try self.init(
            external: connection.server,
            caPEM: connection.caPEM,
            serverName: connection.tlsServerName
        )
        self.certificate = connection.clientKeyPair.map {
            RenewableCertificate(chainPEM: $0.certificatePEM, privateKeyPEM: $0.privateKeyPEM)
        }
        self.proxy = try connection.proxyURL.map { try HTTPProxy($0, from: "the kubeconfig's proxy-url") }
        self.token = connection.token
        self.trustsAnyone = connection.insecureSkipTLSVerify
    }
}
