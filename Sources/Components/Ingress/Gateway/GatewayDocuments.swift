internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The objects of the Gateway API in a cluster.
struct GatewayDocuments: Sendable {
    /// One pair of `from` and `to` in a ReferenceGrant.
    private struct Grant: Hashable {
        var sourceKind: String?
        var sourceNamespace: String?
        var kind: String?
        var namespace: String
        /// The name of the target; nil for all objects of the kind.
        var name: String?
    }

    /// The most entries that a ReferenceGrant has in `from` and in `to`.
    private static let grantEntriesMax = 16

    /// True if the CRDs are of release 1.5 or later. Earlier ones drop or refuse some fields of statuses.
    let hasListenerSets: Bool
    /// The objects, oldest first; routes in the order of their kinds. Those that do not decode are not served.
    let classes: [GatewayAPI.GatewayClass]
    let gateways: [GatewayAPI.Gateway]
    let listenerSets: [GatewayAPI.ListenerSet]
    let routes: [GatewayAPI.Route]
    let policies: [GatewayAPI.BackendTLSPolicy]
    private var grants: Set<Grant> = []

    init(_ world: World, hasListenerSets: Bool = true) {
        func all<T: GatewayDocument>(_ type: T.Type) -> [T] {
            world.list(T.self).sorted { $0.metadata.precedes($1.metadata) }
        }
        self.hasListenerSets = hasListenerSets
        self.classes = all(GatewayAPI.GatewayClass.self)
        self.gateways = all(GatewayAPI.Gateway.self)
        self.listenerSets = all(GatewayAPI.ListenerSet.self)
        self.policies = all(GatewayAPI.BackendTLSPolicy.self)
        let routes: [[GatewayAPI.Route]] = [
            all(GatewayAPI.HTTPRoute.self), all(GatewayAPI.GRPCRoute.self), all(GatewayAPI.TLSRoute.self),
            all(GatewayAPI.TCPRoute.self), all(GatewayAPI.UDPRoute.self),
        ]
        self.routes = Array(routes.joined())
        for grant in world.list(GatewayAPI.ReferenceGrant.self) {
            let sources = (grant.spec?.from ?? []).prefix(Self.grantEntriesMax)
            for to in (grant.spec?.to ?? []).prefix(Self.grantEntriesMax) where to.group ?? "" == "" {
                for from in sources where from.group == GatewayKind.group {
                    self.grants.insert(
                        Grant(
                            sourceKind: from.kind,
                            sourceNamespace: from.namespace,
                            kind: to.kind,
                            namespace: grant.metadata.namespace,
                            name: to.name
                        )
                    )
                }
            }
        }
    }

    /// The core object that a reference names, which a ReferenceGrant must allow if it is another namespace's.
    func resolve(
        _ reference: DocumentField<GatewayAPI.Reference>,
        to kind: (name: String, reasonIfOther: String),
        from source: any GatewayDocument
    ) throws(FieldProblem) -> ObjectKey {
        guard reference.group.content ?? "" == "", reference.kind.content ?? kind.name == kind.name else {
            throw FieldProblem(kind.reasonIfOther, at: reference.location, "must refer to a \(kind.name)")
        }
        let own = source.metadata.namespace
        let key = ObjectKey(namespace: reference.namespace.content ?? own, name: reference.name.content ?? "")
        let from = source.kind.rawValue
        let isGranted = [key.name, nil].contains { name in
            self.grants.contains(
                Grant(sourceKind: from, sourceNamespace: own, kind: kind.name, namespace: key.namespace, name: name)
            )
        }
        guard key.namespace == own || isGranted else {
            throw FieldProblem(
                "RefNotPermitted",
                at: reference.location,
                "no ReferenceGrant allows the \(kind.name) \(key)"
            )
        }
        return key
    }
}
