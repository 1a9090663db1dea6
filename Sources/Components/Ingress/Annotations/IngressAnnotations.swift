internal import Core

/// The meaning of an Ingress's annotations for ingress-nginx, Traefik and the HAProxy ingress controllers.
///
/// It depends on their text alone. `IngressPolicy` looks up the objects that they name.
struct IngressAnnotations {
    /// A canary's share of the requests for a host and path that another Ingress has.
    struct Canary {
        var weight = 0
        var total = 100
        /// The conditions that override the weight. The first that matches decides.
        var overrides: [(condition: RoutingRule.Condition, isCanary: Bool)] = []
    }

    static let aliasesMax = 32
    private static let hstsSeconds = 31_536_000

    /// The filters, timeouts and options that all of the Ingress's actions have.
    private(set) var action = RoutingAction(target: .status(503))
    private(set) var access = AccessAnnotations()
    private(set) var scheme: ServiceBackend.Scheme?
    private(set) var rewrite: (text: String, target: RequestTemplate)?
    private(set) var usesRegex = false
    private(set) var redirectsWithTLS: Bool
    private(set) var redirectsAlways = false
    private(set) var servesHTTP = true
    private(set) var servesHTTPS = true
    /// True if it asks for HTTPS even without `spec.tls`.
    private(set) var wantsTLS = false
    private(set) var isPassthrough = false
    private(set) var applicationRoot: RequestTemplate?
    private(set) var aliases: (hosts: [String], field: String)?
    /// The annotation that asks for a redirect from the host with or without `www.`.
    private(set) var wwwField: String?
    private(set) var responseHeaders: AnnotationValue.Reference?
    private(set) var errorPages: (service: AnnotationValue.Reference, statuses: [Int])?
    private(set) var canary: Canary?
    /// True if the Ingress's requests are refused, because it asks for an access control that cannot be carried out.
    private(set) var isClosed = false
    private(set) var verdicts: [AnnotationVerdict] = []

    var problems: [FieldProblem] {
        self.verdicts.filter { $0.outcome == .refused }.map {
            .unsupported("metadata.annotations[\($0.key)]", $0.reason)
        }
    }

    /// - Parameter className: the Ingress's class. One that is named after ingress-nginx has its defaults: the redirect
    ///   to HTTPS, HSTS and three headers. One that is named after Traefik waits for an answer without a limit.
    init(_ annotations: [String: String], namespace: String, className: String = "") {
        let isForNginx = className.contains("nginx")
        self.redirectsWithTLS = isForNginx
        if className.contains("traefik") { self.action.timeoutMilliseconds = RoutingAction.timeoutMillisecondsMax }
        if isForNginx {
            self.action.options.strictTransport = "max-age=\(Self.hstsSeconds); includeSubDomains"
            self.action.options.sendsNginxHeaders = true
        }
        guard let reader = AnnotationReader(annotations) else { return }
        self.readCanary(reader)
        self.access = AccessAnnotations(reader, namespace: namespace)
        self.readTLS(reader)
        self.readTraefik(reader, namespace: namespace)
        self.readLocations(reader)
        self.readBackend(reader, namespace: namespace)
        self.readHeaders(reader, namespace: namespace)
        self.readLimits(reader)
        self.readCORS(reader)
        self.readAffinity(reader)
        reader.finish()
        self.isClosed = reader.isClosed
        self.verdicts = reader.verdicts
    }

    private mutating func readCanary(_ reader: AnnotationReader) {
        guard reader.flag("canary") == true else { return reader.skip(["canary-"], because: "canary is not true") }
        var canary = Canary()
        canary.weight = reader.read("canary-weight") { try $0.number(in: 0...1_000_000) } ?? 0
        canary.total = reader.read("canary-weight-total") { try $0.number(in: 1...1_000_000) } ?? 100
        let usual = [("always", true), ("never", false)]
        if let name = reader.read("canary-by-header", { try $0.name() }) {
            let values = reader.read("canary-by-header-value") { [(try $0.line(), true)] } ?? usual
            canary.overrides = values.map { (.header(name: name, value: $0), $1) }
        }
        if let name = reader.read("canary-by-cookie", { try $0.name() }) {
            canary.overrides += usual.map { (.cookie(name: name, value: $0), $1) }
        }
        self.canary = canary
    }

