import Core
import NIOCore
import Synchronization
import Testing

@testable import DNS

struct QueryPermissionTests {
    private func address(_ text: String) throws -> UInt128 {
        try #require(UInt128(mapping: SocketAddress(ipAddress: text, port: 4053)))
    }

    @Test(arguments: [
        ("10.244.0.0/16", "10.244.255.1", true),
        ("10.244.0.0/16", "10.245.0.1", false),
        ("10.96.0.0/12", "10.111.0.1", true),
        ("10.96.0.0/12", "10.112.0.1", false),
        ("0.0.0.0/0", "203.0.113.9", true),
        ("0.0.0.0/0", "2001:db8::1", false),
        ("192.0.2.1", "192.0.2.1", true),
        ("192.0.2.1", "192.0.2.2", false),
        // A socket of IPv6 names clients of IPv4 so.
        ("10.244.0.0/16", "::ffff:10.244.0.9", true),
        ("2001:db8::/33", "2001:db8:7fff::1", true),
        ("2001:db8::/33", "2001:db8:8000::1", false),
    ])
    func clientsOfTheBlocksAreServed(block: String, client: String, isServed: Bool) throws {
        let permission = QueryPermission([try #require(CIDR(addressOrRange: block))], readOwnAddresses: { [] })
        #expect(permission.includes(try self.address(client)) == isServed)
    }

    @Test(arguments: ["", "10.244.0.0/33", "10.244.0.0/-1", "10.244.0/16", "10.244.0.0/16/2", "pods", "/8"])
    func whatIsNoBlockIsNotRead(text: String) {
        #expect(CIDR(addressOrRange: text) == nil)
    }

    @Test func theMachineItselfIsServedAndAFloodReadsItsAddressesOnce() throws {
        let own = try SocketAddress(ipAddress: "192.0.2.1", port: 0)
        let readings = Mutex(0)
        let permission = QueryPermission(
            [],
            readOwnAddresses: {
                readings.withLock { $0 += 1 }
                return [own]
            }
        )
        let begin = NIODeadline.uptimeNanoseconds(1_000_000_000)
        let stranger = try self.address("203.0.113.9")
        #expect(permission.includes(try self.address("192.0.2.1"), now: begin))
        #expect(permission.includes(stranger, now: begin) == false)
        #expect(permission.includes(stranger, now: begin + .milliseconds(900)) == false)
        #expect(readings.withLock { $0 } == 1)
        // It may have got a new one.
        #expect(permission.includes(stranger, now: begin + .seconds(1)) == false)
        #expect(readings.withLock { $0 } == 2)
    }
}
