import Documents
import KubernetesAPI
import Testing
import Wire

@testable import CommandLineTool

/// What `describe` says of who may do what; the texts are kubectl's.
struct AccessDescriptionTests {
    private func read<T: TypedMessage>(_ type: T.Type, _ yaml: String) throws -> Message {
        try T(json: YAMLReader.value(Array(yaml.utf8)).encoded).underlying
    }

    @Test func role() throws {
        let role = try self.read(
            RBACV1.Role.self,
            """
            metadata: {name: dup, namespace: shop}
            rules:
            - {apiGroups: [""], resources: [pods], verbs: [list, get]}
            - {apiGroups: [""], resources: [pods], verbs: [get, watch]}
            - {apiGroups: [""], resources: [pods], verbs: [get, create], resourceNames: [a]}
            - {apiGroups: [""], resources: [pods], verbs: [patch], resourceNames: [a]}
            - {apiGroups: [apps], resources: [deployments/scale], verbs: [get]}
            """
        )
        #expect(
            AccessDescription.text(of: role) == """
                Name:         dup
                Labels:       <none>
                Annotations:  <none>
                PolicyRule:
                  Resources               Non-Resource URLs  Resource Names  Verbs
                  ---------               -----------------  --------------  -----
                  pods                    []                 [a]             [get create patch]
                  deployments.apps/scale  []                 []              [get]
                  pods                    []                 []              [list get watch]

                """
        )
    }

    @Test func pathsOfClusterRoles() throws {
        let role = try self.read(
            RBACV1.ClusterRole.self,
            """
            metadata: {name: cr}
            rules: [{nonResourceURLs: [/b, /a], verbs: [get]}, {nonResourceURLs: [/a], verbs: [post]}]
            """
        )
        let text = try #require(AccessDescription.text(of: role))
        #expect(
            text.hasSuffix(
                """
                             [/a]               []              [get]
                             [/b]               []              [get]
                             [/a]               []              [post]

                """
            )
        )
    }

    @Test func roleBinding() throws {
        let binding = try self.read(
            RBACV1.RoleBinding.self,
            """
            metadata: {name: rb, namespace: shop}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cr}
            subjects: [{kind: ServiceAccount, name: bot, namespace: shop}, {kind: User, name: u}]
            """
        )
        #expect(
            AccessDescription.text(of: binding) == """
                Name:         rb
                Labels:       <none>
                Annotations:  <none>
                Role:
                  Kind:  ClusterRole
                  Name:  cr
                Subjects:
                  Kind            Name  Namespace
                  ----            ----  ---------
                  ServiceAccount  bot   shop
                  User            u     \("")

                """
        )
        #expect(AccessDescription.text(of: CoreV1.Pod().underlying) == nil)
    }

    @Test func disruptionBudget() throws {
        let budget = try self.read(
            PolicyV1.PodDisruptionBudget.self,
            """
            metadata: {name: web, namespace: shop, labels: {a: b}}
            spec: {maxUnavailable: 20%, selector: {matchLabels: {app: web}}}
            status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 4}
            """
        )
        #expect(
            DisruptionBudgetDescription(budget: PolicyV1.PodDisruptionBudget(underlying: budget)).text([]) == """
                Name:             web
                Namespace:        shop
                Max unavailable:  20%
                Selector:         app=web
                Status:
                    Allowed disruptions:  1
                    Current:              3
                    Desired:              2
                    Total:                4
                Events:                   <none>

                """
        )
    }
}
