internal import KubernetesAPI

/// The authorizers of the configuration, which may change.
struct ReplaceableAuthorizer: Authorizer {
    let chain: Replaceable<AuthorizerChain>

    init(_ chain: AuthorizerChain) {
        self.chain = Replaceable(chain)
    }

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        try await self.chain.value.decide(request)
    }

    func rules(of user: User, namespace: String) async throws -> AuthorizationV1.SubjectRulesReviewStatus {
        try await self.chain.value.rules(of: user, namespace: namespace)
    }
}
