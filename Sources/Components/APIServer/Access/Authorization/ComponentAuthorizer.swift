/// Allows administrators everything, and gives the cluster's DNS the permissions that no single Kubernetes role has.
///
/// It decides by the groups in the certificates of `martlet up`, so that a user who merely has the name of a Kubernetes
/// component gets exactly the permissions of that component's roles.
struct ComponentAuthorizer: Authorizer {
    /// The path of the history's extent. It shows only revisions and times, so every known user may read it.
    static let historyPath = "/martlet/history"
    /// The cluster's DNS.
    private static let dns = "martlet:dns"
    private static let reading: Set<String> = ["get", "list", "watch"]

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        let groups = request.user.groups
        if groups.contains(User.mastersGroup) { return .allowed() }
        if !request.isResourceRequest, request.path == Self.historyPath, groups.contains(User.authenticatedGroup) {
            return .allowed()
        }
        return groups.contains(Self.dns) && Self.isNeededByDNS(request) ? .allowed() : .noOpinion
    }

    /// True if the request reads objects that have DNS names or the Corefile's ConfigMap, or writes the DNS's events.
    private static func isNeededByDNS(_ request: AuthorizationRequest) -> Bool {
        let isReading = Self.reading.contains(request.verb)
        let isInSystem = request.namespace == "kube-system"
        switch (request.group, request.fullResource) {
        case ("", "configmaps"): return isReading && isInSystem && request.name == "coredns"
        case ("", "events"): return isInSystem && ["create", "patch", "update"].contains(request.verb)
        case ("", "services"), ("discovery.k8s.io", "endpointslices"): return isReading
        default: return false
        }
    }
}
