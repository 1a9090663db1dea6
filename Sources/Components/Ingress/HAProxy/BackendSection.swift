internal import Core

/// A `backend` of HAProxy's configuration, which carries out one action, without its servers.
struct BackendSection: Hashable, Sendable {
    let name: String
    private(set) var lines: [String] = []
    /// The Service whose endpoints are its servers.
    private(set) var service: ServiceBackend?

    /// - Parameter mirror: the arguments of the Lua action that copies a request to a Service.
    init(name: String, action: RoutingAction, mirror: (ServiceBackend) -> String) {
        self.name = name
        for filter in action.filters { self.lines += Self.lines(for: filter, mirror: mirror) }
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
            self.lines += Self.lines(forwarding: action, as: service.scheme)
        }
    }

    private static func lines(forwarding action: RoutingAction, as scheme: ServiceBackend.Scheme) -> [String] {
        guard scheme != .tcp else { return ["mode tcp"] }
        var lines = action.timeoutMilliseconds.map { ["timeout server \($0)ms"] } ?? []
        if scheme == .h2c { lines.append("default-server proto h2") }
        // Pods' certificates are not verified, because they have no common CA and seldom name the pods' addresses.
        if scheme == .https { lines.append("default-server ssl verify none alpn h2,http/1.1 sni var(txn.host)") }
        let causes = "retry-on conn-failure empty-response"
        guard let retry = action.retry else {
            // A terminating pod may close a connection while a request is in flight.
            return lines + [causes, "http-request disable-l7-retry unless METH_GET"]
        }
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
            // The rest comes from `txn.path`, because only the matched form is known to start with the prefix.
            let length = HAProxyText.path(old).utf8.count + (new.isEmpty ? 1 : 0)
            let start = new.isEmpty ? "/" : HAProxyText.literal(HAProxyText.path(new))
            return ["http-request set-path \(start)%[var(txn.path),bytes(\(length))]"]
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
