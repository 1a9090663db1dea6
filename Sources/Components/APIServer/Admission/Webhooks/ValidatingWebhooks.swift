internal import KubernetesAPI

/// Lets webhooks refuse a write; all are asked at once.
struct ValidatingWebhooks: AdmissionStep {
    let configurations: ObjectMirror<AdmissionRegistrationV1.ValidatingWebhookConfiguration>
    let manifests: ManifestRules<WebhookHook>
    let matcher: WebhookMatcher
    let dispatcher: WebhookDispatcher

    var seesParts: Bool { true }

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        let hooks = self.manifests.all(for: attributes.definition, fromAPI: WebhookHook.all(self.configurations.all))
        guard !hooks.isEmpty else { return }
        let seen = attributes
        let denials = try await withThrowingTaskGroup(of: (Int, StatusError?).self) { group in
            var views: [AdmissionView] = []
            for (index, hook) in hooks.enumerated() {
                guard let view = try await self.matcher.match(hook, seen, known: views) else { continue }
                views.append(view)
                group.addTask {
                    do {
                        _ = try await self.dispatcher.ask(hook, seen, in: view)
                        return (index, nil)
                    } catch let error as StatusError {
                        return (index, error)
                    }
                }
            }
            return try await seen.notes.excusing {
                var denials: [Int: StatusError] = [:]
                while let (index, denial) = try await group.next() { denials[index] = denial }
                return denials
            }
        }
        if let first = denials.min(by: { $0.key < $1.key }) { throw first.value }
    }
}
