import Core
import DNSMessages
import Testing

@testable import DNS

/// EDNS, truncation, and queries that are none.
struct QueryFormTests {
    private var probe = ServiceProbe()

    init() throws {
        try self.probe.add(service: "many", "clusterIP: None")
        let endpoints = (1...200).map { "{addresses: [10.244.0.\($0)]}" }.joined(separator: ", ")
        try self.probe.add(slice: "a", of: "many", "ports: [{name: p, port: 1}], endpoints: [\(endpoints)]")
    }

    @Test(arguments: [(nil, 512), (100, 512), (900, 900), (3000, 3000)] as [(UInt16?, Int)])
    mutating func aReplyIsCutToTheSizeThatItsClientTakes(offered: UInt16?, limit: Int) throws {
        let query = try ServiceProbe.query("many~", size: offered)
        let reply = try self.probe.reply(to: query)
        #expect(reply.isTruncated && (limit - 15...limit).contains(self.probe.exchange.reply.bytes.count))
        #expect(reply.extensions?.udpSizeBytesMax == (offered == nil ? nil : 1232))
        let whole = try self.probe.reply(to: query, overTCP: true)
        #expect(!whole.isTruncated && Set(whole.answers).count == 200)
    }

    @Test mutating func truncatedRepliesNameAllEndpointsInTime() throws {
        var seen: Set<String> = []
        for _ in 0..<300 {
            let addresses = try self.probe.reply(to: ServiceProbe.query("many~")).answers.map(\.text)
            #expect(Set(addresses).count == addresses.count)
            seen.formUnion(addresses)
        }
        #expect(seen.count == 200)
    }

    @Test mutating func additionalRecordsAreLeftOutInSilence() throws {
        let endpoints = (1...7).map { "{addresses: [10.244.0.\($0)]}" }.joined(separator: ", ")
        try self.probe.add(slice: "a", of: "many", "ports: [{name: p, port: 1}], endpoints: [\(endpoints)]")
        let reply = try self.probe.reply(to: ServiceProbe.query("_p._tcp.many~", .srv))
        #expect(!reply.isTruncated && reply.answers.count == 7 && reply.additionals.count < 7)
    }

    @Test mutating func anUnknownVersionOfEDNSIsBADVERS() throws {
        var query = try ServiceProbe.query("many~")
        query.extensions = .init(udpSizeBytesMax: 1232, version: 1, wantsSignatures: true)
        let reply = try self.probe.reply(to: query)
        #expect(reply.answers.isEmpty && reply.extensions == .init(udpSizeBytesMax: 1232, wantsSignatures: true))
        #expect(reply.responseCode == .noError && self.probe.exchange.reply.bytes.dropLast(5).last == 1)
    }

    @Test mutating func otherKindsOfQueriesAreRefused() throws {
        let plain = try ServiceProbe.query("many~")
        var update = plain
        var twice = plain
        var chaos = plain
        var response = plain
        update.opcode = 5
        chaos.questions[0].recordClass = 3
        response.isResponse = true
        twice.questions += plain.questions
        let transfer = try ServiceProbe.query("cluster.local", .axfr)
        let codes = try [update, twice, chaos, transfer].map { try self.probe.reply(to: $0).responseCode }
        #expect(codes == [.notImplemented, .formatError, .refused, .refused])
        let outcomes = [response.bytes(), [0, 1, 2]].map { self.probe.outcome($0) }
        #expect(outcomes == [.ignored, .ignored])
    }

    @Test mutating func damagedQueriesGetWellFormedRepliesOrNone() throws {
        var random = SeededGenerator(seed: 21)
        let names = [
            "10-244-0-1.many~", "_p._tcp.many~", "1.0.244.10.in-addr.arpa", "1-2-3-4.a.pod.cluster.local", ".",
        ]
        let queries = try names.map { try ServiceProbe.query($0, .any, size: 600).bytes() }
        var answered = 0
        for round in 0..<3000 {
            var bytes = queries[round % queries.count]
            for _ in 0..<round % 3 + 1 {
                bytes[.random(in: bytes.indices, using: &random)] = .random(
                    in: 0...(round % 2 == 0 ? 255 : 12),
                    using: &random
                )
            }
            if round % 7 == 0 { bytes.removeLast(.random(in: bytes.indices, using: &random)) }
            guard case .answered = self.probe.outcome(bytes) else { continue }
            #expect(try DNSMessage(bytes: self.probe.exchange.reply.bytes).isResponse)
            answered += 1
        }
        #expect(answered > 100)
    }
}
