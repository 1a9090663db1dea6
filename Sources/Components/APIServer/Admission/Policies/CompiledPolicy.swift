internal import APIRules
internal import CEL
internal import KubernetesAPI

/// A policy with its expressions ready for evaluation.
struct CompiledPolicy<Policy: AdmissionPolicy>: Sendable {
    let policy: Policy
    let criteria: AdmissionCriteria
    let conditions: MatchConditions
    let variables: PolicyVariables.Programs
    let rules: Policy.Rules

    init(_ policy: Policy, programs: ProgramCache) {
        let spec = policy.spec
        self.policy = policy
        self.criteria = AdmissionCriteria(spec.matchConstraints ?? AdmissionRegistrationV1.MatchResources())
        self.conditions = MatchConditions(
            conditions: spec.matchConditions,
            hasParams: spec.paramKind != nil,
            ignoresFailures: spec.failurePolicy == .ignore,
            programs: programs
        )
        var compiler = AdmissionCompiler(for: spec)
        var variables: PolicyVariables.Programs = [:]
        for variable in spec.variables {
            variables[variable.name] = Result { () throws(AdmissionCompiler.CompileError) in
                try compiler.variable(variable.name, variable.expression)
            }
        }
        self.variables = variables
        self.rules = policy.rules(compiledBy: compiler)
    }

    var name: String { self.policy.metadata.name }
    var ignoresFailures: Bool { self.conditions.ignoresFailures }
}
