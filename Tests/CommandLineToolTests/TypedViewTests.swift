import Documents
import KubernetesAPI
import Testing

@testable import ClientSession

/// Objects of files and of newer servers are read and changed through the generated types without a loss.
struct TypedViewTests {
    private func pod(image: String) throws -> JSONValue {
        let text = """
            metadata: {name: a, labels: {number: 1}}
            spec:
              future: true
              hostNetwork: false
              priority: [high]
              containers: [{name: c, image: \(image), future: {a: b}, resources: {limits: {cpu: 0.5, memory: lots}}}]
            status: {phase: Dreaming}
            """
        return try YAMLReader.value(Array(text.utf8))
    }

    @Test func aValueThatDoesNotFitHidesNoOther() throws {
        let pod = CoreV1.Pod(viewing: try self.pod(image: "old"))
        #expect(pod.metadata.name == "a")
        #expect(pod.spec.priority == nil)
        #expect(pod.spec.containers.first?.resources.limits["cpu"] == "500m")
        #expect(pod.status.phase == "Dreaming")
    }

    @Test func anEditChangesNothingElse() throws {
        var json = try self.pod(image: "old")
        json.edit(as: CoreV1.Pod.self) { $0.spec.containers[0].image = "new" }
        #expect(json == (try self.pod(image: "new")))
    }
}
