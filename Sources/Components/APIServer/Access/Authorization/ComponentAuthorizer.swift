/// Lets administrators do all, and the cluster's DNS what no role of Kubernetes gives to one user.
///
/// It goes by groups that the certificates of `martlet up` name, so that users who are only called as a component of
/// Kubernetes is have exactly the rights that its roles give them.
struct ComponentAuthorizer: Authorizer {
    /// The cluster's DNS.
    private static let dns = "martlet:dns"
    private static let reading: Set<String> = ["get", "list", "watch"]
    private static let named: Set<String> = ["endpointslices", "services"]

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        let groups = request.user.groups
        if groups.contains(User.mastersGroup) { return .allowed() }
        return groups.contains(Self.dns) && Self.isNeededByDNS(request) ? .allowed() : .noOpinion
    }

    /// The objects that have names, the ConfigMap with the Corefile, and the events that tell of its faults.
    private static func isNeededByDNS(_ request: AuthorizationRequest) -> Bool {
        let (isReading, isInSystem) = (Self.reading.contains(request.verb), request.namespace == "kube-system")
        switch request.resource {
        case "configmaps": return isReading && isInSystem && request.name == "coredns"
        case "events": return isInSystem && ["create", "patch", "update"].contains(request.verb)
        default: return isReading && Self.named.contains(request.resource)
        }
    }
}
