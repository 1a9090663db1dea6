internal import Core
internal import Documents
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient

/// Reads the rules of a route. An unsupported value throws, which rejects the route. A reference that cannot be
/// resolved makes its share of the requests fail.
struct RouteReader {
    /// A rule for one match, without its host.
    struct Rule {
        var rule: RoutingRule
        var precedence: [Int]
        var patterns: [RoutingPattern]
    }

    /// The objects to which routes can refer.
    struct Backends {
        var tcp: ServiceDirectory
        var udp: UDPBackends
        var policies: BackendTLSPolicies
    }

    /// The listener's protocol and port, which are the defaults for redirects.
    struct Origin {
        var isTLS = false
        var port = 80
        /// The CAs of the certificates that the listener's clients must have, as a key of `RoutingTable.keyPairs`.
        var clientAuthority: String?
    }

    private let route: GatewayAPI.Route
    private let documents: GatewayDocuments
    private let backends: Backends
    /// The Services in the route's references that have a BackendTLSPolicy.
    private(set) var verifiedServices: Set<ObjectKey> = []
    /// The first reference that could not be resolved.
    private(set) var badReference: FieldProblem?
    /// The first field that has no effect, but is no reason to refuse the route.
    private(set) var ignored: FieldProblem?

    init(_ route: GatewayAPI.Route, in documents: GatewayDocuments, backends: Backends) {
        self.route = route
        self.documents = documents
        self.backends = backends
    }

    /// The action for requests that cannot be served. gRPC routes use 503, which clients read as UNAVAILABLE.
    private var failure: RoutingAction { RoutingAction(target: .status(self.route.kind == .grpcRoute ? 503 : 500)) }

    mutating func rules(at origin: Origin) throws(FieldProblem) -> [Rule] {
        var rules: [Rule] = []
        for field in DocumentField(spec: self.route.spec).rules.elements {
            guard self.route.kind.isHTTP || !field.matches.exists && !field.filters.exists else {
                throw .unsupported(field.location, "a \(self.route.kind.rawValue) has neither matches nor filters")
            }
            var matches: [RouteMatch] = []
            for match in field.matches.elements { matches.append(try RouteMatch(match, kind: self.route.kind)) }
            for match in matches.isEmpty ? [RouteMatch()] : matches {
                var choices = try self.choices(of: field, path: match.path, origin: origin)
                // The handshake alone is not enough, since it may have been for another host.
                if let authority = origin.clientAuthority {
                    for index in choices.indices {
                        choices[index].action.require(.clientCertificate(.init(authority: authority)))
                    }
                }
                let rule = RoutingRule(path: match.path, conditions: match.conditions, choices: choices)
                rules.append(Rule(rule: rule, precedence: match.precedence, patterns: match.patterns))
            }
        }
        return rules
    }

    private mutating func choices(
        of rule: DocumentField<GatewayAPI.Rule>,
        path: RoutingRule.Path,
        origin: Origin
    ) throws(FieldProblem) -> [RoutingRule.Choice] {
        guard self.route.kind.isHTTP else { return try self.connections(of: rule) }
        var common = self.failure
        if rule.sessionPersistence.exists { common.options.affinity = try self.affinity(rule.sessionPersistence) }
        common.timeoutMilliseconds = try self.timeout(rule.timeouts)
        common.retry = try Self.retry(rule.retry)
        let backoff = rule.retry.backoff
        if self.ignored == nil, backoff.exists, backoff.content.flatMap(DurationText.decode) != 0 {
            let text = "is not supported, so that requests are retried at once; remove it, or all of retry"
            self.ignored = FieldProblem(FieldProblem.ignored, at: backoff.location, text)
        }
        let isAnswered = try self.apply(rule.filters, to: &common, matching: (path, origin))
        var choices: [RoutingRule.Choice] = []
        for reference in rule.backendRefs.elements {
            var action = common
            let service = self.service(reference.map(\.reference))
            if try !self.apply(reference.filters, to: &action, matching: (path, origin)), let service {
                self.forward(&action, to: service)
            }
            choices.append(.init(weight: try Self.weight(of: reference), action: action))
        }
        return isAnswered || choices.allSatisfy { $0.weight == 0 } ? [.init(action: common)] : choices
    }

