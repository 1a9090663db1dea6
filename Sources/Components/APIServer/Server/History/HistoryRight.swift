internal import Identity
package import KubernetesAPI

/// The right to read the past, which a user needs beside the right to read the same objects now.
///
/// A right to a name says nothing about the earlier objects of that name. So that no role that was written for
/// Kubernetes gives them away, this right has a resource of its own, and a verb that is not one of those for reading.
package enum HistoryRight {
    private static let verb = "use"
    private static let group = "martlet.io"
    private static let resource = "history"

    /// The RBAC rule that grants it.
    package static var rule: RBACV1.PolicyRule {
        RBACV1.PolicyRule {
            $0.verbs = [Self.verb]
            $0.apiGroups = [Self.group]
            $0.resources = [Self.resource]
        }
    }

    /// Returns the denial if a user lacks the right in a namespace, or in all of them if its name is empty.
    static func denial(of user: User, in namespace: String, by authorizer: any Authorizer) async throws -> StatusError?
    {
        var question = AuthorizationRequest(user: user, verb: Self.verb)
        question.group = Self.group
        question.resource = Self.resource
        question.namespace = namespace
        // These get their rights by names that they can take themselves, or that are reused.
        if user.nodeName != nil || user.groups.contains(BootstrapToken.group) {
            return question.forbidden("nodes and join tokens may never read the past")
        }
        let decision = try await authorizer.decide(question)
        let remedy = "an administrator can allow it by binding the ClusterRole \(RBACV1.ClusterRole.historyName)"
        return decision.isAllowed ? nil : question.forbidden(decision.reason.isEmpty ? remedy : decision.reason)
    }
}
