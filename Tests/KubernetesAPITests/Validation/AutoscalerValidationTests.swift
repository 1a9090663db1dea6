import KubernetesAPI
import Testing
import Wire

struct AutoscalerValidationTests {
    private func errors(_ spec: String) throws -> [String] {
        try creationErrors(
            AutoscalingV2.HorizontalPodAutoscaler.self,
            """
            {"metadata":{"name":"a","namespace":"n"},
            "spec":{"maxReplicas":2,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"d"},\(spec)}}
            """
        )
    }

    private static let value = #""metric":{"name":"m"},"target":{"type":"Value","value":"1"}"#

    @Test(arguments: [
        (#"{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":50}}}"#, []),
        (#"{"type":"Object","object":{"describedObject":{"kind":"Ingress","name":"i"},\#(Self.value)}}"#, []),
        (#"{"type":"External","external":{\#(Self.value)}}"#, []),
        (
            #"{}"#,
            [
                ".type: Required value: must specify a metric source type",
                #".type: Unsupported value: "": supported values: "ContainerResource", "External", "Object", "Pods", "#
                    + #""Resource""#,
            ]
        ),
        (
            #"{"type":"Pods"}"#, [".pods: Required value: must populate information for the given metric source"]
        ),
        (
            #"{"type":"Pods","pods":{\#(Self.value)}}"#,
            [".pods.target.averageValue: Required value: must specify a positive target averageValue"]
        ),
        (
            #"{"type":"Resource","resource":{"target":{"type":"x","averageUtilization":0,"averageValue":"-500m"}}}"#,
            [
                ".resource.name: Required value: must specify a resource name",
                #".resource.target.type: Invalid value: "x": must be either Utilization, Value, or AverageValue"#,
                #".resource.target.averageValue: Invalid value: "-500m": must be "#
                    + "positive",
                ".resource.target.averageUtilization: Invalid value: 0: must be greater than 0",
                ".resource.target.averageValue: Forbidden: may not set both a target raw value and a target "
                    + "utilization",
            ]
        ),
        (
            #"{"type":"ContainerResource","containerResource":{"name":"x","container":"C","target":{"type":"Value"}}}"#,
            [
                #".containerResource.name: Invalid value: "x": must be a standard resource type or fully qualified"#,
                #".containerResource.name: Invalid value: "x": must be a standard resource for containers"#,
                #".containerResource.container: Invalid value: "C": a lowercase RFC 1123 label must consist of lower "#
                    + "case alphanumeric characters or '-', and must start and end with an alphanumeric "
                    + "character (e.g. "
                    + "'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')",
                ".containerResource.target.averageUtilization: Required value: must set either a target raw value or a "
                    + "target utilization",
            ]
        ),
        (
            #"{"type":"External","external":{\#(Self.value)},"pods":{}}"#,
            [".pods: Forbidden: must populate the given metric source only"]
        ),
    ])
    func metrics(metric: String, expected: [String]) throws {
        #expect(try self.errors(#""metrics":[\#(metric)]"#) == expected.map { "spec.metrics[0]\($0)" })
    }

    @Test(arguments: [
        (#"{"policies":[{"type":"Pods","value":1,"periodSeconds":60}]}"#, []),
        (
            #"{"stabilizationWindowSeconds":3601,"selectPolicy":"x","policies":[{"type":"x","periodSeconds":1801}]}"#,
            [
                ".stabilizationWindowSeconds: Invalid value: 3601: must be less than or equal to 3600",
                #".selectPolicy: Unsupported value: "x": supported values: "Disabled", "Max", "Min""#,
                #".policies[0].type: Unsupported value: "x": supported values: "Percent", "Pods""#,
                ".policies[0].value: Invalid value: 0: must be greater than zero",
                ".policies[0].periodSeconds: Invalid value: 1801: must be less than or equal to 1800",
            ]
        ),
    ])
    func behavior(rules: String, expected: [String]) throws {
        for direction in ["scaleUp", "scaleDown"] {
            let errors = try self.errors(#""behavior":{"\#(direction)":\#(rules)}"#)
            #expect(errors == expected.map { "spec.behavior.\(direction)\($0)" })
        }
    }
}
