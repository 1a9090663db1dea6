internal import KubernetesAPI

/// Requires the `create` permission as well when an update or apply creates the object, and when a WebSocket,
/// which begins as a GET, opens a stream into a pod. Nobody may create a custom resource whose CRD is being deleted.
struct CreationPermission: AdmissionStep {
    let authorizer: any Authorizer
    let features: FeatureGates

    var seesParts: Bool { true }

    func admit(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create, attributes.call.definition.isTerminating else { return }
        throw attributes.forbidden("create not allowed while custom resource definition is terminating")
    }

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard self.isNeeded(for: attributes) else { return }
        var question = AuthorizationRequest(attributes.call.request)
        question.verb = "create"
        let decision = try await self.authorizer.decide(question)
        guard decision.isAllowed else {
            throw StatusError.forbidden(attributes.call.groupResource, attributes.call.name, decision.reason)
        }
    }

    private func isNeeded(for attributes: AdmissionAttributes) -> Bool {
        let verb = attributes.call.request.info.verb
        return switch attributes.operation {
        case .create: verb == "update" || verb == "patch"
        case .connect:
            verb != "create" && ["exec", "attach", "portforward"].contains(attributes.subresource)
                && self.features.has(.authorizePodWebsocketUpgradeCreatePermission)
        case .update, .delete: false
        }
    }
}
