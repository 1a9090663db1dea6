extension Kubeconfig {
    /// The settings that a client needs to connect, with the context resolved and its files read.
    package struct Connection: Hashable, Sendable {
        /// The API server's URL.
        package var server: String
        /// The CA to trust, as PEM text; nil for the system's trust store.
        package var caPEM: String?
        /// The name to check the server's certificate for, where it differs from the URL's host.
        package var tlsServerName: String?
        /// True if the server's certificate is not verified.
        package var insecureSkipTLSVerify: Bool
        /// The client's certificate and key.
        package var clientKeyPair: KeyPair?
        /// The bearer token.
        package var token: String?
        /// The file that the token was read from. Another process may rotate it.
        package var tokenPath: String?
        /// The namespace to use when none is given.
        package var namespace: String
        /// The URL of the proxy through which the server is reached.
        package var proxyURL: String?
    }

    /// Looks up a context (the current one when nil) and reads the files that it names.
    ///
    /// Relative file names are taken from `directory`, the kubeconfig's own.
    package func connection(context name: String? = nil, directory: String = ".") throws(IdentityError) -> Connection {
        let contextName = name ?? self.currentContext
        guard let context = self.contexts[contextName] else {
            throw IdentityError(.invalidKubeconfig, "context \"\(contextName)\" does not exist")
        }
        guard let cluster = self.clusters[context.cluster] else {
            throw IdentityError(.invalidKubeconfig, "cluster \"\(context.cluster)\" does not exist")
        }
        guard let user = self.users[context.user] else {
            throw IdentityError(.invalidKubeconfig, "user \"\(context.user)\" does not exist")
        }
        let certificate = try Self.text(
            user.clientCertificatePEM,
            path: user.clientCertificatePath,
            directory: directory
        )
        let key = try Self.text(user.clientKeyPEM, path: user.clientKeyPath, directory: directory)
        var pair: KeyPair?
        if let certificate, let key {
            pair = KeyPair(certificatePEM: certificate, privateKeyPEM: key)
        } else if certificate != nil || key != nil {
            throw IdentityError(.invalidKubeconfig, "user \"\(context.user)\" has a certificate or a key, but not both")
        }
        return Connection(
            server: cluster.server,
            caPEM: try Self.text(
                cluster.caPEM,
                path: cluster.certificateAuthorityPath,
                directory: directory
            ),
            tlsServerName: cluster.tlsServerName,
            insecureSkipTLSVerify: cluster.insecureSkipTLSVerify,
            clientKeyPair: pair,
            token: try Self.text(user.token, path: user.tokenPath, directory: directory)?.trimmed,
            tokenPath: user.token == nil ? user.tokenPath.map { Self.absolute($0, directory) } : nil,
            namespace: context.namespace ?? "default",
            proxyURL: cluster.proxyURL == "" ? nil : cluster.proxyURL
        )
    }

    private static func text(
        _ value: String?,
        path: String?,
        directory: String
    ) throws(IdentityError) -> String? {
        if let value { return value }
        guard let path else { return nil }
        let absolute = Self.absolute(path, directory)
        guard let text = try KeyFile.read(absolute) else {
            throw IdentityError(.file, "read \(absolute): no such file")
        }
        return text
    }

    private static func absolute(_ path: String, _ directory: String) -> String {
        path.hasPrefix("/") ? path : "\(directory)/\(path)"
    }

    /// The bearer token that a file holds.
    package static func token(path: String) throws(IdentityError) -> String? {
        try Self.text(nil, path: path, directory: ".")?.trimmed
    }
}
