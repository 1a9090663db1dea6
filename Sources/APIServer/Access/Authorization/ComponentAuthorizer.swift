/// Lets administrators do all, and the cluster's DNS what no role of Kubernetes gives to one user.
///
/// It goes by groups that the certificates of `martlet up` name, so that users who are only called as a component of
/// Kubernetes is have exactly the rights that its roles give them.
struct ComponentAuthorizer: Authorizer {
    /// The cluster's DNS, which answers for pods, too.
    private static let dns = "martlet:dns"
    private static let reading: Set<String> = ["get", "list", "watch"]
    private static let named: Set<String> = ["endpoints", "endpointslices", "namespaces", "pods", "services"]

    func decide(_ request: AuthorizationRequest) async throws -> AuthorizationDecision {
        let groups = request.user.groups
        if groups.contains(User.mastersGroup) { return .allowed() }
        if groups.contains(Self.dns), Self.reading.contains(request.verb), Self.named.contains(request.resource) {
            return .allowed()
        }
        return .noOpinion
    }
}
