import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

@testable import Proxy

struct ServiceTableTests {
    private let table = ServiceTable(nodeName: "n", zone: "a")

    private func service(_ change: (inout CoreV1.Service) -> Void = { _ in }) -> CoreV1.Service {
        var service = CoreV1.Service()
        service.metadata.namespace = "default"
        service.metadata.name = "web"
        service.spec.clusterIP = "10.96.0.7"
        service.spec.clusterIPs = ["10.96.0.7"]
        var port = CoreV1.ServicePort()
        port.name = "http"
        port.protocol = "TCP"
        port.port = 80
        service.spec.ports = [port]
        change(&service)
        return service
    }

    private func slice(_ endpoints: [(address: String, ready: Bool?)]) -> DiscoveryV1.EndpointSlice {
        var slice = DiscoveryV1.EndpointSlice()
        slice.metadata.namespace = "default"
        slice.metadata.name = "web-1"
        slice.metadata.labels = [DiscoveryV1.EndpointSlice.serviceNameLabel: "web"]
        slice.addressType = "IPv4"
        var port = DiscoveryV1.EndpointPort()
        port.name = "http"
        port.protocol = "TCP"
        port.port = 8080
        slice.ports = [port]
        slice.endpoints = endpoints.map { address, ready in
            var endpoint = DiscoveryV1.Endpoint()
            endpoint.addresses = [address]
            endpoint.conditions.ready = ready
            return endpoint
        }
        return slice
    }

