import KubernetesAPI
import Testing
import Wire

struct NodeValidationTests {
    @Test(arguments: [
        (
            #""taints":[{"key":"a","effect":"NoSchedule"},{"key":"a","effect":"NoExecute"}],"#
                + #""podCIDRs":["10.0.0.0/24"]"#,
            []
        ),
        (
            #""taints":[{"key":"a","effect":"NoSchedule"},{"key":"a","value":"b","effect":"NoSchedule"}]"#,
            [
                #"metadata.taints[1]: Duplicate value: {"Key":"a","Value":"b","Effect":"NoSchedule","TimeAdded":"#
                    + "null}: taints must be unique by key and effect pair"
            ]
        ),
        (
            #""taints":[{"key":"a","effect":"x"},{"key":"b"}]"#,
            [
                #"metadata.taints[0].effect: Unsupported value: "x": supported values: "NoSchedule", "#
                    + #""PreferNoSchedule", "#
                    + #""NoExecute""#,
                "metadata.taints[1].effect: Required value",
            ]
        ),
        (
            #""podCIDRs":["10.0.0.0/24","10.0.1.0/24"]"#,
            [
                #"spec.podCIDRs: Invalid value: ["10.0.0.0/24","10.0.1.0/24"]: may specify no more "#
                    + #"than one CIDR "#
                    + "for each IP family"
            ]
        ),
    ])
    func specifications(spec: String, expected: [String]) throws {
        let json = #"{"metadata":{"name":"n"},"spec":{\#(spec)}}"#
        #expect(try creationErrors(CoreV1.Node.self, json) == expected)
    }
}