    private mutating func readTLS(_ reader: AnnotationReader) {
        self.redirectsWithTLS = reader.flag("ssl-redirect") ?? self.redirectsWithTLS
        self.redirectsAlways = reader.flag("force-ssl-redirect") ?? false
        self.isPassthrough = reader.flag("ssl-passthrough") ?? false
        let isDefault = self.action.options.strictTransport != nil
        let seconds = reader.read("hsts-max-age") { try $0.number() }
        guard reader.flag("hsts") ?? (isDefault || seconds != nil) else {
            return self.action.options.strictTransport = nil
        }
        var value = "max-age=\(seconds ?? Self.hstsSeconds)"
        if reader.flag("hsts-include-subdomains") ?? isDefault { value += "; includeSubDomains" }
        if reader.flag("hsts-preload") == true { value += "; preload" }
        self.action.options.strictTransport = value
    }

    private mutating func readTraefik(_ reader: AnnotationReader, namespace: String) {
        reader.read("router.entrypoints") { value in
            let names = try value.items().map { try $0.choice("web", "websecure", "http", "https") }
            guard !names.isEmpty else { return }
            self.servesHTTP = names.contains("web") || names.contains("http")
            self.servesHTTPS = names.contains("websecure") || names.contains("https")
            self.wantsTLS = self.servesHTTPS
        }
        if reader.flag("router.tls") == true {
            self.servesHTTP = false
            self.wantsTLS = true
        }
        if reader.read("redirect-entry-point", { try $0.choice("https", "websecure") }) != nil {
            self.redirectsAlways = true
        }
        // Middlewares are Traefik's own objects, so only a name can tell that one is the redirect to HTTPS.
        reader.read("router.middlewares") { value in
            for item in try value.items() {
                let name = item.text.prefix { $0 != "@" }.trimmingPrefix(namespace + "-").lowercased()
                let words = [
                    "kube-system-", "default-", "traefik-", "redirect", "https", "http", "scheme", "permanent", "force",
                    "only", "ssl", "tls", "to", "-",
                ]
                guard words.reduce(name, { $0.replacing($1, with: "") }).isEmpty,
                    name.contains("redirect") || name.contains("https")
                else { throw item.invalid("is not supported: only a middleware named like redirect-https is") }
                self.redirectsAlways = true
            }
        }
    }

    private mutating func readLocations(_ reader: AnnotationReader) {
        self.usesRegex = reader.flag("use-regex") ?? false
        self.rewrite = reader.read("rewrite-target") { value in
            guard !value.text.isEmpty else { return nil }
            return (
                value.text,
                try RequestTemplate(
                    PercentEncoding.encode(value.text, keeping: "/%!$&'()*+,;=:@?{}"),
                    hasCaptures: true,
                    at: value.field
                )
            )
        }
        self.applicationRoot = reader.read("app-root") { value in
            guard value.text.hasPrefix("/"), value.text != "/" else { throw value.invalid("must be a path below /") }
            return try RequestTemplate("$scheme://$http_host" + value.text, at: value.field)
        }
        for (name, usual) in [("permanent-redirect", 301), ("temporal-redirect", 302)] {
            guard let location = reader.read(name, { $0.text.isEmpty ? nil : try $0.template() }) else { continue }
            let status = reader.read(name + "-code") { try $0.number(in: 300...308) } ?? usual
            self.action.options.redirect = .init(location: location, status: status)
        }
        self.wwwField = reader.read("from-to-www-redirect") { try $0.flag() ? $0.field : nil }
        self.aliases = reader.read("server-alias") { value in
            let hosts = try value.items(max: Self.aliasesMax).map { item in
                guard HostPattern(ingress: item.text.lowercased()).isValid else {
                    throw item.invalid("must be a DNS name")
                }
                return item.text.lowercased()
            }
            return (hosts, value.field)
        }
    }

