import Core
import KubernetesAPI
import Testing
import Wire

@testable import Proxy

struct RoutePlanTests {
    /// The plan of a node at 192.0.2.1/24 with 10.244.0.0/24, for one other node.
    private func plan(
        _ backend: PodRouter.Backend,
        podCIDR: String = "10.244.1.0/24",
        at address: String,
        key: String? = nil
    ) throws -> RoutePlan {
        var node = CoreV1.Node()
        node.metadata.name = "other"
        node.metadata.annotations[PodRouter.publicKeyAnnotation] = key
        node.spec.podCIDR = podCIDR
        node.status.addresses = [
            CoreV1.NodeAddress {
                $0.type = "InternalIP"
                $0.address = address
            }
        ]
        return try self.plan(backend, for: [node])
    }

    private func plan(_ backend: PodRouter.Backend, for nodes: [CoreV1.Node]) throws -> RoutePlan {
        let configuration = PodRouter.Configuration(
            backend: backend,
            nodeAddresses: [try #require(IPAddress("192.0.2.1"))],
            podRanges: [try #require(CIDR("10.244.0.0/16"))],
            nodePodRanges: [try #require(CIDR("10.244.0.0/24"))],
            tunnel: "vx"
        )
        return RoutePlan(nodes: nodes, connected: [try #require(CIDR("192.0.2.0/24"))], configuration: configuration)
    }

    /// The plan of a node at 2001:db8::1/64 and 192.0.2.1/24, for one other node.
    private func dualStackPlan(_ backend: PodRouter.Backend, at addresses: [String]) -> RoutePlan {
        var node = CoreV1.Node()
        node.metadata.annotations[PodRouter.publicKeyAnnotation] = Base64.encode([UInt8](repeating: 1, count: 32))
        node.spec.podCIDRs = ["fd00:1:0:2::/64", "10.244.2.0/24"]
        node.status.addresses = addresses.map { ip in
            CoreV1.NodeAddress {
                $0.type = "InternalIP"
                $0.address = ip
            }
        }
        let configuration = PodRouter.Configuration(
            backend: backend,
            nodeAddresses: ["2001:db8::1", "192.0.2.1"].compactMap { IPAddress($0) },
            podRanges: ["fd00:1::/56", "10.244.0.0/16"].compactMap { CIDR($0) },
            nodePodRanges: ["fd00:1::/64", "10.244.0.0/24"].compactMap { CIDR($0) },
            tunnel: "vx"
        )
        let connected = ["2001:db8::/64", "192.0.2.0/24"].compactMap { CIDR($0) }
        return RoutePlan(nodes: [node], connected: connected, configuration: configuration)
    }

    @Test func aFamilyWithoutACommonLinkGoesThroughTheTunnel() {
        let plan = self.dualStackPlan(.auto, at: ["2001:db8::2"])
        #expect(
            plan.ipCommands(from: RoutePlan(), tunnel: "vx") == [
                "neighbour replace 10.244.2.0 lladdr a:4d:0:0:0:2 dev vx nud permanent",
                "route replace 10.244.2.0/24 via 10.244.2.0 dev vx onlink proto 77",
                "route replace fd00:1:0:2::/64 via 2001:db8::2 proto 77",
            ]
        )
        #expect(plan.forwarding.values.map(\.description) == ["2001:db8::2"])
        #expect(self.dualStackPlan(.auto, at: ["2001:db8::2", "192.0.2.2"]).forwarding.isEmpty)
        #expect(self.dualStackPlan(.routes, at: ["2001:db8:1::2"]).unreachable.count == 1)
    }

    @Test func aWireGuardPeerHasBothRanges() {
        let text = self.dualStackPlan(.wireguard, at: ["2001:db8::2"]).wireGuardConfiguration(privateKey: "k")
        #expect(text.contains("\nPersistentKeepalive=25\n"))
        #expect(text.hasSuffix("Endpoint=[2001:db8::2]:51820\nAllowedIPs=fd00:1:0:2::/64,10.244.2.0/24\n"))
    }

    @Test func theBackendDecidesBetweenRoutesAndVXLAN() throws {
        #expect(try self.plan(.auto, at: "192.0.2.2").routes.values.map(\.isTunnelled) == [false])
        #expect(try self.plan(.auto, at: "198.51.100.2").routes.values.map(\.isTunnelled) == [true])
        #expect(try self.plan(.vxlan, at: "192.0.2.2").routes.values.map(\.isTunnelled) == [true])
        #expect(try self.plan(.routes, at: "198.51.100.2").unreachable == ["other"])
    }

    @Test(arguments: ["", "0.0.0.0/0", "203.0.113.0/24", "10.244.0.0/24", "10.244.0.128/25", "fd00::/64"])
    func aNodeCannotClaimForeignAddresses(podCIDR: String) throws {
        #expect(try self.plan(.auto, podCIDR: podCIDR, at: "192.0.2.2") == RoutePlan())
    }

    @Test func theOlderOfTwoNodesWithOneRangeGetsItsTraffic() throws {
        let nodes = [("new", 2, "192.0.2.3"), ("old", 1, "192.0.2.2")].map { name, created, address in
            var node = CoreV1.Node()
            node.metadata.name = name
            node.metadata.creationTimestamp.seconds = Int64(created)
            node.spec.podCIDR = "10.244.1.0/24"
            node.status.addresses = [
                CoreV1.NodeAddress {
                    $0.type = "InternalIP"
                    $0.address = address
                }
            ]
            return node
        }
        #expect(try self.plan(.auto, for: nodes).routes.values.map(\.gateway.description) == ["192.0.2.2"])
    }

    @Test func nothingLeavesUnencryptedForANodeWithoutAKey() throws {
        let key = Base64.encode([UInt8](repeating: 1, count: 32))
        #expect(try self.plan(.wireguard, at: "192.0.2.2", key: key).peers.keys.sorted() == [key])
        let plan = try self.plan(.wireguard, at: "192.0.2.2", key: key + "\nAllowedIPs=0.0.0.0/0")
        #expect(plan.peers.isEmpty)
        #expect(plan.routes.values.map(\.isTunnelled) == [true])
    }

    @Test func aNodeThatMovesChangesOneEntry() throws {
        let old = try self.plan(.auto, at: "198.51.100.2")
        let new = try self.plan(.auto, at: "198.51.100.3")
        #expect(new.ipCommands(from: old, tunnel: "vx").isEmpty)
        #expect(new.bridgeCommands(from: old, tunnel: "vx") == ["fdb replace a:4d:a:f4:1:0 dev vx dst 198.51.100.3"])
    }
}
