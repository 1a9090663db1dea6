import Core
import DNSMessages
import Glibc
import Linux
import Logging
import NIOCore
import Synchronization
import TestSupport
import Testing
import Transport
import TransportTestSupport

@testable import DNS

/// The listener on real sockets of the loopback, one listener being the other's upstream.
struct DNSListenerTests {
    private static let hasIPv6 = (try? UDPSocket(at: .init(address: 1, port: 0), name: "::1")) != nil

    private static func forwarder(ignoring ignored: Set<UpstreamServer> = []) -> Forwarder {
        Forwarder(resolver: ResolverFile(path: "/dev/null"), ignoring: ignored, clock: SystemWallClock())
    }

    private static func responder(_ probe: ServiceProbe, corefile: String = "", waitingMax: Int = 1000) throws
        -> QueryResponder
    {
        var service = probe.service
        service.configure(try CorefileReader(corefile).corefile)
        return QueryResponder(service, forwarder: Self.forwarder(), waitingMax: waitingMax)
    }

    private static func ask(_ name: String, at server: UpstreamServer, overTCP: Bool = false) async throws
        -> DNSMessage?
    {
        let question = UpstreamQuestion(name: WireName(try ServiceProbe.query(name).questions[0].name), type: .a)
        return await Self.forwarder().ask(question, by: .init(servers: [server], forcesTCP: overTCP))?.message
    }

    @Test(.enabled(if: hasIPv6, "needs IPv6"), arguments: [false, true])
    func answersOverIPv6(overTCP: Bool) async throws {
        try await self.answersItsOwnNamesAndAsksForOthers(address: "::1", overTCP: overTCP)
    }

    @Test(arguments: ["127.0.0.1"], [false, true])
    func answersItsOwnNamesAndAsksForOthers(address: String, overTCP: Bool) async throws {
        let many = (1...100).map { "192.0.2.\($0) many.test" }.joined(separator: "\n")
        let far = try Self.responder(ServiceProbe(), corefile: ". {\n hosts {\n 192.0.2.9 far.test\n \(many)\n }\n}")
        var probe = ServiceProbe()
        try probe.add(service: "web", "clusterIP: 10.96.0.7")
        for (name, target) in [("far", "far.test"), ("near", "web.default.svc.cluster.local"), ("ring", "ring.test")] {
            try probe.add(service: name, "type: ExternalName, externalName: \(target)")
        }
        try await Self.serving(far, at: address) { upstream in
            let corefile = """
                . {
                    rewrite name shop.test web.default.svc.cluster.local
                    rewrite name ring.test ring.default.svc.cluster.local
                    forward . \(upstream)
                    cache
                }
                """
            let near = try Self.responder(probe, corefile: corefile)
            try await Self.serving(near, at: address) { server throws in
                // The upstream has none to ask in turn: its failure comes through.
                for (name, answer) in [
                    ("web~", "10.96.0.7"), ("far.test", "192.0.2.9"), ("far~", "192.0.2.9, far.test."),
                    ("near~", "10.96.0.7, web~"), ("shop.test", "10.96.0.7"), ("nowhere.test", "SERVFAIL"),
                ] {
                    #expect(try await Self.ask(name, at: server, overTCP: overTCP)?.summary == answer, "\(name)")
                }
                #expect(try await Self.ask("shop.test", at: server)?.answers.first?.name == DNSName("shop.test"))
                #expect(try await Self.ask("ring~", at: server) != nil)
                // Too long for a datagram, between both servers and to the client.
                #expect(try await Self.ask("many.test", at: server, overTCP: overTCP)?.answers.count == 100)
            }
            let page = near.service.withLock { $0.metrics.page(cacheCounts: $0.cacheCounts).text }
            for line in [
                #"coredns_cache_entries{type="success",server="dns://:53",view="",zones="."} 2"#,
                #"coredns_dns_requests_total{family="\#(address == "::1" ? 2 : 1)",proto="tcp",type="A""#,
                #"_seconds_count{proxy_name="forward",rcode="NOERROR",to="\#(upstream)"} 2"#,
            ] {
                #expect(page.contains(line), "\(page)")
            }
        }
    }

    @Test func aServerThatGaveNoAnswerIsAskedLast() async throws {
        try await Self.serving(Self.responder(ServiceProbe())) { good in
            let dead = UpstreamServer(address: "127.0.0.1", port: 1)
            let own = UpstreamServer(address: "10.96.0.10")
            let forwarder = Self.forwarder(ignoring: [own])
            let route = Corefile.Route(servers: [own, dead, good], isSequential: true)
            #expect(forwarder.servers(of: route) == [dead, good])
            let question = UpstreamQuestion(name: WireName(known: "cluster.local"), type: .soa)
            #expect(await forwarder.ask(question, by: route)?.server == good)
            #expect(forwarder.servers(of: route) == [good, dead])
        }
    }

