import Controllers
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct NodeTTLTests {
    @Test func allNodesFollowTheSizeOfTheCluster() {
        var simulation = Simulation([NodeTTLController()])
        var count = 0
        for (size, seconds) in [(100, "0"), (101, "15"), (90, "15"), (89, "0")] {
            for number in min(count, size)..<max(count, size) {
                if size > count {
                    simulation.create(CoreV1.Node { $0.metadata.name = "n\(number)" })
                } else {
                    simulation.delete(CoreV1.Node.resource, ObjectKey(name: "n\(number)"))
                }
            }
            count = size
            simulation.settle()
            let values = simulation.world.list(CoreV1.Node.self).map {
                $0.metadata.annotations["node.alpha.kubernetes.io/ttl"]
            }
            #expect(values == Array(repeating: seconds, count: size))
        }
    }
}
