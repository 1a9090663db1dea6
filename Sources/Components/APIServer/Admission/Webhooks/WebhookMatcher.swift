internal import KubernetesAPI

/// Decides whether a webhook is called for a write, and in which API version it sees the object.
struct WebhookMatcher: Sendable {
    let matcher: AdmissionMatcher
    let authorizer: any Authorizer
    private let programs = ProgramCache()

    /// Returns the write in the version that the hook's rules name; nil if the write does not match.
    /// - Parameter known: views of the same objects. Converting them again might call a conversion webhook.
    /// - Throws: an error that rejects the write if the hook's match conditions cannot be evaluated.
    func match(_ hook: WebhookHook, _ attributes: AdmissionAttributes, known: [AdmissionView] = []) async throws
        -> AdmissionView?
    {
        guard let definition = try await self.matcher.match(hook.criteria, attributes) else { return nil }
        let same = known.first { $0.definition.groupVersionResource == definition.groupVersionResource }
        let view =
            if let same { same } else {
                try await AdmissionView(attributes, as: definition, stored: self.matcher.stored)
            }
        guard !hook.conditions.isEmpty else { return view }
        let conditions = MatchConditions(
            conditions: hook.conditions,
            hasParams: false,
            ignoresFailures: hook.ignoresFailures,
            programs: self.programs
        )
        let checks = AuthorizationChecks(self.authorizer)
        let input = ExpressionInput(attributes, in: view, namespace: nil, checks: checks)
        switch try await conditions.evaluate(input) {
        case .matches: return view
        case .doesNotMatch: return nil
        case .failed(let text): throw attributes.forbidden(text)
        }
    }
}
