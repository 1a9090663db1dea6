internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// Reads the rules of a route. An unsupported value throws, which rejects the route. A reference that cannot be
/// resolved makes its share of the requests fail.
struct RouteReader {
    /// A rule for one match, without its host.
    struct Rule {
        var rule: RoutingRule
        var precedence: [Int]
    }

    /// The listener's protocol and port, which are the defaults for redirects.
    struct Origin {
        var isTLS = false
        var port = 80
    }

    private let route: GatewayDocument
    private let documents: GatewayDocuments
    private let services: ServiceDirectory
    /// The first reference that could not be resolved.
    private(set) var badReference: FieldProblem?

    init(_ route: GatewayDocument, in documents: GatewayDocuments, services: ServiceDirectory) {
        (self.route, self.documents, self.services) = (route, documents, services)
    }

    /// The action for requests that cannot be served. gRPC routes use 503, which clients read as UNAVAILABLE.
    private var failure: RoutingAction { RoutingAction(target: .status(self.route.kind == .grpcRoute ? 503 : 500)) }

    mutating func rules(at origin: Origin) throws(FieldProblem) -> [Rule] {
        var rules: [Rule] = []
        for field in self.route.spec["rules"].elements {
            guard !field["sessionPersistence"].exists else {
                throw .unsupported(field["sessionPersistence"].path, "is not supported")
            }
            var matches: [RouteMatch] = []
            for match in field["matches"].elements { matches.append(try RouteMatch(match, kind: self.route.kind)) }
            for match in matches.isEmpty ? [RouteMatch()] : matches {
                let choices = try self.choices(of: field, path: match.path, origin: origin)
                let rule = RoutingRule(path: match.path, conditions: match.conditions, choices: choices)
                rules.append(Rule(rule: rule, precedence: match.precedence))
            }
        }
        return rules
    }

    private mutating func choices(
        of rule: DocumentField,
        path: RoutingRule.Path,
        origin: Origin
    ) throws(FieldProblem) -> [RoutingRule.Choice] {
        var common = self.failure
        common.timeoutMilliseconds = try self.timeout(rule["timeouts"])
        common.retry = try Self.retry(rule["retry"])
        let isAnswered = try self.apply(rule["filters"], to: &common, matching: (path, origin))
        var choices: [RoutingRule.Choice] = []
        for reference in rule["backendRefs"].elements {
            var action = common
            let service = self.service(reference)
            if try !self.apply(reference["filters"], to: &action, matching: (path, origin)), let service {
                action.target = .service(service)
            }
            choices.append(.init(weight: try reference["weight"].number(in: 0...1_000_000, default: 1), action: action))
        }
        return isAnswered || choices.allSatisfy { $0.weight == 0 } ? [.init(action: common)] : choices
    }

    private mutating func service(_ reference: DocumentField) -> ServiceBackend? {
        do throws(FieldProblem) {
            let key = try self.documents.resolve(reference, to: ("Service", "InvalidKind"), from: self.route)
            var service = try self.services.backend(key, port: (reference["port"].number ?? -1, ""), at: reference.path)
            if self.route.kind == .tlsRoute { service.scheme = .tcp }
            if self.route.kind == .grpcRoute, service.scheme == .http { service.scheme = .h2c }
            return service
        } catch {
            self.badReference = self.badReference ?? error
            return nil
        }
    }

    private func timeout(_ field: DocumentField) throws(FieldProblem) -> Int? {
        let none = RoutingAction.timeoutMillisecondsMax
        // gRPC routes have no timeout by default, because their streams are often silent for a long time.
        var shortest = self.route.kind == .grpcRoute ? none : nil
        for field in [field["request"], field["backendRequest"]] where field.exists {
            guard let nanoseconds = field.string.flatMap(DurationText.decode), nanoseconds >= 0 else {
                throw .unsupported(field.path, "must be a duration")
            }
            shortest = min(shortest ?? none, nanoseconds == 0 ? none : max(Int(nanoseconds / 1_000_000), 1))
        }
        return shortest
    }

    private static func retry(_ field: DocumentField) throws(FieldProblem) -> RoutingAction.Retry? {
        guard field.exists else { return nil }
        let possible = RoutingAction.Retry.possibleStatuses
        let codes = try field["codes"].elements(atMost: 64)
        if let other = codes.first(where: { !possible.contains($0.number ?? 0) }) {
            throw .unsupported(other.path, "must be one of \(possible.sorted())")
        }
        let attempts = try field["attempts"].number(in: 0...Int.max, default: 3)
        return .init(
            attempts: min(attempts, RoutingAction.Retry.attemptsMax),
            statuses: Set(codes.compactMap(\.number)).sorted()
        )
    }

