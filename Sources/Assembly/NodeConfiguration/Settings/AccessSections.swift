internal import APIServer
internal import Identity
package import Settings
internal import Supervision

/// The API server's ways to authenticate users.
package struct AuthenticationSection: SettingsSection {
    @Setting("Allow anonymous requests; by default only for health and version.", flag: "anonymous-auth")
    package var anonymous: Bool?
    @Setting(
        "AuthenticationConfiguration file: identity providers and anonymous access.",
        flag: "authentication-config",
        traits: .file
    )
    package var configFile: String?
    @Setting("Static token file: token,user,uid,\"group1,group2\".", flag: "token-auth-file", traits: .file)
    var tokenFile: String?
    @Setting(
        "Kubeconfig of the webhook that authenticates bearer tokens.",
        flag: "authentication-token-webhook-config-file",
        traits: .file
    )
    var webhookConfigFile: String?
    @Setting("Accepted token audiences.", flag: "api-audiences") package var audiences: [String] = []
    @Setting(
        "Issuers of service account tokens: new tokens carry the first, and all are accepted.",
        flag: "service-account-issuer",
        traits: .oneItemPerFlag,
        rule: SettingRule { $0.isEmpty ? "names no issuer" : nil }
    )
    package var serviceAccountIssuers = ["https://kubernetes.default.svc.cluster.local"]
    @Setting(
        "Advertised JWKS URI for verifying service account tokens; by default at the issuer.",
        flag: "service-account-jwks-uri",
        rule: .https
    )
    var serviceAccountJWKSURI: String?

    func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.serviceAccountIssuers = self.serviceAccountIssuers
        configuration.serviceAccountKeysURL = self.serviceAccountJWKSURI
        configuration.audiences = self.audiences
        configuration.tokenWebhook = try self.$webhookConfigFile.read()
        configuration.staticTokens = try self.$tokenFile.read { try StaticTokens(csv: $0) }
        if let isOn = self.anonymous { configuration.anonymousPaths = isOn ? nil : [] }
        let own = Set(self.serviceAccountIssuers)
        guard let file = try self.$configFile.read({ try AuthenticationConfiguration(yaml: $0, disallowing: own) })
        else { return }
        configuration.openIDIssuers = file.issuers
        configuration.files.authentication = self.configFile
        guard let paths = file.anonymousPaths else { return }
        guard self.anonymous == nil else {
            throw self.$anonymous.error("cannot be set while the file in \(self.$configFile) has the field anonymous")
        }
        configuration.anonymousPaths = paths
    }
}

/// The settings of one OpenID Connect provider.
struct OIDCSection: SettingsSection {
    @Setting("Issuer URL of the OIDC provider.", rule: .https) var issuerURL: String?
    @Setting("OIDC client ID: the audience that tokens must have.") var clientID: String?
    @Setting("CA bundle for verifying the OIDC provider (PEM).", traits: .file) var caFile: String?
    @Setting("OIDC claim that holds the username.") var usernameClaim = "sub"
    @Setting("Prefix for OIDC usernames; \"-\" for none.") var usernamePrefix: String?
    @Setting("OIDC claim that holds the user's groups.") var groupsClaim: String?
    @Setting("Prefix for OIDC group names.") var groupsPrefix = ""
    @Setting(
        "Accepted signing algorithms of OIDC tokens.",
        flag: "oidc-signing-algs",
        rule: SettingRule {
            $0.subtracting(OpenIDIssuer.knownAlgorithms).min().map { "has the unsupported algorithm \($0)" }
        }
    )
    var signingAlgorithms: Set = ["RS256"]
    @Setting(
        "Claims required in OIDC tokens, each as key=value.",
        flag: "oidc-required-claim",
        traits: .oneItemPerFlag,
        rule: SettingRule {
            $0.first { $0.split(separator: "=", maxSplits: 1).count != 2 }.map {
                "has the item \($0), which is not key=value; an item with a comma needs quotes"
            }
        }
    )
    var requiredClaims: [String] = []

    func validate(_ problems: inout SettingProblems) {
        if self.issuerURL != nil, self.clientID == nil { problems.add(self.$issuerURL, "needs \(self.$clientID)") }
        let dependent: [any AnySetting] = [
            self.$clientID, self.$caFile, self.$usernamePrefix, self.$groupsClaim, self.$requiredClaims,
        ]
        if self.issuerURL == nil, let setting = dependent.first(where: { $0.isChanged }) {
            problems.add(setting, "needs \(self.$issuerURL)")
        }
    }

    func issuers() throws -> [OpenIDIssuer] {
        guard let url = self.issuerURL, let client = self.clientID else { return [] }
        var issuer = OpenIDIssuer(url: url, audiences: [client])
        issuer.caPEM = try self.$caFile.read()
        issuer.usernameClaim = self.usernameClaim
        // Email addresses need no prefix to distinguish them from the user names of other issuers.
        if self.usernameClaim == "email" { issuer.usernamePrefix = "" }
        if let prefix = self.usernamePrefix { issuer.usernamePrefix = prefix == "-" ? "" : prefix }
        issuer.groupsClaim = self.groupsClaim
        issuer.groupsPrefix = self.groupsPrefix
        issuer.signingAlgorithms = self.signingAlgorithms
        for claim in self.requiredClaims {
            let (name, value) = claim.cut(at: "=")
            issuer.requiredClaims[name] = value ?? ""
        }
        return [issuer]
    }
}

/// The API server's authorizers.
package struct AuthorizationSection: SettingsSection {
    @Setting(
        "Authorizers, consulted in the order given: Node, RBAC, Webhook, AlwaysAllow, AlwaysDeny.",
        flag: "authorization-mode",
        traits: .differsWhenSet
    )
    var modes = ["Node", "RBAC"]
    @Setting("AuthorizationConfiguration file: the chain of authorizers.", flag: "authorization-config", traits: .file)
    package var configFile: String?
    @Setting("Kubeconfig of the authorization webhook, for mode Webhook.", traits: .file) var webhookConfigFile: String?

    package func validate(_ problems: inout SettingProblems) {
        guard self.configFile != nil, self.$modes.isSet || self.webhookConfigFile != nil else { return }
        problems.add(self.$configFile, "cannot be set together with \(self.$modes) or \(self.$webhookConfigFile)")
    }

    func apply(to configuration: inout APIServer.Configuration) throws {
        let file = try self.$configFile.read { try AuthorizationConfiguration(yaml: $0) { try RequiredFile.read($0) } }
        let webhook = try self.$webhookConfigFile.read { AuthorizationWebhook(kubeconfig: $0) }
        configuration.authorizationModes = file?.modes ?? self.modes
        configuration.authorizationWebhooks = file?.webhooks ?? webhook.map { [$0] } ?? []
        configuration.files.authorization = self.configFile
    }
}

extension SettingRule where Value == String {
    fileprivate static let https = Self { $0.hasPrefix("https://") ? nil : "must begin with https://" }
}
