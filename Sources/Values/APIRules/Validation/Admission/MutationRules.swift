internal import CEL
internal import KubernetesAPI
internal import Wire

/// Validation of MutatingAdmissionPolicies.
enum MutationRules {
    /// A deletion has no object to change.
    private static let operations: [AdmissionRegistrationV1.OperationType] = [.all, .connect, .create, .update]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(AdmissionRegistrationV1.MutatingAdmissionPolicy.self) { policy in
            let spec = policy.spec
            var compiler = AdmissionCompiler(for: spec)
            var errors = AdmissionPolicyRules.commonErrors(spec, compiler: &compiler, at: "spec")
            let path: FieldPath = "spec.mutations"
            if spec.mutations.isEmpty { errors.append(.required(path, "mutations must contain at least one item")) }
            for (index, mutation) in spec.mutations.enumerated() {
                errors += Self.errors(in: mutation, compiler: compiler, at: path.index(index))
            }
            return errors
                + Check.oneOf(spec.reinvocationPolicy, supported: [.ifNeeded, .never], at: "spec.reinvocationPolicy")
        }
    }

    static func operationErrors(_ resources: AdmissionRegistrationV1.MatchResources?, _ path: FieldPath) -> [FieldError]
    {
        (resources?.resourceRules ?? []).flatMap(\.ruleWithOperations.operations).flatMap {
            Check.oneOf(ifSet: $0, Self.operations, path.child("resourceRules").child("operations"))
        }
    }

    private static func errors(
        in mutation: AdmissionRegistrationV1.Mutation,
        compiler: AdmissionCompiler,
        at path: FieldPath
    ) -> [FieldError] {
        var errors = Check.oneOf(
            mutation.patchType,
            supported: [.applyConfiguration, .jsonPatch],
            at: path.child("patchType")
        )
        guard errors.isEmpty else { return errors }
        let isPatch = mutation.patchType == .jsonPatch
        let patch = (name: "jsonPatch", text: mutation.jsonPatch?.expression)
        let configuration = (name: "applyConfiguration", text: mutation.applyConfiguration?.expression)
        let (own, other) = isPatch ? (patch, configuration) : (configuration, patch)
        let condition = "be specified when patchType is \(mutation.patchType.rawValue)"
        if let text = own.text?.trimmed {
            let place = path.child(own.name).child("expression")
            do throws(AdmissionCompiler.CompileError) {
                _ = try isPatch ? compiler.jsonPatch(text) : compiler.applyConfiguration(text)
            } catch {
                errors.append(text.isEmpty ? .required(place) : .invalid(place, text, error.text))
            }
        } else {
            errors.append(.required(path.child(own.name), "must \(condition)"))
        }
        if other.text != nil {
            errors.append(.invalid(path.child(other.name), "{\(other.name)}", "must not \(condition)"))
        }
        return errors
    }
}
