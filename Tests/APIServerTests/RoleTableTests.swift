import KubernetesAPI
import Testing
import Wire

@testable import APIServer

/// The names of resources and roles are text, which the compiler does not check.
struct RoleTableTests {
    /// Resources that Kubernetes' roles name and no API path serves.
    private static let unserved: [String: Set<String>] = [
        "": [
            "endpoints/restricted", "nodes/configz", "nodes/healthz", "nodes/log", "nodes/metrics", "nodes/pods",
            "nodes/stats",
        ],
        "*": ["*/scale"],
        "apps": ["deployments/rollback"],
        "certificates.k8s.io": [
            "certificatesigningrequests/nodeclient", "certificatesigningrequests/selfnodeclient", "signers",
        ],
        "coordination.k8s.io": ["leasecandidates"],
        "resource.k8s.io": ["resourceclaims/binding"],
    ]

    private let table = RoleTable.builtIn

    @Test func rulesNameKnownResources() {
        var known = Self.unserved
        for resource in ResourceRegistry.builtIn.resources {
            known[resource.group, default: []].insert(resource.plural)
            for part in resource.subresources.map(\.name) + ["finalizers"] {
                known[resource.group, default: []].insert("\(resource.plural)/\(part)")
            }
        }
        // The resources of this former group have moved to others.
        known["extensions"] = Set(known.values.joined())
        for rule in self.table.clusterRoles.flatMap(\.rules) + self.table.roles.flatMap(\.rules) {
            for group in rule.apiGroups {
                let unknown = Set(rule.resources).subtracting(known[group] ?? []).subtracting(["*"])
                #expect(unknown.isEmpty, "in group \(group)")
            }
        }
    }

    @Test func bindingsNameDeclaredRoles() {
        let clusterRoles = self.table.clusterRoles.map(\.metadata.name)
        for binding in self.table.clusterRoleBindings { #expect(clusterRoles.contains(binding.roleRef.name)) }
        for binding in self.table.roleBindings {
            let roles = self.table.roles.map(\.metadata).filter { $0.namespace == binding.metadata.namespace }
            let names = roles.map(\.name)
            #expect(names.contains(binding.roleRef.name))
        }
    }
}
