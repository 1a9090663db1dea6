internal import Credentials
package import Linux
internal import Transport

/// The cluster, the user and the namespace of a client: those of the kubeconfig or, in a pod without one, those of its
/// service account.
package struct ClientProfile: Sendable {
    private static let accountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount"

    /// The entries, in the form that they have in a kubeconfig.
    package var cluster: JSONValue = [:]
    package var user: JSONValue = [:]
    package var namespace = "default"
    /// The user that the context names, if the kubeconfig has no such entry. kubectl is anonymous then.
    private(set) var missingUser: String?
    /// The name of the context, or else the server's URL.
    package var name = ""
    package var requestTimeout: Duration? = .seconds(60)
    package var userAgent = CommandLine.arguments.first?.parts("/").last ?? "swift"
    /// Decides if the kubeconfig may have a program run.
    package var allowsPlugin: @Sendable (UserProgram) throws -> Bool = { _ in true }

    /// A profile that names no server.
    package init() {}

    /// Reads the kubeconfig. The arguments are kubectl's flags of the same names.
    package init(
        kubeconfig: String?,
        context: String?,
        cluster: String? = nil,
        user: String? = nil,
        server: String? = nil
    ) throws {
        if let path = kubeconfig?.nonEmpty, !Files.exists(path) {
            throw ClientError(.invalidConfiguration, "stat \(path): no such file or directory")
        }
        let chain = try KubeconfigChain(explicit: kubeconfig)
        let name = context?.nonEmpty ?? chain.currentContext
        guard let context = name.isEmpty ? [:] : chain.entry(.context, name) else {
            throw ClientError(.unknownContext, "context was not found for specified context: \(name)")
        }
        func entry(_ section: KubeconfigChain.Section, chosen: String?) throws -> JSONValue {
            if let found = chain.entry(section, chosen ?? context[section.rawValue]?.plainText ?? "") { return found }
            guard let chosen else { return [:] }
            throw ClientError(
                .invalidConfiguration,
                "\(section == .user ? "auth info" : "cluster") \"\(chosen)\" does not exist"
            )
        }
        self.cluster = try entry(.cluster, chosen: cluster?.nonEmpty)
        self.user = try entry(.user, chosen: user?.nonEmpty)
        if let named = context["user"]?.plainText.nonEmpty, !chain.names(of: .user).contains(named) {
            self.missingUser = named
        }
        self.namespace = context["namespace"]?.plainText.nonEmpty ?? "default"
        if let server { self.cluster[at: "server"] = .string(server) }
        if name.isEmpty, self.server.isEmpty, server == nil { self.useServiceAccount() }
        self.name = name.nonEmpty ?? self.server
    }

    /// The API server's URL; empty if nothing names one.
    package var server: String { self.cluster.text("server") }

    /// Takes the settings of the pod's service account, if there is one.
    mutating func useServiceAccount() {
        let directory = Self.accountDirectory
        guard let host = CurrentProcess.environment("KUBERNETES_SERVICE_HOST"),
            let port = CurrentProcess.environment("KUBERNETES_SERVICE_PORT"), Files.exists(directory + "/token")
        else { return }
        let server = "https://\(host.contains(":") ? "[\(host)]" : host):\(port)"
        self.cluster = ["server": .string(server), "certificate-authority": .string(directory + "/ca.crt")]
        self.user = ["tokenFile": .string(directory + "/token")]
        self.namespace =
            CurrentProcess.environment("POD_NAMESPACE") ?? Files.line(directory + "/namespace") ?? "default"
    }

    /// Reads the credentials, which may run the user's credential plugin. Blocks.
    /// - Returns: also the time at which that plugin must run again, in seconds since the epoch.
    package func connect(runsPlugin: Bool = true) throws -> (configuration: ClientConfiguration, expiry: Int64?) {
        do {
            return try self.readCredentials(runsPlugin: runsPlugin)
        } catch {
            throw error as? ClientError ?? ClientError(.invalidConfiguration, "\(error)")
        }
    }

    private func readCredentials(runsPlugin: Bool) throws -> (ClientConfiguration, Int64?) {
        guard !self.server.isEmpty else {
            throw ClientError(
                .invalidConfiguration,
                "no cluster is configured: give --kubeconfig, set KUBECONFIG, or write ~/.kube/config"
            )
        }
        for key in ["auth-provider", "username"] where self.user.has(key) && !self.user.has("token") {
            throw ClientError(
                .invalidConfiguration,
                "the kubeconfig's user has the key \(key), which is not supported: "
                    + "use an exec plugin, a token or a client certificate"
            )
        }
        for key in ["as", "as-uid"] where self.user.has(key) && self.user[key]?.string == nil {
            throw ClientError(.invalidConfiguration, "the value of \(key) in the kubeconfig's user needs quotes")
        }
        var user = self.user
        let plugin = runsPlugin ? CredentialPlugin(user: user) : nil
        let expiry = try plugin?.addCredentials(to: &user, for: self.cluster, isAllowed: self.allowsPlugin)
        let file: JSONValue = [
            "clusters": [["name": "", "cluster": self.cluster]], "users": [["name": "", "user": user]],
            "contexts": [["name": "", "context": [:]]],
        ]
        let connection = try Kubeconfig(yaml: file.text).connection()
        var configuration = try ClientConfiguration(connection, userAgent: self.userAgent)
        if configuration.proxy == nil, let url = HTTPURL(connection.server) {
            configuration.proxy = try ProxySettings.current.proxy(for: url)
        }
        configuration.requestTimeout = self.requestTimeout
        configuration.headers = self.impersonation
        configuration.allowsHTTP1 = true
        // Credentials are never sent in the clear.
        return (configuration.tls == nil ? configuration.anonymous : configuration, expiry)
    }

    private var impersonation: [(name: String, value: String)] {
        var fields = [("user", self.user.text("as")), ("uid", self.user.text("as-uid"))]
        fields += self.user.list("as-groups").map { ("group", $0.plainText) }
        for extra in self.user.members("as-user-extra") {
            fields += extra.value.texts("").map { ("extra-" + PercentEncoding.encode(extra.key).lowercased(), $0) }
        }
        return fields.filter { !$0.1.isEmpty }.map { ("impersonate-" + $0.0, $0.1) }
    }
}
