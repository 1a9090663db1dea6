import Controllers
import KubernetesAPI
import KubernetesClient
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

    @Test func customResourcesAndParametersAreCheckedToo() throws {
        let definition = """
            {"metadata": {"name": "boxes.apps"}, "spec": {"group": "apps", "names": {"kind": "Box", "plural": "boxes"},
             "versions": [{"name": "v1", "served": true,
              "schema": {"openAPIV3Schema": {"type": "object", "properties": {"width": {"type": "integer"}}}}}]}}
            """
        var simulation = Simulation([AdmissionPolicyStatusController()])
        simulation.create(try APIExtensionsV1.CustomResourceDefinition(json: Array(definition.utf8)))
        let expressions = [
            "object.width < params.width && 'a' in object.metadata.labels", "object.witdh < 10", "params.witdh < 10",
        ]
        var policy = Self.policy(expressions, resources: ["boxes"])
        policy.spec.paramKind = AdmissionRegistrationV1.ParamKind {
            $0.apiVersion = "apps/v1"
            $0.kind = "Box"
        }
        simulation.create(policy)
        simulation.settle()
        let status = simulation.world.list(AdmissionRegistrationV1.ValidatingAdmissionPolicy.self).first?.status
        let warnings = status?.typeChecking?.expressionWarnings ?? []
        #expect(warnings.map(\.fieldRef) == ["spec.validations[1].expression", "spec.validations[2].expression"])
        let text = "apps/v1, Kind=Box: ERROR: <input>:1:7: undefined field 'witdh'"
        #expect(warnings.allSatisfy { $0.warning.hasPrefix(text) })
    }
}
