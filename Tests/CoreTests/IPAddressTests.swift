import Core
import Testing

struct IPAddressTests {
    @Test(arguments: [
        ("192.0.2.1", "192.0.2.1"), ("0:0:0:0:0:0:0:0", "::"), ("2001:0DB8:0::1", "2001:db8::1"), ("1:0::", "1::"),
        ("1:0:0:2:0:0:3:4", "1::2:0:0:3:4"), ("1:0:0:2:0:0:0:3", "1:0:0:2::3"), ("1::2:3:4:5:6:7", "1:0:2:3:4:5:6:7"),
        ("::0.1.0.2", "::1:2"), ("::ffff:c000:201", "192.0.2.1"),
    ])
    func textsAreCanonical(text: String, canonical: String) {
        #expect(IPAddress(text)?.description == canonical)
    }

    @Test(arguments: [
        "", "127.1", "010.0.0.1", "+1.2.3.4", "256.0.0.1", "1.2.3.4 ", "1.2.3.4\0x", "fe80::1%eth0", "1::2::3",
        "00001::", "1:2:3:4:5:6:7::8", "[::1]",
    ])
    func otherTextIsRefused(text: String) {
        #expect(IPAddress(text) == nil)
    }

    @Test func mappedAddressesCanBeKept() throws {
        let address = try #require(IPAddress(keepingMapped: "::ffff:c000:201"))
        #expect(address.isMapped && !address.isIPv4)
        #expect(address.description == "::ffff:192.0.2.1")
        #expect(IPAddress(bytes: address.bytes) == address)
        #expect(IPAddress(bytes: [1, 2, 3]) == nil)
    }

    private static let scopes: [(String, IPAddress.SpecialRange?, Bool)] = [
        ("10.0.0.1", nil, true), ("2001:db8::1", nil, true), ("0.0.0.0", .unspecified, false),
        ("::", .unspecified, false), ("127.9.9.9", .loopback, false), ("::1", .loopback, false),
        ("::ffff:127.0.0.1", .loopback, false), ("169.254.1.1", .linkLocal, false), ("febf::1", .linkLocal, false),
        ("224.0.0.9", .linkLocalMulticast, false), ("ff02::1", .linkLocalMulticast, false), ("239.0.0.1", nil, false),
        ("ff05::1", nil, false), ("255.255.255.255", nil, false),
    ]

    @Test(arguments: Self.scopes)
    func scopesAreKnown(text: String, range: IPAddress.SpecialRange?, isGlobalUnicast: Bool) throws {
        let address = try #require(IPAddress(keepingMapped: text))
        #expect(address.specialRange == range)
        #expect(address.isGlobalUnicast == isGlobalUnicast)
    }
}