    /// Returns the choices of a rule that passes on connections or datagrams as they are.
    private mutating func connections(of rule: DocumentField<GatewayAPI.Rule>) throws(FieldProblem) -> [RoutingRule
        .Choice]
    {
        var choices: [RoutingRule.Choice] = []
        for reference in try rule.backendRefs.elements(atMost: 16) {
            var action = self.failure
            if let service = self.service(reference.map(\.reference)) { self.forward(&action, to: service) }
            choices.append(.init(weight: try Self.weight(of: reference), action: action))
        }
        return choices.allSatisfy { $0.weight == 0 } ? [.init(action: self.failure)] : choices
    }

    private static func weight(of reference: DocumentField<GatewayAPI.Backend>) throws(FieldProblem) -> Int {
        try reference.weight.number(in: 0...1_000_000, default: 1)
    }

    /// Makes a Service the target of an action, unless its BackendTLSPolicy cannot be applied.
    private mutating func forward(_ action: inout RoutingAction, to service: ServiceBackend) {
        var service = service
        if self.route.kind.isHTTP, let policy = self.backends.policies[service] {
            self.verifiedServices.insert(ObjectKey(namespace: service.namespace, name: service.name))
            guard let tls = policy.tls else { return }
            service.scheme = .https
            action.require(.backendTLS(tls))
        }
        let key = self.route.key
        action.target = .service(service)
        action.origin = RoutingOrigin(kind: self.route.kind.rawValue, namespace: key.namespace, name: key.name)
    }

    private mutating func service(_ reference: DocumentField<GatewayAPI.Reference>) -> ServiceBackend? {
        do throws(FieldProblem) {
            let key = try self.documents.resolve(reference, to: ("Service", "InvalidKind"), from: self.route)
            let port = reference.port.content ?? -1
            if self.route.kind == .udpRoute {
                return try self.backends.udp.backend(key, port: port, at: reference.location)
            }
            var service = try self.backends.tcp.backend(key, port: (port, ""), at: reference.location)
            // The name could lead back to the Gateway, and only HTTP has a means to detect a loop.
            guard self.route.kind.isHTTP || service.external == nil else {
                throw FieldProblem(
                    "BackendNotFound",
                    at: reference.location,
                    "the ExternalName \(key) can only get HTTP"
                )
            }
            guard key.namespace == self.route.key.namespace || service.external == nil else {
                throw FieldProblem(
                    "BackendNotFound",
                    at: reference.location,
                    "the ExternalName \(key) must be in the route's namespace"
                )
            }
            if !self.route.kind.isHTTP { service.scheme = .tcp }
            if self.route.kind == .grpcRoute, service.scheme == .http { service.scheme = .h2c }
            return service
        } catch {
            self.badReference = self.badReference ?? error
            return nil
        }
    }

    private func timeout(_ field: DocumentField<GatewayAPI.Timeouts>) throws(FieldProblem) -> Int? {
        let none = RoutingAction.timeoutMillisecondsMax
        // gRPC routes have no timeout by default, because their streams are often silent for a long time.
        var shortest = self.route.kind == .grpcRoute ? none : nil
        for field in [field.request, field.backendRequest] where field.exists {
            guard let nanoseconds = field.content.flatMap(DurationText.decode), nanoseconds >= 0 else {
                throw .unsupported(field.location, "must be a duration")
            }
            shortest = min(shortest ?? none, nanoseconds == 0 ? none : max(Int(nanoseconds / 1_000_000), 1))
        }
        return shortest
    }

