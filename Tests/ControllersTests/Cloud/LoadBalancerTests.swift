import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import RPCMessages
import Testing
import Wire

/// The service-lb controller.
struct LoadBalancerTests {
    private static let key = ObjectKey(namespace: "default", name: "web")
    private static let service = CoreV1.Service {
        $0.metadata.namespace = "default"
        $0.metadata.name = "web"
        $0.spec.type = "LoadBalancer"
        $0.spec.ports = [
            CoreV1.ServicePort {
                $0.protocol = "TCP"
                $0.port = 80
                $0.nodePort = 30080
            }
        ]
    }

    private let cloud = FakeCloud()
    private var cluster: Simulation
    private var eventsSeen = 0

    init() {
        self.cluster = self.cloud.simulation(ServiceLoadBalancerController(clusterName: "c"))
        self.cluster.create(CoreV1.Node { $0.metadata.name = "a" })
    }

    private var web: CoreV1.Service? { self.cluster.world.get(CoreV1.Service.self, Self.key) }
    private var ingress: [String]? { self.web?.status.loadBalancer.ingress.map { "\($0.ip) \($0.ipMode ?? "")" } }
    private var nodes: [String] { self.cloud.balancers.values.flatMap(\.nodes).map(\.name) }

    /// Lets time pass and the controller work; returns the calls that it made, then the reasons of its events.
    private mutating func step(after seconds: Int = 0) -> [String] {
        self.cluster.advance(by: .seconds(seconds))
        self.cluster.settle()
        defer { self.eventsSeen = self.cluster.events.count }
        return self.cloud.takeCalls() + self.cluster.events[self.eventsSeen...].map { String($0.prefix { $0 != ":" }) }
    }

    private static let ensured = ["EnsureLoadBalancer", "EnsuringLoadBalancer", "EnsuredLoadBalancer"]
    private static let failed = ["EnsureLoadBalancer", "EnsuringLoadBalancer", "SyncLoadBalancerFailed"]
    private static let deleted = ["DeleteLoadBalancer", "DeletingLoadBalancer", "DeletedLoadBalancer"]

    @Test mutating func aLoadBalancerLivesAsLongAsItsService() {
        self.cluster.create(Self.service)
        #expect(self.step() == Self.ensured)
        #expect(self.ingress == ["203.0.113.1 VIP"])
        #expect(self.web?.metadata.finalizers == ["service.kubernetes.io/load-balancer-cleanup"])
        self.cluster.change(CoreV1.Service.self, Self.key) { $0.status.loadBalancer.ingress = [] }
        #expect(self.step() == [])
        #expect(self.ingress == ["203.0.113.1 VIP"])
        #expect(self.step(after: 300) == ["EnsureLoadBalancer"])
        #expect(self.cloud.balancers["auid2"]?.loadBalancer.ingress.map(\.ip) == ["203.0.113.1"])
        self.cluster.change(CoreV1.Service.self, Self.key) { $0.spec.ports[0].port = 81 }
        #expect(self.step() == Self.ensured)

        self.cloud.failing = ["DeleteLoadBalancer"]
        self.cluster.delete(CoreV1.Service.resource, Self.key)
        #expect(self.step() == ["DeleteLoadBalancer", "DeletingLoadBalancer", "SyncLoadBalancerFailed"])
        #expect(self.web != nil)
        self.cloud.failing = []
        #expect(self.step(after: 5) == Self.deleted)
        #expect(self.web == nil && self.cloud.balancers.isEmpty)
    }

    @Test mutating func otherTypesAndClassesHaveNone() {
        self.cluster.create(Self.service)
        _ = self.step()
        self.cluster.change(CoreV1.Service.self, Self.key) { $0.spec.type = "NodePort" }
        #expect(self.step() == Self.deleted)
        #expect(self.ingress == [] && self.web?.metadata.finalizers == [])
        self.cluster.change(CoreV1.Service.self, Self.key) {
            $0.spec.type = "LoadBalancer"
            $0.spec.loadBalancerClass = "example.com/other"
        }
        #expect(self.step() == [])
        #expect(self.web?.metadata.finalizers == [])
    }

    @Test mutating func aServiceThatWasForcedOutLeavesNoLoadBalancer() {
        self.cluster.create(Self.service)
        _ = self.step()
        self.cluster.remove(CoreV1.Service.resource, Self.key)
        self.cluster.create(Self.service)
        #expect(self.step() == ["DeleteLoadBalancer"] + Self.ensured)
        #expect(Array(self.cloud.balancers.keys) == ["auid3"])
    }

    @Test mutating func backendsFollowTheNodes() {
        let a = ObjectKey(name: "a")
        let updated = ["EnsureLoadBalancer", "UpdatedLoadBalancer"]
        self.cluster.create(Self.service)
        _ = self.step()
        self.cluster.create(CoreV1.Node { $0.metadata.name = "b" })
        #expect(self.step() == updated)
        #expect(self.nodes == ["a", "b"])
        self.cluster.change(CoreV1.Node.self, a) { $0.spec.unschedulable = true }
        #expect(self.step() == [])
        self.cluster.change(CoreV1.Node.self, a) {
            $0.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"] = ""
        }
        #expect(self.step() == updated)
        #expect(self.nodes == ["b"])
        self.cloud.failing = ["EnsureLoadBalancer"]
        self.cluster.delete(CoreV1.Node.resource, ObjectKey(name: "b"))
        #expect(self.step() == ["EnsureLoadBalancer", "UnAvailableLoadBalancer", "UpdateLoadBalancerFailed"])
        #expect(self.ingress == ["203.0.113.1 VIP"])
        self.cloud.failing = []
        _ = self.step(after: 5)
        #expect(self.nodes == [])
    }

    @Test mutating func failuresAreToldAndRepeatedWithBackoff() {
        self.cloud.failing = ["EnsureLoadBalancer"]
        self.cluster.create(Self.service)
        #expect(self.step() == Self.failed)
        let text = "SyncLoadBalancerFailed: Error syncing load balancer: failed to ensure load balancer: down"
        #expect(self.cluster.events.last == text)
        for delay in [5, 10, 20, 40, 80, 160, 300, 300] {
            #expect(self.step(after: delay - 1) == [])
            #expect(self.step(after: 1) == Self.failed)
        }
        self.cloud.failing = []
        let nonsense: [[CloudV1.Ingress]] = [
            [], [CloudV1.Ingress()], [CloudV1.Ingress { $0.ip = "1.2.3" }], [CloudV1.Ingress { $0.hostname = "a b" }],
            [
                CloudV1.Ingress {
                    $0.ip = "192.0.2.1"
                    $0.ipMode = "Magic"
                }
            ],
        ]
        for ingress in nonsense {
            self.cloud.ingress = ingress
            #expect(self.step(after: 300) == Self.failed)
            #expect(self.ingress == [])
        }
        self.cloud.ingress = [CloudV1.Ingress { $0.hostname = "lb.example.com" }]
        self.cluster.change(CoreV1.Service.self, Self.key) { $0.metadata.annotations["mended"] = "yes" }
        #expect(self.step() == Self.ensured, "a change does not wait for the backoff")
        #expect(
            self.web?.status.loadBalancer.ingress == [CoreV1.LoadBalancerIngress { $0.hostname = "lb.example.com" }]
        )
    }
}
