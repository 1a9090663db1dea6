import KubernetesAPI
import Testing
import Wire

/// Drivers of storage, and the classes by which runtimes and ingresses are chosen.
struct DriverValidationTests {
    @Test(arguments: [
        ("{}", []),
        (
            #"{"fsGroupPolicy":"x","volumeLifecycleModes":["x"],"tokenRequests":[{"expirationSeconds":1},{}]}"#,
            [
                #"spec.fsGroupPolicy: Unsupported value: "x": supported values: "File", "None", "#
                    + #""ReadWriteOnceWithFSType""#,
                "spec.tokenRequests[0].expirationSeconds: Invalid value: 1: may not specify a duration less than 10 "
                    + "minutes",
                #"spec.tokenRequests[1].audience: Duplicate value: """#,
                #"spec.volumeLifecycleModes: Unsupported value: "x": supported values: "Persistent", "Ephemeral""#,
            ]
        ),
    ])
    func drivers(spec: String, expected: [String]) throws {
        let json = #"{"metadata":{"name":"d"},"spec":\#(spec)}"#
        #expect(try creationErrors(StorageV1.CSIDriver.self, json) == expected)
    }

    @Test func driversOfNodes() throws {
        func node(_ drivers: String) -> String { #"{"metadata":{"name":"n"},"spec":{"drivers":[\#(drivers)]}}"# }
        let good = node(#"{"name":"d.io","nodeID":"n","topologyKeys":["a.b/zone"]}"#)
        #expect(try creationErrors(StorageV1.CSINode.self, good) == [])
        let bad = node(#"{"name":"d.io","topologyKeys":["a","a"]},{"name":"d.io","nodeID":"n"}"#)
        #expect(
            try creationErrors(StorageV1.CSINode.self, bad) == [
                "spec.drivers[0].nodeID: Required value", #"spec.drivers[0]: Duplicate value: "a""#,
                #"spec.drivers[1].name: Duplicate value: "d.io""#,
            ]
        )
        let changed = good.replacing(#""nodeID":"n""#, with: #""nodeID":"m""#)
        #expect(
            try updateErrors(StorageV1.CSINode.self, changed, from: good) == [
                #"spec.drivers: Invalid value: {"Name":"d.io","NodeID":"m","#
                    + #""TopologyKeys":["a.b/zone"],"Allocatable":null}: field is immutable"#
            ]
        )
        #expect(try updateErrors(StorageV1.CSINode.self, node(""), from: good) == [])
    }

    @Test func roomAndAttachments() throws {
        let capacity = #"{"metadata":{"name":"c","namespace":"n"},"storageClassName":"s","capacity":"-1"}"#
        #expect(
            try creationErrors(StorageV1.CSIStorageCapacity.self, capacity)
                == [#"capacity: Invalid value: "-1": must be greater than or equal to 0"#]
        )
        func attachment(_ source: String) -> String {
            #"{"metadata":{"name":"a"},"spec":{"attacher":"d.io","nodeName":"n","source":{\#(source)}}}"#
        }
        let good = attachment(#""persistentVolumeName":"v""#)
        #expect(try creationErrors(StorageV1.VolumeAttachment.self, good) == [])
        #expect(
            try creationErrors(StorageV1.VolumeAttachment.self, attachment("")) == [
                "spec.source: Required value: must specify exactly one of inlineVolumeSpec and persistentVolumeName"
            ]
        )
    }

    @Test func storageClasses() throws {
        let json = """
            {"metadata":{"name":"s"},"provisioner":"p","reclaimPolicy":"Recycle","allowedTopologies":[
            {"matchLabelExpressions":[{"key":"a","values":["b"]}]},
            {"matchLabelExpressions":[{"key":"a","values":["b"]}]}]}
            """
        #expect(
            try creationErrors(StorageV1.StorageClass.self, json) == [
                #"reclaimPolicy: Unsupported value: "Recycle": supported values: "Delete", "Retain""#,
                #"allowedTopologies[1].matchLabelExpressions: Duplicate value: """#,
            ]
        )
    }

    @Test(arguments: [
        (#""controller":"acme.io/c","parameters":{"kind":"K","name":"n"}"#, []),
        (
            #""controller":"c","parameters":{"name":"n","scope":"Namespace"}"#,
            [
                #"spec.controller: Invalid value: "c": must be a domain-prefixed path (such as "acme.io/foo")"#,
                "spec.parameters.kind: Required value",
                "spec.parameters.namespace: Required value: `parameters.scope` is set to 'Namespace'",
            ]
        ),
        (
            #""controller":"acme.io/c","parameters":{"kind":"K","name":"n","scope":"x"}"#,
            [#"spec.parameters.scope: Unsupported value: "x": supported values: "Cluster", "Namespace""#]
        ),
    ])
    func ingressClasses(spec: String, expected: [String]) throws {
        let json = #"{"metadata":{"name":"c"},"spec":{\#(spec)}}"#
        #expect(try creationErrors(NetworkingV1.IngressClass.self, json) == expected)
    }

    @Test func runtimeClasses() throws {
        #expect(try creationErrors(NodeV1.RuntimeClass.self, #"{"metadata":{"name":"r"},"handler":"runc"}"#) == [])
        let bad = """
            {"metadata":{"name":"r"},"handler":"runc","overhead":{"podFixed":{"x":"1"}},
            "scheduling":{"tolerations":[{"operator":"x","key":"a"}]}}
            """
        #expect(
            try creationErrors(NodeV1.RuntimeClass.self, bad) == [
                #"overhead.limits[x]: Invalid value: "x": must be a standard resource type or fully qualified"#,
                #"overhead.limits[x]: Invalid value: "x": must be a standard resource for containers"#,
                #"scheduling.tolerations[0].operator: Unsupported value: "x": supported values: "Equal", "Exists""#,
            ]
        )
    }

    /// Events that say when in `eventTime` must say who and what, too.
    @Test func events() throws {
        let event = """
            {"metadata":{"name":"e","namespace":"n"},"involvedObject":{"namespace":"other"},"type":"Normal",
            "reason":"R","eventTime":"2020-01-01T00:00:00.000000Z"}
            """
        let errors = try creationErrors(CoreV1.Event.self, event)
        #expect(errors.first == "reportingComponent: Required value")
        #expect(errors.suffix(2) == ["reportingInstance: Required value", "action: Required value"])
    }
}