    @Test func readyEndpointsServe() {
        let ports = self.table.ports(
            of: self.service(),
            slices: [self.slice([("10.244.0.3", true), ("10.244.0.2", nil), ("10.244.0.4", false)])]
        )
        #expect(
            ports == [
                ServicePort(
                    owner: ObjectKey(namespace: "default", name: "web"),
                    port: 80,
                    clusterAddress: .of("10.96.0.7"),
                    endpoints: [
                        .init(address: .of("10.244.0.2"), port: 8080), .init(address: .of("10.244.0.3"), port: 8080),
                    ]
                )
            ]
        )
    }

    @Test func endpointsThatEndAreKnownAsSuch() {
        var slice = self.slice([("10.244.0.2", false), ("10.244.0.3", true), ("10.244.0.4", false)])
        slice.endpoints[0].conditions.serving = true
        slice.endpoints[0].conditions.terminating = true
        slice.endpoints[2].conditions.terminating = true
        let ports = self.table.ports(of: self.service(), slices: [slice])
        #expect(ports.first?.endpoints.map(\.address) == [.of("10.244.0.2"), .of("10.244.0.3")])
        #expect(ports.first?.endpoints.map(\.isEnding) == [true, false])
    }

    @Test(arguments: [nil, 600] as [Int32?]) func affinityLastsAsLongAsTheServiceSays(seconds: Int32?) {
        let service = self.service {
            $0.spec.sessionAffinity = "ClientIP"
            guard let seconds else { return }
            $0.spec.sessionAffinityConfig = CoreV1.SessionAffinityConfig {
                $0.clientIP = CoreV1.ClientIPConfig { $0.timeoutSeconds = seconds }
            }
        }
        let ports = self.table.ports(of: service, slices: [])
        #expect(ports.first?.affinitySeconds == seconds ?? 10_800)
    }

    @Test func headlessServicesExternalNamesAndThoseOfOtherProxiesHaveNoPorts() {
        let headless = self.service {
            $0.spec.clusterIP = "None"; $0.spec.clusterIPs = ["None"]
        }
        let external = self.service { $0.spec.type = "ExternalName" }
        let foreign = self.service { $0.metadata.labels = ["service.kubernetes.io/service-proxy-name": "other"] }
        for service in [headless, external, foreign] { #expect(self.table.ports(of: service, slices: []).isEmpty) }
    }

    @Test(arguments: ["10.0.0.1; flush ruleset", "::1", "1.2.3", "256.1.1.1", "", "1.2.3.+4"])
    func onlyAddressesReachTheScript(address: String) {
        let service = self.service { $0.spec.externalIPs = [address] }
        let ports = self.table.ports(of: service, slices: [self.slice([(address, true)])])
        #expect(ports.first?.externalAddresses.isEmpty == true)
        #expect(ports.first?.endpoints.isEmpty == true)
    }

    /// As they may lie in the store from before they were refused.
    @Test(arguments: [
        "127.0.0.1", "127.1.2.3", "0.0.0.0", "169.254.169.254", "224.0.0.1", "239.1.1.1", "255.255.255.255",
    ])
    func noRuleLeadsToTheNodeItselfOrItsLink(address: String) {
        for text in [address, "::ffff:\(address)"] {
            let service = self.service {
                $0.spec.externalIPs = [text]
                $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIngress { $0.ip = text }]
            }
            let slice = self.slice([(text, true), ("10.244.0.2", true)])
            let ports = self.table.ports(of: service, slices: [slice])
            #expect(ports.first?.endpoints.map(\.address) == [.of("10.244.0.2")])
            #expect(ports.first?.externalAddresses == [])
        }
    }

    @Test func sourceRangesGuardTheBalancersAddresses() {
        let service = self.service {
            $0.spec.externalIPs = ["192.0.2.1"]
            $0.spec.loadBalancerSourceRanges = [" 203.0.113.0/24 ", "2001:db8::/32", "0.0.0.0/0; flush", "10.0.0.0/99"]
            $0.status.loadBalancer.ingress = ["192.0.2.2", "2001:db8::2"].map { address in
                CoreV1.LoadBalancerIngress { $0.ip = address }
            }
        }
        let port = self.table.ports(of: service, slices: []).first
        #expect(port?.sourceRanges.map(\.description) == ["203.0.113.0/24"])
        #expect(port?.externalAddresses == [.of("192.0.2.1"), .of("192.0.2.2")])
        #expect(port?.guardedAddresses == [.of("192.0.2.2")])
    }

    @Test func sourceRangesOfOneFamilyCloseTheOther() {
        let service = self.service {
            $0.spec.loadBalancerSourceRanges = ["2001:db8::/32"]
            $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIngress { $0.ip = "192.0.2.2" }]
        }
        let port = self.table.ports(of: service, slices: []).first
        #expect(port?.sourceRanges == [])
        #expect(port?.guardedAddresses == [.of("192.0.2.2")])
    }

    @Test func theAnnotationOfSourceRangesGuardsOnlyMartletsOwnBalancers() {
        var service = self.service {
            $0.metadata.annotations["service.beta.kubernetes.io/load-balancer-source-ranges"] = "::/0, 10.9.0.0/16"
            $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIngress { $0.ip = "192.0.2.2" }]
        }
        #expect(self.table.ports(of: service, slices: []).first?.guardedAddresses == [])
        service.status.conditions = [MetaV1.Condition { $0.type = BalancerAddressSource.pool.rawValue }]
        let port = self.table.ports(of: service, slices: []).first
        #expect(port?.sourceRanges.map(\.description) == ["10.9.0.0/16"])
        #expect(port?.guardedAddresses == [.of("192.0.2.2")])
    }

    @Test func balancersThatAreProxiesAreNotSteppedOver() {
        let service = self.service {
            $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIPMode.vip, .proxy, nil].enumerated().map {
                number,
                mode in
                CoreV1.LoadBalancerIngress {
                    $0.ip = "192.0.2.\(number)"
                    $0.ipMode = mode
                }
            }
        }
        let ports = self.table.ports(of: service, slices: [])
        #expect(ports.first?.externalAddresses == [.of("192.0.2.0"), .of("192.0.2.2")])
    }

    @Test func aNodesAddressServesOnlyThePortsThatWereGranted() {
        var service = self.service {
            $0.status.conditions = [MetaV1.Condition { $0.type = BalancerAddressSource.nodes.rawValue }]
            $0.status.loadBalancer.ingress = [CoreV1.LoadBalancerIngress { $0.ip = "192.0.2.1" }]
            $0.status.loadBalancer.ingress[0].ports = [
                CoreV1.PortStatus {
                    $0.port = 80
                    $0.protocol = "TCP"
                }
            ]
        }
        #expect(self.table.ports(of: service, slices: []).first?.externalAddresses == [.of("192.0.2.1")])
        service.spec.ports[0].port = 22
        #expect(self.table.ports(of: service, slices: []).first?.externalAddresses == [])
    }

    @Test func eachFamilyHasItsOwnPortsAndEndpoints() {
        let service = self.service {
            $0.spec.clusterIPs = ["fd00:96::7", "10.96.0.7"]
            $0.spec.externalIPs = ["2001:db8::1", "192.0.2.1", "::ffff:192.0.2.1"]
        }
        var six = self.slice([("fd00:244::2", true), ("fe80::2", true), ("10.244.0.9", true)])
        six.addressType = "IPv6"
        let ports = self.table.ports(of: service, slices: [six, self.slice([("10.244.0.2", true)])])
        #expect(ports.map(\.clusterAddress) == [.of("10.96.0.7"), .of("fd00:96::7")])
        #expect(ports.map(\.externalAddresses) == [[.of("192.0.2.1")], [.of("2001:db8::1")]])
        #expect(ports.map { $0.endpoints.map(\.address) } == [[.of("10.244.0.2")], [.of("fd00:244::2")]])
        // As a second address, which nobody has checked.
        let thief = self.service { $0.spec.clusterIPs = ["10.96.0.8", "::ffff:10.96.0.10"] }
        #expect(self.table.ports(of: thief, slices: []).map(\.clusterAddress) == [.of("10.96.0.8")])
    }

    @Test func anEndpointOfTwoSlicesCountsOnceAndAsReady() {
        var ending = self.slice([("10.244.0.2", false)])
        ending.endpoints[0].conditions.serving = true
        ending.endpoints[0].conditions.terminating = true
        let ports = self.table.ports(of: self.service(), slices: [ending, self.slice([("10.244.0.2", true)])])
        #expect(ports.first?.endpoints == [.init(address: .of("10.244.0.2"), port: 8080)])
    }

    @Test(
        arguments: [
            ("a", ["a", "b", "a"], [1, 3]), ("b", ["a", "b", "a"], [2]), ("c", ["a", "b", "a"], [1, 2, 3]),
            (nil, ["a", "b", "a"], [1, 2, 3]), ("a", ["a", "b", nil], [1, 2, 3]), ("a", [nil, "b", "a"], [1, 2, 3]),
        ] as [(String?, [String?], [UInt8])]
    )
    func hintsCountIfAllHaveSomeAndOneIsForTheZone(zone: String?, hints: [String?], expected: [UInt8]) throws {
        var slice = self.slice((1...3).map { ("10.244.0.\($0)", true) })
        for (index, name) in hints.enumerated() {
            guard let name else { continue }
            let zones = [DiscoveryV1.ForZone { $0.name = name }]
            slice.endpoints[index].hints = DiscoveryV1.EndpointHints { $0.forZones = zones }
        }
        let table = ServiceTable(nodeName: "n", zone: zone)
        var port = try #require(table.ports(of: self.service(), slices: [slice]).first)
        #expect(port.internalEndpoints.map { $0.address.bytes[3] } == expected)
        port.isInternalTrafficLocal = true
        #expect(port.internalEndpoints.count == 3)
    }

    /// The first two endpoints are in the proxy's zone, and each letter is the node in the hints of one.
    @Test(arguments: [("nmo", [1]), ("mon", [3]), ("mop", [1, 2]), ("nm", [1, 2])] as [(String, [UInt8])])
    func hintsForTheNodeComeBeforeThoseForItsZone(nodes: String, expected: [UInt8]) {
        var slice = self.slice((1...3).map { ("10.244.0.\($0)", true) })
        for (index, zone) in ["a", "a", "b"].enumerated() {
            slice.endpoints[index].hints = DiscoveryV1.EndpointHints { $0.forZones = [.init { $0.name = zone }] }
        }
        for (index, node) in nodes.enumerated() {
            slice.endpoints[index].hints?.forNodes = [DiscoveryV1.ForNode { $0.name = "\(node)" }]
        }
        let ports = ServiceTable(nodeName: "n", zone: "a").ports(of: self.service(), slices: [slice])
        #expect(ports.flatMap(\.internalEndpoints).map { $0.address.bytes[3] } == expected)
    }

    @Test func theEntriesOfAServiceAreCountedWithoutMakingThem() {
        let slices = [self.slice(Array(repeating: ("10.244.0.2", true), count: 100))]
        #expect(ServiceTable.entryCount(of: self.service(), slices: slices) == 202)
        let large = self.service {
            $0.spec.ports = Array(repeating: $0.spec.ports[0], count: 200)
            $0.spec.externalIPs = Array(repeating: "192.0.2.1", count: 100)
        }
        #expect(ServiceTable.entryCount(of: large, slices: slices) > ServiceTable.entriesMax)
    }
}
