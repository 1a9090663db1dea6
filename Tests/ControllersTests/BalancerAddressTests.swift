import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

/// The controller of Martlet's own load balancers.
struct BalancerAddressTests {
    private var cluster = Simulation([BalancerAddressController(.nodes)])

    /// Starts the controller anew on the same Services.
    private mutating func restart(_ supply: BalancerAddressController.Supply) {
        let services = self.cluster.world.list(CoreV1.Service.self)
        self.cluster = Simulation([BalancerAddressController(supply)])
        for service in services { self.cluster.create(service) }
    }

    private mutating func use(pool: String...) throws { self.restart(.pool(try #require(AddressPool(pool)))) }

    private mutating func addNode(_ number: Int, ports: [String: Bool]) {
        self.cluster.create(
            CoreV1.Node {
                $0.metadata.name = "n\(number)"
                $0.metadata.labels[NodeTrust.label] = ""
                $0.status.conditions = [
                    CoreV1.NodeCondition {
                        $0.type = "Ready"
                        $0.status = "True"
                    }
                ]
                $0.status.addresses = ["192.0.2.\(number)", "2001:db8::\(number)"].map { address in
                    CoreV1.NodeAddress {
                        $0.type = "InternalIP"
                        $0.address = address
                    }
                }
                $0.balancerPorts = ports
            }
        )
    }

    private mutating func add(_ name: String, port: Int32 = 80, _ change: (inout CoreV1.Service) -> Void = { _ in }) {
        var service = CoreV1.Service {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.spec.type = "LoadBalancer"
            $0.spec.ipFamilies = ["IPv4"]
            $0.spec.ports = [
                CoreV1.ServicePort {
                    $0.protocol = "TCP"
                    $0.port = port
                }
            ]
        }
        change(&service)
        self.cluster.advance(by: .seconds(1))
        self.cluster.create(service)
        self.cluster.settle()
    }

    private static func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "default", name: name) }

    /// A Service's addresses, then its condition's message.
    private mutating func state(_ name: String) -> String {
        self.cluster.settle()
        guard let status = self.cluster.world.get(CoreV1.Service.self, Self.key(name))?.status else { return "gone" }
        let words = status.loadBalancer.ingress.map(\.ip) + status.conditions.prefix(1).map(\.message)
        return words.filter { !$0.isEmpty }.joined(separator: " ")
    }

    @Test mutating func aPortOfTheIngressIsNotGivenOutWhileNothingListensThere() {
        let key = ObjectKey(namespace: "kube-system", name: "record")
        self.cluster = Simulation([BalancerAddressController(.nodes, ingressRecord: key)])
        self.cluster.create(
            CoreV1.ConfigMap {
                $0.metadata.namespace = key.namespace
                $0.metadata.name = key.name
                $0.data = ["ports": "80/TCP,443/TCP"]
            }
        )
        self.addNode(1, ports: ["80/TCP": true])
        self.add("web")
        #expect(self.state("web") == "port 80/TCP is in use by the ingress")
        self.cluster.change(CoreV1.ConfigMap.self, key) { $0.data = [:] }
        #expect(self.state("web") == "192.0.2.1")
    }

    @Test mutating func aNewerNodeCannotDeclareTheAddressOfAnOlderOneFree() {
        self.addNode(2, ports: ["22/TCP": false])
        self.cluster.advance(by: .seconds(1))
        self.addNode(1, ports: ["22/TCP": true])
        self.cluster.change(CoreV1.Node.self, ObjectKey(name: "n1")) { $0.status.addresses[0].address = "192.0.2.2" }
        self.add("git", port: 22)
        #expect(!self.state("git").contains("192.0.2.2"))
    }

    @Test mutating func anUntrustedNodeHasNoSayOverAddresses() {
        self.addNode(1, ports: ["80/TCP": true])
        self.cluster.advance(by: .seconds(1))
        self.addNode(2, ports: ["80/TCP": true])
        self.cluster.change(CoreV1.Node.self, ObjectKey(name: "n1")) { $0.metadata.labels[NodeTrust.label] = "false" }
        self.add("web")
        #expect(self.state("web") == "192.0.2.2")
        self.cluster.change(CoreV1.Node.self, ObjectKey(name: "n1")) { $0.status.addresses[0].address = "192.0.2.2" }
        #expect(self.state("web") == "192.0.2.2")
    }

    @Test mutating func aServiceKeepsItsPortWhileItHasNoAddress() {
        self.addNode(1, ports: ["80/TCP": true])
        self.add("web")
        self.add("waiting")
        // Without an endpoint, this takes its addresses away.
        self.cluster.change(CoreV1.Service.self, Self.key("web")) { $0.spec.externalTrafficPolicy = "Local" }
        #expect(self.state("waiting") == "port 80/TCP is in use by service default/web")
        self.cluster.change(CoreV1.Service.self, Self.key("web")) { $0.spec.ports[0].port = 81 }
        #expect(self.state("waiting") == "192.0.2.1")
    }

    @Test mutating func onlyNodesThatSayAPortIsFreeAreListed() {
        self.addNode(1, ports: ["80/TCP": true])
        self.addNode(2, ports: ["80/TCP": false])
        self.addNode(3, ports: [:])
        self.add("web") { $0.spec.ipFamilies = ["IPv6", "IPv4"] }
        #expect(self.state("web") == "2001:db8::1 192.0.2.1 port 80/TCP is in use on node n2")
        self.cluster.change(CoreV1.Node.self, ObjectKey(name: "n3")) { $0.balancerPorts = ["80/TCP": true] }
        self.cluster.change(CoreV1.Node.self, ObjectKey(name: "n1")) {
            $0.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"] = ""
        }
        #expect(self.state("web") == "2001:db8::3 192.0.2.3 port 80/TCP is in use on node n2")
        let told = "SyncLoadBalancerFailed: Error syncing load balancer: port 80/TCP is in use on node n2"
        #expect(self.cluster.events == [told])
    }

    @Test(arguments: [("", true), ("true", true), ("no", true), ("false", false)])
    func theLabelExcludesANodeUnlessItIsFalse(value: String, isExcluded: Bool) {
        let node = CoreV1.Node { $0.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"] = value }
        #expect(node.isExcludedFromLoadBalancers == isExcluded)
    }

    @Test mutating func aPortStaysWithItsServiceAndYieldsToNodePortsAndHostPorts() {
        self.addNode(1, ports: ["80/TCP": true, "81/TCP": true, "30000/TCP": true])
        self.add("old", port: 81)
        self.add("web")
        self.cluster.change(CoreV1.Service.self, Self.key("old")) { $0.spec.ports[0].port = 80 }
        #expect(
            [self.state("old"), self.state("web")] == ["port 80/TCP is in use by service default/web", "192.0.2.1"]
        )
        self.cluster.delete(CoreV1.Service.resource, Self.key("web"))
        #expect(self.state("old") == "192.0.2.1")
        self.add("high", port: 30000)
        self.add("plain") {
            $0.spec.type = "NodePort"
            $0.spec.ports[0].nodePort = 30000
        }
        #expect(self.state("high") == "port 30000/TCP is in use by service default/plain as a node port")
        let port = CoreV1.ContainerPort {
            $0.hostPort = 80
            $0.protocol = "TCP"
        }
        self.cluster.create(
            CoreV1.Pod {
                $0.metadata.namespace = "default"
                $0.metadata.name = "edge"
                $0.spec.nodeName = "n1"
                $0.spec.containers = [CoreV1.Container { $0.ports = [port] }]
            }
        )
        #expect(self.state("old") == "port 80/TCP is in use on node n1 by pod default/edge")
    }

    @Test mutating func theLocalPolicyListsNodesWithAReadyEndpoint() {
        for number in 1...3 { self.addNode(number, ports: ["80/TCP": true]) }
        self.add("web") { $0.spec.externalTrafficPolicy = "Local" }
        #expect(
            self.state("web")
                == "spec.externalTrafficPolicy is Local, and there is no ready endpoint on any eligible node"
        )
        self.cluster.create(
            DiscoveryV1.EndpointSlice {
                $0.metadata.namespace = "default"
                $0.metadata.labels = ["kubernetes.io/service-name": "web"]
                $0.endpoints = ["n1", "n2"].map { node in
                    DiscoveryV1.Endpoint {
                        $0.nodeName = node
                        $0.conditions.ready = node == "n2"
                    }
                }
            }
        )
        #expect(self.state("web") == "192.0.2.2")
    }

