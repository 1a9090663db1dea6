import Core
import DNSMessages
import Glibc
import KubernetesAPI
import NIOCore
import NIOPosix
import Testing
import Wire

@testable import DNS

/// The listener on real sockets of the loopback, one listener being the other's upstream.
struct DNSListenerTests {
    private func service(_ name: String, _ address: String) -> CoreV1.Service {
        var service = CoreV1.Service()
        service.metadata.namespace = "default"
        service.metadata.name = name
        service.spec.clusterIP = address
        service.spec.clusterIPs = [address]
        return service
    }

    private func query(_ text: String) throws -> [UInt8] {
        var query = DNSMessage(id: 21)
        query.questions = [DNSQuestion(name: try #require(DNSName(text)), type: .a)]
        return query.bytes()
    }

    @Test(arguments: [false, true])
    func answersItsOwnNamesAndAsksForOthers(overTCP: Bool) async throws {
        let upstreamZone = ClusterZone(
            domain: try #require(DNSName("upstream.test")),
            services: [self.service("far", "192.0.2.9")]
        )
        let zone = ClusterZone(
            domain: try #require(DNSName("cluster.local")),
            services: [self.service("web", "10.96.0.7")]
        )
        try await Self.serving(upstreamZone, upstreams: []) { upstreamPort in
            let upstream = UpstreamServer(address: "127.0.0.1", port: upstreamPort)
            try await Self.serving(zone, upstreams: [upstream]) { port in
                let client = Forwarder(clock: SystemWallClock()) { [.init(address: "127.0.0.1", port: port)] }
                let cases: [(String, DNSRecord.Data)] = [
                    ("web.default.svc.cluster.local", .a([10, 96, 0, 7])),
                    ("far.default.svc.upstream.test", .a([192, 0, 2, 9])),
                ]
                for (name, data) in cases {
                    let answer = try #require(await client.answer(try self.query(name), overTCP: overTCP))
                    let message = try DNSMessage(bytes: answer)
                    #expect(message.id == 21)
                    #expect(message.answers.map(\.data) == [data])
                }
                // The upstream has none to ask in turn: its failure comes through.
                let answer = try #require(await client.answer(try self.query("nowhere.test"), overTCP: overTCP))
                #expect(try DNSMessage(bytes: answer).responseCode == .serverFailure)
            }
        }
    }

    /// The kernel sends nothing to port 0; a firewall or a broadcast address as sender makes it refuse as well.
    @Test(.enabled(if: getuid() == 0, "a datagram from port 0 takes a raw socket"))
    func anAnswerThatCannotBeSentEndsNothing() async throws {
        let zone = ClusterZone(
            domain: try #require(DNSName("cluster.local")),
            services: [self.service("web", "10.96.0.7")]
        )
        try await Self.serving(zone, upstreams: []) { port in
            let query = try self.query("web.default.svc.cluster.local")
            try Self.sendFromPortZero(query, to: UInt16(port))
            let client = Forwarder(clock: SystemWallClock()) { [.init(address: "127.0.0.1", port: port)] }
            // The second shows that the first did not merely come in before the end.
            for _ in 0..<2 {
                let answer = try #require(await client.answer(query, overTCP: false))
                #expect(try DNSMessage(bytes: answer).answers.count == 1)
            }
        }
    }

    @Test(arguments: [false, true])
    func strangersAreRefused(overTCP: Bool) async throws {
        let zone = ClusterZone(
            domain: try #require(DNSName("cluster.local")),
            services: [self.service("web", "10.96.0.7")]
        )
        let nobody = QueryPermission([], readOwnAddresses: { [] })
        try await Self.serving(zone, upstreams: [], permission: nobody) { port in
            let client = Forwarder(clock: SystemWallClock()) { [.init(address: "127.0.0.1", port: port)] }
            for name in ["web.default.svc.cluster.local", "example.org"] {
                let query = try self.query(name)
                let given = await client.answer(query, overTCP: overTCP)
                // Their connections are closed at once.
                guard !overTCP else {
                    #expect(given == nil)
                    continue
                }
                let answer = try #require(given)
                let message = try DNSMessage(bytes: answer)
                #expect(message.responseCode == .refused)
                #expect(message.answers.isEmpty)
                #expect(answer.count <= query.count)
            }
        }
    }

    private static func sendFromPortZero(_ payload: [UInt8], to port: UInt16) throws {
        let number = socket(AF_INET, Int32(SOCK_RAW.rawValue), Int32(IPPROTO_UDP))
        try #require(number >= 0)
        defer { close(number) }
        let length = UInt16(8 + payload.count)
        // Ports of sender and receiver, length, no checksum (RFC 768).
        let header = [0, port, length, 0].flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        let datagram = header + payload
        let address = try SocketAddress(ipAddress: "127.0.0.1", port: 0)
        let sent = address.withSockAddr { sendto(number, datagram, datagram.count, 0, $0, socklen_t($1)) }
        #expect(sent == datagram.count)
    }

    private static func serving(
        _ zone: ClusterZone,
        upstreams: [UpstreamServer],
        permission: QueryPermission = QueryPermission(QueryPermission.loopback),
        _ body: @escaping @Sendable (Int) async throws -> Void
    ) async throws {
        let listener = DNSListener(
            address: "127.0.0.1",
            port: 0,
            permission: permission,
            responder: QueryResponder(zone: ZoneBox(zone), forwarder: Forwarder(clock: SystemWallClock()) { upstreams })
        )
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await listener.run { port.yield($0) } }
            let bound = try #require(await ports.first { _ in true })
            try await body(bound)
            group.cancelAll()
        }
    }
}
