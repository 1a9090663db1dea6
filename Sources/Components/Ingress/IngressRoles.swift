package import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The RBAC rules that the controller and the nodes' proxies need, and no others.
package enum IngressRoles {
    /// The controller's rules for the whole cluster. RBAC cannot select Secrets by their type, so it reads all of them.
    package static var controller: [RBACV1.PolicyRule] {
        let networking = "networking.k8s.io"
        let kinds = GatewayKind.allCases
        let statuses = kinds.filter { $0 != .referenceGrant }.map { "\($0.plural)/status" }
        return [
            Self.allow(["list", "watch"], on: ["configmaps", "namespaces", "nodes", "secrets", "services"]),
            Self.allow(["list", "watch"], on: ["customresourcedefinitions"], in: "apiextensions.k8s.io"),
            Self.allow(["list", "watch"], on: ["ingressclasses", "ingresses"], in: networking),
            Self.allow(["patch"], on: ["ingressclasses"], in: networking, named: [IngressNames.builtInClass]),
            Self.allow(["update"], on: ["ingresses/status"], in: networking),
            Self.allow(Self.reading, on: kinds.map(\.plural), in: GatewayKind.group),
            Self.allow(["update"], on: statuses, in: GatewayKind.group),
            Self.allow(["create"], on: [GatewayKind.gatewayClass.plural], in: GatewayKind.group),
            Self.allow(["create", "delete", "patch"], on: ["services"]),
            Self.allow(["create", "delete", "list", "patch", "watch"], on: ["endpointslices"], in: "discovery.k8s.io"),
            Self.allow(["create", "update"], on: ["events"]),
        ]
    }

    /// The controller's rules in `kube-system`: it writes the routing table, the claims to hosts and its Lease.
    package static var publisher: [RBACV1.PolicyRule] {
        let writing = ["create", "patch", "update"]
        let coordination = "coordination.k8s.io"
        return [
            Self.allow(writing + ["delete"], on: ["secrets"], named: PublishedTable.names),
            Self.allow(writing, on: ["secrets"], named: [IngressCertificates.selfSigned.name]),
            Self.allow(Self.reading + writing, on: ["configmaps"], named: [IngressNames.hostsConfigMap]),
            Self.allow(["create"], on: ["leases"], in: coordination),
            Self.allow(["get", "update"], on: ["leases"], in: coordination, named: [IngressNames.lease]),
        ]
    }

    /// The rules in `kube-system` of a node that serves ingress: it reads the routing table, with its private keys.
    package static var proxy: [RBACV1.PolicyRule] {
        [Self.allow(Self.reading, on: ["secrets"], named: PublishedTable.names)]
    }

    /// The rules in `kube-system` of every node: it reads the RoleBinding that says whether it serves ingress.
    package static var candidate: [RBACV1.PolicyRule] {
        let group = "rbac.authorization.k8s.io"
        return [Self.allow(Self.reading, on: ["rolebindings"], in: group, named: [IngressNames.proxyRole])]
    }

    private static let reading = ["get", "list", "watch"]

    private static func allow(
        _ verbs: [String],
        on resources: [String],
        in group: String = "",
        named names: [String] = []
    ) -> RBACV1.PolicyRule {
        RBACV1.PolicyRule {
            $0.verbs = verbs
            $0.apiGroups = [group]
            $0.resources = resources
            $0.resourceNames = names
        }
    }
}
