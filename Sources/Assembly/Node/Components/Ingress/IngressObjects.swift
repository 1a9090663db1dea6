internal import DesiredObjects
internal import Ingress
internal import KubernetesAPI
internal import KubernetesClient
internal import NodeConfiguration

/// The objects of the ingress controller: its IngressClass, its own roles, and those of the nodes.
enum IngressObjects {
    private static let controllerRole = "martlet:ingress-controller"
    private static let candidateRole = "martlet:ingress-candidate"
    /// Without it, a control plane of commit 9ba33f83 may trust all workers with traffic.
    private static let choiceAnnotation = "martlet.io/chooses-nodes"

    static func all(for settings: IngressSettings) -> [DesiredObject] {
        let namespace = PublishedTable.namespace
        let controller = RBACV1.Subject(kind: "User", name: IngressSection.certificate.user)
        let readers = DesiredObject(name: IngressNames.proxyRole) { reconciler in
            try Self.readers([]).watch(reconciler)
            _ = try reconciler.informers?.nodes(chosenBy: settings)
        } keep: { reconciler in
            try await Self.readers(Self.users(of: settings, reconciler)).keep(reconciler)
        }
        let ingressClass = DesiredObject.unlessPresent(IngressNames.builtInClass) {
            (others: [NetworkingV1.IngressClass]) in
            let hasDefault = others.contains { $0.metadata.annotations[IngressNames.defaultClassMark] == "true" }
            return NetworkingV1.IngressClass {
                $0.metadata.name = IngressNames.builtInClass
                if !hasDefault { $0.metadata.annotations[IngressNames.defaultClassMark] = "true" }
                $0.spec.controller = IngressNames.controller
            }
        }
        return [
            [.role(IngressNames.proxyRole, in: namespace, rules: IngressRoles.proxy, additions: .removed), readers],
            DesiredObject.grant(
                Self.candidateRole,
                in: namespace,
                rules: IngressRoles.candidate,
                to: [.controlPlaneProxies, .nodes],
                additions: .removed
            ),
            DesiredObject.grant(
                Self.controllerRole,
                in: namespace,
                rules: IngressRoles.publisher,
                to: [controller],
                additions: .removed
            ),
            [.role(Self.controllerRole, rules: IngressRoles.controller, additions: .removed)],
            [.binding(Self.controllerRole, subjects: [controller]), ingressClass],
        ].flatMap(\.self)
    }

    /// The binding that lets some nodes read the routing table. The control planes hold all Secrets anyway.
    private static func readers(_ nodes: [RBACV1.Subject]) -> DesiredObject {
        .binding(
            IngressNames.proxyRole,
            in: PublishedTable.namespace,
            subjects: [.controlPlaneProxies] + nodes,
            additions: .removed,
            annotations: [Self.choiceAnnotation: "true"]
        )
    }

    /// Returns the users of the nodes that may read the routing table, and that therefore serve it.
    private static func users(of settings: IngressSettings, _ reconciler: ObjectReconciler) async throws -> [RBACV1
        .Subject]
    {
        guard settings.nodes != [.everything] else { return [.nodes] }
        let nodes =
            if let informers = reconciler.informers {
                try informers.nodes(chosenBy: settings).flatMap { $0.list() }
            } else {
                try await reconciler.client.list(CoreV1.Node.self).items.filter(settings.chooses)
            }
        return Set(nodes.map(\.metadata.name)).sorted().map { RBACV1.Subject(kind: "User", name: "system:node:\($0)") }
    }
}

extension SharedInformers {
    /// Returns an informer for each selector of the nodes that serve ingress.
    fileprivate func nodes(chosenBy settings: IngressSettings) throws -> [Informer<CoreV1.Node>] {
        try settings.nodes.filter { !$0.isEverything }.map { try self.informer(labelSelector: $0.description) }
    }
}