    private mutating func readBackend(_ reader: AnnotationReader, namespace: String) {
        self.scheme = reader.read("backend-protocol") { value in
            ["HTTP": .http, "GRPC": .h2c, "H2C": .h2c][try value.choice("HTTP", "HTTPS", "GRPC", "GRPCS", "H2C")]
                ?? .https
        }
        // HAProxy has one timeout for both directions.
        let read = reader.read("proxy-read-timeout") { try $0.milliseconds() }
        let time = reader.read("proxy-send-timeout") { max(try $0.milliseconds(), read ?? 60_000) } ?? read
        self.action.timeoutMilliseconds = time ?? self.action.timeoutMilliseconds
        self.action.options.tunnelMilliseconds = reader.read("timeout-tunnel") { try $0.milliseconds() } ?? time
        self.action.options.connectMilliseconds = reader.read("proxy-connect-timeout") { try $0.milliseconds() }
        self.action.retry = reader.read("proxy-next-upstream-tries") {
            RoutingAction.Retry(
                attempts: try $0.number(in: 1...RoutingAction.Retry.attemptsMax) - 1,
                isOnlyIdempotent: true
            )
        }
        reader.read("proxy-next-upstream") { value in
            let causes = try value.items().map { try $0.choice("error", "timeout", "off") }
            if causes.contains("off") { self.action.retry = .init(attempts: 0) }
        }
        reader.read("proxy-next-upstream-timeout") { try $0.choice("0") }
        self.action.options.hashKey = reader.read("upstream-hash-by") {
            try RequestTemplate($0.text.replacing("$binary_", with: "$"), at: $0.field)
        }
        guard let service = reader.read("default-backend", { try $0.reference(in: namespace) }) else { return }
        let statuses = reader.read("custom-http-errors") { try $0.items(max: 64).map { try $0.number(in: 300...599) } }
        self.errorPages = (service, statuses ?? [])
    }

    private mutating func readHeaders(_ reader: AnnotationReader, namespace: String) {
        var request = [RequestTemplate.Header]()
        var response = [RequestTemplate.Header]()
        for (annotation, name) in [("upstream-vhost", "host"), ("x-forwarded-prefix", "x-forwarded-prefix")] {
            reader.read(annotation) { value in
                guard !value.text.contains("$") else {
                    return request.append(.init(name: name, value: try value.template()))
                }
                if !value.text.isEmpty {
                    self.action.filters.append(.requestHeader(.set(name: name, value: try value.line())))
                }
            }
        }
        for name in ["server-snippet", "configuration-snippet"] {
            reader.read(name) { value in
                let snippet = NginxSnippet(value)
                request += snippet.requestHeaders
                response += snippet.responseHeaders
                if let problem = snippet.problem { throw problem }
            }
        }
        self.responseHeaders = reader.read("custom-headers") { try $0.reference(in: namespace) }
        var replacements: [RoutingOptions.Replacement] = []
        for (name, place) in [("path", RoutingOptions.Replacement.Place.cookiePath), ("domain", .cookieDomain)] {
            reader.read("proxy-cookie-" + name) { value in
                guard value.text != "off" else { return }
                let items = try value.items()
                guard items.count == 2 else { throw value.invalid("must be the old and the new \(name)") }
                replacements.append(.init(place: place, old: try Self.literal(items[0]), new: try items[1].template()))
            }
        }
        if let old = reader.read("proxy-redirect-from", Self.literal),
            let new = reader.read("proxy-redirect-to", { $0.text == "off" ? nil : try $0.template() }), old != "off"
        {
            replacements.append(.init(place: .location, old: old, new: new))
        }
        if !request.isEmpty { self.action.options.requestHeaders = request }
        if !response.isEmpty { self.action.options.responseHeaders = response }
        if !replacements.isEmpty { self.action.options.replacements = replacements }
    }

