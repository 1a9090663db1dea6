/// Renders rules as lookups in maps, so that a request costs the same with ten hosts and paths as with ten thousand.
///
/// Hosts are tried by levels, the most specific first. In each, the variables `txn.host` and `txn.path` find the exact
/// path or else the longest prefix, and so a value for `txn.route`. That is a backend, or, where conditions or weights
/// decide, a mark for the lines that follow; if none of them matches, the mark of the next shorter prefix is taken.
///
/// Once a level has found that the host has an owner, `txn.scope` holds the owner's `RoutingScope`. The keys of the
/// wider levels include that variable, so that from then on only the rules of that scope can match.
struct RuleMatcher {
    /// A kind of host pattern. Lesser levels are tried first.
    private enum Level: Hashable, Comparable {
        case exact
        case wildcard(negatedLabels: Int, depth: Depth)
        case any

        enum Depth: Comparable { case one, any }

        init(_ host: HostPattern) {
            let labels = host.domain.split(separator: ".").count
            switch host {
            case .exact: self = .exact
            case .child: self = .wildcard(negatedLabels: -labels, depth: .one)
            case .descendant: self = .wildcard(negatedLabels: -labels, depth: .any)
            case .any: self = .any
            }
        }
    }

    /// The key of a map entry: a host's domain, then `@` and a scope (except at the exact level), a path and a slash.
    private struct Point: Hashable {
        var key: String
        var isExact: Bool
    }

    /// `http-request` or `tcp-request content`.
    let directive: String
    /// The matcher's name, which is unique in the configuration.
    let name: String
    private(set) var lines = ["acl routed var(txn.route) -m found"]
    /// The map files by their names.
    private(set) var maps: [String: String] = [:]

    init(directive: String, name: String) { (self.directive, self.name) = (directive, name) }

    /// - Parameter backend: the name of the backend for an action.
    mutating func add(_ rules: [RoutingRule], owned: [RoutingTable.OwnedHost], backend: (RoutingAction) -> String) {
        let served = rules.filter { $0.choices.contains { $0.weight > 0 } }
        let (rulesByLevel, ownedByLevel) = (
            Dictionary(grouping: served) { Level($0.host) }, Dictionary(grouping: owned) { Level($0.host) }
        )
        guard let widest = rulesByLevel.keys.max() else { return }
        let levels = Set(rulesByLevel.keys).union(ownedByLevel.keys).filter { $0 <= widest }.sorted()
        // The scopes that the levels so far can have set.
        var scopes: Set<RoutingScope> = []
        for (number, level) in levels.enumerated() {
            var points: [Point: [RoutingRule]] = [:]
            for rule in rulesByLevel[level] ?? [] {
                let own = (rule.scopes ?? []).filter(scopes.contains).map { HAProxyText.name($0.rawValue) }
                for scope in [""] + own {
                    points[Self.point(rule, scope: level == .exact ? "" : "@" + scope), default: []].append(rule)
                }
            }
            // A point comes before those that it falls back to.
            let order = points.keys.sorted { $0.key == $1.key ? $0.isExact && !$1.isExact : $0.key > $1.key }
            var routes: [Point: String] = [:]
            for (index, point) in order.enumerated() {
                guard let first = points[point]?.first else { continue }
                let isPlain = first.conditions.isEmpty && first.choices.count == 1
                routes[point] = isPlain ? backend(first.choices[0].action) : "?\(number).\(index)"
            }
            for isExact in [true, false] {
                let entries = order.filter { $0.isExact == isExact }.map { "\($0.key) \(routes[$0] ?? "")\n" }
                guard !entries.isEmpty else { continue }
                let file = "\(self.name)-\(number)-\(isExact ? "exact" : "prefix").map"
                self.maps[file] = entries.joined()
                let key = (level == .exact ? "" : "concat(@,txn.scope),") + "concat(,txn.path,/)"
                self.set("txn.route", at: level, by: "\(key),\(isExact ? "map_str" : "map_beg")(\(file))")
            }
            let fallbacks = Self.fallbacks(in: order)
            for point in order {
                guard let mark = routes[point], mark.hasPrefix("?") else { continue }
                let next = fallbacks[point].flatMap { routes[$0] }
                self.decide(points[point] ?? [], at: (mark, next), backend: backend)
            }
            guard level != widest, let owned = ownedByLevel[level] else { continue }
            let file = "\(self.name)-\(number)-owners.map"
            let entries = owned.map { "\(HAProxyText.name($0.host.domain)) \(HAProxyText.name($0.scope.rawValue))\n" }
            self.maps[file] = entries.sorted().joined()
            self.set("txn.scope,ifnotset", at: level, by: "map_str(\(file))")
            scopes.formUnion(owned.map(\.scope))
        }
    }

