import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing
import Wire

struct NodeIPAMTests {
    private func pool(_ text: String) throws -> CIDRPool {
        let range = try #require(CIDR(text))
        return try #require(CIDRPool(range: range, partBits: range.nodeMaskSize))
    }

    @Test func everyNodeGetsItsOwnPartOfTheNetwork() throws {
        var simulation = Simulation([NodeIPAMController(pools: [try self.pool("10.244.0.0/22")])])
        for number in 0..<5 { simulation.create(CoreV1.Node { $0.metadata.name = "n\(number)" }) }
        simulation.settle()
        let parts = simulation.world.list(CoreV1.Node.self).map(\.spec.podCIDR)
        #expect(parts == ["10.244.0.0/24", "10.244.1.0/24", "10.244.2.0/24", "10.244.3.0/24", ""])
        simulation.delete(CoreV1.Node.resource, ObjectKey(name: "n1"))
        simulation.settle()
        #expect(simulation.world.get(CoreV1.Node.self, ObjectKey(name: "n4"))?.spec.podCIDRs == ["10.244.1.0/24"])
    }

    @Test func aNodeGetsAPartOfEachFamilyOrNone() throws {
        var simulation = Simulation([NodeIPAMController(pools: try ["fd00::/63", "10.244.0.0/16"].map(self.pool))])
        for number in 0..<3 { simulation.create(CoreV1.Node { $0.metadata.name = "n\(number)" }) }
        simulation.settle()
        let parts = simulation.world.list(CoreV1.Node.self).map(\.spec.podCIDRs)
        #expect(parts == [["fd00::/64", "10.244.0.0/24"], ["fd00:0:0:1::/64", "10.244.1.0/24"], []])
    }

    @Test(arguments: [("fd00::/32", 64), ("fd00::/64", 80), ("fd00::/112", 120), ("10.0.0.0/27", 27)])
    func smallNetworksHaveSmallParts(text: String, bits: Int) throws {
        #expect(try self.pool(text).free(1, taken: []).first?.prefixLength == bits)
    }

    @Test(arguments: ["10.0.0.0/4", "10.244.0.0/25", "fd00::/64"])
    func nonsenseNetworksAreRefused(text: String) throws {
        #expect(CIDRPool(range: try #require(CIDR(text)), partBits: 24) == nil)
    }
}