    @Test func onlyTheAnswerToTheQuestionIsTaken() throws {
        let query = UpstreamQuestion(name: WireName(known: "a.test"), type: .a).query(id: 21)
        let verdicts = try [("A.test", DNSType.a, 21), ("b.test", .a, 21), ("a.test", .mx, 21), ("a.test", .a, 22)].map
        {
            var answer = try ServiceProbe.query($0.0, $0.1)
            answer.id = UInt16($0.2)
            answer.isResponse = true
            return Forwarder.isAnswer(answer.bytes(), to: query)
        }
        #expect(verdicts == [true, false, false, false] && !Forwarder.isAnswer(query, to: query))
    }

    /// One client asks for names that a silent server has, as fast as it can.
    @Test func aFloodIsRefusedWhileOthersAreServed() async throws {
        let loopback = UInt128(mapping: [127, 0, 0, 1])
        let silent = try UDPSocket(at: .init(address: loopback, port: 0), name: "silent")
        let flooder = try UDPSocket(at: .init(address: loopback + 1, port: 0), name: "flooder")
        var probe = ServiceProbe()
        try probe.add(service: "web", "clusterIP: 10.96.0.7")
        try probe.add(service: "alias", "type: ExternalName, externalName: web.default.svc.cluster.local")
        let responder = try Self.responder(
            probe,
            corefile: ". {\n forward . 127.0.0.1:\(silent.port)\n}",
            waitingMax: 40
        )
        try await Self.serving(responder) { server throws in
            for number in 0..<100 {
                let bytes = try ServiceProbe.query("n\(number).test").bytes()
                flooder.send(bytes, to: .init(address: UInt128(mapping: [127, 0, 0, 1]), port: UInt16(server.port)))
            }
            #expect(try await Self.ask("web~", at: server)?.summary == "10.96.0.7")
            #expect(try await Self.ask("alias~", at: server)?.summary == "10.96.0.7, web~")
            #expect((50...90).contains(responder.service.withLock { $0.metrics.rejections }))
        }
    }

    /// The kernel sends nothing to port 0; a firewall or a broadcast address as sender makes it refuse as well.
    @Test(.enabled(if: getuid() == 0, "needs root for a raw socket"))
    func anAnswerThatCannotBeSentEndsNothing() async throws {
        try await Self.serving(Self.responder(ServiceProbe())) { server throws in
            try Self.sendFromPortZero(ServiceProbe.query("web~").bytes(), to: UInt16(server.port))
            // The second shows that the first did not merely come in before the end.
            for _ in 0..<2 { #expect(try await Self.ask("web~", at: server)?.summary == "NXDOMAIN") }
        }
    }

    @Test func strangersAreRefused() async throws {
        let nobody = QueryPermission([], readOwnAddresses: { [] })
        try await Self.serving(Self.responder(ServiceProbe()), permission: nobody) { server throws in
            for name in ["web~", "example.org"] {
                let reply = try #require(try await Self.ask(name, at: server))
                #expect(reply.summary == "REFUSED" && reply.authorities.isEmpty)
                // Their connections are closed at once.
                #expect(try await Self.ask(name, at: server, overTCP: true) == nil)
            }
        }
    }

    @Test func idleConnectionsDoNotLockOutTheirOwnAddress() async throws {
        try await Self.serving(Self.responder(ServiceProbe()), gate: ConnectionGate { 64 }) { server throws in
            let idle = try await IdleConnections(200, to: .tcp(host: server.address, port: server.port))
            defer { idle.close() }
            // An event loop that lags could otherwise admit its share of them after the query's connection.
            try await eventually { idle.openCount <= 8 }
            #expect(try await Self.ask("web~", at: server, overTCP: true)?.summary == "NXDOMAIN")
        }
    }

    /// A listener ends when its node gets a new address, and some connections are then accepted but not yet served.
    @Test func aListenerMayEndWhileClientsConnect() async throws {
        for _ in 0..<20 {
            let clients = (0..<30).map { _ in socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0) }
            defer { for client in clients { close(client) } }
            try await Self.serving(Self.responder(ServiceProbe())) { server throws in
                let address = try SocketAddress(ipAddress: server.address, port: server.port)
                for client in clients { #expect(address.withSockAddr { connect(client, $0, socklen_t($1)) } == 0) }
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
        _ responder: QueryResponder,
        at address: String = "127.0.0.1",
        permission: QueryPermission = QueryPermission(QueryPermission.loopback),
        gate: ConnectionGate = .shared,
        _ body: (UpstreamServer) async throws -> Void
    ) async throws {
        let addresses = [try #require(IPAddress(address))]
        let listener = DNSListener(
            addresses: addresses,
            port: 0,
            permission: permission,
            responder: responder,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
            gate: gate
        )
        let (ports, port) = AsyncStream.makeStream(of: Int.self)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                defer { port.finish() }
                while true {
                    do {
                        return try await listener.run { port.yield($0) }
                    } catch let error as IOError where error.errnoCode == EADDRINUSE {
                        // The port that the kernel has chosen for UDP is taken for TCP.
                    }
                }
            }
            let bound = try #require(await ports.first { _ in true })
            try await body(UpstreamServer(address: address, port: bound))
            group.cancelAll()
        }
    }
}
