internal import Core
internal import Documents
internal import Transport

extension APIServer {
    /// Adds tasks to the group that reload the configuration's files when they change.
    func follow(_ files: ReloadedFiles, in group: inout ThrowingTaskGroup<Void, any Error>) {
        func follow(_ file: ReloadedFile?, _ use: @escaping @Sendable (String) async throws -> Void) {
            guard let file else { return }
            group.addPart("reload of \(file.path)") { await file.run(logger: self.logger, use) }
        }
        follow(files.clientAuthority) { try await self.use(clientAuthoritiesPEM: $0) }
        follow(files.proxyAuthority) { try await self.use(proxyAuthoritiesPEM: $0) }
        follow(files.authentication) {
            let issuers = Set(self.configuration.serviceAccountIssuers)
            try await self.access.use(try AuthenticationConfiguration(yaml: $0, disallowing: issuers))
        }
        follow(files.authorization) {
            try self.access.use(try AuthorizationConfiguration(yaml: $0, readFile: ReloadedFile.read))
        }
    }

    /// Replaces the client CA bundle. Certificates from any other CA are rejected from now on, even on existing
    /// connections.
    private func use(clientAuthoritiesPEM pem: String) async throws {
        try ConfigurationError.wrapping { try self.access.use(clientAuthoritiesPEM: pem) }
        try await self.useTLS { $0.tls.clientCAPEM = pem }
    }

    /// Replaces the front proxy's CA bundle. Proxies with certificates from any other CA are no longer trusted.
    private func use(proxyAuthoritiesPEM pem: String) async throws {
        try ConfigurationError.wrapping { try self.access.use(proxyAuthoritiesPEM: pem) }
        try await self.useTLS { $0.proxyAuthentication?.caPEM = pem }
    }

    private func useTLS(_ change: (inout Configuration) -> Void) async throws {
        // This runs under the lock, so that neither change is lost when two files change at once.
        try self.current.change { current in
            var configuration = current
            change(&configuration)
            try self.server.reload(tls: configuration.serverTLS)
            current = configuration
        }
        try await self.extensionAuthentication.publish()
    }

    var extensionAuthentication: ExtensionAuthentication {
        let configuration = self.current.value
        return ExtensionAuthentication(
            service: self.service,
            clientAuthority: configuration.tls.clientCAPEM,
            proxy: configuration.proxyAuthentication
        )
    }
}

extension APIServer.Configuration {
    /// The TLS settings with the front proxy's CA added, because clients choose a certificate by the CAs the server
    /// names.
    var serverTLS: TLSServerConfiguration {
        var tls = self.tls
        if let authority = self.proxyAuthentication?.caPEM {
            tls.clientCAPEM = [tls.clientCAPEM, authority].compactMap(\.self).joined(separator: "\n")
        }
        return tls
    }
}