    private static func literal(_ value: AnnotationValue) throws -> String {
        guard !value.text.hasPrefix("~"), !value.text.contains("$"), value.text.utf8.count <= TableBuilder.pathBytesMax
        else {
            throw value.invalid("must be a short text without variables, and no regular expression")
        }
        return value.text
    }

    private mutating func readLimits(_ reader: AnnotationReader) {
        self.action.options.bodyBytesMax = reader.read("proxy-body-size") { try $0.bytes() }.flatMap {
            $0 > 0 ? $0 : nil
        }
        let counts = ["limit-connections", "limit-rps", "limit-rpm"].map { name in
            reader.read(name) { try $0.number(in: 0...RoutingOptions.Limits.countMax) } ?? 0
        }
        var limits = RoutingOptions.Limits(connections: counts[0], perSecond: counts[1], perMinute: counts[2])
        reader.read("limit-burst-multiplier") {
            limits.burstFactor = try $0.number(in: 1...RoutingOptions.Limits.burstFactorMax)
        }
        reader.read("limit-whitelist") { limits.exemptSources = try $0.sources() }
        if counts.contains(where: { $0 > 0 }) { self.action.options.limits = limits }
    }

    private mutating func readCORS(_ reader: AnnotationReader) {
        guard reader.flag("enable-cors") == true else {
            return reader.skip(["cors-"], because: "enable-cors is not true")
        }
        var cors = RoutingOptions.CORS(origins: ["*"], followsNginx: true)
        reader.read("cors-allow-origin") { value in
            // A mistake must not admit all origins.
            cors.origins = []
            let items = try value.items(max: 100)
            cors.origins = items.map(\.text).filter {
                $0 == "*" || $0 == "null" || $0.contains("://") && $0.count <= 300
            }
            if let bad = items.first(where: { !cors.origins.contains($0.text) }) {
                throw bad.invalid("must be * or an origin such as https://*.example.com")
            }
        }
        let headers = "DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range"
        cors.methods = [reader.read("cors-allow-methods") { try $0.line() } ?? "GET, PUT, POST, DELETE, PATCH, OPTIONS"]
        cors.headers = [reader.read("cors-allow-headers") { try $0.line() } ?? headers + ",Authorization"]
        cors.exposedHeaders = reader.read("cors-expose-headers") { [try $0.line()] } ?? []
        cors.allowsCredentials = reader.flag("cors-allow-credentials") ?? true
        cors.maxAgeSeconds = reader.read("cors-max-age") { try $0.number() } ?? 1_728_000
        self.action.options.cors = cors
    }

    private mutating func readAffinity(_ reader: AnnotationReader) {
        guard reader.read("affinity", { try $0.choice("cookie") }) != nil else {
            return reader.skip(["session-cookie-"], because: "affinity is not cookie")
        }
        // An empty path stands for that of each rule.
        var affinity = RoutingOptions.Affinity(cookie: "INGRESSCOOKIE", path: "")
        reader.read("session-cookie-name") { affinity.cookie = try $0.name() }
        reader.read("session-cookie-path") { affinity.path = HAProxyText.path(try $0.line()) }
        reader.read("session-cookie-expires") { affinity.maxAgeSeconds = try $0.number() }
        reader.read("session-cookie-max-age") { affinity.maxAgeSeconds = try $0.number() }
        reader.read("session-cookie-domain") { affinity.attributes.append("Domain=\(try $0.name())") }
        reader.read("session-cookie-samesite") {
            affinity.attributes.append("SameSite=\(try $0.choice("None", "Lax", "Strict"))")
        }
        if reader.flag("session-cookie-secure") == true { affinity.attributes.append("Secure") }
        self.action.options.affinity = affinity
    }
}
