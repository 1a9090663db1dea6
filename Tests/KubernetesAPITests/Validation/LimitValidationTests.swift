import KubernetesAPI
import Testing

/// Quotas, limits, network policies, classes of storage, and fields that are fixed, in Kubernetes' words.
struct LimitValidationTests {
    private static let metadata = #""metadata":{"name":"x","namespace":"n","resourceVersion":"1"}"#
    private static let bothScopes = #"["BestEffort","NotBestEffort"]"#
    private static let global = #""metadata":{"name":"x","resourceVersion":"1"}"#

    @Test(arguments: [
        (
            #""hard":{"pods":"1.5","cpu":"-1","made-up":"1","count/widgets.example.com":"2"}"#,
            [
                #"spec.hard[cpu]: Invalid value: "-1": must be greater than or equal to 0"#,
                #"spec.hard[made-up]: Invalid value: "made-up": must be a standard resource type or fully qualified"#,
                #"spec.hard[made-up]: Invalid value: "made-up": must be a standard resource for quota"#,
                #"spec.hard[pods]: Invalid value: "1500m": must be an integer"#,
            ]
        ),
        (
            #""hard":{"pods":"1","secrets":"1"},"scopes":["BestEffort","NotBestEffort"]"#,
            [
                "spec.scopes: Invalid value: \(Self.bothScopes): unsupported scope applied to resource",
                "spec.scopes: Invalid value: \(Self.bothScopes): conflicting scopes",
            ]
        ),
        (
            #""scopeSelector":{"matchExpressions":[{"scopeName":"PriorityClass","operator":"In"}]}"#,
            [
                "spec.scopeSelector.matchExpressions.values: Required value: must be at least one value when "
                    + "`operator` is 'In' or 'NotIn' for scope selector"
            ]
        ),
    ])
    func quotas(_ spec: String, _ errors: [String]) throws {
        #expect(try creationErrors(CoreV1.ResourceQuota.self, #"{\#(Self.metadata),"spec":{\#(spec)}}"#) == errors)
    }

    @Test(arguments: [
        (
            #"{"type":"Pod","default":{"cpu":"1"},"min":{"cpu":"2"},"max":{"cpu":"1"}}"#,
            [
                "spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'",
                #"spec.limits[0].min[cpu]: Invalid value: "2": min value 2 is greater than max value 1"#,
            ]
        ),
        (
            #"{"type":"Container","default":{"cpu":"3"},"defaultRequest":{"cpu":"2"},"max":{"cpu":"1"}}"#,
            [
                #"spec.limits[0].defaultRequest[cpu]: Invalid value: "2": default request value 2 is greater than max "#
                    + "value 1",
                #"spec.limits[0].default[cpu]: Invalid value: "1": default value 3 is greater than max value 1"#,
            ]
        ),
        (
            #"{"type":"PersistentVolumeClaim"},{"type":"PersistentVolumeClaim","min":{"storage":"1"}}"#,
            [
                "spec.limits[0].limits: Required value: either minimum or maximum storage value is required, but "
                    + "neither was provided",
                #"spec.limits[1].type: Duplicate value: "PersistentVolumeClaim""#,
            ]
        ),
        (
            #"{"type":"Node","maxLimitRequestRatio":{"cpu":"500m"}}"#,
            [
                #"spec.limits[0].type: Invalid value: "Node": must be a standard limit type or fully qualified"#,
                #"spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: "500m": ratio 500m is less than 1"#,
            ]
        ),
    ])
    func limits(_ limits: String, _ errors: [String]) throws {
        let range = #"{\#(Self.metadata),"spec":{"limits":[\#(limits)]}}"#
        #expect(try creationErrors(CoreV1.LimitRange.self, range) == errors)
    }

    @Test(arguments: [
        (#""ingress":[{"from":[{}]}]"#, ["spec.ingress[0].from[0]: Required value: must specify a peer"]),
        (
            #""egress":[{"to":[{"podSelector":{},"ipBlock":{"cidr":"10.0.0.0/8"}}]}]"#,
            ["spec.egress[0].to[0]: Forbidden: may not specify both ipBlock and another peer"]
        ),
        (
            #""ingress":[{"from":[{"ipBlock":{"cidr":"10.0.0.0/8","except":["10.1.0.0/16","11.0.0.0/16"]}}]}]"#,
            [
                #"spec.ingress[0].from[0].ipBlock.except[1]: Invalid value: "11.0.0.0/16": must be a strict subset of "#
                    + "`cidr`"
            ]
        ),
        (
            #""ingress":[{"ports":[{"port":80,"endPort":79},{"port":"web","endPort":80},{"endPort":5}]}]"#,
            [
                "spec.ingress[0].ports[0].endPort: Invalid value: 79: must be greater than or equal to `port`",
                "spec.ingress[0].ports[1].endPort: Invalid value: 80: may not be specified when `port` is non-numeric",
                "spec.ingress[0].ports[2].endPort: Invalid value: 5: may not be specified when `port` is not specified",
            ]
        ),
        (
            #""policyTypes":["Sideways"]"#,
            [#"spec.policyTypes[0]: Unsupported value: "Sideways": supported values: "Egress", "Ingress""#]
        ),
    ])
    func networkPolicies(_ spec: String, _ errors: [String]) throws {
        let policy = #"{\#(Self.metadata),"spec":{"podSelector":{},\#(spec)}}"#
        #expect(try creationErrors(NetworkingV1.NetworkPolicy.self, policy) == errors)
    }

    @Test func storage() throws {
        #expect(
            try creationErrors(StorageV1.StorageClass.self, "{\(Self.global)}") == ["provisioner: Required value"]
        )
        let old = #"{\#(Self.global),"provisioner":"p","reclaimPolicy":"Delete","parameters":{"a":"b"}}"#
        let new =
            #"{\#(Self.global),"provisioner":"q","reclaimPolicy":"Retain","volumeBindingMode":"WaitForFirstConsumer"}"#
        #expect(
            try updateErrors(StorageV1.StorageClass.self, new, from: old) == [
                "provisioner: Invalid value: null: field is immutable",
                "parameters: Invalid value: null: field is immutable",
                "reclaimPolicy: Invalid value: null: field is immutable",
                "volumeBindingMode: Invalid value: null: field is immutable",
            ]
        )
        let spec = #""capacity":{"storage":"1Gi"},"accessModes":["ReadWriteOnce"]"#
        let volume = #"{\#(Self.global),"spec":{\#(spec),"hostPath":{"path":"/a"}}}"#
        let moved = #"{\#(Self.global),"spec":{\#(spec),"volumeMode":"Block","hostPath":{"path":"/b"}}}"#
        #expect(
            try updateErrors(CoreV1.PersistentVolume.self, moved, from: volume) == [
                "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n"
                    + "spec.hostPath.path",
                #"volumeMode: Invalid value: "Block": field is immutable"#,
            ]
        )
    }

    @Test func priorities() throws {
        let old = #"{\#(Self.global),"value":1}"#
        let new = #"{\#(Self.global),"value":2,"preemptionPolicy":"Never"}"#
        #expect(
            try updateErrors(SchedulingV1.PriorityClass.self, new, from: old) == [
                "value: Forbidden: may not be changed in an update.",
                #"preemptionPolicy: Invalid value: "Never": field is immutable"#,
            ]
        )
    }
}
