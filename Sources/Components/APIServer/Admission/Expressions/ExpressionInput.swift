internal import APIRules
internal import CEL
internal import KubernetesAPI

/// The CEL variables for admission of one write, in the API version that a webhook or policy asks for.
struct ExpressionInput: Sendable {
    private(set) var values: [String: CELValue]
    let checks: AuthorizationChecks

    /// - Parameter namespace: the object's namespace; nil for objects outside of namespaces.
    init(
        _ attributes: AdmissionAttributes,
        in view: AdmissionView,
        namespace: CoreV1.Namespace?,
        checks: AuthorizationChecks
    ) {
        let definition = view.definition
        var request = AuthorizationRequest(user: attributes.user, verb: "")
        let authorizer = AuthorizerValue(
            checks: checks,
            request: request,
            requestResource: {
                request.group = definition.group
                request.resource = definition.plural
                request.subresource = attributes.subresource
                request.namespace = attributes.call.namespace
                request.name = attributes.name
                return request
            }()
        )
        self.checks = checks
        self.values = [
            "object": attributes.operation == .delete ? .null : CELValue(view.object),
            "oldObject": view.old.map { CELValue($0) } ?? .null,
            "request": CELValue(AdmissionRequestMaker.request(attributes, as: definition).underlying),
            "namespaceObject": namespace.map { CELValue(Self.visible($0).underlying) } ?? .null,
            "authorizer": .object(authorizer),
        ]
    }

    /// The namespace, reduced to the fields exposed to expressions.
    private static func visible(_ namespace: CoreV1.Namespace) -> CoreV1.Namespace {
        var namespace = namespace
        namespace.metadata.managedFields = []
        namespace.metadata.ownerReferences = []
        return namespace
    }

    /// Returns a copy with one more variable.
    func adding(_ name: String, _ value: CELValue) -> ExpressionInput {
        var input = self
        input.values[name] = value
        return input
    }

    /// Evaluates a program, repeating the evaluation until all of its authorization checks are answered.
    func evaluate(_ program: CELProgram) async throws -> CELOutcome {
        while true {
            let outcome = program.evaluate(self.values)
            guard outcome.result == .failure(.suspended) else { return outcome }
            try await self.checks.fetch()
        }
    }
}
