import Core
import DNSMessages
import Testing

@testable import DNS

/// Upstream servers' answers: which are kept, for how long, and how many.
struct AnswerCacheTests {
    private var probe = ServiceProbe()

    /// Asks for a name that is not cached, and lets the upstream server answer.
    private mutating func learn(
        _ name: String,
        _ code: DNSResponseCode = .noError,
        address seconds: UInt32? = nil,
        authority: (seconds: UInt32, minimum: UInt32)? = nil
    ) throws {
        var message = try ServiceProbe.query(name)
        guard case .pending(.forward(let question, let route)) = self.probe.outcome(message.bytes()) else {
            Issue.record("\(name) is not forwarded")
            return
        }
        let owner = message.questions[0].name
        message.isResponse = true
        message.responseCode = code
        message.answers =
            seconds.map { [DNSRecord(name: owner, timeToLiveSeconds: $0, data: .a([192, 0, 2, 1]))] } ?? []
        if let authority {
            let data = DNSRecord.StartOfAuthority(
                primary: owner,
                mailbox: owner,
                serial: 1,
                refreshSeconds: 1,
                retrySeconds: 1,
                expireSeconds: 1,
                minimumSeconds: authority.minimum
            )
            message.authorities = [DNSRecord(name: .root, timeToLiveSeconds: authority.seconds, data: .soa(data))]
        }
        self.probe.service.remember(
            PreparedAnswer(message, cache: route.cache),
            to: question,
            by: route,
            now: self.probe.now
        )
    }

    /// The TTL of the first record that a client gets after some seconds; nil if the name is forwarded.
    private mutating func remaining(_ name: String, after seconds: Int) throws -> UInt32? {
        self.probe.now = Instant(nanosecondsSinceEpoch: 0) + .seconds(seconds)
        guard case .answered = self.probe.outcome(try ServiceProbe.query(name).bytes()) else { return nil }
        let reply = try DNSMessage(bytes: self.probe.exchange.reply.bytes)
        return (reply.answers + reply.authorities).first?.timeToLiveSeconds
    }

    @Test mutating func timesToLiveRunDownAndAreCapped() throws {
        try self.learn("short.test", address: 10)
        try self.learn("long.test", address: 86_400)
        try self.learn("never.test", address: 0)
        #expect(try [0, 4, 10].map { try self.remaining("SHORT.test", after: $0) } == [10, 6, nil])
        #expect(try [0, 29, 30].map { try self.remaining("long.test", after: $0) } == [30, 1, nil])
        #expect(try self.remaining("never.test", after: 0) == nil)
    }

    @Test mutating func denialsLastAsLongAsTheirAuthoritySays() throws {
        try self.learn("gone.test", .nameError, authority: (seconds: 900, minimum: 12))
        try self.learn("empty.test", authority: (seconds: 7, minimum: 900))
        try self.learn("bare.test", .nameError)
        try self.learn("failed.test", .serverFailure, authority: (seconds: 9, minimum: 9))
        let names = ["gone.test", "empty.test", "bare.test", "failed.test"]
        #expect(try names.map { try self.probe.ask($0) } == ["NXDOMAIN", "NODATA", "pending", "pending"])
        #expect(try [0, 11, 12].map { try self.remaining("gone.test", after: $0) } == [12, 1, nil])
        #expect(try [6, 7].map { try self.remaining("empty.test", after: $0) } == [1, nil])
    }

    @Test mutating func aFloodFillsNoMoreThanTheCapacityAndSparesNamesInUse() throws {
        let text = ". {\n forward . 192.0.2.53\n cache {\n success 20\n denial 20\n }\n}"
        self.probe.service.configure(try CorefileReader(text).corefile)
        try self.learn("used.test", address: 30)
        for number in 0..<100 {
            try self.learn("a\(number).test", address: 30)
            try self.learn("b\(number).test", .nameError, authority: (seconds: 30, minimum: 30))
            #expect(try self.probe.ask("used.test") == "192.0.2.1")
        }
        let counts = self.probe.service.cacheCounts
        #expect((10...20).contains(counts.success) && (10...20).contains(counts.denial))
        self.probe.service.configure(.standard)
        #expect(try self.probe.ask("used.test") == "pending")
    }

    @Test func noClientTakesAllPlaces() {
        let quota = ClientQuota(countMax: 8)
        #expect([1, 1, 1, 2, 2, 3, 3, 4, 4, 5].map(quota.admit).map { $0 ? "+" : "-" }.joined() == "++-++++++-")
        quota.release(1)
        #expect(quota.admit(5))
    }
}