    @Test mutating func aPoolIsUsedUpAndItsAllocationOutlivesARestart() throws {
        try self.use(pool: "192.0.2.1-192.0.2.3", "2001:db8:1::8/125")
        self.addNode(1, ports: [:])
        self.add("z") { $0.spec.ipFamilies = ["IPv4", "IPv6"] }
        self.add("y")
        self.add("x")
        let usedUp = "status.loadBalancer: the pool has no free IPv4 address; enlarge loadBalancers.pool"
        #expect(self.cluster.events.last == "SyncLoadBalancerFailed: Error syncing load balancer: \(usedUp)")
        let expected = ["192.0.2.2 2001:db8:1::8", "192.0.2.3", usedUp]
        #expect([self.state("z"), self.state("y"), self.state("x")] == expected)
        try self.use(pool: "192.0.2.2/31", "2001:db8:1::/64")
        #expect([self.state("z"), self.state("y"), self.state("x")] == expected)
        #expect(self.cluster.events == [])
        self.cluster.change(CoreV1.Service.self, Self.key("y")) { $0.spec.type = "ClusterIP" }
        #expect([self.state("y"), self.state("x")] == ["", "192.0.2.3"])
        self.restart(.off)
        #expect([self.state("z"), self.state("x")] == ["", ""])
    }

