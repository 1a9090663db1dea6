internal import Core
internal import KubernetesAPI

/// An `AuthorizationConfiguration` file (`apiserver.config.k8s.io/v1`): the ordered chain of authorizers.
package struct AuthorizationConfiguration: Sendable {
    private static let versions = Set(["v1", "v1beta1", "v1alpha1"].map { "apiserver.config.k8s.io/\($0)" })
    private static let types = ["AlwaysAllow", "AlwaysDeny", "Node", "RBAC", "Webhook"]

    /// The authorization modes in order, by their Kubernetes names.
    package let modes: [String]
    /// The settings of each `Webhook` entry in the chain.
    package let webhooks: [AuthorizationWebhook]

    /// Reads YAML or JSON; throws a `ConfigurationError` that names the field.
    /// - Parameter readFile: the text of a kubeconfig that the file names.
    package init(yaml: String, readFile: (String) throws -> String) throws {
        let root = try ConfigurationField(yaml: yaml, kind: "AuthorizationConfiguration", versions: Self.versions)
        let entries = root["authorizers"].entries
        guard !entries.isEmpty else {
            let detail = "at least one authorization mode must be defined"
            throw root["authorizers"].error("Required value: \(detail)")
        }
        var modes: [String] = []
        var webhooks: [AuthorizationWebhook] = []
        var names: Set<String> = []
        for entry in entries {
            let type = try entry["type"].requiredText()
            guard Self.types.contains(type) else { throw entry["type"].unsupported(Self.types) }
            guard type == "Webhook" || !modes.contains(type) else { throw entry["type"].duplicate() }
            let name = try entry["name"].requiredText()
            guard names.insert(name).inserted else { throw entry["name"].duplicate() }
            guard type == "Webhook" || name == type.lowercased() else {
                let detail = "expected name \(type.lowercased()) for authorizer \(type) instead of \(name)"
                throw ConfigurationError(description: detail)
            }
            modes.append(type)
            if type == "Webhook" {
                webhooks.append(try Self.webhook(name, field: entry["webhook"], readFile: readFile))
            }
        }
        self.modes = modes
        self.webhooks = webhooks
    }

    private static func webhook(
        _ name: String,
        field: ConfigurationField,
        readFile: (String) throws -> String
    ) throws -> AuthorizationWebhook {
        let policy = try field["failurePolicy"].requiredText()
        guard ["NoOpinion", "Deny"].contains(policy) else {
            throw field["failurePolicy"].unsupported(["Deny", "NoOpinion"])
        }
        let connection = field["connectionInfo"]
        let type = try connection["type"].requiredText()
        guard type == "KubeConfigFile" else { throw connection["type"].unsupported(["KubeConfigFile"]) }
        var webhook = AuthorizationWebhook(kubeconfig: try readFile(try connection["kubeConfigFile"].requiredText()))
        webhook.name = name
        webhook.deniesOnFailure = policy == "Deny"
        let timeout = try field["timeout"].requiredText()
        guard let nanoseconds = DurationText.decode(timeout), nanoseconds > 0, nanoseconds <= 30_000_000_000 else {
            throw field["timeout"].invalid("must be > 0s and <= 30s")
        }
        webhook.timeout = .nanoseconds(nanoseconds)
        for condition in field["matchConditions"].entries {
            let expression = try condition["expression"].requiredText()
            do {
                _ = try WebhookConditions.compile(expression)
            } catch {
                throw condition["expression"].invalid("compilation failed: \(error)")
            }
            webhook.conditions.append(expression)
        }
        return webhook
    }
}
