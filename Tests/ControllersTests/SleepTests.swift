import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct SleepTests {
    private static let web = ObjectKey(namespace: "default", name: "web")
    private static let sleepAfter = "martlet.io/sleep-after"
    private var cluster = Simulation([SleepController()])

    private var replicas: Int32? { self.cluster.world.get(AppsV1.StatefulSet.self, Self.web)?.spec.replicas }

    init() {
        let metadata = MetaV1.ObjectMeta {
            $0.namespace = "default"
            $0.name = "web"
        }
        self.cluster.create(
            CoreV1.Service {
                $0.metadata = metadata
                $0.spec.selector = ["a": "b"]
                $0.spec.clusterIP = "10.96.0.7"
            }
        )
        self.cluster.create(
            AppsV1.StatefulSet {
                $0.metadata = metadata
                $0.spec.replicas = 3
                $0.spec.template.metadata.labels = ["a": "b"]
                $0.metadata.annotations[Self.sleepAfter] = "1m"
            }
        )
        let ready = CoreV1.NodeCondition {
            $0.type = .ready
            $0.status = .true
        }
        self.cluster.create(
            CoreV1.Node {
                $0.metadata.name = "n"
                $0.status.conditions = [ready]
            }
        )
        self.report("")
    }

    private mutating func report(_ text: String?, in namespace: String = "kube-node-lease") {
        var lease = CoordinationV1.Lease {
            $0.metadata.namespace = namespace
            $0.metadata.name = "n"
        }
        lease.metadata.annotations["martlet.io/services-in-use"] = text
        self.cluster.store(lease.underlying)
        self.cluster.settle()
    }

    private mutating func replicas(after seconds: Int) -> Int32? {
        self.cluster.settle()
        self.cluster.advance(by: .seconds(seconds))
        self.cluster.settle()
        return self.replicas
    }

    @Test mutating func itSleepsWhenIdleAndWakesWithItsReplicas() {
        #expect(self.replicas(after: 59) == 3)
        self.report("other/web,default/web")
        #expect(self.replicas(after: 600) == 3)
        self.report("other/web")
        #expect(self.replicas(after: 59) == 3)
        #expect(self.replicas(after: 1) == 0)
        self.report("default/web", in: "tenant")
        self.report("*")
        #expect(self.replicas == 0)
        self.report("default/web")
        #expect(self.replicas == 3)
        #expect(
            self.cluster.events == [
                "Sleeping: Scaled to 0 after 1m0s without connections",
                "Waking: Scaled to 3 for a connection to the Service web",
            ]
        )
    }

    @Test mutating func optingOutWakesItAndLeavesNoTrace() {
        #expect(self.replicas(after: 60) == 0)
        self.cluster.change(AppsV1.StatefulSet.self, Self.web) { $0.metadata.annotations[Self.sleepAfter] = nil }
        #expect(self.replicas(after: 600) == 3)
        #expect(self.cluster.world.get(AppsV1.StatefulSet.self, Self.web)?.metadata.annotations == [:])
        #expect(self.cluster.world.get(CoreV1.Service.self, Self.web)?.metadata.annotations == [:])
    }

    @Test mutating func scalingByHandWakesIt() {
        #expect(self.replicas(after: 60) == 0)
        self.cluster.change(AppsV1.StatefulSet.self, Self.web) { $0.spec.replicas = 5 }
        #expect(self.replicas(after: 59) == 5)
        #expect(self.replicas(after: 1) == 0)
        self.report("default/web")
        #expect(self.replicas == 5)
    }

    @Test mutating func aDeadNodeKeepsNothingAwake() {
        self.report("default/web")
        self.cluster.change(CoreV1.Node.self, ObjectKey(name: "n")) { $0.status.conditions[0].status = .unknown }
        #expect(self.replicas(after: 60) == 0)
    }

    @Test(arguments: ["not a duration", "delete the volumes", "nothing could wake", "traffic policies", "the node n"])
    mutating func itStaysAwakeAndSaysWhy(reason: String) {
        self.cluster.change(AppsV1.StatefulSet.self, Self.web) {
            if reason == "not a duration" { $0.metadata.annotations[Self.sleepAfter] = "15" }
            if reason == "delete the volumes" {
                $0.spec.persistentVolumeClaimRetentionPolicy = .init { $0.whenScaled = .delete }
            }
        }
        self.cluster.change(CoreV1.Service.self, Self.web) {
            if reason == "nothing could wake" { $0.spec.clusterIP = "None" }
            if reason == "traffic policies" { $0.spec.externalTrafficPolicy = .local }
        }
        if reason == "the node n" { self.report(nil) }
        #expect(self.replicas(after: 600) == 3)
        #expect(self.cluster.events.last?.contains(reason) == true)
    }
}
