internal import Core
internal import Identity
internal import KubernetesAPI
internal import Transport

/// Authentication and authorization, as configured.
struct Access: Sendable {
    let authenticator: Authenticator
    let authorizer: ReplaceableAuthorizer
    /// Nil when the kinds of RBAC are not served.
    let roles: RoleAuthorizer?
    /// True if RBAC is enabled, so nobody may grant permissions they do not hold.
    let usesRoles: Bool
    let servers: RemoteServers
    private let issuers: OpenIDProviders
    private let modes: [String]
    private let nodes: NodePods?
    private let nodeAuthorizer: NodeAuthorizer?

    init(
        configuration: APIServer.Configuration,
        stored: StoredObjects,
        watchCaches: WatchCaches,
        servers: RemoteServers,
        metrics: MetricRegistry
    ) throws {
        self.servers = servers
        self.modes = configuration.authorizationModes
        self.roles = RoleAuthorizer(stored, watchCaches)
        self.nodes = configuration.authorizationModes.contains("Node") ? NodePods(stored, watchCaches) : nil
        self.nodeAuthorizer = self.nodes.map {
            NodeAuthorizer(stored: stored, pods: $0, features: configuration.features)
        }
        self.usesRoles = configuration.authorizationModes.contains("RBAC")
        let webhooks = configuration.authorizationWebhooks
        self.authorizer = ReplaceableAuthorizer(
            try Self.chain(
                self.modes,
                webhooks: webhooks,
                roles: self.roles,
                nodes: self.nodeAuthorizer,
                servers: servers
            )
        )
        self.issuers = try OpenIDProviders(
            issuers: configuration.openIDIssuers,
            servers: servers,
            clock: configuration.clock
        )
        metrics.collect("apiserver_authentication_jwt") { [issuers] in
            issuers.writeMetrics(server: ServerIdentity.hash, to: &$0)
        }
        self.authenticator = Authenticator(
            clock: configuration.clock,
            certificates: try configuration.tls.clientCAPEM.map { pem in
                Replaceable(try CertificateVerifier(clientAuthoritiesPEM: pem))
            },
            proxy: try configuration.proxyAuthentication.map {
                try ProxyAuthenticator($0, clientAuthoritiesPEM: configuration.tls.clientCAPEM)
            },
            tokens: try Self.tokens(configuration, stored: stored, issuers: self.issuers, servers: servers),
            anonymousPaths: configuration.anonymousPaths,
            expiries: Authenticator.expiries(in: metrics)
        )
    }

    /// Replaces the client CA bundle, also for connections that are already open.
    func use(clientAuthoritiesPEM pem: String) throws {
        self.authenticator.certificates?.replace(by: try CertificateVerifier(clientAuthoritiesPEM: pem))
    }

    /// Replaces the front proxy's CA bundle.
    func use(proxyAuthoritiesPEM pem: String) throws {
        self.authenticator.proxy?.authorities.replace(by: try CertificateVerifier(clientAuthoritiesPEM: pem))
    }

    /// Replaces the OpenID Connect providers with those of the file.
    func use(_ file: AuthenticationConfiguration) async throws {
        try await self.issuers.replace(by: file.issuers)
    }

    /// Replaces the authorizer chain. As in Kubernetes, authorizers other than webhooks cannot be removed, and Node and
    /// RBAC cannot be added, while the server runs.
    func use(_ file: AuthorizationConfiguration) throws {
        let old = Set(self.modes)
        let new = Set(file.modes)
        let missing = old.subtracting(new).subtracting(["Webhook"]).sorted()
        guard missing.isEmpty else {
            throw ConfigurationError(description: "missing required types: [\(missing.joined(separator: " "))]")
        }
        if let type = new.subtracting(old).intersection(["Node", "RBAC"]).sorted().first {
            let detail = "is not allowed if it was not enabled at initial server startup"
            throw ConfigurationError(description: "authorizer type \(type) \(detail)")
        }
        let chain = try Self.chain(
            file.modes,
            webhooks: file.webhooks,
            roles: self.roles,
            nodes: self.nodeAuthorizer,
            servers: self.servers
        )
        self.authorizer.chain.replace(by: chain)
    }

    /// Keeps the authorizers' caches up to date until the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            if let roles { group.addTask { await roles.run() } }
            if let nodes { group.addTask { await nodes.run() } }
        }
    }

    /// Returns once the authorizers know all objects that existed when `run()` began.
    func waitUntilFilled() async throws {
        // The Node authorizer need not be waited for: it reads the store for pods that its index lacks.
        if self.usesRoles { try await self.roles?.waitUntilFilled() }
    }

    private static func chain(
        _ modes: [String],
        webhooks: [AuthorizationWebhook],
        roles: RoleAuthorizer?,
        nodes: NodeAuthorizer?,
        servers: RemoteServers
    ) throws -> AuthorizerChain {
        var chain = AuthorizerChain()
        chain.append(ComponentAuthorizer(), named: "components")
        var webhooks = webhooks[...]
        for mode in modes {
            let name = mode.lowercased()
            switch mode {
            case "AlwaysAllow": chain.append(FixedAuthorizer(isAllowing: true), named: name)
            case "AlwaysDeny": chain.append(FixedAuthorizer(isAllowing: false), named: name)
            case "Node": if let nodes { chain.append(nodes, named: name) }
            case "RBAC": if let roles { chain.append(roles, named: name) }
            case "Webhook":
                guard let webhook = webhooks.popFirst() else {
                    throw StatusError.internalError("authorization-mode Webhook needs a webhook configuration")
                }
                chain.append(try WebhookAuthorizer(webhook, servers), named: webhook.name.nonEmpty ?? "default")
            default: throw StatusError.internalError("\"\(mode)\" is not a valid mode")
            }
        }
        return chain
    }

    private static func tokens(
        _ configuration: APIServer.Configuration,
        stored: StoredObjects,
        issuers: OpenIDProviders,
        servers: RemoteServers
    ) throws -> TokenVerifiers {
        let clock = configuration.clock
        let audiences = configuration.ownAudiences
        var verifiers: [any TokenVerifier] = []
        if let tokens = configuration.staticTokens { verifiers.append(OwnTokens(tokens, audiences)) }
        if let key = configuration.serviceAccountKey {
            let issuers = Set(configuration.serviceAccountIssuers)
            verifiers.append(
                AccountTokens(key: key, issuers: issuers, ownAudiences: audiences, clock: clock, stored: stored)
            )
        }
        if configuration.takesBootstrapTokens {
            verifiers.append(OwnTokens(BootstrapTokens(stored: stored, clock: clock), audiences))
        }
        verifiers.append(OwnTokens(issuers, audiences))
        if let kubeconfig = configuration.tokenWebhook {
            let peer = try RemoteServers.Peer(kubeconfig: kubeconfig)
            verifiers.append(WebhookTokens(servers: servers, peer: peer, ownAudiences: audiences))
        }
        return TokenVerifiers(verifiers: verifiers, audiences: audiences)
    }
}
