internal import APIRules
internal import Blocking
internal import Core
internal import Documents
internal import KubernetesAPI

/// Serves `WebhookCheck.path`: tries the conversion webhooks, and the admission webhooks whose failure refuses a write.
struct WebhookCheckEndpoint: Sendable {
    private typealias Webhook = (check: WebhookCheck, target: WebhookServices.Target)

    let stored: StoredObjects
    /// Nil when admission webhooks are not served.
    let admission: AdmissionWebhooks?

    func respond(_ request: ServerRequest) async -> ServerResponse? {
        guard request.info.path == WebhookCheck.path else { return nil }
        let webhooks = self.admissionWebhooks + self.conversionWebhooks
        // An operator may have hundreds of CRDs with the same webhook.
        let targets = Array(Set(webhooks.map(\.target)))
        let failures = await targets.mapAtOnce { await WebhookServices(stored: self.stored).failure(of: $0) }
        let failureByTarget = Dictionary(uniqueKeysWithValues: zip(targets, failures)).compactMapValues(\.self)
        let checks = webhooks.map { check, target in
            var check = check
            check.failure = failureByTarget[target]
            return check.json
        }
        return ServerResponse(contentType: "application/json", bytes: JSONValue.array(checks).encoded)
    }

    private var admissionWebhooks: [Webhook] {
        guard let admission else { return [] }
        func webhooks(_ kind: String, _ hooks: [WebhookHook], areFromFiles: Bool = false) -> [Webhook] {
            hooks.filter { !$0.ignoresFailures && !$0.criteria.rules.isEmpty }.map { hook in
                let configuration = "\(kind)webhookconfiguration/\(hook.configuration)"
                let check = WebhookCheck(name: hook.name, configuration: configuration, isFromFile: areFromFiles)
                return (check, .init(hook.client))
            }
        }
        return webhooks("mutating", admission.mutating.manifests.inForce, areFromFiles: true)
            + webhooks("mutating", WebhookHook.all(admission.mutating.configurations.all))
            + webhooks("validating", admission.validating.manifests.inForce, areFromFiles: true)
            + webhooks("validating", WebhookHook.all(admission.validating.configurations.all))
    }

    private var conversionWebhooks: [Webhook] {
        var known = Set<GroupResource>()
        return self.stored.catalog.resources.resources.compactMap { definition in
            let resource = definition.groupVersionResource.groupResource
            guard let custom = definition.custom, custom.hasOtherVersions, let client = custom.converter?.clientConfig,
                known.insert(resource).inserted
            else {
                return nil
            }
            return (WebhookCheck(name: "\(resource)"), .init(client))
        }
    }
}
