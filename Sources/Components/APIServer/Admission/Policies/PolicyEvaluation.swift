internal import APIRules
internal import CEL
internal import KubernetesAPI

/// The evaluation of a ValidatingAdmissionPolicy against a write, with one parameter object.
struct PolicyEvaluation: Sendable {
    /// The maximum length of a `messageExpression` result; a longer one is not shown.
    private static let messageMax = 5 * 1024

    let policy: CompiledPolicy<AdmissionRegistrationV1.ValidatingAdmissionPolicy>

    struct Validation: Sendable {
        var source: AdmissionRegistrationV1.Validation
        var condition: PolicyExpression
        var message: PolicyExpression?
    }

    struct Rules: Sendable {
        var validations: [Validation]
        var annotations: [(key: String, value: PolicyExpression)]
    }

    /// The result of the evaluation.
    struct Outcome: Sendable {
        var denials: [PolicyDenial] = []
        /// Values for the audit log, by key.
        var annotations: [(key: String, value: String)] = []
        /// The errors of audit annotations that could not be evaluated. They deny the write whatever the binding's
        /// actions.
        var annotationErrors: [String] = []
    }

    func evaluate(_ input: ExpressionInput) async throws -> Outcome {
        switch try await self.policy.conditions.evaluate(input) {
        case .doesNotMatch: return Outcome()
        case .failed(let text): return Outcome(denials: self.failure(text, 0))
        case .matches: break
        }
        var run = PolicyRun(policy: self.policy, input: input)
        var outcome = Outcome()
        do {
            var results: [Result<CELValue, PolicyRun.EvaluationError>] = []
            for validation in self.policy.rules.validations {
                results.append(try await run.value(validation.condition))
            }
            for (index, result) in results.enumerated() {
                let validation = self.policy.rules.validations[index]
                switch result {
                case .failure(let error): outcome.denials += self.failure(error.text, index)
                case .success(.bool(true)): break
                case .success:
                    let message = try await Self.message(validation, &run)
                    let denial = PolicyDenial(reason: validation.source.reason, message: message, index: index)
                    outcome.denials.append(denial)
                }
            }
            var notes = PolicyRun(policy: self.policy, input: input)
            for annotation in self.policy.rules.annotations {
                try await self.note(annotation, run: &notes, into: &outcome)
            }
        } catch is ExpressionBudget.Spent {
            return Outcome(denials: self.failure(ExpressionBudget.Spent.text, 0))
        }
        return outcome
    }

    private func failure(_ text: String, _ index: Int) -> [PolicyDenial] {
        self.policy.ignoresFailures ? [] : [PolicyDenial(message: text, index: index)]
    }

    /// The failure message: from `messageExpression`, else `message`, else the failed expression.
    private static func message(
        _ validation: Validation,
        _ run: inout PolicyRun
    ) async throws -> String {
        if let program = validation.message,
            case .success(.string(let text)) = try await run.value(program)
        {
            let message = text.trimmed
            let isShown = !message.isEmpty && message.utf8.count <= Self.messageMax && !message.contains("\n")
            if isShown { return message }
        }
        let fixed = validation.source.message.trimmed
        return fixed.isEmpty ? "failed expression: \(validation.source.expression.trimmed)" : fixed
    }

    private func note(
        _ annotation: (key: String, value: PolicyExpression),
        run: inout PolicyRun,
        into outcome: inout Outcome
    ) async throws {
        switch try await run.value(annotation.value) {
        case .failure(let error):
            if !self.policy.ignoresFailures { outcome.annotationErrors.append(error.text) }
        case .success(.string(let text)):
            let value = text.trimmed
            if !value.isEmpty { outcome.annotations.append((annotation.key, value)) }
        case .success(.null): break
        case .success(let value):
            outcome.annotationErrors.append(
                "valueExpression '\(annotation.value.text)' resulted in unsupported return type: \(value.typeName). "
                    + "Return type must be either string or null."
            )
        }
    }
}
