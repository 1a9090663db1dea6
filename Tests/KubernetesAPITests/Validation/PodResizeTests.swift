import APIRules
import KubernetesAPI
import Testing
import Wire

/// What may be written through `pods/resize`.
struct PodResizeTests {
    private static let resources = #"{"requests":{"cpu":"1","memory":"1Gi"},"limits":{"memory":"2Gi"}}"#

    private static func pod(_ resources: String, more: String = "", status: String = "{}") throws -> CoreV1.Pod {
        let text = """
            {"metadata":{"name":"p","namespace":"default","resourceVersion":"1"},
            "spec":{"containers":[{"name":"c","image":"i","resources":\(resources)\(more)}]},"status":\(status)}
            """
        var pod = try object(CoreV1.Pod.self, text)
        Defaults.apply(to: &pod)
        return pod
    }

    private func errors(_ resources: String, more: String = "", status: String = "{}") throws -> [String] {
        let old = try Self.pod(Self.resources, status: status)
        let new = try Self.pod(resources, more: more, status: status)
        let resource = try #require(CoreV1.Pod.resourceDefinition)
        let errors = Validation.update(new.underlying, from: old.underlying, resource, subresource: "resize")
        return errors.map(\.description)
    }

    @Test(arguments: [
        (#"{"requests":{"cpu":"2","memory":"1Gi"},"limits":{"memory":"3Gi"}}"#, []),
        (
            #"{"requests":{"memory":"1Gi"},"limits":{"memory":"2Gi"}}"#,
            ["spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed"]
        ),
        (
            #"{"requests":{"cpu":"1","memory":"1Gi"}}"#,
            ["spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed"]
        ),
        (
            #"{"requests":{"cpu":"1","memory":"1Gi","ephemeral-storage":"1Gi"},"limits":{"memory":"2Gi"}}"#,
            ["spec: Forbidden: only cpu and memory resources are mutable"]
        ),
        (
            #"{"requests":{"cpu":"1","memory":"2Gi"},"limits":{"cpu":"1","memory":"2Gi"}}"#,
            [#"spec: Invalid value: "": Pod QOS Class may not change as a result of resizing"#]
        ),
    ])
    func onlyAmountsChange(_ resources: String, _ expected: [String]) throws {
        #expect(try self.errors(resources) == expected)
    }

    @Test func theNodeMustBeAbleTo() throws {
        let wanted = #"{"requests":{"cpu":"2","memory":"1Gi"},"limits":{"memory":"2Gi"}}"#
        func status(_ more: String) -> String {
            #"{"containerStatuses":[{"name":"c","state":{"running":{}}\#(more)}]}"#
        }
        let message = "spec: Forbidden: Pod running on node without support for resize"
        #expect(try self.errors(wanted, status: status("")) == [message])
        #expect(try self.errors(wanted, status: status(#","resources":{}"#)) == [])
    }

    /// Whatever else is sent is not written, and the node is told that something is proposed.
    @Test func nothingElseIsWritten() throws {
        let old = try Self.pod(Self.resources)
        var sent = old
        sent.spec.containers[0].image = "other"
        sent.metadata.labels = ["a": "b"]
        sent.spec.containers[0].resources.requests["cpu"] = Resource.Quantity(Quantity(2))
        var written = sent.underlying
        let gates = FeatureGates([.inPlacePodVerticalScaling])
        ObjectPreparation.update(&written, from: old.underlying, subresource: "resize", gates)
        var expected = old
        expected.spec.containers[0].resources.requests["cpu"] = Resource.Quantity(Quantity(2))
        expected.status.resize = "Proposed"
        #expect(CoreV1.Pod(underlying: written) == expected)
    }
}
