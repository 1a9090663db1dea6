import KubernetesAPI
import Testing
import Wire

/// What may change in a pod that has scheduling gates.
struct GatedPodTests {
    private static let terms = "requiredDuringSchedulingIgnoredDuringExecution"

    private static func pod(_ spec: String, gates: String) -> String {
        """
        {"metadata":{"name":"p","namespace":"n"},
        "spec":{"containers":[{"name":"c","image":"i"}],"schedulingGates":[\(gates)]\(spec)}}
        """
    }

    private static func affinity(_ terms: String) -> String {
        #","affinity":{"nodeAffinity":{"\#(Self.terms)":{"nodeSelectorTerms":[\#(terms)]}}}"#
    }

    private func errors(_ spec: String, from old: String, gates: String = #"{"name":"g"}"#) throws -> [String] {
        try updateErrors(CoreV1.Pod.self, Self.pod(spec, gates: gates), from: Self.pod(old, gates: gates))
    }

    @Test func gatesOnlyGo() throws {
        let one = #"{"name":"a"}"#
        let two = #"{"name":"a"},{"name":"b"}"#
        #expect(try updateErrors(CoreV1.Pod.self, Self.pod("", gates: one), from: Self.pod("", gates: two)) == [])
        #expect(
            try updateErrors(CoreV1.Pod.self, Self.pod("", gates: two), from: Self.pod("", gates: one)) == [
                "spec.schedulingGates[1].name: Forbidden: only deletion is allowed, but found new scheduling gate 'b'"
            ]
        )
    }

    @Test func theSelectorGrows() throws {
        let old = #","nodeSelector":{"a":"b"}"#
        #expect(try self.errors(#","nodeSelector":{"a":"b","c":"d"}"#, from: old) == [])
        #expect(try self.errors(#","nodeSelector":{"a":"b"}"#, from: "") == [])
        #expect(
            try self.errors(#","nodeSelector":{"a":"c"}"#, from: old) == [
                #"spec.nodeSelector: Invalid value: {"a":"c"}: only additions to spec.nodeSelector "#
                    + "are allowed (no mutations or deletions)"
            ]
        )
        let free = try self.errors(#","nodeSelector":{"a":"b","c":"d"}"#, from: old, gates: "")
        #expect(free.count == 1 && free[0].hasSuffix("\n  spec.nodeSelector\n"))
    }

    @Test func theAffinityNarrows() throws {
        let one = #"{"key":"a","operator":"In","values":["b"]}"#
        let old = Self.affinity(#"{"matchExpressions":[\#(one)]}"#)
        let narrower = Self.affinity(#"{"matchExpressions":[\#(one),{"key":"c","operator":"Exists"}]}"#)
        #expect(try self.errors(narrower, from: old) == [])
        #expect(try self.errors(old, from: "") == [])
        let place = "spec.affinity.nodeAffinity.\(Self.terms).nodeSelectorTerms"
        #expect(
            try self.errors(old, from: narrower) == [
                "\(place)[0]: Invalid value: "
                    + #"{"MatchExpressions":[{"Key":"a","Operator":"In","Values":["b"]}],"MatchFields":null}: "#
                    + "only additions are allowed "
                    + "(no mutations or deletions)"
            ]
        )
        #expect(
            try self.errors("", from: old) == [
                "\(place): Invalid value: null: no additions/deletions to non-empty "
                    + "NodeSelectorTerms list are allowed"
            ]
        )
    }

    @Test func theAffinityToPodsStays() throws {
        let pods = #","affinity":{"podAffinity":{"\#(Self.terms)":[{"topologyKey":"z"}]}}"#
        let errors = try self.errors(pods, from: "")
        #expect(errors.count == 1 && errors[0].hasSuffix("\n  spec.affinity\n"))
    }

    @Test func aGatedPodHasNoNode() throws {
        #expect(
            try creationErrors(CoreV1.Pod.self, Self.pod(#","nodeName":"n""#, gates: #"{"name":"a"},{"name":"a"}"#))
                == [
                    #"spec.schedulingGates[1]: Duplicate value: "a""#,
                    "spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared",
                ]
        )
    }
}
