internal import APIRules
internal import CEL
internal import Core
internal import Documents
internal import KubernetesAPI

/// The MutatingAdmissionPolicy plugin: changes the object of a write by CEL expressions (KEP-3962).
struct MutatingPolicies: AdmissionStep {
    typealias Policies = PolicySet<AdmissionRegistrationV1.MutatingAdmissionPolicy>

    let policies: Policies
    private let authorizer: any Authorizer
    private let counts: Metric<Int>
    private let durations: Metric<Histogram>

    init(policies: Policies, authorizer: any Authorizer, metrics: MetricRegistry) {
        self.policies = policies
        self.authorizer = authorizer
        let labels = ["error_type", "policy", "policy_binding"]
        self.counts = metrics.counter(
            "apiserver_mutating_admission_policy_check_total",
            help: "Mutations of admission policies that were evaluated.",
            labels: labels
        )
        self.durations = metrics.histogram(
            "apiserver_mutating_admission_policy_check_duration_seconds",
            help: "Time to evaluate and apply one mutation of an admission policy.",
            labels: labels,
            bounds: [0.000_000_5, 0.001, 0.01, 0.1, 1]
        )
    }

    var seesParts: Bool { true }

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete else { return }
        let invocations = try await self.policies.invocations(for: attributes)
        guard !invocations.isEmpty else { return }
        var inputs = ExpressionInputCache(
            namespace: try await self.policies.namespace(of: attributes),
            authorizer: self.authorizer,
            stored: self.policies.stored
        )
        var misconfigured: [Policies.Failure] = []
        var failed: [Policies.Failure] = []
        var hasApplied = false
        attributes.reinvocation.policies.begin(with: attributes.object)
        for result in invocations {
            switch result {
            case .failure(let failure): misconfigured.append(failure)
            case .success(let invocation):
                let failures = try await self.invoke(invocation, on: &attributes, inputs: &inputs)
                if failures.contains(where: { $0 == nil }) { hasApplied = true }
                guard !invocation.policy.ignoresFailures else { continue }
                let policy = invocation.policy.name
                let binding = invocation.binding.metadata.name
                for case let text? in failures {
                    failed.append(Policies.Failure(policy: policy, binding: binding, text: text))
                }
            }
        }
        // Unlike a webhook, a policy is reinvoked after its own mutation too, even if that changed nothing.
        if hasApplied { attributes.reinvocation.policies.noteMutation() }
        attributes.reinvocation.policies.end(with: attributes.object)
        guard misconfigured.isEmpty, failed.isEmpty else {
            throw Self.denial(
                misconfigured + failed,
                reason: misconfigured.isEmpty ? .invalid : .forbidden,
                of: attributes
            )
        }
    }

    /// Applies a policy's mutations if its conditions hold. Returns the error of each, or nil where it was applied.
    private func invoke(
        _ invocation: Policies.Invocation,
        on attributes: inout AdmissionAttributes,
        inputs: inout ExpressionInputCache
    ) async throws -> [String?] {
        let policy = invocation.policy
        let definition = invocation.definition
        let names = [policy.name, invocation.binding.metadata.name]
        let key = names + [invocation.params?.objectMeta.name ?? ""]
        let first = try await inputs.of(attributes, as: definition).input
        switch try await policy.conditions.evaluate(invocation.input(first)) {
        case .failed(let text): return [text]
        case .matches where attributes.reinvocation.policies.admits(key): break
        case .matches, .doesNotMatch: return []
        }
        let before = attributes.object
        var failures: [String?] = []
        for mutation in policy.rules {
            let start = SystemWallClock().steady()
            var errorType = "invalid_error"
            defer {
                self.counts.add(to: [errorType] + names)
                self.durations.record(SystemWallClock().steady() - start, for: [errorType] + names)
            }
            // The variables are computed anew, because they may depend on the previous mutation.
            let (view, input) = try await inputs.of(attributes, as: definition)
            var run = PolicyRun(policy: policy, input: invocation.input(input))
            do {
                try await Self.apply(run.value(mutation).get(), to: &attributes, in: view)
                errorType = "no_error"
                failures.append(nil)
            } catch let error as PolicyRun.EvaluationError {
                if case .failure = mutation.program { errorType = "compile_error" }
                failures.append(error.text)
            } catch let error as PolicyPatch.PatchError {
                failures.append(error.text)
            } catch is ExpressionBudget.Spent {
                errorType = "out_of_budget"
                failures.append(ExpressionBudget.Spent.text)
            }
            // A policy may have any number of mutations, so other requests get their turn in between.
            try Task.checkCancellation()
            await Task.yield()
        }
        if attributes.object != before { attributes.reinvocation.policies.noteMutation() }
        if policy.policy.spec.reinvocationPolicy == .ifNeeded { attributes.reinvocation.policies.remember(key) }
        return failures
    }

    /// Applies the result of a mutation: a list is a JSON patch, and anything else an apply configuration.
    private static func apply(
        _ value: CELValue,
        to attributes: inout AdmissionAttributes,
        in view: AdmissionView
    ) async throws {
        let shown = view.object
        if case .list = value {
            let patched = try PolicyPatch.apply(value, to: shown.jsonValue)
            // As for webhooks, the failure policy does not cover a patch whose result is not of the kind.
            let unknown: [String]
            do {
                unknown = try await view.replaceObject(of: &attributes, by: patched)
            } catch let error as JSONError {
                throw StatusError.internalError(error.message)
            }
            guard !unknown.isEmpty else { return }
            let fields = unknown.map { "unknown field \(GoSyntax.quoted($0))" }
            throw StatusError.internalError("strict decoding error: \(fields.joined(separator: ", "))")
        }
        let merged: JSONValue
        if let custom = view.definition.custom, shown.unstructured != nil {
            merged = try PolicyPatch.merge(value, into: JSONTree(shown.jsonValue, StructuralOwnership(custom.schema)))
        } else {
            merged = try PolicyPatch.merge(value, into: JSONTree(shown.jsonValue, MessageOwnership(shown.schema)))
        }
        do {
            try await view.replaceObject(of: &attributes, by: merged)
        } catch let error as JSONError {
            throw PolicyRun.EvaluationError(text: error.message)
        }
    }

    private static func denial(
        _ failures: [Policies.Failure],
        reason: MetaV1.StatusReason,
        of attributes: AdmissionAttributes
    ) -> StatusError {
        let messages = failures.map { failure in
            let subject = failure.binding.map { "'\(failure.policy)' with binding '\($0)'" }
            return "policy \(subject ?? GoSyntax.quoted(failure.policy)) denied request: \(failure.text)"
        }
        var error = attributes.forbidden("")
        error.status.message = messages[0]
        error.status.reason = reason
        error.status.details?.causes = messages.map { message in MetaV1.StatusCause { $0.message = message } }
        return error
    }
}
