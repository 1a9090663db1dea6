internal import Linux

/// A program that a kubeconfig names to get a user's credentials (`client.authentication.k8s.io`, KEP-541).
struct CredentialPlugin {
    private let settings: JSONValue

    /// Nil if the user has no plugin, or has other credentials, which take precedence.
    init?(user: JSONValue) {
        let others = ["token", "tokenFile", "client-certificate", "client-certificate-data"]
        guard user.has("exec"), others.allSatisfy({ user.text($0).isEmpty }), let settings = user["exec"] else {
            return nil
        }
        self.settings = settings
    }

    /// Runs the plugin, and returns when its credentials expire, in seconds since the epoch. Blocks.
    func addCredentials(to user: inout JSONValue, for cluster: JSONValue, isAllowed: (UserProgram) throws -> Bool)
        throws -> Int64?
    {
        let name = self.settings.text("command")
        let mode = self.settings.text("interactiveMode")
        guard var program = UserProgram(name) else {
            throw Self.failure(
                "executable \(name) not found" + (self.settings["installHint"]?.string.map { "\n\n" + $0 } ?? "")
            )
        }
        guard try isAllowed(program) else {
            throw Self.failure("\(name) is not allowed by the credentialPluginPolicy of your kuberc file")
        }
        let isInteractive = mode != "Never" && Terminal.isTerminal(0)
        guard isInteractive || mode != "Always" else {
            throw Self.failure("\(name) needs a terminal, and standard input is none")
        }
        var request: JSONValue = [
            "kind": "ExecCredential", "apiVersion": .string(self.settings.text("apiVersion")),
            "spec": ["interactive": .bool(isInteractive)],
        ]
        if self.settings["provideClusterInfo"] == true { request[at: "spec.cluster"] = try Self.describe(cluster) }
        for variable in self.settings.list("env") {
            program.environment[variable.text("name")] = variable["value"]?.plainText
        }
        program.environment["KUBERNETES_EXEC_INFO"] = request.text
        let (status, output) = try program.output(
            self.settings.list("args").map(\.plainText),
            sharesInput: isInteractive
        )
        guard status == 0 else { throw Self.failure("executable \(name) failed with exit code \(status)") }
        // The output stays out of the messages, since it may hold a secret.
        guard let answer = try? YAMLReader.value(output), answer["apiVersion"] == request["apiVersion"] else {
            throw Self.failure("\(name) did not print an ExecCredential of \(request.text("apiVersion"))")
        }
        user[at: "token"] = answer.text("status.token").nonEmpty.map(JSONValue.string)
        for (key, field) in [
            ("client-certificate-data", "clientCertificateData"), ("client-key-data", "clientKeyData"),
        ] {
            user[at: key] = answer.text("status." + field).nonEmpty.map { .string(Base64.encode(Array($0.utf8))) }
        }
        guard user.has("token") || user.has("client-key-data") else {
            throw Self.failure("\(name) returned neither a token nor a key")
        }
        return TimeText.decode(answer.text("status.expirationTimestamp"))?.seconds
    }

    private static func describe(_ cluster: JSONValue) throws -> JSONValue {
        var result = cluster
        try KubeconfigChain.embed(in: &result)
        result[at: "extensions"] = nil
        result[at: "config"] =
            cluster.list("extensions").first { $0["name"] == "client.authentication.k8s.io/exec" }?["extension"]
        return result
    }

    private static func failure(_ text: String) -> ClientError {
        ClientError(.credentialPlugin, "getting credentials: exec: " + text)
    }
}
