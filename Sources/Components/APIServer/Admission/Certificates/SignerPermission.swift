/// Authorizes a user's action on a certificate signer, by its full name or its domain's wildcard.
struct SignerPermission: Sendable {
    let authorizer: any Authorizer

    func allows(_ user: User, to verb: String, signerName: String) async throws -> Bool {
        var question = AuthorizationRequest(user: user, verb: verb)
        question.group = "certificates.k8s.io"
        question.version = "*"
        question.resource = "signers"
        let domain = signerName.split(separator: "/", maxSplits: 1).first.map(String.init) ?? signerName
        for name in [signerName, domain + "/*"] {
            question.name = name
            if try await self.authorizer.decide(question).isAllowed { return true }
        }
        return false
    }
}
