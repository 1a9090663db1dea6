internal import APIRules
internal import Documents
internal import KubernetesAPI

/// Lets webhooks change a write, one after the other.
struct MutatingWebhooks: AdmissionStep {
    let configurations: ObjectMirror<AdmissionRegistrationV1.MutatingWebhookConfiguration>
    let manifests: ManifestRules<WebhookHook>
    let matcher: WebhookMatcher
    let dispatcher: WebhookDispatcher

    var seesParts: Bool { true }

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        let hooks = self.manifests.all(for: attributes.definition, fromAPI: WebhookHook.all(self.configurations.all))
        guard !hooks.isEmpty else { return }
        attributes.reinvocation.webhooks.begin(with: attributes.object)
        for hook in hooks where attributes.reinvocation.webhooks.admits(hook) {
            let before = attributes.object
            guard try await self.ask(hook, &attributes) else { continue }
            if attributes.object != before { attributes.reinvocation.webhooks.noteMutation() }
            if hook.isReinvoked { attributes.reinvocation.webhooks.remember(hook) }
        }
        attributes.reinvocation.webhooks.end(with: attributes.object)
    }

    /// Returns true if the webhook was called.
    private func ask(_ hook: WebhookHook, _ attributes: inout AdmissionAttributes) async throws -> Bool {
        guard let view = try await self.matcher.match(hook, attributes) else { return false }
        let response = try await attributes.notes.excusing { [attributes] in
            try await self.dispatcher.ask(hook, attributes, in: view)
        }
        guard let response, !response.patch.isEmpty else { return true }
        do {
            let patch = try JSONParser.parse(response.patch)
            guard patch != [], patch != .null else { return true }
            guard attributes.operation != .delete else {
                throw StatusError.internalError(
                    "admission webhook \(GoSyntax.quoted(hook.name)) attempted to modify the object, which is not "
                        + "supported for this operation"
                )
            }
            let original = try JSONParser.parse(MessageJSONEncoder.encode(view.object))
            try await view.replaceObject(of: &attributes, by: try Patch.json(patch, to: original))
        } catch let error as StatusError where error.reason == .internalError {
            throw error
        } catch {
            // This is not a failed call, so `failurePolicy: Ignore` does not apply.
            throw StatusError.internalError((error as? StatusError)?.status.message ?? "\(error)")
        }
        return true
    }
}
