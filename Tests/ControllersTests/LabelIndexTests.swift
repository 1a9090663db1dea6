import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Controllers

struct LabelIndexTests {
    @Test func onlyTheObjectsOfOneLabelAreRead() {
        var world = World()
        for number in 0..<40 {
            let metadata = MetaV1.ObjectMeta {
                $0.namespace = number < 20 ? "a" : "b"
                $0.name = "n\(number)"
                $0.labels = ["all": "yes", "app": "\(number % 10)"]
            }
            world.insert(CoreV1.Pod { $0.metadata = metadata }, indexes: [LabelIndex.pods])
            var service = CoreV1.Service { $0.metadata = metadata }
            service.spec.selector = metadata.labels
            world.insert(service, indexes: [LabelIndex.services])
        }
        let pods = LabelIndex.candidates(for: ["all": "yes", "app": "3"], in: "a", world)
        #expect(pods.map(\.metadata.name) == ["n13", "n3"])
        let services = pods.prefix(1).flatMap { LabelIndex.services(selecting: $0.metadata, world) }
        #expect(services.map(\.name) == ["n13", "n3"])
        let counts = [[:], ["all": "yes", "app": "none"]].map { LabelIndex.candidates(for: $0, in: "a", world).count }
        #expect(counts == [20, 0])
    }
}
