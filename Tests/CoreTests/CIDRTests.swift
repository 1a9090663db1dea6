import Core
import Testing

struct CIDRTests {
    @Test(arguments: [
        ("10.111.2.3/12", "10.96.0.0/12"), ("1.2.3.4/0", "0.0.0.0/0"), ("1.2.3.4/32", "1.2.3.4/32"),
        ("10.0.0.0/08", "10.0.0.0/8"), ("2001:db8:ffff::1/33", "2001:db8:8000::/33"),
        ("::ffff:1.2.3.4/120", "::ffff:1.2.3.0/120"),
    ])
    func hostBitsAreMasked(text: String, masked: String) {
        #expect(CIDR(text)?.masked.description == masked)
    }

    @Test(arguments: ["/8", "10.0.0.0/", "10.0.0.0/+8", "10.0.0.0/-0", "10.0.0.0/8/8", "010.0.0.0/8", "::/129"])
    func otherTextIsRefused(text: String) {
        #expect(CIDR(text) == nil)
    }

    @Test(arguments: ["", "10.0.0.0", "10.0.0.1/24", "10.0.0.0/33", "10.0.0/8", "300.0.0.0/8", "10.0.0.0/-1", "::1/0"])
    func otherTextIsNoNetwork(text: String) {
        #expect(CIDR(network: text) == nil)
    }

    @Test(arguments: [("::/0", true), ("::/00", false), ("10.0.0.1/8", true), ("10.0.0.1/08", false)])
    func strictLengthsHaveNoLeadingZeros(text: String, isValid: Bool) {
        #expect((CIDR(strict: text) != nil) == isValid)
    }

    @Test(arguments: [("::1", "::1/128"), ("::ffff:1.2.3.4", "1.2.3.4/32"), ("10.0.0.0/8", "10.0.0.0/8")])
    func allowListsTakeAddresses(text: String, range: String) {
        #expect(CIDR(addressOrRange: text)?.description == range)
    }

    @Test(arguments: [
        ("10.96.0.0/12", "10.111.255.255/32", true), ("10.96.0.0/12", "10.112.0.0/32", false),
        ("10.96.0.9/12", "10.96.0.0/12", true), ("10.96.0.0/12", "10.96.0.0/11", false),
        ("0.0.0.0/0", "::/128", false), ("::1/128", "::1/128", true),
    ])
    func subsetsAreContained(whole: String, part: String, isContained: Bool) throws {
        let part = try #require(CIDR(part))
        #expect(CIDR(whole)?.contains(part) == isContained)
    }

    private static let addresses: [(String, Int, String?)] = [
        ("10.96.0.0/12", 1, "10.96.0.1"), ("10.96.0.0/12", 10, "10.96.0.10"), ("10.96.7.7/12", 256, "10.96.1.0"),
        ("0.0.0.0/0", 0xFFFF_FFFF, "255.255.255.255"), ("10.0.0.0/32", 1, nil), ("10.0.0.0/8", -1, nil),
        ("fd00::/108", 10, "fd00::a"), ("fd00::/108", 1 << 20, nil), ("::/0", .max, "::7fff:ffff:ffff:ffff"),
    ]

    @Test(arguments: Self.addresses) func addressesAreNumbered(text: String, index: Int, address: String?) throws {
        let range = try #require(CIDR(text))
        #expect(range.address(at: index)?.description == address)
        if let found = range.address(at: index) { #expect(range.index(of: found) == index) }
    }

    @Test func subnetsAreNumbered() throws {
        let pods = try #require(CIDR(network: "10.244.0.0/16"))
        #expect(pods.subnet(at: 2, prefixLength: 24)?.description == "10.244.2.0/24")
        #expect(pods.subnet(at: 256, prefixLength: 24) == nil)
        #expect(pods.subnet(at: 0, prefixLength: 15) == nil)
        let wide = try #require(CIDR(network: "fd00:1::/56"))
        #expect(wide.subnet(at: 255, prefixLength: 64)?.description == "fd00:1:0:ff::/64")
        #expect(wide.subnet(at: 256, prefixLength: 64) == nil)
        #expect(IPAddress("fd00:1:0:ff::1").flatMap(wide.index(of:)) == nil)
    }
}
