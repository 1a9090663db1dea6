extension ClientConfiguration {
    /// Finds the configuration as kubectl does. In a pod without a kubeconfig, it is that of ``inCluster()``.
    ///
    /// Client certificates, tokens, token files, credential plugins (`exec`), impersonation, `proxy-url` and the
    /// variables `HTTPS_PROXY` and `NO_PROXY` are supported. A plugin first runs at the first request. Use only
    /// kubeconfigs that you trust, since they can name any program.
    /// - Parameters:
    ///   - kubeconfig: The path of a kubeconfig. If it is nil, the files in `KUBECONFIG` are merged. Without that
    ///     variable, `~/.kube/config` is read, or else `/etc/martlet/admin.kubeconfig` if it is readable.
    ///   - context: The name of a context; nil for the current one.
    /// - Throws: ``ClientError`` if no cluster is configured, the context's user is missing, or a file cannot be used.
    public init(kubeconfig: String? = nil, context: String? = nil) throws {
        let advice =
            kubeconfig.map { "\($0) has no current context with a server" }
            ?? "set KUBECONFIG, write ~/.kube/config, or run in a pod"
        try self.init(ClientProfile(kubeconfig: kubeconfig, context: context), advice: advice)
    }

    /// Creates a configuration without any file.
    /// - Parameters:
    ///   - server: The URL of the API server. Credentials need `https`.
    ///   - caPEM: The CA certificates to trust; nil for those of the system.
    ///   - token: A bearer token.
    ///   - clientCertificatePEM: A client certificate.
    ///   - clientKeyPEM: The key of that certificate.
    /// - Throws: ``ClientError`` if the arguments do not fit together.
    public init(
        server: String,
        caPEM: String? = nil,
        token: String? = nil,
        clientCertificatePEM: String? = nil,
        clientKeyPEM: String? = nil
    ) throws {
        guard try HTTPURL(server: server).isSecure || (token ?? clientKeyPEM) == nil else {
            throw ClientError(.invalidConfiguration, "server \"\(server)\" must be an https URL to be sent credentials")
        }
        func data(_ text: String) -> JSONValue { .string(Base64.encode(Array(text.utf8))) }
        var profile = ClientProfile()
        profile.cluster[at: "server"] = .string(server)
        profile.cluster[at: "certificate-authority-data"] = caPEM.map(data)
        profile.user[at: "token"] = token.map(JSONValue.string)
        profile.user[at: "client-certificate-data"] = clientCertificatePEM.map(data)
        profile.user[at: "client-key-data"] = clientKeyPEM.map(data)
        try self.init(profile, advice: "name a server")
    }

    /// Returns the configuration of the pod's service account, whose token is read again as the kubelet renews it.
    /// - Throws: ``ClientError`` outside of a pod, or if the pod mounts no token.
    public static func inCluster() throws -> ClientConfiguration {
        var profile = ClientProfile()
        profile.useServiceAccount()
        return try Self(profile, advice: "this is not a pod with a service account token")
    }

    private init(_ profile: ClientProfile, advice: String) throws {
        guard !profile.server.isEmpty else {
            throw ClientError(.invalidConfiguration, "no cluster is configured: \(advice)")
        }
        if let user = profile.missingUser {
            let problem = "the context \"\(profile.name)\" names the user \"\(user)\", which the kubeconfig lacks"
            throw ClientError(.invalidConfiguration, "\(problem): add that user, or remove it from the context")
        }
        self = try profile.connect(runsPlugin: false).configuration
        self.profile = profile
        self.namespace = profile.namespace
    }
}
