internal import APIRules
internal import CEL
internal import KubernetesAPI

/// The conditions under which a webhook or a policy is asked about a write.
struct MatchConditions: Sendable {
    /// The result of evaluating the match conditions.
    enum Outcome: Equatable {
        case matches
        case doesNotMatch
        /// The conditions could not be evaluated, so the write must be rejected.
        case failed(String)
    }

    let conditions: [AdmissionRegistrationV1.MatchCondition]
    let hasParams: Bool
    /// True if failures are ignored: a condition that cannot be evaluated counts as false.
    let ignoresFailures: Bool
    let programs: ProgramCache

    /// Evaluates the conditions. One false condition means no match, even if others fail to evaluate.
    func evaluate(_ input: ExpressionInput) async throws -> Outcome {
        var budget = ExpressionBudget(CELProgram.matchCostLimit)
        var failures: [String] = []
        var isRefused = false
        for condition in self.conditions {
            switch self.programs.condition(condition.expression, hasParams: self.hasParams) {
            case .failure(let error): failures.append("compilation error: \(error.text)")
            case .success(let program):
                let outcome = try await input.evaluate(program)
                do throws(ExpressionBudget.Spent) {
                    try budget.spend(outcome.cost)
                } catch {
                    return self.ignoresFailures ? .doesNotMatch : .failed(ExpressionBudget.Spent.text)
                }
                switch outcome.result {
                case .success(.bool(false)): isRefused = true
                case .success: break
                case .failure(let error):
                    failures.append("expression '\(condition.expression)' resulted in error: \(error)")
                }
            }
        }
        if isRefused { return .doesNotMatch }
        guard !failures.isEmpty else { return .matches }
        guard !self.ignoresFailures else { return .doesNotMatch }
        var seen: Set<String> = []
        let texts = failures.filter { seen.insert($0).inserted }
        return .failed(texts.count == 1 ? texts[0] : "[\(texts.joined(separator: ", "))]")
    }
}