    @Test(arguments: [
        ("192.0.2.9", "192.0.2.9"),
        ("192.0.2.8", "spec.loadBalancerIP: 192.0.2.8 is in use by service default/first"),
        ("192.0.2.7", "spec.loadBalancerIP: 192.0.2.7 is not in the pool 192.0.2.8-192.0.2.11"),
        ("2001:db8::1", "spec.loadBalancerIP: 2001:db8::1 is not of the Service's IP families"),
        ("here", "spec.loadBalancerIP: here is not an IP address"),
    ])
    mutating func aWishIsGrantedOrExplained(wish: String, state: String) throws {
        try self.use(pool: "192.0.2.8/30")
        self.add("first")
        self.add("web") { $0.spec.loadBalancerIP = wish }
        #expect([self.state("first"), self.state("web")] == ["192.0.2.8", state])
    }

    @Test(arguments: [
        ("metallb.io/loadBalancerIPs", "2001:db8:1::9, 192.0.2.10", "192.0.2.10 2001:db8:1::9"),
        ("metallb.universe.tf/loadBalancerIPs", "192.0.2.10", "192.0.2.10 2001:db8:1::8"),
        ("kube-vip.io/loadbalancerIPs", "192.0.2.10", "192.0.2.10 2001:db8:1::8"),
        ("metallb.io/loadBalancerIPs", "192.0.2.9,192.0.2.10", "]: 192.0.2.10 is the second address of its IP family"),
        ("metallb.io/loadBalancerIPs", "x", "metadata.annotations[metallb.io/loadBalancerIPs]: x is not an IP address"),
    ])
    mutating func annotationsNameAddresses(key: String, value: String, state: String) throws {
        try self.use(pool: "192.0.2.8/30", "2001:db8:1::8/126")
        self.add("web") {
            $0.metadata.annotations[key] = value
            $0.spec.ipFamilies = ["IPv4", "IPv6"]
        }
        #expect(self.state("web").hasSuffix(state))
    }

    private static let sharing = ["metallb.universe.tf/allow-shared-ip": "dns"]

    @Test mutating func servicesWithOneKeyShareAnAddressWhileTheirPortsDiffer() throws {
        try self.use(pool: "192.0.2.8/30")
        self.add("tcp") {
            $0.metadata.annotations = Self.sharing
            $0.spec.loadBalancerIP = "192.0.2.10"
        }
        self.add("udp") {
            $0.metadata.annotations = Self.sharing
            $0.spec.ports[0].protocol = "UDP"
        }
        self.add("same") {
            $0.metadata.annotations = Self.sharing
            $0.spec.loadBalancerIP = "192.0.2.10"
        }
        self.add("keyless", port: 81) { $0.spec.loadBalancerIP = "192.0.2.10" }
        let inUse = "spec.loadBalancerIP: 192.0.2.10 is in use by service default/tcp"
        #expect([self.state("same"), self.state("keyless")] == ["\(inUse), which has port 80/TCP too", inUse])
        try self.use(pool: "192.0.2.8/30")
        #expect([self.state("tcp"), self.state("udp")] == ["192.0.2.10", "192.0.2.10"])
        self.cluster.change(CoreV1.Service.self, Self.key("udp")) { $0.spec.ports[0].protocol = "TCP" }
        #expect([self.state("tcp"), self.state("udp")] == ["192.0.2.10", "192.0.2.8"])
    }

    @Test(arguments: [
        ("default", "metallb.io/loadBalancerIPs", true), ("other", "metallb.io/loadBalancerIPs", false),
        ("default", "kube-vip.io/loadbalancerIPs", true), ("other", "kube-vip.io/loadbalancerIPs", false),
    ])
    mutating func servicesWithoutAKeyShareAnAddressThatBothName(namespace: String, key: String, isShared: Bool) throws {
        try self.use(pool: "192.0.2.8/30")
        self.add("first") {
            $0.metadata.namespace = namespace
            $0.metadata.annotations[key] = "192.0.2.9"
        }
        self.add("web", port: 81) { $0.metadata.annotations[key] = "192.0.2.9" }
        #expect((self.state("web") == "192.0.2.9") == isShared)
    }

