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

    /// Whatever else is sent is not written.
    @Test func nothingElseIsWritten() throws {
        let old = try Self.pod(Self.resources)
        var sent = old
        sent.spec.containers[0].image = "other"
        sent.metadata.labels = ["a": "b"]
        sent.spec.containers[0].resources.requests["cpu"] = Resource.Quantity(Quantity(2))
        var written = sent.underlying
        ObjectPreparation.update(&written, from: old.underlying, subresource: "resize")
        var expected = old
        expected.spec.containers[0].resources.requests["cpu"] = Resource.Quantity(Quantity(2))
        #expect(CoreV1.Pod(underlying: written) == expected)
    }

    /// The container is being resized to one CPU.
    @Test(arguments: [
        ("500m", "500m", "Deferred", "1"), ("2", "1", "Deferred", "2"), ("500m", "3", "Deferred", "3"),
        ("500m", "500m", "Infeasible", "500m"),
    ])
    func aPodHoldsTheLargestAmount(actual: String, allocated: String, reason: String, expected: String) throws {
        let status = """
            {"conditions":[{"type":"PodResizePending","reason":"\(reason)"}],"containerStatuses":[{"name":"c",
             "resources":{"requests":{"cpu":"\(actual)"}},"allocatedResources":{"cpu":"\(allocated)"}}]}
            """
        let pod = try Self.pod(Self.resources, status: status)
        #expect(PodResources.requests(of: pod)["cpu"]?.description == expected)
    }

    @Test func podLevelAmountsReplaceThoseOfContainers() throws {
        var pod = try Self.pod(Self.resources, status: #"{"resources":{"requests":{"cpu":"4","memory":"9Gi"}}}"#)
        pod.spec.resources = try object(CoreV1.ResourceRequirements.self, #"{"requests":{"cpu":"3"}}"#)
        #expect(PodResources.requests(of: pod.spec).mapValues(\.description) == ["cpu": "3", "memory": "1Gi"])
        #expect(PodResources.requests(of: pod).mapValues(\.description) == ["cpu": "4", "memory": "1Gi"])
    }

    @Test func anInitContainerRunsBesideOnlyTheSidecarsBeforeIt() throws {
        let json = """
            {"initContainers":[{"restartPolicy":"Always","resources":{"requests":{"cpu":"1","memory":"1"}}},
             {"resources":{"requests":{"cpu":"5"}}},{"restartPolicy":"Always","resources":{"requests":{"cpu":"2"}}}],
             "containers":[{"resources":{"requests":{"cpu":"1","memory":"2"}}}]}
            """
        let spec = try CoreV1.PodSpec(json: Array(json.utf8))
        #expect(PodResources.requests(of: spec).mapValues(\.description) == ["cpu": "6", "memory": "3"])
    }
}
