internal import Core
internal import DNSMessages
internal import Synchronization

/// Answers queries as the `NameService` decides, with upstream servers' help where it must.
///
/// State: `Mutex`, which the watches write and every query takes.
final class QueryResponder: Sendable {
    /// The longest chain of aliases and rewrites that is followed.
    private static let aliasesMax = 8

    let service: Mutex<NameService>
    let clock: any WallClock
    private let forwarder: Forwarder
    /// The queries that wait for upstream servers.
    private let waiting: ClientQuota
    /// The questions that are being asked, with the further queries that wait for the same answer.
    private let asked = Mutex<[UpstreamQuestion: [CheckedContinuation<PreparedAnswer?, Never>]]>([:])

    init(_ service: NameService, forwarder: Forwarder, waitingMax: Int = 1000) {
        self.service = Mutex(service)
        self.forwarder = forwarder
        self.clock = forwarder.clock
        self.waiting = ClientQuota(countMax: waitingMax)
    }

    /// Writes the reply, or returns the pending work for it, with which `complete` must then be called.
    func respond(to exchange: inout DNSExchange, now: Instant) -> NameService.Outcome {
        self.service.withLock { service in
            var outcome = service.respond(to: &exchange, now: now)
            if case .pending = outcome, !self.waiting.admit(exchange.client) {
                exchange.reply.finish(.refused, to: exchange.query)
                service.metrics.rejections += 1
                outcome = .answered
            }
            if case .answered = outcome { service.metrics.count(exchange) }
            return outcome
        }
    }

    /// Writes the reply that `respond` has left pending.
    func complete(_ exchange: inout DNSExchange, by work: NameService.PendingWork) async {
        let start = self.clock.steady()
        await self.run(work, for: &exchange, aliases: 0)
        self.waiting.release(exchange.client)
        self.service.withLock { service in
            service.metrics.count(exchange)
            service.metrics.record(self.clock.steady() - start)
        }
    }

    /// Counts the time of queries that `respond` has answered.
    func didAnswer(_ count: Int, since start: Instant) {
        let duration = self.clock.steady() - start
        self.service.withLock { $0.metrics.record(duration, times: count) }
    }

    /// Writes a REFUSED reply for a client that is not served; returns false if the message is not a query. The reply
    /// is never longer than the query, so that it cannot amplify an attack.
    static func refuse(_ exchange: inout DNSExchange) -> Bool {
        guard exchange.query.read() != .noQuery else { return false }
        exchange.reply.begin(exchange.query, overTCP: false)
        exchange.reply.finish(.refused, to: exchange.query)
        return true
    }

    private func run(_ work: NameService.PendingWork, for exchange: inout DNSExchange, aliases: Int) async {
        let answer =
            switch work {
            case .forward(let question, let route):
                await self.answer(to: question, by: route)
            case .follow(let name, let seconds):
                await self.follow(name, for: exchange.query, aliasSeconds: seconds, aliases: aliases + 1)
            }
        guard let answer else { return exchange.reply.finish(.serverFailure, to: exchange.query) }
        exchange.reply.relay(answer, to: exchange.query, ageSeconds: 0)
    }

    /// Forwards a question once for all queries that ask it. This also breaks a loop through an upstream server.
    private func answer(to question: UpstreamQuestion, by route: Corefile.Route) async -> PreparedAnswer? {
        var isFirst = false
        let shared = await withCheckedContinuation { (continuation: CheckedContinuation<PreparedAnswer?, Never>) in
            isFirst = self.asked.withLock { asked in
                guard asked[question]?.append(continuation) == nil else { return false }
                asked[question] = []
                return true
            }
            if isFirst { continuation.resume(returning: nil) }
        }
        guard isFirst else { return shared }
        var answer: PreparedAnswer?
        if let response = await self.forwarder.ask(question, by: route) {
            let prepared = PreparedAnswer(response.message, isAuthentic: response.isAuthentic, cache: route.cache)
            self.service.withLock { service in
                service.remember(prepared, to: question, by: route, now: self.clock.steady())
                service.metrics.record(response.duration, of: response.server, code: prepared.code)
            }
            answer = prepared
        }
        for waiter in self.asked.withLock({ $0.removeValue(forKey: question) ?? [] }) {
            waiter.resume(returning: answer)
        }
        return answer
    }

    /// Returns the answer to a query whose name is an alias or a rewrite of `name`.
    private func follow(
        _ name: WireName,
        for query: DNSQuery,
        aliasSeconds: UInt32?,
        aliases: Int
    ) async -> PreparedAnswer? {
        guard aliases <= Self.aliasesMax else { return nil }
        var inner = DNSExchange(overTCP: true, isRewritten: aliasSeconds == nil)
        inner.query.bytes = UpstreamQuestion(name: name, type: query.type).query(id: 0)
        let outcome = self.service.withLock { $0.respond(to: &inner, now: self.clock.steady()) }
        if case .pending(let work) = outcome { await self.run(work, for: &inner, aliases: aliases) }
        guard var message = try? DNSMessage(bytes: inner.reply.bytes), let target = message.questions.first?.name,
            let question = (try? DNSMessage(bytes: query.bytes))?.questions.first
        else { return nil }
        message.questions = [question]
        if let aliasSeconds {
            let alias = DNSRecord(name: question.name, timeToLiveSeconds: aliasSeconds, data: .cname(target))
            message.answers.insert(alias, at: 0)
            // The Service exists whatever becomes of its target: NXDOMAIN would send the client down its search list.
            message.responseCode = .noError
            message.authorities = []
        } else {
            for index in message.answers.indices where message.answers[index].name == target {
                message.answers[index].name = question.name
            }
        }
        return PreparedAnswer(message)
    }
}