    @Test(arguments: ["port", "key", "policy"])
    mutating func theServiceThatChangesLeavesASharedAddressEvenIfItIsOlder(change: String) throws {
        try self.use(pool: "192.0.2.8/30")
        self.add("old", port: 81) {
            $0.metadata.annotations = Self.sharing
            $0.spec.selector = ["app": "old"]
        }
        self.add("web") {
            $0.metadata.annotations = Self.sharing
            $0.spec.externalTrafficPolicy = "Local"
        }
        #expect([self.state("old"), self.state("web")] == ["192.0.2.8", "192.0.2.8"])
        self.cluster.change(CoreV1.Service.self, Self.key("old")) {
            switch change {
            case "port": $0.spec.ports[0].port = 80
            case "key": $0.metadata.annotations = [:]
            default: $0.spec.externalTrafficPolicy = "Local"
            }
        }
        #expect([self.state("old"), self.state("web")] == ["192.0.2.9", "192.0.2.8"])
        #expect(self.cluster.events.last == "UpdatedLoadBalancer: Moved load balancer from 192.0.2.8 to 192.0.2.9")
    }

    @Test mutating func servicesWithTheLocalPolicyShareAnAddressOnlyForTheSamePods() throws {
        try self.use(pool: "192.0.2.8/30")
        for (name, port, app) in [("a", 1 as Int32, "dns"), ("b", 2, "dns"), ("c", 3, "web")] {
            self.add(name, port: port) {
                $0.metadata.annotations = Self.sharing
                $0.spec.selector = ["app": app]
                $0.spec.externalTrafficPolicy = "Local"
            }
        }
        #expect([self.state("a"), self.state("b"), self.state("c")] == ["192.0.2.8", "192.0.2.8", "192.0.2.9"])
    }

    private static let ceded =
        "Another controller writes status.loadBalancer, so Martlet leaves this Service to it; "
        + "--load-balancers false does that for all Services"

    /// Writes a Service's addresses, as another controller does.
    private mutating func overwrite(_ name: String, with addresses: String...) {
        self.cluster.change(CoreV1.Service.self, Self.key(name)) {
            $0.status.loadBalancer.ingress = addresses.map { address in CoreV1.LoadBalancerIngress { $0.ip = address } }
        }
    }

    @Test mutating func aServiceIsLeftToAControllerThatWritesItsOwnAddress() {
        self.addNode(1, ports: ["80/TCP": true])
        self.add("web")
        self.add("next")
        self.overwrite("web", with: "192.0.2.1", "192.0.2.240")
        #expect([self.state("web"), self.state("next")] == ["192.0.2.240 \(Self.ceded)", "192.0.2.1"])
        #expect(self.cluster.events.contains("LeftToOtherController: \(Self.ceded)"))
        self.restart(.off)
        #expect(self.state("web") == "192.0.2.240")
    }

    /// MetalLB without a pool removes every address.
    @Test mutating func removedAddressesAreRestoredOnceAMinute() {
        self.addNode(1, ports: ["80/TCP": true])
        self.add("web")
        for (pause, state) in [(0, "192.0.2.1"), (61, "192.0.2.1"), (1, Self.ceded), (61, Self.ceded)] {
            self.cluster.advance(by: .seconds(pause))
            self.overwrite("web")
            #expect(self.state("web") == state)
        }
    }

    @Test(arguments: [("192.0.2.240", "192.0.2.240 \(Self.ceded)"), ("192.0.2.2", "192.0.2.1")])
    mutating func onlyAddressesOfNodesAreTakenOver(address: String, state: String) {
        self.addNode(1, ports: ["80/TCP": true])
        self.addNode(2, ports: [:])
        self.add("web") { $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIngress { $0.ip = address }] }
        #expect(self.state("web") == state)
    }

    @Test mutating func aServiceOfAnotherClassIsLeftAloneAndKeepsItsAddress() throws {
        try self.use(pool: "192.0.2.8/30")
        self.add("theirs") {
            $0.spec.loadBalancerClass = "example.org/other"
            $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIngress { $0.ip = "192.0.2.8" }]
        }
        self.add("waiting") { $0.spec.loadBalancerClass = "example.org/other" }
        self.add("web")
        #expect([self.state("theirs"), self.state("waiting"), self.state("web")] == ["192.0.2.8", "", "192.0.2.9"])
        #expect(self.cluster.events == ["EnsuredLoadBalancer: Ensured load balancer"])
    }
}
