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
        node.status.addresses = [CoreV1.NodeAddress { ($0.type, $0.address) = ("InternalIP", address) }]
        let configuration = PodRouter.Configuration(
            backend: backend,
            nodeAddress: try #require(IPAddress("192.0.2.1")),
            podRange: try #require(CIDR("10.244.0.0/16")),
            nodePodRange: try #require(CIDR("10.244.0.0/24")),
            tunnel: "vx"
        )
        return RoutePlan(nodes: [node], connected: [try #require(CIDR("192.0.2.0/24"))], configuration: configuration)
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

    @Test func nothingLeavesUnencryptedForANodeWithoutAKey() throws {
        let key = Base64.encode([UInt8](repeating: 1, count: 32))
        #expect(try self.plan(.wireguard, at: "192.0.2.2", key: key).peers.keys.sorted() == [key])
        let plan = try self.plan(.wireguard, at: "192.0.2.2", key: key + "\nAllowedIPs=0.0.0.0/0")
        #expect(plan.peers.isEmpty)
        #expect(plan.routes.values.map(\.isTunnelled) == [true])
    }

    @Test func aNodeThatMovesChangesOneEntry() throws {
        let (old, new) = (try self.plan(.auto, at: "198.51.100.2"), try self.plan(.auto, at: "198.51.100.3"))
        #expect(new.ipCommands(from: old, tunnel: "vx").isEmpty)
        #expect(new.bridgeCommands(from: old, tunnel: "vx") == ["fdb replace a:4d:a:f4:1:0 dev vx dst 198.51.100.3"])
    }
}
