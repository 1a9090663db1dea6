import Core
import Testing

struct AddressPoolTests {
    @Test func rangesOfBothFamiliesAreWalkedInOrder() throws {
        let pool = try #require(AddressPool(["192.0.2.255-192.0.3.0", "2001:db8::/64", "10.0.0.3/31", "10.0.0.9"]))
        #expect(
            pool.addresses(isIPv4: true).map(\.description)
                == ["192.0.2.255", "192.0.3.0", "10.0.0.2", "10.0.0.3", "10.0.0.9"]
        )
        #expect(pool.addresses(isIPv4: false).prefix(2).map(\.description) == ["2001:db8::", "2001:db8::1"])
        #expect(pool.contains(try #require(IPAddress("2001:db8::ffff:ffff:ffff:ffff"))))
        #expect(!pool.contains(try #require(IPAddress("2001:db8:0:1::"))))
        let networks = ["192.0.3.0/24", "10.0.0.0/8", "10.0.0.4/30"].compactMap { CIDR($0) }
        #expect(networks.map(pool.overlaps) == [true, true, false])
        #expect(AddressPool(pool.description.split(separator: ",").map(String.init)) == pool)
    }

    @Test(arguments: ["", "10.0.0.2-10.0.0.1", "10.0.0.1-2001:db8::1", "10.0.0.1-", "0.0.0.0/0", "ff02::1", "host"])
    func nonsenseIsRefused(_ text: String) { #expect(AddressPool([text]) == nil) }
}
