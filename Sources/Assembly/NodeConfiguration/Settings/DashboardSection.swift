package import APIServer
package import Dashboard
package import Logging
package import Settings

/// The settings of the dashboard that the API server serves.
package struct DashboardSection: SettingsSection {
    /// The dashboard's client at the OIDC provider.
    struct Client: SettingsSection {
        @Setting(
            "The dashboard's client ID at the first OIDC provider; by default that provider's first audience.",
            flag: "dashboard-oidc-client-id"
        )
        var clientID: String?
        @Setting(
            "File with that client's secret; a public client has none.",
            flag: "dashboard-oidc-client-secret-file",
            traits: .file
        )
        var clientSecretFile: String?
        @Setting("The scopes that the dashboard asks for beside openid.", flag: "dashboard-oidc-scopes")
        var scopes = ["email", "profile"]
    }

    package static let scope: SettingScope? = .allControlPlanes
    package static let passedBy: String? = NodeSettings.Component.apiServer.rawValue

    @Setting(
        "Serve the dashboard at /dashboard/ of the API server, with a sign-in by token or OIDC.",
        flag: "dashboard"
    )
    package var enabled = false
    var oidc = Client()

    package func validate(_ problems: inout SettingProblems) {
        guard !self.enabled, let setting = self.oidc.settings.first(where: { $0.isChanged }) else { return }
        problems.add(setting, "needs \(self.$enabled)")
    }

    /// Returns the sign-in at the first provider; nil if there is none. Throws for settings that would have no effect.
    package func login(at issuers: [OpenIDIssuer], logger: Logger) throws -> OpenIDLogin? {
        guard self.enabled else { return nil }
        guard let issuer = issuers.first else {
            guard let setting = self.oidc.settings.first(where: { $0.isChanged }) else { return nil }
            throw setting.error("needs an OIDC provider in apiServer.oidc")
        }
        let base = issuer.url.hasSuffix("/") ? String(issuer.url.dropLast()) : issuer.url
        var login = OpenIDLogin(
            discoveryURL: issuer.discoveryURL ?? base + "/.well-known/openid-configuration",
            clientID: self.oidc.clientID ?? issuer.audiences.first ?? "",
            scopes: ["openid"] + self.oidc.scopes.filter { $0 != "openid" },
            logger: logger
        )
        login.caPEM = issuer.caPEM
        login.clientSecret = try self.oidc.$clientSecretFile.read { String($0.prefix { !$0.isNewline }) }
        return login
    }
}
