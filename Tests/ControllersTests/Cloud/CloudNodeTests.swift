import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import RPCMessages
import Testing
import Wire

/// The cloud controllers for nodes: initialization, life cycle and routes.
struct CloudNodeTests {
    private static let key = ObjectKey(name: "a")
    private static let uninitialized = "node.cloudprovider.kubernetes.io/uninitialized"
    private static let instance = CloudV1.GetInstanceResponse {
        $0.state = .instanceStateRunning
        $0.providerId = "fake://a"
        $0.addresses = FakeCloud.addresses("InternalIP 10.0.0.9", "ExternalIP 192.0.2.1", "InternalIP 10.0.0.1")
        $0.zone = "z"
        $0.region = "r"
        $0.instanceType = "small"
        $0.labels = ["rack": "7", "own": "provider", "node-role.kubernetes.io/control-plane": ""]
    }

    private static let newNode = CoreV1.Node {
        $0.metadata.name = "a"
        $0.metadata.labels = ["own": "user"]
        $0.metadata.annotations = ["alpha.kubernetes.io/provided-node-ip": "10.0.0.1"]
        $0.spec.taints = [Self.uninitialized, "other"].map { key in CoreV1.Taint { $0.key = key } }
        $0.status.addresses = [
            CoreV1.NodeAddress {
                $0.type = "Hostname"
                $0.address = "a"
            }
        ]
    }

    private static func setReady(_ status: String, in cluster: inout Simulation) {
        cluster.change(CoreV1.Node.self, Self.key) {
            $0.status.conditions = [
                CoreV1.NodeCondition {
                    $0.type = "Ready"
                    $0.status = .init(rawValue: status)
                }
            ]
        }
        cluster.settle()
    }

    private let cloud = FakeCloud()

    @Test func aNewNodeIsInitializedAndKeepsItsAddresses() throws {
        self.cloud.instances["a"] = Self.instance
        var cluster = self.cloud.simulation(CloudNodeController(period: .seconds(300)))
        cluster.create(Self.newNode)
        cluster.settle()
        let node = try #require(cluster.world.get(CoreV1.Node.self, Self.key))
        #expect(node.spec.providerID == "fake://a")
        #expect(node.spec.taints.map(\.key) == ["other"])
        #expect(node.status.addresses.map(\.address) == ["10.0.0.1", "192.0.2.1", "a"])
        #expect(
            node.metadata.labels == [
                "own": "user", "rack": "7", "topology.kubernetes.io/zone": "z", "topology.kubernetes.io/region": "r",
                "failure-domain.beta.kubernetes.io/zone": "z", "failure-domain.beta.kubernetes.io/region": "r",
                "node.kubernetes.io/instance-type": "small", "beta.kubernetes.io/instance-type": "small",
            ]
        )
        #expect(cluster.events == ["Synced: Node synced successfully"])

