/// The maps that match paths against the patterns of their hosts. Requests for other hosts pay for one lookup.
///
/// The subject is the host, a line feed and the path. PCRE gives up after some steps, which HAProxy takes for a
/// mismatch, so that the request could go to a rule without a guard. Therefore each host first has all of its costly
/// patterns tried as one expression whose last alternative is empty. That one fails only if PCRE gives up, and it
/// limits the time of all of them together.
struct PatternMaps {
    static let stepsMax = 10_000
    /// The longest path that patterns see, as in nginx. One step can scan all of it.
    static let pathBytesMax = 8192

    private var hosts: [String: [(pattern: RoutingPattern, route: String)]] = [:]

    static func limited(_ expression: String, steps: Int) -> String { "(*LIMIT_MATCH=\(steps))" + expression }

    /// Adds a pattern, which is tried after those that the host has already.
    mutating func add(_ pattern: RoutingPattern, host: String, route: String) {
        self.hosts[host, default: []].append((pattern, route))
    }

    /// The map files: `cheap` or `costly` for each host, `cheap` for the subjects that can be decided, and the routes.
    var texts: (hosts: String, probes: String, routes: String) {
        var texts = (hosts: "", probes: "", routes: "")
        for (host, entries) in self.hosts.sorted(by: { $0.key < $1.key }) {
            let start = #"(?m)\A\#(HAProxyText.pattern(matching: String(host.prefix(1000))))\n"#
            let costly = entries.map(\.pattern).filter { $0.cost > 0 }
            texts.hosts += "\(host) \(costly.isEmpty ? "cheap" : "costly")\n"
            if (1...RoutingPattern.costPerHostMax).contains(costly.reduce(0) { $0 + $1.cost }) {
                let all = costly.map { "(?i:\($0.expression))|" }.joined()
                texts.probes += Self.limited("\(start)(?n:\(all))", steps: Self.stepsMax) + " cheap\n"
            }
            for (pattern, route) in entries {
                let expression = Self.limited("\(start)(?ni:\(pattern.expression))", steps: 2 * Self.stepsMax)
                texts.routes += "\(expression) \(route)\n"
            }
        }
        return texts
    }
}
