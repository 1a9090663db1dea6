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
        let file = try ConfigurationFile(yaml, kind: "AuthorizationConfiguration", versions: Self.versions)
        let entries = file.root.list("authorizers")
        guard !entries.isEmpty else {
            let detail = "at least one authorization mode must be defined"
            throw file.root.child("authorizers").error("Required value: \(detail)")
        }
        var modes: [String] = []
        var webhooks: [AuthorizationWebhook] = []
        var names: Set<String> = []
        for entry in entries {
            let type = try entry.text("type")
            guard Self.types.contains(type) else {
                let supported = Self.types.map(GoSyntax.quoted).joined(separator: ", ")
                throw entry.child("type")
                    .error("Unsupported value: \(GoSyntax.quoted(type)): supported values: \(supported)")
            }
            guard type == "Webhook" || !modes.contains(type) else {
                throw entry.child("type").error("Duplicate value: \(GoSyntax.quoted(type))")
            }
            let name = try entry.text("name")
            guard names.insert(name).inserted else {
                throw entry.child("name").error("Duplicate value: \(GoSyntax.quoted(name))")
            }
            guard type == "Webhook" || name == type.lowercased() else {
                let detail = "expected name \(type.lowercased()) for authorizer \(type) instead of \(name)"
                throw ConfigurationError(description: detail)
            }
            modes.append(type)
            if type == "Webhook" {
                webhooks.append(try Self.webhook(name, field: entry.child("webhook"), readFile: readFile))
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
        let policy = try field.text("failurePolicy")
        guard ["NoOpinion", "Deny"].contains(policy) else {
            throw field.child("failurePolicy")
                .error("Unsupported value: \(GoSyntax.quoted(policy)): supported values: \"Deny\", \"NoOpinion\"")
        }
        let connection = field.child("connectionInfo")
        let type = try connection.text("type")
        guard type == "KubeConfigFile" else {
            throw connection.child("type")
                .error("Unsupported value: \(GoSyntax.quoted(type)): supported values: \"KubeConfigFile\"")
        }
        var webhook = AuthorizationWebhook(kubeconfig: try readFile(try connection.text("kubeConfigFile")))
        webhook.name = name
        webhook.deniesOnFailure = policy == "Deny"
        let timeout = try field.text("timeout")
        guard let nanoseconds = DurationText.decode(timeout), nanoseconds > 0, nanoseconds <= 30_000_000_000 else {
            let detail = "must be > 0s and <= 30s"
            throw field.child("timeout").error("Invalid value: \(GoSyntax.quoted(timeout)): \(detail)")
        }
        webhook.timeout = .nanoseconds(nanoseconds)
        for condition in field.list("matchConditions") {
            let expression = try condition.text("expression")
            do {
                _ = try WebhookConditions.compile(expression)
            } catch {
                throw condition.child("expression")
                    .error("Invalid value: \(GoSyntax.quoted(expression)): compilation failed: \(error)")
            }
            webhook.conditions.append(expression)
        }
        return webhook
    }
}
