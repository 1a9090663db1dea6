package import APIServer
internal import ArgumentParser

/// The kube-apiserver flags for authentication and authorization.
package struct AccessFlags: ParsableArguments {
    @Option(help: "Authorizers, consulted in the order given: Node, RBAC, Webhook, AlwaysAllow, AlwaysDeny.")
    var authorizationMode: String?
    @Option(help: "AuthorizationConfiguration file: the chain of authorizers.")
    var authorizationConfig: String?
    @Option(help: "AuthenticationConfiguration file: identity providers and anonymous access.")
    var authenticationConfig: String?
    @Option(help: "Kubeconfig of the authorization webhook, for mode Webhook.")
    var authorizationWebhookConfigFile: String?
    @Option(help: "Kubeconfig of the webhook that authenticates bearer tokens.")
    var authenticationTokenWebhookConfigFile: String?
    @Option(help: "Static token file: token,user,uid,\"group1,group2\".") var tokenAuthFile: String?
    @Flag(help: "Accept bootstrap tokens from Secrets of type bootstrap.kubernetes.io/token.")
    var enableBootstrapTokenAuth =
        false
    @Option(help: "Allow anonymous requests: true or false; by default only for health and version.")
    var anonymousAuth: Bool?
    @Option(help: "Accepted token audiences, separated by commas.") var apiAudiences: String?
    @Option(help: "Issuer URL of the OIDC provider.") var oidcIssuerUrl: String?
    @Option(help: "OIDC client ID: the audience that tokens must have.") var oidcClientId: String?
    @Option(help: "CA bundle for verifying the OIDC provider (PEM).") var oidcCaFile: String?
    @Option(help: "OIDC claim that holds the username.") var oidcUsernameClaim = "sub"
    @Option(help: "Prefix for OIDC usernames; \"-\" for none.") var oidcUsernamePrefix: String?
    @Option(help: "OIDC claim that holds the user's groups.") var oidcGroupsClaim: String?
    @Option(help: "Prefix for OIDC group names.") var oidcGroupsPrefix = ""
    @Option(help: "Accepted signing algorithms of OIDC tokens, separated by commas.") var oidcSigningAlgs = "RS256"
    @Option(help: "Claim required in OIDC tokens, as key=value.") var oidcRequiredClaim: [String] = []

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Sets up authentication and authorization. Throws for a wrong value or a file that cannot be used.
    package func apply(to configuration: inout APIServer.Configuration) throws {
        try self.applyAuthorization(to: &configuration)
        configuration.tokenWebhook = try self.authenticationTokenWebhookConfigFile.map {
            try RequiredFile.read($0, flag: "--authentication-token-webhook-config-file")
        }
        if let path = self.tokenAuthFile {
            configuration.staticTokens = try StaticTokens(csv: try RequiredFile.read(path, flag: "--token-auth-file"))
        }
        configuration.takesBootstrapTokens = self.enableBootstrapTokenAuth
        if let isOn = self.anonymousAuth { configuration.anonymousPaths = isOn ? nil : [] }
        configuration.audiences = Self.list(self.apiAudiences ?? "")
        configuration.openIDIssuers = try self.openIDIssuers()
        try self.applyAuthentication(to: &configuration)
    }

    private func applyAuthorization(to configuration: inout APIServer.Configuration) throws {
        guard let path = self.authorizationConfig else {
            configuration.authorizationModes = Self.list(self.authorizationMode ?? "Node,RBAC")
            if let path = self.authorizationWebhookConfigFile {
                let kubeconfig = try RequiredFile.read(path, flag: "--authorization-webhook-config-file")
                configuration.authorizationWebhooks = [AuthorizationWebhook(kubeconfig: kubeconfig)]
            }
            return
        }
        guard self.authorizationMode == nil, self.authorizationWebhookConfigFile == nil else {
            let flags = "--authorization-mode and --authorization-webhook-*"
            throw BootstrapError(.badOption, "--authorization-config can not be specified when \(flags) are set")
        }
        let yaml = try RequiredFile.read(path, flag: "--authorization-config")
        do {
            let file = try AuthorizationConfiguration(yaml: yaml) { path in
                try RequiredFile.read(path, flag: "--authorization-config")
            }
            configuration.authorizationModes = file.modes
            configuration.authorizationWebhooks = file.webhooks
            configuration.files.authorization = path
        } catch let error as ConfigurationError {
            throw BootstrapError(.badOption, "--authorization-config: \(path): \(error)")
        }
    }

    private func applyAuthentication(to configuration: inout APIServer.Configuration) throws {
        guard let path = self.authenticationConfig else { return }
        guard self.oidcIssuerUrl == nil else {
            let text = "authentication-config file and oidc-* flags are mutually exclusive"
            throw BootstrapError(.badOption, text)
        }
        let yaml = try RequiredFile.read(path, flag: "--authentication-config")
        do {
            let own = Set(configuration.serviceAccountIssuers)
            let file = try AuthenticationConfiguration(yaml: yaml, disallowing: own)
            configuration.openIDIssuers = file.issuers
            configuration.files.authentication = path
            guard let paths = file.anonymousPaths else { return }
            guard self.anonymousAuth == nil else {
                let text = "--anonymous-auth flag cannot be set when anonymous field is configured in "
                throw BootstrapError(.badOption, text + "authentication configuration file")
            }
            configuration.anonymousPaths = paths
        } catch let error as ConfigurationError {
            throw BootstrapError(.badOption, "--authentication-config: \(path): \(error)")
        }
    }

    private func openIDIssuers() throws -> [OpenIDIssuer] {
        guard let url = self.oidcIssuerUrl else {
            guard (self.oidcClientId ?? self.oidcCaFile ?? self.oidcGroupsClaim ?? self.oidcUsernamePrefix) == nil,
                self.oidcRequiredClaim.isEmpty
            else { throw BootstrapError(.badOption, "--oidc-issuer-url is missing") }
            return []
        }
        guard url.hasPrefix("https://") else {
            throw BootstrapError(.badOption, "--oidc-issuer-url: \"\(url)\" must begin with https://")
        }
        guard let client = self.oidcClientId else { throw BootstrapError(.badOption, "--oidc-client-id is missing") }
        var issuer = OpenIDIssuer(url: url, audiences: [client])
        issuer.authorityPEM = try self.oidcCaFile.map { try RequiredFile.read($0, flag: "--oidc-ca-file") }
        issuer.usernameClaim = self.oidcUsernameClaim
        // Email addresses need no prefix to distinguish them from the user names of other issuers.
        if self.oidcUsernameClaim == "email" { issuer.usernamePrefix = "" }
        if let prefix = self.oidcUsernamePrefix { issuer.usernamePrefix = prefix == "-" ? "" : prefix }
        issuer.groupsClaim = self.oidcGroupsClaim
        issuer.signingAlgorithms = Set(Self.list(self.oidcSigningAlgs))
        for name in issuer.signingAlgorithms.sorted() where !OpenIDIssuer.knownAlgorithms.contains(name) {
            throw BootstrapError(.badOption, "--oidc-signing-algs: unsupported signing algorithm \"\(name)\"")
        }
        issuer.groupsPrefix = self.oidcGroupsPrefix
        for text in self.oidcRequiredClaim {
            let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
            guard parts.count == 2 else {
                throw BootstrapError(.badOption, "--oidc-required-claim: \"\(text)\" is not key=value")
            }
            issuer.requiredClaims[parts[0]] = parts[1]
        }
        return [issuer]
    }

    private static func list(_ text: String) -> [String] { text.split(separator: ",").map(String.init) }
}
