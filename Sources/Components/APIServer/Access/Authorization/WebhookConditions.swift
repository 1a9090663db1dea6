internal import APIRules
internal import CEL
internal import KubernetesAPI

/// The conditions under which an authorization webhook is asked.
struct WebhookConditions: Sendable {
    enum Outcome: Hashable, Sendable {
        case matches
        case doesNotMatch
        /// A condition could not be evaluated.
        case failed(String)
    }

    private static let environment = CELEnvironment.kubernetes.adding(["request": .dyn])

    private let programs: [CELProgram]

    init(_ conditions: [String]) throws {
        self.programs = try conditions.map { try Self.compile($0) }
    }

    static func compile(_ expression: String) throws(CELCompileError) -> CELProgram {
        try CELProgram(expression, environment: Self.environment)
    }

    /// Evaluates the conditions. One false condition means no match, even if others fail to evaluate.
    func evaluate(_ review: AuthorizationV1.SubjectAccessReview) -> Outcome {
        guard !self.programs.isEmpty else { return .matches }
        let request = CELValue(review.spec.underlying)
        var failure: String?
        for program in self.programs {
            switch program.evaluate(["request": request]).result {
            case .success(.bool(true)): continue
            case .success: return .doesNotMatch
            case .failure(let error):
                failure = failure ?? "expression '\(program.text)' resulted in error: \(error)"
            }
        }
        return failure.map(Outcome.failed) ?? .matches
    }
}
