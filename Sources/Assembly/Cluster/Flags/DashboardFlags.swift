internal import APIServer
internal import ArgumentParser
internal import Core
internal import Dashboard
internal import Logging

/// The flags for the dashboard that the API server serves.
struct DashboardFlags: ParsableArguments {
    @Option(
        help: "Serve the dashboard at /dashboard/ of the API server, with a sign-in by token or OIDC: true or false."
    )
    var dashboard = false
    @Option(help: "The dashboard's client ID at the first OIDC provider; by default that provider's first audience.")
    var dashboardOidcClientId: String?
    @Option(help: "File with that client's secret; a public client has none.") var dashboardOidcClientSecretFile:
        String?
    @Option(help: "The scopes that the dashboard asks for, separated by commas; by default openid, email and profile.")
    var dashboardOidcScopes: String?

    /// Returns the sign-in at the first provider; nil if there is none. Throws for flags that would have no effect.
    func login(at issuers: [OpenIDIssuer], logger: Logger) throws -> OpenIDLogin? {
        guard self.dashboard, let issuer = issuers.first else {
            guard (self.dashboardOidcClientId ?? self.dashboardOidcClientSecretFile ?? self.dashboardOidcScopes) != nil
            else { return nil }
            let missing = self.dashboard ? "an OIDC provider in apiServer.oidc" : "dashboard.enabled"
            throw BootstrapError(.badOption, "the settings in dashboard.oidc need \(missing)")
        }
        let scopes = (self.dashboardOidcScopes ?? "email,profile").split(separator: ",").map(String.init)
        let base = issuer.url.hasSuffix("/") ? String(issuer.url.dropLast()) : issuer.url
        var login = OpenIDLogin(
            discoveryURL: issuer.discoveryURL ?? base + "/.well-known/openid-configuration",
            clientID: self.dashboardOidcClientId ?? issuer.audiences.first ?? "",
            scopes: ["openid"] + scopes.filter { $0 != "openid" },
            logger: logger
        )
        login.authorityPEM = issuer.authorityPEM
        login.clientSecret = try self.dashboardOidcClientSecretFile.map { path in
            String(try RequiredFile.read(path, flag: "--dashboard-oidc-client-secret-file").prefix { !$0.isNewline })
        }
        return login
    }
}
