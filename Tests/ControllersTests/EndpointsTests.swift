import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct EndpointsTests {
    private let key = ObjectKey(namespace: "default", name: "web")
    private let service = CoreV1.Service {
        $0.metadata.namespace = "default"
        $0.metadata.name = "web"
        $0.metadata.labels = ["team": "a"]
        $0.spec.clusterIP = "10.96.0.5"
        $0.spec.selector = ["app": "web"]
        $0.spec.ports = [
            CoreV1.ServicePort {
                $0.name = "http"
                $0.port = 80
                $0.protocol = "TCP"
                $0.targetPort = IntStr.IntOrString("web")
            }
        ]
    }

    private func pod(_ name: String, port: Int32 = 8080) -> CoreV1.Pod {
        CoreV1.Pod {
            $0.metadata.namespace = "default"
            $0.metadata.name = name
            $0.metadata.labels = ["app": "web"]
            $0.spec.nodeName = "n1"
            $0.spec.containers = [
                CoreV1.Container {
                    $0.ports = [
                        CoreV1.ContainerPort {
                            $0.name = "web"
                            $0.containerPort = port
                            $0.protocol = "TCP"
                        }
                    ]
                }
            ]
        }
    }

    private func simulation() -> Simulation {
        Simulation([EndpointsController(), EndpointSliceController(), GarbageCollector()])
    }

    @Test func readyPodsAreServed() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.settle()
        #expect(simulation.world.get(CoreV1.Endpoints.self, self.key)?.subsets.isEmpty == true)
        simulation.create(self.pod("a"))
        simulation.create(self.pod("b"))
        simulation.run()
        let endpoints = try #require(simulation.world.get(CoreV1.Endpoints.self, self.key))
        #expect(endpoints.subsets.count == 1)
        #expect(endpoints.subsets[0].addresses.map(\.targetRef?.name) == ["a", "b"])
        #expect(endpoints.subsets[0].ports.map(\.port) == [8080])
        #expect(
            endpoints.metadata.labels == ["team": "a", "endpoints.kubernetes.io/managed-by": "endpoint-controller"]
        )
        let slices = simulation.world.list(DiscoveryV1.EndpointSlice.self)
        #expect(slices.count == 1)
        #expect(slices[0].metadata.labels["kubernetes.io/service-name"] == "web")
        #expect(slices[0].endpoints.count == 2)
        #expect(slices[0].endpoints.allSatisfy { $0.conditions.ready == true && $0.nodeName == "n1" })
        #expect(slices[0].ports.map(\.port) == [8080])
    }

    @Test func aSliceIsRewrittenWhenItsPortsChange() {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.settle()
        let names = simulation.world.list(DiscoveryV1.EndpointSlice.self).map(\.metadata.name)
        for port in [Int32(8080), 9090] {
            simulation.create(self.pod("a", port: port))
            simulation.run()
            let slices = simulation.world.list(DiscoveryV1.EndpointSlice.self)
            #expect(slices.map(\.metadata.name) == names)
            #expect(slices.flatMap(\.ports).map(\.port) == [port])
            simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "a"))
        }
        simulation.settle()
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).map(\.metadata.name) == names)
    }

    @Test func aSliceTellsWhenItsPodBecameReady() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.settle()
        simulation.create(self.pod("a"))
        simulation.run()
        let pod = try #require(simulation.world.list(CoreV1.Pod.self).first)
        let ready = try #require(pod.status.conditions.first { $0.type == .ready })
        let slice = try #require(simulation.world.list(DiscoveryV1.EndpointSlice.self).first)
        let time = TimeText.encode(seconds: ready.lastTransitionTime.instant.secondsSinceEpoch)
        #expect(slice.metadata.annotations == ["endpoints.kubernetes.io/last-change-trigger-time": time])
    }

    @Test func eachFamilyOfAServiceHasItsSlices() throws {
        var simulation = self.simulation()
        var service = self.service
        var pod = self.pod("a")
        service.spec.ipFamilies = ["IPv6", "IPv4"]
        pod.status.podIPs = ["10.244.0.2", "fd00::2"].map { address in CoreV1.PodIP { $0.ip = address } }
        simulation.create(service)
        simulation.create(pod)
        simulation.settle()
        func slices() -> [String] {
            let slices = simulation.world.list(DiscoveryV1.EndpointSlice.self)
            return slices.map { "\($0.addressType) \($0.endpoints.flatMap(\.addresses).joined())" }.sorted()
        }
        #expect(slices() == ["IPv4 10.244.0.2", "IPv6 fd00::2"])
        let endpoints = try #require(simulation.world.get(CoreV1.Endpoints.self, self.key))
        #expect(endpoints.subsets.flatMap { $0.addresses + $0.notReadyAddresses }.map(\.ip) == ["fd00::2"])
        simulation.change(CoreV1.Service.self, self.key) { $0.spec.ipFamilies = ["IPv6"] }
        simulation.settle()
        #expect(slices() == ["IPv6 fd00::2"])
    }

    /// The nodes `a` and `b` are in zones of their names; each letter of `pods` is a pod on that node.
    @Test(arguments: [
        ("PreferClose", "aaab", 1, "aaab"), ("Auto", "aaab", 1, "aabb"), ("Auto", "aabb", 3, "aaab"),
        ("Auto", "aab", 1, ""), ("Auto", "a", 1, ""), ("Disabled", "aabb", 1, ""),
        ("PreferSameZone", "aab", 1, "aab"), ("PreferSameNode", "aab", 1, "aab"),
    ])
    func hintsFollowZonesAndTheirProcessors(mode: String, pods: String, coresOfA: Int, expected: String) {
        var simulation = self.simulation()
        var service = self.service
        if mode.hasPrefix("Prefer") { service.spec.trafficDistribution = mode }
        service.metadata.annotations["service.kubernetes.io/topology-mode"] = mode
        simulation.create(service)
        for (number, node) in pods.enumerated() {
            var pod = self.pod("p\(number)")
            pod.spec.nodeName = "\(node)"
            simulation.create(pod)
        }
        simulation.run()
        // The nodes come last, so that it is their watch that brings the hints.
        for (name, cores) in [("a", coresOfA), ("b", 1)] {
            simulation.create(CoreV1.Node { $0.metadata.name = name })
            simulation.change(CoreV1.Node.self, ObjectKey(name: name)) { node in
                node.metadata.labels["topology.kubernetes.io/zone"] = name
                node.status.allocatable["cpu"] = Resource.Quantity { $0.string = "\(cores)" }
                node.status.conditions = [
                    CoreV1.NodeCondition {
                        $0.type = "Ready"
                        $0.status = "True"
                    }
                ]
            }
        }
        simulation.settle()
        let endpoints = simulation.world.list(DiscoveryV1.EndpointSlice.self).flatMap(\.endpoints)
        #expect(endpoints.count == pods.count)
        #expect(endpoints.flatMap { $0.hints?.forZones ?? [] }.map(\.name).sorted().joined() == expected)
        let nodes = endpoints.flatMap { $0.hints?.forNodes ?? [] }.map(\.name).sorted().joined()
        #expect(nodes == (mode == "PreferSameNode" ? pods : ""))
        let moved = endpoints.count { $0.hints != nil && $0.hints?.forZones.first?.name != $0.zone }
        #expect(moved == zip(pods, expected).count { $0 != $1 })
    }

    @Test func readinessMovesAddresses() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.create(self.pod("a"))
        simulation.run()
        let key = ObjectKey(namespace: "default", name: "a")
        simulation.change(CoreV1.Pod.self, key) { $0.status.conditions[0].status = "False" }
        simulation.settle()
        let subset = try #require(simulation.world.get(CoreV1.Endpoints.self, self.key)?.subsets.first)
        #expect(subset.addresses.isEmpty && subset.notReadyAddresses.count == 1)
        var endpoint = try #require(simulation.world.list(DiscoveryV1.EndpointSlice.self).first?.endpoints.first)
        #expect(endpoint.conditions.ready == false && endpoint.conditions.serving == false)
        simulation.change(CoreV1.Service.self, self.key) { $0.spec.publishNotReadyAddresses = true }
        simulation.settle()
        endpoint = try #require(simulation.world.list(DiscoveryV1.EndpointSlice.self).first?.endpoints.first)
        #expect(endpoint.conditions.ready == true && endpoint.conditions.serving == false)
    }

    /// The API refuses the whole object for one such address, so that the others would go, too.
    @Test func podsAtLoopbackAddressesAreLeftOut() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.create(self.pod("a"))
        simulation.create(self.pod("b"))
        simulation.run()
        for address in ["127.0.0.1", "::ffff:127.0.0.1", "169.254.169.254"] {
            simulation.change(CoreV1.Pod.self, ObjectKey(namespace: "default", name: "a")) {
                $0.status.podIP = address
            }
            simulation.settle()
            let subsets = try #require(simulation.world.get(CoreV1.Endpoints.self, self.key)?.subsets)
            #expect(subsets.flatMap(\.addresses).map(\.targetRef?.name) == ["b"])
            let slices = simulation.world.list(DiscoveryV1.EndpointSlice.self)
            #expect(slices.flatMap(\.endpoints).map(\.targetRef?.name) == ["b"])
        }
    }

    @Test func whatOthersMakeOfItIsPutRight() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.create(self.pod("a"))
        simulation.run()
        let endpoints = try #require(simulation.world.get(CoreV1.Endpoints.self, self.key))
        let slice = try #require(simulation.world.list(DiscoveryV1.EndpointSlice.self).first)
        simulation.change(CoreV1.Endpoints.self, self.key) { $0.subsets = [] }
        let sliceKey = ObjectKey(slice.metadata)
        simulation.change(DiscoveryV1.EndpointSlice.self, sliceKey) { $0.endpoints = [] }
        simulation.settle()
        #expect(simulation.world.get(CoreV1.Endpoints.self, self.key)?.subsets == endpoints.subsets)
        #expect(simulation.world.get(DiscoveryV1.EndpointSlice.self, sliceKey)?.endpoints == slice.endpoints)
        // Without its labels nobody takes it for the service's.
        simulation.change(DiscoveryV1.EndpointSlice.self, sliceKey) { $0.metadata.labels = [:] }
        simulation.settle()
        let found = simulation.world.list(DiscoveryV1.EndpointSlice.self).filter { !$0.metadata.labels.isEmpty }
        #expect(found.map(\.endpoints) == [slice.endpoints])
    }

    @Test func endpointsWithoutAServiceAreLeftAlone() {
        var simulation = self.simulation()
        simulation.create(
            CoreV1.Endpoints {
                $0.metadata.namespace = "default"
                $0.metadata.name = "by-hand"
            }
        )
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Endpoints.self).map(\.metadata.name) == ["by-hand"])
    }

    @Test func podsWithOtherPortsStandApart() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.create(self.pod("a"))
        simulation.create(self.pod("b", port: 9090))
        simulation.run()
        #expect(simulation.world.get(CoreV1.Endpoints.self, self.key)?.subsets.count == 2)
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).count == 2)
    }

    @Test func slicesAreBounded() throws {
        var simulation = self.simulation()
        simulation.create(self.service)
        for number in 0..<250 { simulation.create(self.pod("p\(number)")) }
        simulation.run()
        let sizes = simulation.world.list(DiscoveryV1.EndpointSlice.self).map(\.endpoints.count)
        #expect(sizes.reduce(0, +) == 250)
        #expect(sizes.allSatisfy { $0 <= 100 })
        for number in 0..<240 {
            simulation.delete(CoreV1.Pod.resource, ObjectKey(namespace: "default", name: "p\(number)"))
        }
        simulation.settle()
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).map(\.endpoints.count).reduce(0, +) == 10)
    }

    @Test func serviceWithoutSelectorIsLeftAlone() {
        var service = self.service
        service.spec.selector = [:]
        var simulation = self.simulation()
        simulation.create(service)
        simulation.create(self.pod("a"))
        simulation.run()
        #expect(simulation.world.list(CoreV1.Endpoints.self).isEmpty)
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).isEmpty)
    }

    @Test func allGoesWithTheService() {
        var simulation = self.simulation()
        simulation.create(self.service)
        simulation.create(self.pod("a"))
        simulation.run()
        simulation.delete(CoreV1.Service.resource, self.key)
        simulation.settle()
        #expect(simulation.world.list(CoreV1.Endpoints.self).isEmpty)
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).isEmpty)
    }

    // MARK: Endpoints that somebody else writes

    private func handMade(_ addresses: String..., ports: [Int32] = [80]) -> CoreV1.Endpoints {
        CoreV1.Endpoints {
            $0.metadata.namespace = "default"
            $0.metadata.name = "web"
            $0.metadata.labels = ["team": "b"]
            $0.metadata.annotations = ["note": "x", "kubectl.kubernetes.io/last-applied-configuration": "{}"]
            $0.subsets = ports.map { port in
                CoreV1.EndpointSubset {
                    $0.addresses = addresses.map { address in CoreV1.EndpointAddress { $0.ip = address } }
                    $0.ports = [
                        CoreV1.EndpointPort {
                            $0.port = port
                            $0.protocol = "TCP"
                        }
                    ]
                }
            }
        }
    }

    private func mirroring() -> Simulation {
        var service = self.service
        service.spec.selector = [:]
        var simulation = Simulation([
            EndpointsController(), EndpointSliceController(), EndpointSliceMirroringController(), GarbageCollector(),
        ])
        simulation.create(service)
        return simulation
    }

    @Test func handMadeEndpointsAreMirrored() throws {
        var simulation = self.mirroring()
        simulation.create(self.handMade("10.250.1.99", "fd00::1"))
        simulation.settle()
        let slices = simulation.world.list(DiscoveryV1.EndpointSlice.self)
        #expect(Set(slices.map(\.addressType)) == ["IPv4", "IPv6"])
        let slice = try #require(slices.first { $0.addressType == "IPv4" })
        #expect(slice.metadata.generateName == "web-")
        #expect(
            slice.metadata.labels == [
                "team": "b", "kubernetes.io/service-name": "web",
                "endpointslice.kubernetes.io/managed-by": "endpointslicemirroring-controller.k8s.io",
            ]
        )
        #expect(slice.metadata.annotations == ["note": "x"])
        #expect(slice.metadata.ownerReferences.map(\.kind) == ["Endpoints"])
        #expect(slice.endpoints.map(\.addresses) == [["10.250.1.99"]])
        #expect(slice.endpoints.first?.conditions.ready == true && slice.endpoints.first?.conditions.serving == nil)
        #expect(slice.ports.map(\.port) == [80])
        // What changes is changed in place.
        let subsets = self.handMade("10.0.0.1", ports: [81]).subsets
        simulation.change(CoreV1.Endpoints.self, self.key) { $0.subsets = subsets }
        simulation.settle()
        let changed = simulation.world.list(DiscoveryV1.EndpointSlice.self)
        #expect(changed.map(\.metadata.name) == [slice.metadata.name])
        #expect(changed.first?.ports.map(\.port) == [81])
        simulation.delete(CoreV1.Endpoints.resource, self.key)
        simulation.settle()
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).isEmpty)
    }

    @Test func notAllEndpointsAreMirrored() {
        var simulation = self.mirroring()
        var endpoints = self.handMade("10.250.1.99")
        endpoints.metadata.labels["endpointslice.kubernetes.io/skip-mirror"] = "true"
        simulation.create(endpoints)
        simulation.settle()
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).isEmpty)
        simulation.change(CoreV1.Endpoints.self, self.key) { $0.metadata.labels = [:] }
        simulation.settle()
        #expect(simulation.world.list(DiscoveryV1.EndpointSlice.self).count == 1)
        // A selector's endpoints are the other controller's.
        simulation.change(CoreV1.Service.self, self.key) { $0.spec.selector = ["app": "web"] }
        simulation.settle()
        let managers = simulation.world.list(DiscoveryV1.EndpointSlice.self).map {
            $0.metadata.labels["endpointslice.kubernetes.io/managed-by"]
        }
        #expect(managers == ["endpointslice-controller.k8s.io"])
    }
}
