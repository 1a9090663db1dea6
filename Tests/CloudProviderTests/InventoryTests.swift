import Core
import RPC
import RPCMessages
import Testing
import Wire

@testable import CloudProvider

/// The decisions of the provider for bare machines.
struct InventoryTests {
    private static let text = """
        machines:
        - {name: a, internalIP: 10.0.0.1, externalIP: 192.0.2.1, zone: z, labels: {rack: "7"}}
        - {name: b, internalIP: 10.0.0.2, state: gone}
        loadBalancers: {interface: eth0, addresses: [192.0.2.8/31, 192.0.2.20]}
        """

    private static func request(_ name: String = "x") -> CloudV1.EnsureLoadBalancerRequest {
        CloudV1.EnsureLoadBalancerRequest {
            $0.loadBalancer.name = name
            $0.loadBalancer.ports = [
                CloudV1.Port {
                    $0.protocol = "TCP"
                    $0.port = 80
                    $0.nodePort = 30080
                }
            ]
            $0.nodes = ["10.0.0.1", "10.0.0.2", "10.0.0.3"].map { ip in
                CloudV1.Node {
                    $0.addresses = [
                        CloudV1.NodeAddress {
                            $0.type = "InternalIP"
                            $0.address = ip
                        }
                    ]
                }
            }
        }
    }

    private static func plan(_ request: CloudV1.EnsureLoadBalancerRequest, at ip: String) throws -> BalancerPlan {
        try BalancerPlan(request, address: #require(IPAddress(ip)), interface: "eth0")
    }

    @Test func machinesAreFoundByProviderIDOrName() throws {
        let inventory = try Inventory(yaml: Array(Self.text.utf8))
        let first = try inventory.machine(of: CloudV1.Node { $0.name = "a" }).instance
        #expect(first.providerId == "bare://a" && first.zone == "z" && first.labels == ["rack": "7"])
        #expect(first.addresses.map(\.address) == ["10.0.0.1", "192.0.2.1", "a"])
        let second = try inventory.machine(
            of: CloudV1.Node {
                $0.name = "a"
                $0.providerId = "bare://b"
            }
        )
        #expect(second.instance.state == .instanceStateGone)
        #expect(throws: GRPCStatus.self) {
            try inventory.machine(
                of: CloudV1.Node {
                    $0.name = "b"
                    $0.providerId = "else://b"
                }
            )
        }
    }

    /// As an editor or a full disk may leave the file.
    @Test func noBeginningOfAnInventorySaysThatAMachineIsGone() {
        for length in 0...Self.text.utf8.count {
            let inventory = try? Inventory(yaml: Array(Self.text.utf8.prefix(length)))
            let state = try? inventory?.machine(of: CloudV1.Node { $0.name = "a" }).instance.state
            #expect(state == nil || state == .instanceStateRunning)
        }
    }

    @Test(arguments: [
        ("zone: z", "zon: z", "machines[0].zon: unknown field"),
        ("name: b", "name: a", "machines[1].name: a is listed twice"),
        ("state: gone", "state: away", "machines[1].state: must be running, shutdown or gone"),
        ("10.0.0.2", "10.0.0", "machines[1].internalIP: must be an IP address"),
        ("\"7\"", "7", "machines[0].labels.rack: must be a string"),
        ("192.0.2.20", "192.0.2.1", "loadBalancers.addresses: 192.0.2.1 is a machine's"),
        ("192.0.2.20", "0.0.0.0/0", "loadBalancers.addresses: must be at most 4096"),
        ("192.0.2.20", "127.0.0.1", "loadBalancers.addresses: must be unicast"),
    ])
    func problemsAreNamed(old: String, new: String, problem: String) {
        let error = #expect(throws: Inventory.Problem.self) {
            try Inventory(yaml: Array(Self.text.replacing(old, with: new).utf8))
        }
        #expect(error?.description == problem)
    }

    @Test func addressesAreKeptAndNeverSharedOrTakenFromTheMachine() throws {
        let pool = try #require(try Inventory(yaml: Array(Self.text.utf8)).pool)
        let plans = ["other": try Self.plan(Self.request(), at: "192.0.2.9")]
        var balancer = Self.request().loadBalancer
        func address(local: Set<String> = []) -> String? {
            try? pool.address(for: balancer, among: plans, local: local).description
        }
        #expect(address() == "192.0.2.8")
        #expect(address(local: ["192.0.2.8"]) == "192.0.2.20")
        #expect(address(local: ["192.0.2.8", "192.0.2.20"]) == nil)
        balancer.ingress = [CloudV1.Ingress { $0.ip = "192.0.2.20" }]
        #expect(address(local: ["192.0.2.20"]) == "192.0.2.20")
        for (wanted, given) in [("192.0.2.8", "192.0.2.8"), ("192.0.2.9", nil), ("192.0.2.99", nil), ("?", nil)] {
            balancer.loadBalancerIp = wanted
            #expect(address() == given)
        }
        balancer.name = "other"
        balancer.loadBalancerIp = ""
        #expect(address() == "192.0.2.9")
    }

    @Test func connectionsGoRoundTheHealthyNodes() throws {
        var request = Self.request()
        request.loadBalancer.sourceRanges = ["198.51.100.0/24"]
        let plan = try Self.plan(request, at: "192.0.2.8")
        let client = "198.51.100.7"
        #expect(plan.nodes(for: client, turn: 1, unhealthy: []) == ["10.0.0.2", "10.0.0.3", "10.0.0.1"])
        #expect(plan.nodes(for: client, turn: 2, unhealthy: ["10.0.0.1"]) == ["10.0.0.2", "10.0.0.3"])
        #expect(plan.nodes(for: client, turn: 2, unhealthy: Set(plan.nodes)) == [])
        #expect(plan.nodes(for: "198.51.101.7", turn: 0, unhealthy: []) == [])
        request.loadBalancer.sessionAffinity = "ClientIP"
        let sticky = try Self.plan(request, at: "192.0.2.8")
        #expect(Set((0..<3).map { sticky.nodes(for: client, turn: $0, unhealthy: []) }).count == 1)
    }

    @Test func whatAProxyCannotDoIsRefused() {
        let corruptions: [(inout CloudV1.LoadBalancer) -> Void] = [
            { $0.ports[0].protocol = "UDP" }, { $0.ports[0].nodePort = 0 }, { $0.ipFamilies = ["IPv6"] },
            { $0.sourceRanges = ["all"] },
        ]
        for spoil in corruptions {
            var request = Self.request()
            spoil(&request.loadBalancer)
            #expect(throws: GRPCStatus.self) { try Self.plan(request, at: "192.0.2.8") }
        }
    }
}
