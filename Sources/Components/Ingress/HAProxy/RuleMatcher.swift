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

    init(directive: String, name: String) {
        self.directive = directive
        self.name = name
    }

    /// - Parameter backend: the name of the backend for an action.
    mutating func add(_ rules: [RoutingRule], owned: [RoutingTable.OwnedHost], backend: (RoutingAction) -> String) {
        let served = rules.filter { $0.choices.contains { $0.weight > 0 } }
        let rulesByLevel = Dictionary(grouping: served) { Level($0.host) }
        let ownedByLevel = Dictionary(grouping: owned) { Level($0.host) }
        guard let widest = rulesByLevel.keys.max() else { return }
        let levels = Set(rulesByLevel.keys).union(ownedByLevel.keys).filter { $0 <= widest }.sorted()
        // The scopes that the levels so far can have set.
        var scopes: Set<RoutingScope> = []
        for (number, level) in levels.enumerated() {
            var points: [Point: [RoutingRule]] = [:]
            var patterned: [(host: String, rule: RoutingRule)] = []
            for rule in rulesByLevel[level] ?? [] {
                let own = (rule.scopes ?? []).filter(scopes.contains).map { HAProxyText.name($0.rawValue) }
                for scope in [""] + own {
                    let domain = rule.host == .any ? "" : HAProxyText.name(rule.host.domain)
                    let host = level == .exact ? domain : "\(domain)@\(scope)"
                    if rule.pattern == nil {
                        points[Self.point(rule, host: host), default: []].append(rule)
                    } else {
                        patterned.append((host, rule))
                    }
                }
            }
            self.addPatterns(patterned, at: level, number: number, backend: backend)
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

    /// Adds the rules that have patterns. Those with the same host and pattern are decided among like a point's.
    private mutating func addPatterns(
        _ rules: [(host: String, rule: RoutingRule)],
        at level: Level,
        number: Int,
        backend: (RoutingAction) -> String
    ) {
        guard !rules.isEmpty else { return }
        var groups = Dictionary(grouping: rules) { [$0.host, $0.rule.pattern?.expression] }
        var maps = PatternMaps()
        var marked = [(mark: String, rules: [RoutingRule])]()
        for (host, rule) in rules {
            guard let pattern = rule.pattern, let group = groups.removeValue(forKey: [host, pattern.expression]) else {
                continue
            }
            let isPlain = rule.conditions.isEmpty && rule.choices.count == 1
            let mark = "?\(number).p\(marked.count)"
            if !isPlain { marked.append((mark, group.map(\.rule))) }
            maps.add(pattern, host: host, route: isPlain ? backend(rule.choices[0].action) : mark)
        }
        let file = "\(self.name)-\(number)"
        let texts = maps.texts
        let state = "txn.patterns\(number)"
        self.maps["\(file)-patterned.map"] = texts.hosts
        self.maps["\(file)-trials.map"] = texts.probes
        self.maps["\(file)-patterns.map"] = texts.routes
        let scope = level == .exact ? "" : "concat(@,txn.scope),"
        let subject = scope + #"concat(\n,txn.path)"#
        let isCostly = "{ var(\(state)) -m str costly } "
        let isShort = "{ var(txn.path) -m len :\(PatternMaps.pathBytesMax) } "
        self.set(state, at: level, by: "\(scope)map_str(\(file)-patterned.map)")
        self.set(state, at: level, by: "\(subject),map_reg(\(file)-trials.map)", if: isCostly + isShort)
        self.lines.append("\(self.directive) deny deny_status 500 if \(isCostly)")
        self.set(
            "txn.route",
            at: level,
            by: "\(subject),map_reg(\(file)-patterns.map)",
            if: "{ var(\(state)) -m found } "
        )
        for (mark, rules) in marked { self.decide(rules, at: (mark, nil), backend: backend) }
    }

    private static func point(_ rule: RoutingRule, host: String) -> Point {
        let key = host + HAProxyText.matchedPath(rule.path.text) + "/"
        return Point(key: key, isExact: rule.path == .exact(rule.path.text))
    }

    /// For each point, the longest prefix that covers it.
    /// - Parameter order: the points by descending keys, so that in reverse a prefix comes right before what it covers.
    private static func fallbacks(in order: [Point]) -> [Point: Point] {
        var fallbacks: [Point: Point] = [:]
        var prefixes: [Point] = []
        for point in order.reversed() {
            while let last = prefixes.last, !point.key.utf8.starts(with: last.key.utf8) { prefixes.removeLast() }
            fallbacks[point] = prefixes.last
            if !point.isExact { prefixes.append(point) }
        }
        return fallbacks
    }

    /// Sets a variable by applying converters to the part of the host that a level matches.
    private mutating func set(_ variable: String, at level: Level, by converters: String, if premise: String = "") {
        var host = level == .any ? "str()" : "var(txn.host)"
        var condition = premise + "!routed"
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
            for (_, action) in choices where choices.count > 1 {
                guard let tag = ActionRules.affinityTag(of: action), let name = action.options.affinity?.cookie else {
                    continue
                }
                let isBound = "\(isMarked)\(conditions) { req.cook(\(HAProxyText.name(name))) -m end \(tag) }"
                self.lines.append("\(self.directive) set-var(txn.route) str(\(backend(action))) \(isBound)")
            }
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

    /// Each condition has a limit of its own, which is therefore low. A value that exceeds it does not match.
    private static func test(_ sample: String, against pattern: RoutingPattern) -> String {
        let isShort = pattern.cost == 0 ? "" : "(?!(?s:.){4097})"
        return "\(sample) -m reg '\(PatternMaps.limited("^\(isShort)(?n:\(pattern.expression))\\z", steps: 1000))'"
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
            case .pathPattern(let pattern): Self.test("var(txn.path)", against: pattern)
            case .headerPattern(let name, let pattern):
                Self.test("req.fhdr(\(HAProxyText.name(name)),-1)", against: pattern)
            case .queryPattern(let name, let pattern):
                Self.test("url_param(\(HAProxyText.name(name))),url_dec(1)", against: pattern)
            }
        let name = "c\(self.lines.count)"
        self.lines.append("acl \(name) \(test)")
        return name
    }
}
