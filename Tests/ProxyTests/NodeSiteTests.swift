import Core
import Testing

@testable import Proxy

struct NodeSiteTests {
    private static func site(_ address: String, external: String = "", behind router: String = "") throws -> NodeSite {
        NodeSite(
            address: try #require(IPAddress(address)),
            external: IPAddress(external),
            translated: IPAddress(router)
        )
    }

    @Test func bothEndsAgreeOnTheWay() throws {
        let cloud = try Self.site("10.0.0.2", external: "203.0.113.1")
        let inner = try Self.site("10.0.0.3")
        let home = try Self.site("192.168.1.2", behind: "203.0.113.2")
        let sibling = try Self.site("192.168.1.3", behind: "203.0.113.2")
        // Another household, whose network has the same range.
        let stranger = try Self.site("192.168.1.4", behind: "203.0.113.3")
        #expect(home.path(to: cloud, isOnLink: false) == cloud.external.map { .direct($0) })
        #expect(cloud.path(to: home, isOnLink: false) == .learned)
        #expect(inner.path(to: cloud, isOnLink: true) == .direct(cloud.address))
        #expect(home.path(to: sibling, isOnLink: true) == .direct(sibling.address))
        for (other, isOnLink) in [(stranger, true), (inner, false)] {
            #expect(home.path(to: other, isOnLink: isOnLink) == .relayed)
            #expect(other.path(to: home, isOnLink: isOnLink) == .relayed)
        }
    }
}
