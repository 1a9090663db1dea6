internal import Core
internal import DNSMessages
internal import Logging
internal import Logs
internal import NIOCore
internal import NIOPosix
internal import Synchronization
internal import Transport

/// Queries upstream servers. Each query has its own source port and ID, so that an attacker who cannot see it cannot
/// forge its answer (RFC 5452).
///
/// State: `Mutex`.
final class Forwarder: Sendable {
    /// An upstream server's answer.
    struct Response {
        let message: DNSMessage
        /// The AD bit.
        let isAuthentic: Bool
        let server: UpstreamServer
        let duration: Duration
    }

    /// Timeout for one upstream server.
    private static let timeout = Duration.seconds(2)
    private static let connectTimeout = TimeAmount.seconds(2)
    /// The number of queries that are sent for one question. The client has given up by then.
    private static let attemptsMax = 3
    /// The time for which a server that gave no answer is asked last.
    private static let disgrace = Duration.seconds(30)

    let clock: any WallClock
    private let logger: Logger?
    private let resolver: ResolverFile
    private let ignored: Set<UpstreamServer>
    private let failures = Mutex<[UpstreamServer: Instant]>([:])

    /// - Parameter ignored: servers that are never queried, because they would forward back to this one.
    init(
        resolver: ResolverFile,
        ignoring ignored: Set<UpstreamServer> = [],
        clock: any WallClock,
        logger: Logger? = nil
    ) {
        self.logger = logger
        self.resolver = resolver
        self.ignored = ignored
        self.clock = clock
    }

    /// The answer of the first of a route's servers that gives one. Each may be asked twice, since datagrams get lost.
    func ask(_ question: UpstreamQuestion, by route: Corefile.Route) async -> Response? {
        let servers = self.servers(of: route)
        for server in (servers + servers).prefix(Self.attemptsMax) where !Task.isCancelled {
            let start = self.clock.steady()
            let answer = try? await self.clock.withTimeout(Self.timeout) {
                try await Self.ask(question, of: server, overTCP: route.forcesTCP)
            }
            let bytes = answer ?? nil
            guard let bytes, let message = try? DNSMessage(bytes: bytes), message.questions.count == 1 else {
                self.failures.withLock { $0[server] = start }
                let cause =
                    bytes == nil ? "it refused, or did not answer in \(Self.timeout)" : "its answer is malformed"
                self.logger?.failed(to: "query upstream name server", "\(server)", cause: cause)
                continue
            }
            self.logger?.succeeded(to: "query upstream name server", "\(server)")
            let duration = self.clock.steady() - start
            return Response(message: message, isAuthentic: bytes[3] & 0x20 != 0, server: server, duration: duration)
        }
        return nil
    }

    /// The servers of a route, in the order in which they are asked now.
    func servers(of route: Corefile.Route) -> [UpstreamServer] {
        let now = self.clock.steady()
        var servers = route.servers + (route.usesResolverFile ? self.resolver.servers(now: now) : [])
        servers.removeAll(where: self.ignored.contains)
        if !route.isSequential { servers.shuffle() }
        let failures = self.failures.withLock { failures in
            failures = failures.filter { now - $0.value < Self.disgrace }
            return failures
        }
        let failed = servers.compactMap { server in failures[server].map { (server: server, at: $0) } }
        return servers.filter { failures[$0] == nil } + failed.sorted { $0.at < $1.at }.map(\.server)
    }

    private static func ask(
        _ question: UpstreamQuestion,
        of server: UpstreamServer,
        overTCP: Bool,
        withExtensions: Bool = true
    ) async throws -> [UInt8]? {
        let query = question.query(id: .random(in: 0...UInt16.max), hasExtensions: withExtensions)
        guard let answer = try await (overTCP ? Self.askOverTCP(query, server) : Self.askOverUDP(query, server)) else {
            return nil
        }
        // A server without EDNS answers FORMERR (RFC 6891 §7). A truncated answer is fetched again over TCP.
        if withExtensions, answer[3] & 0xF == DNSResponseCode.formatError.rawValue {
            return try await Self.ask(question, of: server, overTCP: overTCP, withExtensions: false)
        }
        guard !overTCP, answer[2] & 0x02 != 0 else { return answer }
        return try await Self.ask(question, of: server, overTCP: true, withExtensions: withExtensions)
    }

    /// True for a response with the query's ID and question. Only a FORMERR response may omit the question.
    static func isAnswer(_ answer: [UInt8], to query: [UInt8]) -> Bool {
        guard answer.count >= DNSQuery.nameOffset, answer[number: 0] == query[number: 0], answer[2] & 0x80 != 0 else {
            return false
        }
        guard answer[number: 4] != 0 else { return answer[3] & 0xF == DNSResponseCode.formatError.rawValue }
        // Both are read as queries without records, which compares their names in lower case.
        let questions = [answer, query].map { message -> UpstreamQuestion? in
            var question = DNSQuery()
            question.bytes = [0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0] + message.dropFirst(DNSQuery.nameOffset)
            return question.read() == .wellFormed ? UpstreamQuestion(name: question.name, type: question.type) : nil
        }
        return questions[0] != nil && questions[0] == questions[1]
    }

    private static func askOverUDP(_ query: [UInt8], _ upstream: UpstreamServer) async throws -> [UInt8]? {
        let channel = try await DatagramBootstrap(group: TransportLoops.shared)
            .connect(to: try upstream.socketAddress) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<AddressedEnvelope<ByteBuffer>, AddressedEnvelope<ByteBuffer>>(
                        wrappingChannelSynchronously: channel
                    )
                }
            }
        guard let remote = channel.channel.remoteAddress else { return nil }
        return try await channel.executeThenClose { inbound, outbound in
            try await outbound.write(AddressedEnvelope(remoteAddress: remote, data: ByteBuffer(bytes: query)))
            for try await envelope in inbound {
                let answer = Array(envelope.data.readableBytesView)
                // A datagram that does not answer this question is ignored, because it may be forged.
                if Self.isAnswer(answer, to: query) { return answer }
            }
            return nil
        }
    }

    private static func askOverTCP(_ query: [UInt8], _ upstream: UpstreamServer) async throws -> [UInt8]? {
        let channel = try await ClientBootstrap(group: TransportLoops.shared)
            .connectTimeout(Self.connectTimeout)
            .connect(to: try upstream.socketAddress) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<ByteBuffer, ByteBuffer>(wrappingChannelSynchronously: channel)
                }
            }
        return try await channel.executeThenClose { inbound, outbound in
            try await outbound.write(StreamFrames.frame(query))
            var frames = StreamFrames()
            for try await chunk in inbound {
                frames.append(chunk)
                if let answer = frames.next() { return Self.isAnswer(answer, to: query) ? answer : nil }
            }
            return nil
        }
    }
}

extension UpstreamServer {
    /// The server's socket address, built without a name lookup, which could wait behind other lookups that hang.
    fileprivate var socketAddress: SocketAddress {
        get throws { try SocketAddress(ipAddress: self.address, port: self.port) }
    }
}