        _ = self.cloud.takeCalls()
        Self.setReady("True", in: &cluster)
        #expect(self.cloud.takeCalls() == [], "a heartbeat is no reason to ask")
        self.cloud.instances["a"]?.addresses = FakeCloud.addresses("InternalIP 10.0.0.1", "ExternalIP 192.0.2.2")
        cluster.advance(by: .seconds(300))
        cluster.settle()
        let addresses = cluster.world.get(CoreV1.Node.self, Self.key)?.status.addresses
        #expect(addresses?.map(\.address) == ["10.0.0.1", "192.0.2.2", "a"])
    }

    @Test func aNodeStaysTaintedWhileTheProviderAnswersNonsense() {
        let corruptions: [(String, (inout CloudV1.GetInstanceResponse) -> Void)] = [
            ("unknown instance state 0", { $0 = CloudV1.GetInstanceResponse() }),
            ("unknown instance state 9", { $0.state = .init(rawValue: 9) }),
            ("instance not found", { $0.state = .instanceStateGone }),
            ("without a providerID", { $0.providerId = "" }),
            ("invalid address \"10.0\"", { $0.addresses += FakeCloud.addresses("ExternalIP 10.0") }),
            ("of type \"Postal\"", { $0.addresses += FakeCloud.addresses("Postal here") }),
            ("that matches ip: 10.0.0.1", { $0.addresses.removeLast() }),
            ("invalid label", { $0.zone = "two words" }),
        ]
        for (text, spoil) in corruptions {
            var answer = Self.instance
            spoil(&answer)
            self.cloud.instances["a"] = answer
            var cluster = self.cloud.simulation(CloudNodeController(period: .seconds(300)))
            cluster.create(Self.newNode)
            cluster.settle()
            #expect(cluster.world.get(CoreV1.Node.self, Self.key)?.spec == Self.newNode.spec, "\(text)")
            #expect(cluster.events.last?.hasPrefix("SyncFailed: Failed to initialize node a: ") == true)
            #expect(cluster.events.last?.contains(text) == true, "\(cluster.events)")
            self.cloud.instances["a"] = Self.instance
            cluster.advance(by: .seconds(5))
            cluster.settle()
            #expect(cluster.events.last == "Synced: Node synced successfully")
        }
    }

    @Test func onlyANodeThatIsNotReadyAndCertainlyGoneIsDeleted() {
        var cluster = self.cloud.simulation(CloudNodeLifecycleController(period: .seconds(5)))
        func taints(after answer: CloudV1.GetInstanceResponse?) -> [String]? {
            self.cloud.instances["a"] = answer
            cluster.advance(by: .seconds(5))
            cluster.settle()
            return cluster.world.get(CoreV1.Node.self, Self.key)?.spec.taints.map { "\($0.key):\($0.effect)" }
        }
        func answer(_ state: CloudV1.InstanceState, id: String = "fake://a") -> CloudV1.GetInstanceResponse {
            CloudV1.GetInstanceResponse {
                $0.state = state
                $0.providerId = id
            }
        }
        cluster.create(
            CoreV1.Node {
                $0.metadata.name = "a"
                $0.spec.providerID = "fake://a"
            }
        )
        Self.setReady("Unknown", in: &cluster)
        #expect(taints(after: nil) == [])
        #expect(taints(after: CloudV1.GetInstanceResponse()) == [])
        #expect(taints(after: answer(.instanceStateGone, id: "fake://b")) == [])
        #expect(taints(after: answer(.instanceStateRunning)) == [])
        let shutdown = ["node.cloudprovider.kubernetes.io/shutdown:NoSchedule"]
        #expect(taints(after: answer(.instanceStateShutdown)) == shutdown)
        Self.setReady("True", in: &cluster)
        #expect(taints(after: answer(.instanceStateGone)) == [])
        Self.setReady("False", in: &cluster)
        #expect(cluster.world.get(CoreV1.Node.self, Self.key) == nil)
        #expect(cluster.events == ["DeletingNode: Deleting node a because it does not exist in the cloud provider"])
    }

    @Test func routesFollowTheNodes() throws {
        let range = try #require(CIDR("10.244.0.0/16"))
        var cluster = self.cloud.simulation(
            NodeRouteController(clusterName: "c", clusterCIDRs: [range], period: .seconds(10))
        )
        func state() -> [String] {
            cluster.advance(by: .seconds(10))
            cluster.settle()
            let conditions = cluster.world.list(CoreV1.Node.self).flatMap(\.status.conditions)
            return self.cloud.routes.map { "\($0.destinationCidr) \($0.target.name) \($0.target.addresses.count)" }
                + conditions.map { "\($0.type)=\($0.status) \($0.reason)" }
        }
        self.cloud.routes = ["10.244.1.0/24", "10.0.0.0/8", "nonsense"].map { text in
            CloudV1.Route {
                $0.destinationCidr = text
                $0.target.name = "former"
            }
        }
        let foreign = ["10.0.0.0/8 former 0", "nonsense former 0"]
        self.cloud.failing = ["CreateRoute"]
        var node = Self.newNode
        node.spec.podCIDRs = ["10.244.1.0/24"]
        cluster.create(node)
        #expect(state() == foreign + ["NetworkUnavailable=True NoRouteCreated"])
        #expect(cluster.events == ["FailedToCreateRoute: Could not create route uid-1 10.244.1.0/24 for node a: down"])
        self.cloud.failing = []
        let routed = foreign + ["10.244.1.0/24 a 1", "NetworkUnavailable=False RouteCreated"]
        #expect(state() == routed)
        _ = self.cloud.takeCalls()
        #expect(state() == routed)
        #expect(self.cloud.takeCalls() == ["ListRoutes"])
        self.cloud.failing = ["ListRoutes", "CreateRoute"]
        #expect(state() == routed, "a provider that is down takes no node out of service")
        self.cloud.failing = []
        cluster.change(CoreV1.Node.self, Self.key) { $0.status.addresses = [] }
        #expect(state() == foreign + ["10.244.1.0/24 a 0", "NetworkUnavailable=False RouteCreated"])
        cluster.delete(CoreV1.Node.resource, Self.key)
        #expect(state() == foreign)
    }
}
