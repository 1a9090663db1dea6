import ControllerRuntime
import KubernetesAPI
import KubernetesClient
import Wire

@testable import APIServer
@testable import Controllers

/// What the roles of Kubernetes let each controller do, as the service account that it has.
enum ControllerRights {
    private static let roles: [String: [RBACV1.PolicyRule]] = {
        Dictionary(
            RoleTable.builtIn(with: FeatureGates(Set(Feature.allCases))).clusterRoles.map {
                ($0.metadata.name, $0.rules)
            }
        ) { first, _ in first }
    }()
    private static let ownRoles = [
        LocalVolumeControllers.account: LocalVolumeControllers.rules, SleepController.name: SleepController.rules,
    ]

    /// What a controller wants and may not do.
    static func denials(of result: Reconciliation, by controller: String) -> [String] {
        let account = ControllerAccount.key(of: controller)
        let role = account.map { "system:controller:\($0.name)" } ?? "system:kube-controller-manager"
        let rules = Self.ownRoles[account?.name ?? ""] ?? Self.roles[role] ?? []
        let writes = result.writes + [result.conclusion?(nil)].compactMap { $0 }
        var requests = writes.compactMap { Self.request($0) }
        if !result.events.isEmpty || result.writes.contains(where: { $0.onSuccess != nil || $0.onFailure != nil }) {
            requests.append(Self.request("create", CoreV1.Event.resource, ObjectKey(name: "")))
        }
        return requests.filter { request in !rules.contains { RuleMatching.allows($0, request) } }.map {
            "\(role) may not \($0.verb) \($0.fullResource)"
        }
    }

    /// Nil for what is read as the informers read.
    private static func request(_ write: Write) -> AuthorizationRequest? {
        func request(_ verb: String, _ object: Message, _ subresource: String = "") -> AuthorizationRequest {
            let metadata: MetaV1.ObjectMeta = object[1]
            return Self.request(
                verb,
                write.customResource ?? Simulation.resource(of: object),
                ObjectKey(metadata),
                subresource
            )
        }
        return switch write.action {
        case .create(let object): request("create", object)
        case .update(let object): request("update", object)
        case .updateStatus(let object): request("update", object, "status")
        case .updateSubresource(let object, let name): request("update", object, name)
        case .updateScale(let resource, let scale): Self.request("update", resource, ObjectKey(scale.metadata), "scale")
        case .patch(let resource, let key, _): Self.request("patch", resource, key)
        case .patchStatus(let resource, let key, _): Self.request("patch", resource, key, "status")
        case .apply(let resource, let key, _, let name, _): Self.request("patch", resource, key, name ?? "")
        case .patchSubresource(let resource, let key, _, let name): Self.request("patch", resource, key, name)
        case .delete(let resource, let key, _): Self.request("delete", resource, key)
        case .deleteAll(let resource, let namespace), .purge(let resource, let namespace):
            Self.request("deletecollection", resource, ObjectKey(namespace: namespace, name: ""))
        case .requireGone(let resource, let key, _): Self.request("get", resource, key)
        case .requireVersion, .fail: nil
        }
    }

    private static func request(
        _ verb: String,
        _ resource: GroupVersionResource,
        _ key: ObjectKey,
        _ subresource: String = ""
    ) -> AuthorizationRequest {
        var request = AuthorizationRequest(user: .anonymous, verb: verb)
        request.group = resource.group
        request.version = resource.version
        request.resource = resource.resource
        request.subresource = subresource
        request.namespace = key.namespace
        request.name = key.name
        return request
    }
}
