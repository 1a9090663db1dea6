/// The answer of an authorizer.
struct AuthorizationDecision: Hashable, Sendable {
    enum Outcome: Sendable {
        case allowed
        /// The next authorizer decides.
        case noOpinion
        /// The request is denied without consulting further authorizers.
        case denied
    }

    var outcome: Outcome
    /// A human-readable explanation: which rule allowed the request, or why none did.
    var reason: String

    var isAllowed: Bool { self.outcome == .allowed }

    static func allowed(_ reason: String = "") -> AuthorizationDecision {
        AuthorizationDecision(outcome: .allowed, reason: reason)
    }

    static func denied(_ reason: String = "") -> AuthorizationDecision {
        AuthorizationDecision(outcome: .denied, reason: reason)
    }

    static func noOpinion(_ reason: String) -> AuthorizationDecision {
        AuthorizationDecision(outcome: .noOpinion, reason: reason)
    }

    /// No authorizer has an opinion, which is a denial.
    static let noOpinion = AuthorizationDecision(outcome: .noOpinion, reason: "")
}
