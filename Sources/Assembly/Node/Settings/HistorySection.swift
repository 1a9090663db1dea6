package import APIServer
package import Dashboard
package import Logging
package import Settings

/// The settings of the history of objects and of their usage. kube-apiserver has none like them.
package struct HistorySection: SettingsSection {
    package static let scope: SettingScope? = .allControlPlanes
    package static let passedBy: String? = NodeSettings.Component.apiServer.rawValue

    @Setting(
        "Time for which earlier versions of objects are kept, for mctl history and undo; 0s keeps none.",
        flag: "history-retention"
    )
    var retention = HistoryRetention().duration
    @Setting(
        """
        Size of the earlier versions beyond which the oldest go sooner; by default 128 MiB, or a fourth of a smaller \
        quota of the store.
        """,
        flag: "history-max-bytes",
        rule: SettingRule { (1 << 20...1 << 40).contains($0) ? nil : "is not between 1 MiB and 1 TiB" }
    )
    package var maxBytes: Int64?
    @Setting("Record the CPU and memory use of the last hour, for the dashboard.", flag: "history-usage-charts")
    var usageCharts = true

    package init() {}

    /// Adds a problem if the history could fill the store.
    /// - Parameter quota: the store's quota, if it is known.
    func validate(_ problems: inout SettingProblems, quota: Setting<Int>?) {
        guard let bytes = self.maxBytes, let quota, bytes > quota.wrappedValue / 2 else { return }
        problems.add(self.$maxBytes, "is above \(quota.wrappedValue / 2), which is half of \(quota)")
    }

    /// Sets the limits of the history.
    /// - Parameter quotaBytes: the store's quota, if it is known.
    package func apply(to configuration: inout APIServer.Configuration, quotaBytes: Int64?) {
        configuration.history = HistoryRetention(duration: self.retention)
        configuration.history.bytesMax = self.maxBytes ?? min(configuration.history.bytesMax, (quotaBytes ?? .max) / 4)
        configuration.recordsUsageCharts = self.usageCharts
    }
}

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
            throw setting.refusal("needs an OIDC provider in apiServer.oidc")
        }
        let base = issuer.url.hasSuffix("/") ? String(issuer.url.dropLast()) : issuer.url
        var login = OpenIDLogin(
            discoveryURL: issuer.discoveryURL ?? base + "/.well-known/openid-configuration",
            clientID: self.oidc.clientID ?? issuer.audiences.first ?? "",
            scopes: ["openid"] + self.oidc.scopes.filter { $0 != "openid" },
            logger: logger
        )
        login.authorityPEM = issuer.authorityPEM
        login.clientSecret = try self.oidc.$clientSecretFile.read { String($0.prefix { !$0.isNewline }) }
        return login
    }
}
