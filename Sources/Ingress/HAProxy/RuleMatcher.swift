/// Renders rules as lookups in maps, so that a request costs the same with ten hosts and paths as with ten thousand.
///
/// Hosts are tried by levels, the most specific first. In each, the variables `txn.host` and `txn.path` find the exact
/// path or else the longest prefix, and so a value for `txn.route`. That is a backend, or, where conditions or weights
/// decide, a mark for the lines that follow; if none of them matches, the mark of the next shorter prefix is taken.
struct RuleMatcher {
    /// A kind of host pattern; the less is tried first.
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

    /// An entry of a map: a host's domain, a path, and a slash.
    private struct Point: Hashable {
        var key: String
        var isExact: Bool
    }

    /// `http-request` or `tcp-request content`.
    let directive: String
    /// Unique in the configuration.
    let name: String
    private(set) var lines = ["acl routed var(txn.route) -m found"]
    /// The map files by their names.
    private(set) var maps: [String: String] = [:]

    init(directive: String, name: String) { (self.directive, self.name) = (directive, name) }

    /// - Parameter backend: the name of the backend for an action.
    mutating func add(_ rules: [RoutingRule], backend: (RoutingAction) -> String) {
        let levels = Dictionary(grouping: rules) { Level($0.host) }.sorted { $0.key < $1.key }
        for (number, (level, rules)) in levels.enumerated() {
            let points = Dictionary(grouping: rules.filter { $0.choices.contains { $0.weight > 0 } }, by: Self.point)
            // A point comes before those that it falls back to.
            let order = points.keys.sorted { left, right in
                left.isExact == right.isExact ? left.key > right.key : left.isExact
            }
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
                self.lookUp(level, by: "\(isExact ? "map_str" : "map_beg")(\(file))")
            }
            for point in order {
                guard let mark = routes[point], mark.hasPrefix("?") else { continue }
                let next = Self.fallback(of: point, in: routes)
                self.decide(points[point] ?? [], at: (mark, next), backend: backend)
            }
        }
    }

    private static func point(_ rule: RoutingRule) -> Point {
        let host = rule.host == .any ? "" : HAProxyText.name(rule.host.domain)
        return Point(key: host + HAProxyText.path(rule.path.text) + "/", isExact: rule.path == .exact(rule.path.text))
    }

    private static func fallback(of point: Point, in routes: [Point: String]) -> String? {
        var key = point.isExact ? point.key[...] : point.key.dropLast()
        while let slash = key.lastIndex(of: "/") {
            if let route = routes[Point(key: String(key[...slash]), isExact: false)] { return route }
            key = key[..<slash]
        }
        return nil
    }

    private mutating func lookUp(_ level: Level, by map: String) {
        var (host, condition) = (level == .any ? "str()" : "var(txn.host)", "!routed")
        if case .wildcard(let last, let depth) = level {
            condition += " { \(host),field(\(last - 1),.) -m len 1: }"
            if depth == .one { condition += " !{ \(host),field(\(last - 2),.) -m len 1: }" }
            host += ",field(-1,.,\(-last))"
        }
        self.lines.append("\(self.directive) set-var(txn.route) \(host),concat(,txn.path,/),\(map) if \(condition)")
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
            case .method(let method): "method \(HAProxyText.name(method))"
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
