internal import KubernetesAPI
internal import KubernetesClient
internal import Transport

/// An admission webhook whose failure makes the API refuse the requests that it covers.
struct RequiredWebhook: Sendable {
    enum Server: Hashable, Sendable {
        case service(ObjectKey)
        case url(HTTPURL)
    }

    let name: String
    /// Its configuration, as kubectl names it: `mutatingwebhookconfiguration/NAME`.
    let configuration: String
    let server: Server

    private init?(_ webhook: some Webhook, in configuration: String) {
        let target = webhook.clientConfig
        let service = target.service.map { Server.service(ObjectKey(namespace: $0.namespace, name: $0.name)) }
        guard webhook.failurePolicy != .ignore, !webhook.rules.isEmpty,
            let server = service ?? target.url.flatMap({ HTTPURL($0) }).map(Server.url)
        else { return nil }
        self.name = webhook.name
        self.configuration = configuration
        self.server = server
    }

    /// Lists the mutating and the validating ones.
    static func list(with client: KubernetesClient) async throws -> [RequiredWebhook] {
        let mutating = try await client.list(AdmissionRegistrationV1.MutatingWebhookConfiguration.self).items
        let validating = try await client.list(AdmissionRegistrationV1.ValidatingWebhookConfiguration.self).items
        return mutating.flatMap { Self.required($0.webhooks, in: "mutatingwebhookconfiguration/\($0.metadata.name)") }
            + validating.flatMap {
                Self.required($0.webhooks, in: "validatingwebhookconfiguration/\($0.metadata.name)")
            }
    }

    private static func required(_ webhooks: [some Webhook], in configuration: String) -> [RequiredWebhook] {
        webhooks.compactMap { Self($0, in: configuration) }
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

/// The fields that mutating and validating webhooks share.
private protocol Webhook {
    var name: String { get }
    var clientConfig: AdmissionRegistrationV1.WebhookClientConfig { get }
    var failurePolicy: AdmissionRegistrationV1.FailurePolicy? { get }
    var rules: [AdmissionRegistrationV1.RuleWithOperations] { get }
}

extension AdmissionRegistrationV1.MutatingWebhook: Webhook {}
extension AdmissionRegistrationV1.ValidatingWebhook: Webhook {}
