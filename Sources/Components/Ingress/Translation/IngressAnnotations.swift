internal import Core

/// The annotations of ingress-nginx and of the HAProxy ingress controllers that are understood.
struct IngressAnnotations {
    /// A canary's share of the requests for a host and path that another Ingress has.
    struct Canary {
        var weight = 0
        var total = 100
        /// The conditions that override the weight. The first that matches decides.
        var overrides: [(condition: RoutingRule.Condition, isCanary: Bool)] = []
    }

    private static let prefixes = [
        "nginx.ingress.kubernetes.io", "haproxy.org", "haproxy-ingress.github.io", "ingress.kubernetes.io",
        "traefik.ingress.kubernetes.io",
    ]
    /// Other controllers' annotation names, mapped to ingress-nginx's.
    private static let synonyms = [
        "allowlist-source-range": "whitelist-source-range", "allow-list": "whitelist-source-range",
        "whitelist": "whitelist-source-range", "timeout-server": "proxy-read-timeout",
    ]
    /// The prefixes of access control annotations. Ignoring one would open an Ingress to more clients than intended.
    private static let guards = [
        "auth-", "denylist-", "deny-list", "blacklist", "client-ca", "oauth", "router.middlewares",
    ]
    /// The words that indicate access control in a snippet of another proxy's configuration.
    private static let guardingDirectives = ["deny", "auth", "return 40"]

    private(set) var rewriteTarget: String?
    private(set) var scheme: ServiceBackend.Scheme?
    private(set) var redirectsWithTLS = false
    private(set) var redirectsAlways = false
    private(set) var isPassthrough = false
    private(set) var usesRegex = false
    private(set) var timeoutMilliseconds: Int?
    private(set) var retry: RoutingAction.Retry?
    private(set) var sources: [RoutingAction.Filter] = []
    private(set) var hostHeader: [RoutingAction.Filter] = []
    private(set) var canary: Canary?
    /// True if the Ingress's requests are refused, because it asks for an access control that is not supported.
    private(set) var isClosed = false
    private(set) var problems: [FieldProblem] = []

    /// True if not every client is meant to get through.
    var isGuarded: Bool { self.isClosed || !self.sources.isEmpty }

    init(_ annotations: [String: String]) {
        var (canary, isCanary) = (Canary(), false)
        let own = annotations.sorted { $0.key < $1.key }.compactMap { key, value -> (String, String, String)? in
            let parts = key.split(separator: "/").map(String.init)
            guard parts.count == 2, Self.prefixes.contains(parts[0]) else { return nil }
            return (Self.synonyms[parts[1]] ?? parts[1], value, "metadata.annotations[\(key)]")
        }
        let headerValue = own.first { $0.0 == "canary-by-header-value" }?.1
        for (name, value, field) in own {
            do throws(FieldProblem) {
                switch name {
                case "canary": isCanary = value == "true"
                case "canary-weight": canary.weight = try Self.number(value, in: 0...1_000_000, at: field)
                case "canary-weight-total": canary.total = try Self.number(value, in: 1...1_000_000, at: field)
                case "canary-by-header-value": try TableBuilder.check(value: value, at: field)
                case "canary-by-header":
                    try TableBuilder.check(name: value, at: field)
                    try TableBuilder.check(value: headerValue ?? "", at: field)
                    let values = headerValue.map { [($0, true)] } ?? [("always", true), ("never", false)]
                    canary.overrides.insert(contentsOf: values.map { (.header(name: value, value: $0), $1) }, at: 0)
                case "canary-by-cookie":
                    try TableBuilder.check(name: value, at: field)
                    canary.overrides += [("always", true), ("never", false)].map {
                        (.cookie(name: value, value: $0), $1)
                    }
                default: try self.read(name, value: value, at: field)
                }
            } catch {
                self.problems.append(error)
            }
        }
        if isCanary { self.canary = canary }
    }

    private mutating func read(_ name: String, value: String, at field: String) throws(FieldProblem) {
        switch name {
        case "ssl-redirect": self.redirectsWithTLS = value == "true"
        case "force-ssl-redirect": self.redirectsAlways = value == "true"
        case "ssl-passthrough": self.isPassthrough = value == "true"
        case "use-regex": self.usesRegex = value == "true"
        case "rewrite-target":
            try TableBuilder.check(path: value, at: field)
            self.rewriteTarget = value
        case "upstream-vhost":
            try TableBuilder.check(value: value, at: field)
            self.hostHeader = [.requestHeader(.set(name: "host", value: value))]
        case "backend-protocol":
            self.scheme = ["HTTP": .http, "HTTPS": .https, "GRPC": .h2c, "GRPCS": .https][value.uppercased()]
            if self.scheme == nil { throw .unsupported(field, "must be HTTP, HTTPS, GRPC or GRPCS") }
        case "proxy-read-timeout":
            guard let nanoseconds = DurationText.decode(Int(value) == nil ? value : value + "s"),
                nanoseconds >= 1_000_000
            else { throw .unsupported(field, "must be a number of seconds or a duration, above 0") }
            self.timeoutMilliseconds = min(Int(nanoseconds / 1_000_000), RoutingAction.timeoutMillisecondsMax)
        case "proxy-next-upstream-tries":
            self.retry = .init(attempts: try Self.number(value, in: 1...RoutingAction.Retry.attemptsMax, at: field) - 1)
        case "whitelist-source-range":
            let texts = value.split { $0 == "," || $0.isWhitespace }.map(String.init)
            let ranges = texts.compactMap { CIDR(addressOrRange: $0)?.masked.description }
            self.sources = [.allowSources(Array(ranges.prefix(100)))]
            guard ranges.count == texts.count, ranges.count <= 100 else {
                throw .unsupported(field, "must be up to 100 CIDRs; only such are let in")
            }
        // There is no limit on bodies, and none is buffered.
        case "proxy-body-size", "proxy-buffering", "proxy-request-buffering": break
        case _ where Self.guards.contains(where: name.hasPrefix),
            _ where name.hasSuffix("-snippet") && Self.guardingDirectives.contains(where: value.contains):
            self.isClosed = true
            throw .unsupported(field, "is not understood, so that all requests get 503")
        default: throw .unsupported(field, "is not understood, and has no effect")
        }
    }

    private static func number(_ text: String, in range: ClosedRange<Int>, at field: String) throws(FieldProblem) -> Int
    {
        guard let number = Int(text), range.contains(number) else {
            throw .unsupported(field, "must be a number from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }
}
