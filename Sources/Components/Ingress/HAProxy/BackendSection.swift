internal import Core

/// A `backend` of HAProxy's configuration, which carries out one action, without its servers.
struct BackendSection: Hashable, Sendable {
    /// The map from the names of backends to those of their `upgradingCopy`, and the frontends' rule that uses it.
    static let upgradesFile = "upgrading.map"
    static let upgradeDiversion =
        "http-request set-var(txn.route) var(txn.route),map_str(\(Self.upgradesFile)) if { req.fhdr(upgrade) -m found }"

    private(set) var name: String
    private(set) var lines: [String] = []
    /// The Service whose endpoints are its servers.
    private(set) var service: ServiceBackend?
    /// True if it chooses among them by consistent hashing.
    let isHashed: Bool

    /// - Parameter mirror: the arguments of the Lua action that copies a request to a Service.
    init(name: String, action: RoutingAction, rules: ActionRules, mirror: (ServiceBackend) -> String) {
        self.name = name
        self.isHashed = action.options.hashKey != nil
        self.lines += rules.opening + action.filters.flatMap { Self.lines(for: $0, mirror: mirror) } + rules.lines
        switch action.target {
        case .status(let status):
            self.lines.append("http-request return status \(status)")
        case .redirect(let isTLS, let host, let port, let status):
            self.lines.append("http-request set-var(txn.name) req.fhdr(host),regsub(:[0-9]*$,)")
            let authority = (host.map(HAProxyText.name) ?? "%[var(txn.name)]") + (port.map { ":\($0)" } ?? "")
            let location = "\(isTLS ? "https" : "http")://\(authority)%[pathq]"
            self.lines.append("http-request redirect location \(location) code \(status)")
        case .service(let service):
            self.service = service
            if service.wakeAddress != nil, action.options.connectMilliseconds ?? 0 < 15_000 {
                // With the usual retries, a request waits a minute for the first pod.
                self.lines.append("timeout connect 15s")
            }
            self.lines += Self.lines(forwarding: action, to: service)
        }
        if let options = rules.serverOptions { self.lines.append("default-server ssl \(options)") }
    }

    /// The copy for the requests whose bodies `BodyLimit` must count.
    var countingCopy: BackendSection {
        var copy = self
        copy.name += "_counting"
        copy.lines += BodyLimit.counting
        return copy
    }

    /// The copy for the requests that ask for another protocol, which HTTP/2 cannot carry; nil if ALPN has no part.
    var upgradingCopy: BackendSection? {
        guard self.service?.scheme == .https else { return nil }
        var copy = self
        copy.name += "_upgrading"
        copy.lines.append("default-server alpn http/1.1")
        return copy
    }

    private static func lines(forwarding action: RoutingAction, to service: ServiceBackend) -> [String] {
        let scheme = service.scheme
        guard scheme != .tcp else { return ["mode tcp"] }
        var lines = action.timeoutMilliseconds.map { ["timeout server \($0)ms"] } ?? []
        if scheme == .h2c {
            lines += [
                "default-server proto h2",
                // `:scheme` and `:authority` come from an absolute URI, into whose path the host must not reach.
                "http-request deny deny_status 400 if { req.fhdr(host) -m reg '[/?#@]' }",
                "http-request set-uri http://%[req.fhdr(host)]%[pathq] if { req.fhdr(host) -m len 1: } { path_beg / }",
            ]
        }
        // Pods' certificates are not verified, because they have no common CA and seldom name the pods' addresses.
        if scheme == .https {
            let name = service.external.map { "str(\(HAProxyText.name($0.host)))" } ?? "var(txn.host)"
            lines.append("default-server ssl verify none alpn h2,http/1.1 sni \(name)")
        }
        let causes = "retry-on conn-failure empty-response"
        guard let retry = action.retry else {
            // A terminating pod may close a connection while a request is in flight. To be able to retry, HAProxy
            // copies the request's whole buffer, which would halve the throughput of a busy backend.
            return lines + [causes, "http-request disable-l7-retry unless { be_sess_rate lt 1000 } METH_GET"]
        }
        var repeatableCondition = "{ req.hdr_val(content-length) 1:65536 }"
        if retry.isOnlyIdempotent == true {
            let unsafeCondition = "{ method POST PATCH LOCK }"
            lines.append("http-request disable-l7-retry if \(unsafeCondition)")
            repeatableCondition += " !\(unsafeCondition)"
        }
        // HAProxy can repeat only a request that it had whole, in one buffer, when it first passed it on.
        if retry.attempts > 0 { lines.append("http-request wait-for-body time 60s if \(repeatableCondition)") }
        return lines + ["retries \(retry.attempts)", causes + retry.statuses.map { " \($0)" }.joined()]
    }

    private static func lines(for filter: RoutingAction.Filter, mirror: (ServiceBackend) -> String) -> [String] {
        switch filter {
        case .allowSources(let texts):
            let ranges = texts.compactMap { CIDR($0) }.map { "acl allowed src \($0)" }
            return ranges + ["http-request deny" + (ranges.isEmpty ? "" : " unless allowed")]
        case .requestHeader(let change):
            return ["http-request " + Self.text(of: change)]
        case .responseHeader(let change):
            return ["http-after-response " + Self.text(of: change)]
        case .replacePath(let path):
            return ["http-request set-path " + HAProxyText.literal(HAProxyText.path(path.isEmpty ? "/" : path))]
        case .replacePrefix(let old, let new):
            let length = HAProxyText.matchedPath(old).utf8.count + (new.isEmpty ? 1 : 0)
            let start = new.isEmpty ? "/" : HAProxyText.literal(HAProxyText.path(new))
            // The rest is kept as it was sent. The matched form takes its place if the prefix is spelled otherwise.
            let prefix = HAProxyText.pattern(matching: HAProxyText.matchedPath(old))
            let isLiteral = "{ path -m reg '^\(prefix)/' }"
            return [
                "http-request set-path %[var(txn.path)] unless \(isLiteral)",
                "http-request set-path \(start)%[path,bytes(\(length))]",
            ]
        case .mirror(let service, let numerator, let denominator):
            let chance = numerator < denominator ? " if { rand(\(denominator)) -m int lt \(numerator) }" : ""
            return ["http-request wait-for-body time 1s", "http-request lua.mirror \(mirror(service))\(chance)"]
        }
    }

    private static func text(of change: RoutingAction.HeaderChange) -> String {
        switch change {
        case .set(let name, let value): "set-header \(HAProxyText.name(name)) \(HAProxyText.literal(value))"
        case .add(let name, let value): "add-header \(HAProxyText.name(name)) \(HAProxyText.literal(value))"
        case .remove(let name): "del-header \(HAProxyText.name(name))"
        }
    }
}
