internal import KubernetesAPI
internal import KubernetesClient

/// An admission webhook in the cluster whose failure makes the API refuse the requests that it covers.
struct RequiredWebhook: Sendable {
    let name: String
    /// Its configuration, as kubectl names it: `mutatingwebhookconfiguration/NAME`.
    let configuration: String
    let service: ObjectKey

    private init?(_ name: String, in configuration: String, calling target: AdmissionRegistrationV1.WebhookClientConfig)
    {
        guard let service = target.service else { return nil }
        self.name = name
        self.configuration = configuration
        self.service = ObjectKey(namespace: service.namespace, name: service.name)
    }

    /// Lists the mutating and the validating ones.
    static func list(with client: KubernetesClient) async throws -> [RequiredWebhook] {
        let mutating = try await client.list(AdmissionRegistrationV1.MutatingWebhookConfiguration.self).items
        let validating = try await client.list(AdmissionRegistrationV1.ValidatingWebhookConfiguration.self).items
        var all: [RequiredWebhook?] = []
        for object in mutating {
            let title = "mutatingwebhookconfiguration/\(object.metadata.name)"
            let required = object.webhooks.filter { $0.failurePolicy != .ignore && !$0.rules.isEmpty }
            all += required.map { Self($0.name, in: title, calling: $0.clientConfig) }
        }
        for object in validating {
            let title = "validatingwebhookconfiguration/\(object.metadata.name)"
            let required = object.webhooks.filter { $0.failurePolicy != .ignore && !$0.rules.isEmpty }
            all += required.map { Self($0.name, in: title, calling: $0.clientConfig) }
        }
        return all.compactMap(\.self)
    }

    /// Returns the finding about webhooks that cannot be called for the same reason.
    static func finding(about webhooks: [RequiredWebhook], cause: String) -> Finding {
        let names = webhooks.map(\.name).abridged
        let deletion = "kubectl delete " + Set(webhooks.map(\.configuration)).sorted().joined(separator: " ")
        return Finding(
            .webhookDown,
            "the API refuses the writes that need the webhook\(webhooks.count == 1 ? "" : "s") \(names)",
            cause: cause,
            remedy: "bring its server back; if its add-on is gone for good, run `\(deletion)`"
        )
    }
}
