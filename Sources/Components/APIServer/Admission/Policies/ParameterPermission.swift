internal import APIRules
internal import KubernetesAPI

/// Lets nobody pass objects to an admission policy who may not read them: a policy can copy its parameters into any
/// object or message.
struct ParameterPermission: AdmissionStep {
    let stored: StoredObjects
    let authorizer: any Authorizer

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.definition.group == "admissionregistration.k8s.io", attributes.operation != .delete else {
            return
        }
        try await self.check(AdmissionRegistrationV1.MutatingAdmissionPolicy.self, attributes)
        try await self.check(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self, attributes)
    }

    private func check<Policy: AdmissionPolicy>(_ type: Policy.Type, _ attributes: AdmissionAttributes) async throws {
        let user = attributes.user
        if let kind = attributes.object(as: type)?.spec.paramKind, kind != attributes.old(as: type)?.spec.paramKind {
            guard try await !self.authorizer.decide(self.question(user, about: kind)).isAllowed else { return }
            let objects = "all objects of the referenced paramKind (kind=\(kind.kind), apiVersion=\(kind.apiVersion))"
            let text = "user \(Self.text(user)) must have \"get\" permission on \(objects)"
            throw Self.denial(.forbidden("spec.paramKind", text), attributes)
        }
        let old = attributes.old(as: Policy.Binding.self)?.spec
        guard let spec = attributes.object(as: Policy.Binding.self)?.spec, let reference = spec.paramRef,
            reference != old?.paramRef || spec.policyName != old?.policyName
        else { return }
        let policy = try await self.stored.find(type, name: spec.policyName)
        var question = self.question(user, about: policy?.spec.paramKind)
        question.namespace = reference.namespace
        question.name = reference.name
        if reference.name.isEmpty { question.verb = "list" }
        guard try await !self.authorizer.decide(question).isAllowed else { return }
        let lack = "user \(Self.text(user)) does not have \"\(question.verb)\" permission"
        let text =
            policy == nil
            ? "unable to get policy \(spec.policyName) to determine minimum required permissions and \(lack) for all "
                + "groups, versions and resources"
            : "\(lack) on the object referenced by paramRef"
        throw Self.denial(.forbidden("spec.paramRef", text), attributes)
    }

    /// Asks for all objects of a kind. What is not known yet could become anything, so it takes a wildcard.
    private func question(_ user: User, about kind: AdmissionRegistrationV1.ParamKind?) -> AuthorizationRequest {
        let name = kind.map { GroupVersionKind(apiVersion: $0.apiVersion, kind: $0.kind) }
        var question = AuthorizationRequest(user: user, verb: "get")
        question.group = name?.group ?? "*"
        question.version = name?.version ?? "*"
        question.resource = name.flatMap { self.stored.resources.resource(of: $0)?.plural } ?? "*"
        question.namespace = "*"
        question.name = "*"
        return question
    }

    private static func denial(_ error: FieldError, _ attributes: AdmissionAttributes) -> StatusError {
        .invalid(
            GroupKind(group: attributes.definition.group, kind: attributes.definition.kind),
            attributes.name,
            [error]
        )
    }

    /// A user as Go prints it.
    private static func text(_ user: User) -> String {
        let extra = user.extra.sorted { $0.key < $1.key }.map { "\($0.key):[\($0.value.joined(separator: " "))]" }
        return
            "&{\(user.name) \(user.uid) [\(user.groups.joined(separator: " "))] map[\(extra.joined(separator: " "))]}"
    }
}
