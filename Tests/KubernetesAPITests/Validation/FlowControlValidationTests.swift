import KubernetesAPI
import Testing
import Wire

struct FlowControlValidationTests {
    private static let user = #""subjects":[{"kind":"User","user":{"name":"u"}}]"#

    @Test(arguments: [
        (#""matchingPrecedence":2,"priorityLevelConfiguration":{"name":"l"}"#, []),
        (
            #""matchingPrecedence":1,"distinguisherMethod":{"type":"x"}"#,
            [
                "spec.matchingPrecedence: Invalid value: 1: only the schema named 'exempt' may have "
                    + "matchingPrecedence 1",
                #"spec.distinguisherMethod.type: Unsupported value: {"Type":"x"}: "#
                    + #"supported values: "ByNamespace", "ByUser""#,
                "spec.priorityLevelConfiguration.name: Required value: must reference a priority level",
            ]
        ),
        (
            #""matchingPrecedence":10001,"priorityLevelConfiguration":{"name":"l"}"#,
            ["spec.matchingPrecedence: Invalid value: 10001: must not be greater than 10000"]
        ),
    ])
    func schemas(spec: String, expected: [String]) throws {
        let json = #"{"metadata":{"name":"s"},"spec":{\#(spec)}}"#
        #expect(try creationErrors(FlowControlV1.FlowSchema.self, json) == expected)
    }

    @Test(arguments: [
        (
            #"{\#(Self.user),"resourceRules":[{"verbs":["*"],"apiGroups":[""],"resources":["pods"],"#
                + #""clusterScope":true}],"#
                + #""nonResourceRules":[{"verbs":["get"],"nonResourceURLs":["/healthz/*"]}]}"#, []
        ),
        (
            "{}",
            [
                ".subjects: Required value: subjects must contain at least one value",
                ": Required value: at least one of resourceRules and nonResourceRules has to be non-empty",
            ]
        ),
        (
            #"{"subjects":[{"kind":"User","group":{"name":"g"}},{"kind":"x"}],"nonResourceRules":[{"verbs":["x"],"#
                + #""nonResourceURLs":["a","/a*","/a//b"]}]}"#,
            [
                ".subjects[0].user: Required value: user is required when subject kind is 'User'",
                ".subjects[0].group: Forbidden: group is forbidden when subject kind is not 'Group'",
                #".subjects[1].kind: Unsupported value: "x": supported values: "Group", "ServiceAccount", "User""#,
                #".nonResourceRules[0].verbs: Unsupported value: ["x"]: supported values: "create", "delete", "#
                    + #""deletecollection", "get", "list", "patch", "proxy", "update", "watch""#,
                #".nonResourceRules[0].nonResourceURLs[0]: Invalid value: "a": must start with slash"#,
                #".nonResourceRules[0].nonResourceURLs[1]: Invalid value: "/a*": wildcard can only do suffix matching"#,
                #".nonResourceRules[0].nonResourceURLs[2]: Invalid value: "/a//b": must not contain double slash"#,
            ]
        ),
        (
            #"{\#(Self.user),"resourceRules":[{"verbs":["*","get"],"resources":["*"]}]}"#,
            [
                #".resourceRules[0].verbs: Invalid value: ["*","get"]: if '*' is present, must not "#
                    + #"specify other "#
                    + "verbs",
                ".resourceRules[0].apiGroups: Required value: resource rules must supply at least one api group",
                ".resourceRules[0].namespaces: Required value: resource rules that are not cluster scoped must "
                    + "supply at "
                    + "least one namespace",
            ]
        ),
    ])
    func rules(rule: String, expected: [String]) throws {
        let json = """
            {"metadata":{"name":"s"},"spec":{"priorityLevelConfiguration":{"name":"l"},"rules":[\(rule)]}}
            """
        #expect(try creationErrors(FlowControlV1.FlowSchema.self, json) == expected.map { "spec.rules[0]\($0)" })
    }

    @Test(arguments: [
        (#""type":"Limited","limited":{"limitResponse":{"type":"Queue","queuing":{}}}"#, []),
        (
            #""type":"Exempt","limited":{"limitResponse":{"type":"Reject"}}"#,
            [
                #"spec.type: Invalid value: "Exempt": must be 'Exempt' if and only if `name` is 'exempt'"#,
                "spec.limited: Forbidden: must be nil if the type is not Limited",
            ]
        ),
        (#""type":"Limited""#, ["spec.limited: Required value"]),
        (
            #""type":"Limited","limited":{"nominalConcurrencyShares":-1,"lendablePercent":101,"limitResponse":{}}"#,
            [
                "spec.limited.nominalConcurrencyShares: Invalid value: -1: must be a non-negative integer",
                "spec.limited.lendablePercent: Invalid value: 101: must be between 0 and 100, inclusive",
                "spec.limited.limitResponse.type: Required value",
            ]
        ),
        (
            #""type":"Limited","limited":{"limitResponse":{"type":"Queue","queuing":{"queues":512,"handSize":8}}}"#,
            [
                "spec.limited.limitResponse.queuing.handSize: Invalid value: 8: required entropy bits of "
                    + "deckSize 512 and "
                    + "handSize 8 should not be greater than 60"
            ]
        ),
    ])
    func levels(spec: String, expected: [String]) throws {
        let json = #"{"metadata":{"name":"l"},"spec":{\#(spec)}}"#
        #expect(try creationErrors(FlowControlV1.PriorityLevelConfiguration.self, json) == expected)
    }
}