    /// - Returns: true if the filters answer the request themselves.
    private mutating func apply(
        _ filters: DocumentField,
        to action: inout RoutingAction,
        matching match: (path: RoutingRule.Path, origin: Origin)
    ) throws(FieldProblem) -> Bool {
        var (isAnswered, isBroken) = (false, false)
        for filter in filters.elements {
            switch filter["type"].string {
            case "RequestHeaderModifier":
                action.filters += try Self.changes(filter["requestHeaderModifier"]).map { .requestHeader($0) }
            case "ResponseHeaderModifier":
                action.filters += try Self.changes(filter["responseHeaderModifier"]).map { .responseHeader($0) }
            case "URLRewrite":
                let host = filter["urlRewrite"]["hostname"]
                if host.exists { action.filters.append(.requestHeader(.set(name: "host", value: try host.name()))) }
                action.filters += try Self.rewrite(filter["urlRewrite"]["path"], of: match.path)
            case "RequestRedirect":
                action.filters += try Self.rewrite(filter["requestRedirect"]["path"], of: match.path)
                action.target = try Self.redirect(filter["requestRedirect"], from: match.origin)
                isAnswered = true
            case "RequestMirror" where self.route.kind == .httpRoute:
                action.filters += try self.mirror(filter["requestMirror"])
            case "ExtensionRef", "ExternalAuth":
                // This filter may be all that protects the backend, so it must not be ignored.
                self.badReference =
                    self.badReference ?? FieldProblem("InvalidKind", at: filter.path, "is not supported")
                isBroken = true
            default: throw .unsupported(filter["type"].path, "is not supported")
            }
        }
        if isBroken { action = self.failure }
        return isAnswered || isBroken
    }

    private mutating func mirror(_ field: DocumentField) throws(FieldProblem) -> [RoutingAction.Filter] {
        let fraction = field["fraction"]
        let denominator = try fraction["denominator"].number(in: 1...Int(Int32.max), default: 100)
        let share = fraction.exists ? fraction["numerator"] : field["percent"]
        let numerator = try share.number(in: 0...denominator, default: denominator)
        return self.service(field["backendRef"]).map { [.mirror($0, numerator: numerator, denominator: denominator)] }
            ?? []
    }

    private static func changes(_ field: DocumentField) throws(FieldProblem) -> [RoutingAction.HeaderChange] {
        func name(_ field: DocumentField) throws(FieldProblem) -> String {
            let name = try field.name().lowercased()
            guard !["content-length", "transfer-encoding"].contains(name) else {
                throw .unsupported(field.path, "the framing of a message cannot be changed")
            }
            return name
        }
        var changes: [RoutingAction.HeaderChange] = []
        for entry in field["set"].elements {
            changes.append(.set(name: try name(entry["name"]), value: try entry["value"].text()))
        }
        for entry in field["add"].elements {
            changes.append(.add(name: try name(entry["name"]), value: try entry["value"].text()))
        }
        for entry in field["remove"].elements { changes.append(.remove(name: try name(entry))) }
        return changes
    }

    private static func rewrite(_ field: DocumentField, of path: RoutingRule.Path) throws(FieldProblem)
        -> [RoutingAction.Filter]
    {
        guard field.exists else { return [] }
        switch (field["type"].string, path) {
        case ("ReplaceFullPath", _): return [.replacePath(try field["replaceFullPath"].urlPath())]
        case ("ReplacePrefixMatch", .prefix(let prefix)):
            return [.replacePrefix(prefix, with: try field["replacePrefixMatch"].urlPath().withoutTrailingSlashes)]
        default:
            throw .unsupported(field["type"].path, "must be ReplaceFullPath, or ReplacePrefixMatch for a PathPrefix")
        }
    }

    private static func redirect(_ field: DocumentField, from origin: Origin) throws(FieldProblem)
        -> RoutingAction.Target
    {
        let (scheme, status) = (field["scheme"].string, field["statusCode"].number ?? 302)
        guard [nil, "http", "https"].contains(scheme) else {
            throw .unsupported(field["scheme"].path, "must be http or https")
        }
        guard [301, 302, 303, 307, 308].contains(status) else {
            throw .unsupported(field["statusCode"].path, "must be 301, 302, 303, 307 or 308")
        }
        let isTLS = scheme.map { $0 == "https" } ?? origin.isTLS
        let usual = isTLS ? 443 : 80
        let port = try field["port"].number(in: 1...65_535, default: scheme == nil ? origin.port : usual)
        let host = field["hostname"].exists ? try field["hostname"].name() : nil
        return .redirect(isTLS: isTLS, host: host, port: port == usual ? nil : port, status: status)
    }
}
