internal import Core
internal import DNSMessages

/// The server's counters, under CoreDNS's names, so that its dashboards and alerts work. Counting allocates nothing.
struct DNSMetrics: Sendable {
    private static let typeNames: [Int: String] = [
        1: "A", 2: "NS", 5: "CNAME", 6: "SOA", 12: "PTR", 15: "MX", 16: "TXT", 28: "AAAA", 33: "SRV", 43: "DS",
        46: "RRSIG", 48: "DNSKEY", 65: "HTTPS", 251: "IXFR", 252: "AXFR", 255: "ANY",
    ]
    private static let codeNames: [Int: String] = [
        0: "NOERROR", 1: "FORMERR", 2: "SERVFAIL", 3: "NXDOMAIN", 4: "NOTIMP", 5: "REFUSED", 16: "BADVERS",
    ]
    /// An empty histogram with buckets from 250 µs to 8 s.
    private static let noDurations = Histogram(bounds: Histogram.bounds(from: 0.00025, factor: 2, count: 16))
    private static let server = MetricsWriter.labels(["server": "dns://:53", "view": ""])

    /// The query counts, indexed by type (0 for all beyond 255), protocol and family.
    private var requests = [Int](repeating: 0, count: 256 * 4)
    private var responses = [Int](repeating: 0, count: Int(DNSResponseCode.badVersion.rawValue) + 1)
    private var durations = Self.noDurations
    private var lookups = (success: 0, denial: 0, misses: 0)
    private var upstreams: [String: Histogram] = [:]
    /// Queries that were refused because too many wait for upstream servers.
    var rejections = 0
    /// Corefiles that could not be read.
    var failedReloads = 0

    /// Counts a query with its reply.
    mutating func count(_ exchange: borrowing DNSExchange) {
        let hasQuestion = exchange.query.questionEnd > DNSQuery.nameOffset
        let type = hasQuestion ? Int(UInt8(exactly: exchange.query.type.rawValue) ?? 0) : 0
        self.requests[type * 4 + (exchange.overTCP ? 2 : 0) + (exchange.client.isMappedIPv4 ? 0 : 1)] += 1
        self.responses[Int(exchange.reply.code.rawValue)] += 1
    }

    /// Records the same duration for `times` queries.
    mutating func record(_ duration: Duration, times: Int = 1) {
        for _ in 0..<times { self.durations.record(duration) }
    }

    /// Counts a cache lookup; `isDenial` is nil for a miss.
    mutating func countLookup(isDenial: Bool?) {
        switch isDenial {
        case nil: self.lookups.misses += 1
        case true?: self.lookups.denial += 1
        case false?: self.lookups.success += 1
        }
    }

    /// Counts an upstream server's answer.
    mutating func record(_ duration: Duration, of server: UpstreamServer, code: DNSResponseCode) {
        let name = Self.name(ofCode: Int(code.rawValue))
        let labels = MetricsWriter.labels(["proxy_name": "forward", "rcode": name, "to": server.description])
        // Servers that are no longer configured stay in the metrics, up to a limit.
        if self.upstreams[labels] == nil, self.upstreams.count == 256 { self.upstreams = [:] }
        self.upstreams[labels, default: Self.noDurations].record(duration)
    }

    /// The page for Prometheus.
    func page(cacheCounts: (success: Int, denial: Int)) -> MetricsWriter {
        var page = MetricsWriter()
        let zone = "\(Self.server),zone=\".\""
        let zones = "\(Self.server),zones=\".\""
        var requests: [String: Int] = [:]
        for (index, count) in self.requests.enumerated() where count > 0 {
            let family = "\(index & 1 + 1)"
            let proto = index & 2 == 0 ? "udp" : "tcp"
            let type = Self.typeNames[index / 4] ?? "other"
            let labels = MetricsWriter.labels(["family": family, "proto": proto, "type": type])
            requests["\(labels),\(zone)", default: 0] += count
        }
        page.add(
            "coredns_dns_requests_total",
            .counter,
            "Queries by protocol, family and type.",
            requests.map { ($0, $1) }
        )
        let responses = self.responses.enumerated().filter { $0.element > 0 }.map { code, count in
            ("rcode=\"\(Self.name(ofCode: code))\",\(zone)", count)
        }
        page.add("coredns_dns_responses_total", .counter, "Replies by response code.", responses)
        page.add("coredns_dns_request_duration_seconds", "Time to reply.", [(zone, self.durations)])
        let (success, denial, misses) = self.lookups
        func byKind(_ success: Int, _ denial: Int) -> [(String, Int)] {
            [("type=\"success\",\(zones)", success), ("type=\"denial\",\(zones)", denial)]
        }
        page.add("coredns_cache_entries", .gauge, "Cached answers.", byKind(cacheCounts.success, cacheCounts.denial))
        page.add("coredns_cache_hits_total", .counter, "Queries answered from the cache.", byKind(success, denial))
        page.add("coredns_cache_misses_total", .counter, "Queries not found in the cache.", [(zones, misses)])
        page.add("coredns_cache_requests_total", .counter, "Cache lookups.", [(zones, success + denial + misses)])
        page.add("coredns_proxy_request_duration_seconds", "Time of upstream servers.", self.upstreams.map { ($0, $1) })
        page.add("coredns_forward_max_concurrent_rejects_total", .counter, "Queries over the limit.", self.rejections)
        page.add("coredns_reload_failed_total", .counter, "Corefiles that could not be read.", self.failedReloads)
        return page
    }

    private static func name(ofCode code: Int) -> String { Self.codeNames[code] ?? "\(code)" }
}