    private func affinity(_ field: DocumentField<GatewayAPI.SessionPersistence>) throws(FieldProblem)
        -> RoutingOptions.Affinity
    {
        guard field.type.content ?? "Cookie" == "Cookie" else {
            throw .unsupported(field.type.location, "must be Cookie")
        }
        guard !field.idleTimeout.exists else { throw .unsupported(field.idleTimeout.location, "is not supported") }
        // Rules must not share sessions, so each has a cookie of its own.
        let digest = HashName.sha256("\(self.route.kind) \(self.route.key) \(field.location)").prefix(12)
        let cookie = field.sessionName.exists ? try field.sessionName.asName() : "session-\(digest)"
        let timeout = field.absoluteTimeout
        guard timeout.exists else { return .init(cookie: cookie) }
        guard field.cookieConfig.lifetimeType.content == "Permanent",
            let nanoseconds = timeout.content.flatMap(DurationText.decode), nanoseconds >= 1_000_000_000
        else {
            throw .unsupported(timeout.location, "must be 1s or more, and needs cookieConfig.lifetimeType: Permanent")
        }
        return .init(cookie: cookie, maxAgeSeconds: Int(Int32(clamping: nanoseconds / 1_000_000_000)))
    }

    private static func cors(_ field: DocumentField<GatewayAPI.CORS>) throws(FieldProblem) -> RoutingOptions.CORS {
        func list(_ field: DocumentField<[String]>) throws(FieldProblem) -> [String] {
            var texts: [String] = []
            for entry in try field.elements(atMost: 64) { texts.append(try entry.asText()) }
            try TableBuilder.check(value: texts.joined(separator: ", "), at: field.location)
            return texts
        }
        return .init(
            origins: try list(field.allowOrigins),
            methods: try list(field.allowMethods),
            headers: try list(field.allowHeaders),
            exposedHeaders: try list(field.exposeHeaders),
            allowsCredentials: field.allowCredentials.content == true,
            maxAgeSeconds: try field.maxAge.number(in: 1...Int(Int32.max), default: 5)
        )
    }

    private static func retry(_ field: DocumentField<GatewayAPI.Retry>) throws(FieldProblem) -> RoutingAction.Retry? {
        guard field.exists else { return nil }
        let possible = RoutingAction.Retry.possibleStatuses
        let codes = try field.codes.elements(atMost: 64)
        if let other = codes.first(where: { !possible.contains($0.content ?? 0) }) {
            throw .unsupported(other.location, "must be one of \(possible.sorted())")
        }
        let attempts = try field.attempts.number(in: 0...Int.max, default: 3)
        return .init(
            attempts: min(attempts, RoutingAction.Retry.attemptsMax),
            statuses: Set(codes.compactMap(\.content)).sorted()
        )
    }

    /// - Returns: true if the filters answer the request themselves.
    private mutating func apply(
        _ filters: DocumentField<RouteSize.List<GatewayAPI.Filter>>,
        to action: inout RoutingAction,
        matching match: (path: RoutingRule.Path, origin: Origin)
    ) throws(FieldProblem) -> Bool {
        var isAnswered = false
        var isBroken = false
        for filter in filters.elements {
            switch filter.type.content {
            case "RequestHeaderModifier":
                action.filters += try Self.changes(filter.requestHeaderModifier).map { .requestHeader($0) }
            case "ResponseHeaderModifier":
                action.filters += try Self.changes(filter.responseHeaderModifier).map { .responseHeader($0) }
            case "URLRewrite":
                let host = filter.urlRewrite.hostname
                if host.exists { action.filters.append(.requestHeader(.set(name: "host", value: try host.asName()))) }
                action.filters += try Self.rewrite(filter.urlRewrite.path, of: match.path)
            case "RequestRedirect":
                action.filters += try Self.rewrite(filter.requestRedirect.path, of: match.path)
                action.target = try Self.redirect(filter.requestRedirect, from: match.origin)
                isAnswered = true
            case "RequestMirror" where self.route.kind == .httpRoute:
                action.filters += try self.mirror(filter.requestMirror)
            case "CORS": action.options.cors = try Self.cors(filter.cors)
            case "ExtensionRef", "ExternalAuth":
                // This filter may be all that protects the backend, so it must not be ignored.
                self.badReference =
                    self.badReference ?? FieldProblem("InvalidKind", at: filter.location, "is not supported")
                isBroken = true
            default: throw .unsupported(filter.type.location, "is not supported")
            }
        }
        if isBroken { action = self.failure }
        return isAnswered || isBroken
    }

