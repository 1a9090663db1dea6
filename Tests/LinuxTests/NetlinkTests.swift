import CLinux
import Linux
import Testing

struct NetlinkTests {
    @Test func theMachineHasItsLoopback() throws {
        let host = try HostLinks()
        #expect(host.links["lo"]?.bridge == nil)
        if host.links["lo"]?.isUp == true { #expect(host.addresses.contains("127.0.0.1")) }
    }

    @Test func attributesAreReadAsTheyAreWritten() {
        let bytes = Netlink.attribute(3, "eth0") + Netlink.attribute(10, 7) + Netlink.attribute(4, "")
        #expect(bytes.count == 12 + 8 + 8)
        let attributes = NetlinkAttributes(bytes[...])
        #expect(attributes.map(\.type) == [3, 10, 4])
        #expect(attributes.text(3) == "eth0")
        #expect(attributes.first { $0.type == 10 }.map { Netlink.number($0.value) } == 7)
        #expect(attributes.text(5) == nil)
    }

    @Test func constantsOfEachImportedTypeNameAttributes() {
        let inner = Netlink.attribute(IFLA_IFNAME, "eth0") + Netlink.attribute(RTA_GATEWAY, bytes: [10, 0, 0, 1])
        let attributes = NetlinkAttributes(Netlink.attribute(NLA_F_NESTED | 2, bytes: inner)[...])
        #expect(attributes.nested(2)?.text(3) == "eth0")
        #expect(attributes.nested(2)?.value(5) == [10, 0, 0, 1])
    }

    /// What ends too soon, or says that it is longer than it is, is read as far as it goes.
    @Test(arguments: [[], [5], [3, 0, 1, 0], [200, 0, 1, 0, 0]] as [[UInt8]])
    func brokenAttributesAreNone(bytes: [UInt8]) {
        #expect(Array(NetlinkAttributes(bytes[...])).isEmpty)
    }
}