    private static func point(_ rule: RoutingRule, scope: String) -> Point {
        let host = rule.host == .any ? "" : HAProxyText.name(rule.host.domain)
        let key = host + scope + HAProxyText.path(rule.path.text) + "/"
        return Point(key: key, isExact: rule.path == .exact(rule.path.text))
    }

    /// For each point, the longest prefix that covers it.
    /// - Parameter order: the points by descending keys, so that in reverse a prefix comes right before what it covers.
    private static func fallbacks(in order: [Point]) -> [Point: Point] {
        var (fallbacks, prefixes): ([Point: Point], [Point]) = ([:], [])
        for point in order.reversed() {
            while let last = prefixes.last, !point.key.utf8.starts(with: last.key.utf8) { prefixes.removeLast() }
            fallbacks[point] = prefixes.last
            if !point.isExact { prefixes.append(point) }
        }
        return fallbacks
    }

    /// Sets a variable by applying converters to the part of the host that a level matches.
    private mutating func set(_ variable: String, at level: Level, by converters: String) {
        var (host, condition) = (level == .any ? "str()" : "var(txn.host)", "!routed")
        if case .wildcard(let last, let depth) = level {
            condition += " { \(host),field(\(last - 1),.) -m len 1: }"
            if depth == .one { condition += " !{ \(host),field(\(last - 2),.) -m len 1: }" }
            host += ",field(-1,.,\(-last))"
        }
        self.lines.append("\(self.directive) set-var(\(variable)) \(host),\(converters) if \(condition)")
    }

    private mutating func decide(
        _ rules: [RoutingRule],
        at marks: (own: String, next: String?),
        backend: (RoutingAction) -> String
    ) {
        let isMarked = "if { var(txn.route) -m str \(marks.own) }"
        for rule in rules {
            let conditions = rule.conditions.prefix(RoutingRule.conditionsMax).map { " " + self.acl($0) }.joined()
            let choices = rule.choices.filter { $0.weight > 0 }.map { (min($0.weight, 1_000_000), $0.action) }
            var rest = choices.reduce(0) { $0 + $1.0 }
            for (weight, action) in choices {
                let chance = weight == rest ? "" : " { rand(\(rest)) -m int lt \(weight) }"
                let route = "set-var(txn.route) str(\(backend(action)))"
                self.lines.append("\(self.directive) \(route) \(isMarked)\(conditions)\(chance)")
                rest -= weight
            }
            if conditions.isEmpty { return }
        }
        let next = marks.next.map { "set-var(txn.route) str(\($0))" } ?? "unset-var(txn.route)"
        self.lines.append("\(self.directive) \(next) \(isMarked)")
    }

    /// Declares an ACL, and returns its name.
    private mutating func acl(_ condition: RoutingRule.Condition) -> String {
        let test =
            switch condition {
            case .method(let method): "method -- \(HAProxyText.name(method))"
            case .header(let name, let value): "req.fhdr(\(HAProxyText.name(name))) \(HAProxyText.equals(value))"
            case .cookie(let name, let value): "req.cook(\(HAProxyText.name(name))) \(HAProxyText.equals(value))"
            case .query(let name, let value):
                "url_param(\(HAProxyText.name(name))),url_dec(1) \(HAProxyText.equals(value))"
            case .pathSuffix(let segment): "path_end /\(HAProxyText.name(segment))"
            }
        let name = "c\(self.lines.count)"
        self.lines.append("acl \(name) \(test)")
        return name
    }
}