    private mutating func mirror(_ field: DocumentField<GatewayAPI.RequestMirror>) throws(FieldProblem)
        -> [RoutingAction.Filter]
    {
        let fraction = field.fraction
        let denominator = try fraction.denominator.number(in: 1...Int(Int32.max), default: 100)
        let share = fraction.exists ? fraction.numerator : field.percent
        let numerator = try share.number(in: 0...denominator, default: denominator)
        guard let service = self.service(field.backendRef) else { return [] }
        guard self.backends.policies[service] == nil else {
            let text = "requests are not mirrored to a Service that has a BackendTLSPolicy"
            self.badReference = self.badReference ?? FieldProblem("UnsupportedProtocol", at: field.location, text)
            return []
        }
        return [.mirror(service, numerator: numerator, denominator: denominator)]
    }

    private static func changes(_ field: DocumentField<GatewayAPI.HeaderModifier>) throws(FieldProblem)
        -> [RoutingAction.HeaderChange]
    {
        func name(_ field: DocumentField<String>) throws(FieldProblem) -> String {
            let name = try field.asName().lowercased()
            guard !["cdn-loop", "content-length", "transfer-encoding"].contains(name) else {
                throw .unsupported(field.location, "the framing of a message, and CDN-Loop, cannot be changed")
            }
            return name
        }
        var changes: [RoutingAction.HeaderChange] = []
        for entry in field.set.elements {
            changes.append(.set(name: try name(entry.name), value: try entry.value.asText()))
        }
        for entry in field.add.elements {
            changes.append(.add(name: try name(entry.name), value: try entry.value.asText()))
        }
        for entry in field.remove.elements { changes.append(.remove(name: try name(entry))) }
        return changes
    }

    private static func rewrite(_ field: DocumentField<GatewayAPI.PathModifier>, of path: RoutingRule.Path)
        throws(FieldProblem)
        -> [RoutingAction.Filter]
    {
        guard field.exists else { return [] }
        switch (field.type.content, path) {
        case ("ReplaceFullPath", _): return [.replacePath(try field.replaceFullPath.asPath())]
        case ("ReplacePrefixMatch", .prefix(let prefix)):
            return [.replacePrefix(prefix, with: try field.replacePrefixMatch.asPath().withoutTrailingSlashes)]
        default:
            throw .unsupported(field.type.location, "must be ReplaceFullPath, or ReplacePrefixMatch for a PathPrefix")
        }
    }

    private static func redirect(_ field: DocumentField<GatewayAPI.Redirect>, from origin: Origin) throws(FieldProblem)
        -> RoutingAction.Target
    {
        let scheme = field.scheme.content
        let status = field.statusCode.content ?? 302
        guard [nil, "http", "https"].contains(scheme) else {
            throw .unsupported(field.scheme.location, "must be http or https")
        }
        guard [301, 302, 303, 307, 308].contains(status) else {
            throw .unsupported(field.statusCode.location, "must be 301, 302, 303, 307 or 308")
        }
        let isTLS = scheme.map { $0 == "https" } ?? origin.isTLS
        let usual = isTLS ? 443 : 80
        let port = try field.port.number(in: 1...65_535, default: scheme == nil ? origin.port : usual)
        let host = field.hostname.exists ? try field.hostname.asName() : nil
        return .redirect(isTLS: isTLS, host: host, port: port == usual ? nil : port, status: status)
    }
}
