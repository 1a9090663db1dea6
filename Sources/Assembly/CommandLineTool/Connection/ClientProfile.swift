internal import Documents
internal import Identity
internal import KubernetesClient
internal import Linux
internal import Transport

/// The cluster, the user and the namespace of a command: those of the kubeconfig with the flags on top, or, in a pod
/// without a kubeconfig, those of its service account.
struct ClientProfile: Sendable {
    private static let accountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount"

    /// The entries, in the form that they have in a kubeconfig.
    private(set) var cluster: JSONValue = [:]
    private(set) var user: JSONValue = [:]
    private(set) var namespace = "default"
    /// The name of the context, or else the server's URL.
    private(set) var name = ""
    private var requestTimeout: Duration?

    /// A profile that names no server.
    init() {}

    init(_ options: GlobalOptions) throws {
        if let path = options.kubeconfig?.nonEmpty, !Files.exists(path) {
            throw CommandError("stat \(path): no such file or directory")
        }
        let chain = try KubeconfigChain(explicit: options.kubeconfig)
        let name = options.context?.nonEmpty ?? chain.currentContext
        guard let context = name.isEmpty ? [:] : chain.entry(.context, name) else {
            throw CommandError(
                "context was not found for specified context: \(name)",
                prefix: "Error in configuration: "
            )
        }
        func entry(_ section: KubeconfigChain.Section, chosen: String?) throws -> JSONValue {
            if let found = chain.entry(section, chosen ?? context[section.rawValue]?.plainText ?? "") { return found }
            guard let chosen else { return [:] }
            throw CommandError("\(section == .user ? "auth info" : "cluster") \"\(chosen)\" does not exist")
        }
        self.cluster = try entry(.cluster, chosen: options.cluster?.nonEmpty)
        self.user = try entry(.user, chosen: options.user.last?.nonEmpty)
        self.namespace = context["namespace"]?.plainText.nonEmpty ?? "default"
        if name.isEmpty, self.server.isEmpty, options.server == nil { self.useServiceAccount() }
        options.override(cluster: &self.cluster)
        options.override(user: &self.user)
        self.name = options.server ?? options.cluster ?? name.nonEmpty ?? self.server
        if let name = options.asUser?.nonEmpty { self.user[at: "as"] = .string(name) }
        if let uid = options.asUid?.nonEmpty { self.user[at: "as-uid"] = .string(uid) }
        if !options.asGroup.isEmpty { self.user[at: "as-groups"] = JSONValue(strings: options.asGroup) }
        for (key, pairs) in Dictionary(grouping: options.asUserExtra.map { $0.cut(at: "=") }, by: \.head) {
            let values = pairs.compactMap(\.tail)
            guard values.count == pairs.count else { throw CommandError("--as-user-extra \(key) is not KEY=VALUE") }
            self.user[at: "as-user-extra", key: key] = JSONValue(strings: values)
        }
        let timeout = options.requestTimeout
        guard let duration = DurationArgument(argument: timeout) ?? DurationArgument(argument: timeout + "s") else {
            throw CommandError("--request-timeout \(timeout) is not a duration such as 5s or 2m")
        }
        self.requestTimeout = duration.limit
    }

    /// The API server's URL; empty if nothing names one.
    var server: String { self.cluster.text("server") }

    private mutating func useServiceAccount() {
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
    func connect() throws -> (configuration: ClientConfiguration, expiry: Int64?) {
        guard !self.server.isEmpty else {
            throw CommandError("no cluster is configured: give --kubeconfig, set KUBECONFIG, or write ~/.kube/config")
        }
        for key in ["auth-provider", "username"] where self.user.has(key) && !self.user.has("token") {
            throw CommandError(
                "the kubeconfig's user has the key \(key), which is not supported: "
                    + "use an exec plugin, a token or a client certificate"
            )
        }
        for key in ["as", "as-uid"] where self.user.has(key) && self.user[key]?.string == nil {
            throw CommandError("the value of \(key) in the kubeconfig's user needs quotes")
        }
        var user = self.user
        let expiry = try CredentialPlugin(user: user)?.addCredentials(to: &user, for: self.cluster)
        let file: JSONValue = [
            "clusters": [["name": "", "cluster": self.cluster]], "users": [["name": "", "user": user]],
            "contexts": [["name": "", "context": [:]]],
        ]
        let connection = try Kubeconfig(yaml: file.text).connection()
        var configuration = try ClientConfiguration(connection, userAgent: MctlCommand.name)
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
