internal import Core
internal import DNSMessages

/// A query and its reply. The UDP listener reuses one value, and its buffers, for all queries.
struct DNSExchange: Sendable {
    var query = DNSQuery()
    var reply = DNSReply()
    var overTCP = false
    /// True if the name is the result of a rewrite, which is not rewritten again.
    var isRewritten = false
    /// The client's address, as `UInt128(mapping:)` has it.
    var client: UInt128 = 0
}

/// The server's zone, caches and settings, and its decision on each query. Pure: `QueryResponder` does the forwarding.
struct NameService: Sendable {
    /// The outcome of a query.
    enum Outcome: Equatable, Sendable {
        /// The reply is written.
        case answered
        /// The message gets no reply.
        case ignored
        case pending(PendingWork)
    }

    /// The work that is left for a reply.
    enum PendingWork: Equatable, Sendable {
        case forward(UpstreamQuestion, Corefile.Route)
        /// Answer with the records of another name: behind a CNAME record of this TTL or, if nil, under the query's
        /// name.
        case follow(WireName, aliasSeconds: UInt32?)
    }

    var answers: ZoneAnswers
    var metrics = DNSMetrics()
    private(set) var corefile = Corefile()
    /// The caches of each route. Negative answers are separate, so that a flood of invented names evicts no real ones.
    private var caches: [(success: AnswerCache, denial: AnswerCache)] = []

    init(zone: ClusterZone, corefile: Corefile = .standard) {
        self.answers = ZoneAnswers(zone)
        self.configure(corefile)
    }

    var cacheCounts: (success: Int, denial: Int) {
        self.caches.reduce((0, 0)) { ($0.0 + $1.success.count, $0.1 + $1.denial.count) }
    }

    /// Applies new settings, and clears the caches.
    mutating func configure(_ corefile: Corefile) {
        guard corefile != self.corefile else { return }
        self.corefile = corefile
        self.answers.settings = corefile.kubernetes
        self.caches = corefile.routes.map(\.cache).map {
            (AnswerCache(capacity: $0?.success.capacity ?? 0), AnswerCache(capacity: $0?.denial.capacity ?? 0))
        }
    }

    /// Reads the query, and writes the reply if no other server is needed for it.
    mutating func respond(to exchange: inout DNSExchange, now: Instant) -> Outcome {
        let form = exchange.query.read()
        guard form != .noQuery else { return .ignored }
        exchange.reply.begin(exchange.query, overTCP: exchange.overTCP)
        if case .refused(let code) = form {
            exchange.reply.finish(code, to: exchange.query)
            return .answered
        }
        let block = self.corefile.block(for: exchange.query.name) ?? Corefile.ServerBlock()
        exchange.reply.shufflesAddresses = block.shufflesAddresses
        for rewrite in block.rewrites where !exchange.isRewritten {
            if let name = rewrite.apply(to: exchange.query.name) { return .pending(.follow(name, aliasSeconds: nil)) }
        }
        return self.answer(exchange.query, in: block, into: &exchange.reply, at: now)
    }

    /// Caches an answer, unless its route has changed since it was asked for.
    mutating func remember(
        _ answer: PreparedAnswer,
        to question: UpstreamQuestion,
        by route: Corefile.Route,
        now: Instant
    ) {
        guard let index = self.corefile.routes.firstIndex(of: route) else { return }
        let exceptions = (answer.isDenial ? route.cache?.denial : route.cache?.success)?.exceptions ?? []
        guard !exceptions.contains(where: { question.name.depth(below: $0) != nil }) else { return }
        if answer.isDenial {
            self.caches[index].denial.insert(answer, for: question, storedAt: now)
        } else {
            self.caches[index].success.insert(answer, for: question, storedAt: now)
        }
    }

    private mutating func answer(
        _ query: borrowing DNSQuery,
        in block: Corefile.ServerBlock,
        into reply: inout DNSReply,
        at now: Instant
    ) -> Outcome {
        for template in block.templates {
            guard let answer = template.answer(query.name, type: query.type) else { continue }
            return Self.give(answer, to: query, in: &reply)
        }
        if block.hosts.answer(query, into: &reply) {
            reply.finish(.noError, to: query, isAuthoritative: true)
            return .answered
        }
        let domain = self.answers.domain(for: query.name, among: block.clusterDomains)
        let finding = self.answers.answer(query, in: domain, into: &reply)
        switch finding {
        case .elsewhere:
            return self.answerFromCache(query, into: &reply, at: now)
        case .alias(let name) where [.a, .aaaa, .cname].contains(query.type):
            let seconds = self.corefile.kubernetes.timeToLiveSeconds
            guard query.type == .cname else { return .pending(.follow(name, aliasSeconds: seconds)) }
            reply.add(.cname, seconds: seconds) { $0 += name.bytes + [0] }
        case .exists, .noSuchName, .alias:
            guard reply.answerCount == 0, !reply.isFull else { break }
            // Clients cache negative answers, so none is given before the zone has been listed.
            guard self.answers.zone.isKnown else {
                reply.finish(.serverFailure, to: query)
                return .answered
            }
            self.answers.addAuthority(for: query, in: domain, to: .authority, of: &reply)
        }
        reply.finish(finding == .noSuchName ? .nameError : .noError, to: query, isAuthoritative: true)
        return .answered
    }

    private static func give(_ answer: AnswerTemplate.Answer, to query: borrowing DNSQuery, in reply: inout DNSReply)
        -> Outcome
    {
        if let (name, seconds) = answer.alias {
            guard query.type == .cname else { return .pending(.follow(name, aliasSeconds: seconds)) }
            reply.add(.cname, seconds: seconds) { $0 += name.bytes + [0] }
        }
        for (address, seconds) in answer.addresses {
            reply.add(address: address.bytes[...], for: query.type, seconds: seconds)
        }
        reply.finish(answer.code, to: query, isAuthoritative: true)
        return .answered
    }

    private mutating func answerFromCache(
        _ query: borrowing DNSQuery,
        into reply: inout DNSReply,
        at now: Instant
    ) -> Outcome {
        guard let index = self.corefile.routeIndex(for: query.name) else {
            reply.finish(.serverFailure, to: query)
            return .answered
        }
        let question = UpstreamQuestion(
            name: query.name,
            type: query.type,
            wantsSignatures: query.wantsSignatures,
            disablesChecking: query.disablesChecking
        )
        let found =
            self.caches[index].success.answer(to: question, now: now)
            ?? self.caches[index].denial.answer(to: question, now: now)
        if self.corefile.routes[index].cache != nil { self.metrics.countLookup(isDenial: found?.answer.isDenial) }
        guard let found else { return .pending(.forward(question, self.corefile.routes[index])) }
        reply.relay(found.answer, to: query, ageSeconds: found.ageSeconds)
        return .answered
    }
}
