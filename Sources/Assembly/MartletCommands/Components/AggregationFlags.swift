internal import APIServer
internal import ArgumentParser
internal import Supervision

/// kube-apiserver's flags for front proxy authentication, and for proxying requests to aggregated API servers.
struct AggregationFlags: ParsableArguments {
    @Option(help: "CA bundle for verifying the front proxy, which identifies users in headers.")
    var requestheaderClientCaFile: String?
    @Option(help: "Common names allowed in the front proxy's certificate.") var requestheaderAllowedNames = ""
    @Option(help: "Request headers that carry the username.") var requestheaderUsernameHeaders = "X-Remote-User"
    @Option(help: "Request headers that carry the user's UID.") var requestheaderUidHeaders = ""
    @Option(help: "Request headers that carry the user's groups.") var requestheaderGroupHeaders = "X-Remote-Group"
    @Option(help: "Prefixes of the request headers that carry extra user attributes.")
    var requestheaderExtraHeadersPrefix = "X-Remote-Extra-"
    @Option(help: "Client certificate for aggregated API servers (PEM).") var proxyClientCertFile: String?
    @Option(help: "Private key for --proxy-client-cert-file.") var proxyClientKeyFile: String?

    func apply(to configuration: inout APIServer.Configuration, _ files: CertificateFiles) throws {
        configuration.proxyAuthentication = try self.proxy()
        configuration.files.proxyAuthority = self.requestheaderClientCaFile
        guard self.proxyClientCertFile != nil || self.proxyClientKeyFile != nil else { return }
        configuration.proxyIdentity = APIServer.ProxyIdentity(
            try files.certificate(
                (self.proxyClientCertFile, "--proxy-client-cert-file"),
                key: (self.proxyClientKeyFile, "--proxy-client-key-file")
            )
        )
    }

    private func proxy() throws -> ProxyAuthentication? {
        guard let path = self.requestheaderClientCaFile else { return nil }
        let pem = try RequiredFile.read(path, flag: "--requestheader-client-ca-file")
        var proxy = ProxyAuthentication(caPEM: pem)
        proxy.allowedNames = Set(Self.list(self.requestheaderAllowedNames))
        proxy.usernameHeaders = Self.list(self.requestheaderUsernameHeaders)
        proxy.uidHeaders = Self.list(self.requestheaderUidHeaders)
        proxy.groupHeaders = Self.list(self.requestheaderGroupHeaders)
        proxy.extraHeaderPrefixes = Self.list(self.requestheaderExtraHeadersPrefix)
        return proxy
    }

    private static func list(_ text: String) -> [String] { text.split(separator: ",").map(String.init) }
}
