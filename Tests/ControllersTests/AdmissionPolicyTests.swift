import Controllers
import KubernetesAPI
import KubernetesClient
import TestSupport
import Testing
import Wire

@Suite("Controllers: admission policies")
struct AdmissionPolicyTests {
    private static func policy(_ expressions: [String], resources: [String])
        -> AdmissionRegistrationV1
        .ValidatingAdmissionPolicy
    {
        AdmissionRegistrationV1.ValidatingAdmissionPolicy {
            $0.metadata.name = "p"
            $0.spec.matchConstraints = AdmissionRegistrationV1.MatchResources { match in
                match.resourceRules = [
                    AdmissionRegistrationV1.NamedRuleWithOperations { named in
                        named.ruleWithOperations.operations = ["CREATE"]
                        named.ruleWithOperations.rule.apiGroups = ["apps"]
                        named.ruleWithOperations.rule.apiVersions = ["v1"]
                        named.ruleWithOperations.rule.resources = resources
                    }
                ]
            }
            $0.spec.validations = expressions.map { text in
                AdmissionRegistrationV1.Validation { $0.expression = text }
            }
        }
    }

    @Test func expressionsAreHeldAgainstTheSchema() {
        var simulation = Simulation([AdmissionPolicyStatusController()])
        simulation.create(
            Self.policy(
                [
                    "object.spec.replicas <= 5", "object.spec.replicaz <= 5", "object.spec.replicas == '1'",
                    "object.spec.template.spec.containers.all(c, c.image.startsWith('x'))",
                    "object.metadata.creationTimestamp < timestamp('2030-01-01T00:00:00Z')",
                ],
                resources: ["deployments", "*/scale"]
            )
        )
        simulation.settle()
        let key = ObjectKey(name: "p")
        let status = simulation.world.get(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self, key)?.status
        #expect(status?.observedGeneration == 1)
        let warnings = status?.typeChecking?.expressionWarnings ?? []
        #expect(warnings.map(\.fieldRef) == ["spec.validations[1].expression", "spec.validations[2].expression"])
        #expect(
            warnings.first?.warning == """
                apps/v1, Kind=Deployment: ERROR: <input>:1:12: undefined field 'replicaz'
                 | object.spec.replicaz <= 5
                 | ...........^

                """
        )
    }

    @Test func customResourcesAndParametersAreCheckedToo() async throws {
        let definition = """
            {"metadata": {"name": "boxes.example.org"},
             "spec": {"group": "example.org", "scope": "Cluster", "names": {"kind": "Box", "plural": "boxes"},
              "versions": [{"name": "v1", "served": true, "storage": true,
               "schema": {"openAPIV3Schema": {"type": "object", "properties": {"width": {"type": "integer"},
                "inner": {"type": "object", "x-kubernetes-embedded-resource": true,
                 "x-kubernetes-preserve-unknown-fields": true}}}}}]}}
            """
        let expressions = [
            "object.width < params.width && 'a' in object.metadata.labels", "object.witdh < 10", "params.witdh < 10",
            "'a' in object.inner.metadata.labels",
        ]
        var policy = Self.policy(expressions, resources: ["boxes"])
        policy.spec.matchConstraints?.resourceRules[0].ruleWithOperations.rule.apiGroups = ["example.org"]
        policy.spec.paramKind = AdmissionRegistrationV1.ParamKind {
            $0.apiVersion = "example.org/v1"
            $0.kind = "Box"
        }
        try await ControlPlane.run(nodes: 0) { [policy] plane in
            let client = plane.client
            try await client.create(try APIExtensionsV1.CustomResourceDefinition(json: Array(definition.utf8)))
            try await client.create(policy)
            var warnings: [AdmissionRegistrationV1.ExpressionWarning] = []
            var attempts = 0
            try await eventually {
                var current = try await client.get(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self, name: "p")
                guard current.status.observedGeneration == current.metadata.generation else { return false }
                warnings = current.status.typeChecking?.expressionWarnings ?? []
                guard warnings.isEmpty else { return true }
                // The policy was checked before the controller knew the CRD. Only a change repeats that.
                attempts += 1
                current.spec.validations[0].message = "attempt \(attempts)"
                _ = try await client.update(current)
                return false
            }
            #expect(warnings.map(\.fieldRef) == ["spec.validations[1].expression", "spec.validations[2].expression"])
            let text = "example.org/v1, Kind=Box: ERROR: <input>:1:7: undefined field 'witdh'"
            #expect(warnings.allSatisfy { $0.warning.hasPrefix(text) })
        }
    }

    @Test func aPolicyWaitsForTheCRDThatCameWithIt() {
        var simulation = Simulation([AdmissionPolicyStatusController()])
        simulation.create(APIExtensionsV1.CustomResourceDefinition { $0.metadata.name = "boxes.example.org" })
        simulation.create(Self.policy(["true"], resources: ["deployments"]))
        simulation.settle()
        let policy = simulation.world.get(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self, ObjectKey(name: "p"))
        #expect(policy?.status.observedGeneration == 0)
    }
}
