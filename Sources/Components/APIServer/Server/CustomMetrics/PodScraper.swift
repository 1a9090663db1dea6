internal import Core
internal import KubernetesAPI
internal import Logging
internal import NIOCore
internal import Synchronization
internal import Transport

/// Scrapes pods, and the nodes' ingress proxies, on demand only. It returns only numbers, never a pod's text or error.
///
/// State: `Mutex`, for the counters' earlier readings and the number of requests at work.
final class PodScraper: Sendable {
    /// A metric, and the series of it that count.
    struct Query: Sendable {
        var name: String
        var selector: LabelSelector
    }

    /// A place to scrape.
    enum Source: Sendable {
        case pod(CoreV1.Pod)
        /// A node's series for the Ingress or route `KIND:NAMESPACE:NAME:`, which its kubelet serves.
        case ingress(CoreV1.Node, origin: String)

        var metadata: MetaV1.ObjectMeta {
            switch self {
            case .pod(let pod): pod.metadata
            case .ingress(let node, _): node.metadata
            }
        }

        var noun: String { if case .pod = self { "pod" } else { "node" } }
    }

    /// A pod's value of a metric.
    struct Measurement: Sendable {
        var value: Double
        /// The time over which a rate was taken.
        var window: Duration?
    }

    /// The values of the pods that have a metric, and the reasons of those that have not.
    struct Findings {
        /// By the name of the pod or node.
        var measurements: [String: Measurement] = [:]
        /// For an error's message: `2 pods: the scrape failed`.
        var absences: [String] = []
    }

    private enum Absence: String, CaseIterable {
        case noTarget = "not running, or without the annotation prometheus.io/scrape and a port"
        case failed = "the scrape failed"
        case noSeries = "no such series"
    }

    private enum Outcome {
        case measured(Measurement)
        /// A counter has had its first reading.
        case begun
        case missing(Absence)
    }

    private static let timeout = Duration.seconds(3)
    /// The time limit of one round; pods not scraped by then count as lacking the metric.
    private static let roundMax = Duration.seconds(5)
    private static let connectionsMax = 32
    private static let requestsMax = 16

    private let kubelets: KubeletConnections
    private let clock: any WallClock
    private let logger: Logger
    private let state = Mutex((rates: CounterRates(), requests: 0))

    init(kubelets: KubeletConnections, clock: any WallClock, logger: Logger) {
        self.kubelets = kubelets
        self.clock = clock
        self.logger = logger
    }

    func measure(_ query: Query, of sources: [Source]) async throws -> Findings {
        let requests = self.state.withLock { state in
            state.requests += 1
            return state.requests
        }
        defer { self.state.withLock { $0.requests -= 1 } }
        guard requests <= Self.requestsMax else {
            throw StatusError.tooManyRequests("too many requests for custom metrics", retryAfterSeconds: 1)
        }
        var outcomes = await self.round(query, of: sources)
        let begun = sources.filter { if case .begun = outcomes[$0.metadata.name] { true } else { false } }
        if !begun.isEmpty {
            try await self.clock.sleep(for: CounterRates.windowMin + .milliseconds(10))
            outcomes.merge(await self.round(query, of: begun)) { _, second in second }
        }
        var findings = Findings()
        var counts: [Absence: Int] = [:]
        for (name, outcome) in outcomes {
            if case .measured(let measurement) = outcome { findings.measurements[name] = measurement }
            if case .missing(let absence) = outcome { counts[absence, default: 0] += 1 }
        }
        findings.absences = Absence.allCases.compactMap { absence in
            counts[absence].map { "\($0) \(sources[0].noun)\($0 == 1 ? "" : "s"): \(absence.rawValue)" }
        }
        return findings
    }

    private func round(_ query: Query, of sources: [Source]) async -> [String: Outcome] {
        let end = self.clock.steady() + Self.roundMax
        return await withTaskGroup(of: (String, Outcome).self) { group in
            var outcomes: [String: Outcome] = [:]
            for (place, source) in sources.enumerated() {
                if place >= Self.connectionsMax, let (name, outcome) = await group.next() { outcomes[name] = outcome }
                guard self.clock.steady() < end else { break }
                group.addTask { (source.metadata.name, await self.outcome(query, of: source)) }
            }
            for await (name, outcome) in group { outcomes[name] = outcome }
            return outcomes
        }
    }

    private func outcome(_ query: Query, of source: Source) async -> Outcome {
        do {
            let reading: MetricTally.Reading?
            var counter = [source.metadata.uid, query.name, query.selector.description]
            switch source {
            case .pod(let pod):
                guard let target = ScrapeTarget(pod) else { return .missing(.noTarget) }
                reading = try await self.scrape(query, at: target)
            case .ingress(let node, let origin):
                let path = "/metrics/ingress?origin=\(PercentEncoding.encode(origin))"
                let answer = try await Self.read(query, at: path, from: self.kubelets.client(of: node))
                reading = answer.reading
                // Every reload resets the counters, which may have passed their former values by the next reading.
                counter += [origin] + answer.headers.all("x-martlet-worker")
            }
            switch reading {
            case nil: return .missing(.noSeries)
            case .value(let value): return .measured(Measurement(value: value))
            case .counter(let value):
                let rate = self.state.withLock { $0.rates.rate(of: counter, at: value, now: self.clock.steady()) }
                return rate.map { .measured(Measurement(value: $0.perSecond, window: $0.window)) } ?? .begun
            }
        } catch {
            self.logger.debug(
                "failed to scrape \(source.noun) metrics",
                metadata: [
                    LogKey.name: "\(source.metadata.namespace)/\(source.metadata.name)", LogKey.error: "\(error)",
                ]
            )
            return .missing(.failed)
        }
    }

    /// One GET without credentials, on a connection of its own. A redirect is not followed.
    private func scrape(_ query: Query, at target: ScrapeTarget) async throws -> MetricTally.Reading? {
        var options = HTTPClientOptions()
        options.version = .http1
        let client = try HTTPClient(
            endpoint: .tcp(host: target.address, port: target.port),
            tls: target.isSecure ? TLSClientConfiguration(trust: .anyone) : nil,
            options: options,
            logger: self.logger
        )
        return try await client.shuttingDown { try await Self.read(query, at: target.path, from: client).reading }
    }

    private static func read(_ query: Query, at path: String, from client: HTTPClient) async throws -> (
        reading: MetricTally.Reading?, headers: HTTPHeaders
    ) {
        var tally = MetricTally(name: query.name, selector: query.selector)
        let head = HTTPRequestHead(method: "GET", path: path, headers: ["accept": "text/plain"])
        let answer = try await client.execute(head, timeout: Self.timeout)
        while let piece = try await answer.body.next() { try tally.read(Array(piece.readableBytesView)) }
        guard answer.status == 200 else {
            throw StatusError.internalError("the answer has the status \(answer.status)")
        }
        return (tally.finish(), answer.headers)
    }
}
