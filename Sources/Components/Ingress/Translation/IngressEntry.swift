internal import Core
internal import KubernetesClient

/// The rules for one host and path of an Ingress: one, or with a canary several.
struct IngressEntry {
    let owner: ObjectKey
    let host: HostPattern
    let path: IngressPath
    var action: RoutingAction
    var pattern: RoutingPattern?
    var canary: (share: IngressAnnotations.Canary, action: RoutingAction)?
    /// The external authentication, which is not yet among the action's guards.
    var external: AccessAnnotations.External?
    var redirectsToHTTPS = false
    let isGuarded: Bool
    private let isOnHTTP: Bool
    private let isOnHTTPS: Bool

    /// - Parameter isSecured: true if `spec.tls` names the host.
    init(host: HostPattern, path: IngressPath, action: RoutingAction, source: IngressSource, isSecured: Bool) {
        let annotations = source.annotations
        let isChallenge = path.isChallenge
        self.owner = source.key
        self.host = host
        self.path = path
        self.action = action
        self.pattern = path.pattern
        self.isGuarded = source.policy.isGuarded
        self.isOnHTTP = annotations.servesHTTP || annotations.redirectsAlways || isChallenge
        self.isOnHTTPS = annotations.servesHTTPS
        guard !isChallenge else { return }
        if case .service = action.target { self.external = source.policy.external }
        self.redirectsToHTTPS =
            annotations.redirectsAlways || annotations.isPassthrough || annotations.redirectsWithTLS && isSecured
    }

    /// Returns its rules for the HTTP or the HTTPS port.
    func rules(isTLS: Bool, settings: IngressSettings) -> [RoutingRule] {
        guard isTLS ? self.isOnHTTPS : self.isOnHTTP else { return [] }
        var main = self.action
        if !isTLS, self.redirectsToHTTPS {
            guard settings.proxy.trustsForwardedHeaders else {
                let port = settings.httpsPort == 443 ? nil : settings.httpsPort
                return [
                    self.rule([.init(action: .init(target: .redirect(isTLS: true, host: nil, port: port, status: 308)))]
                    )
                ]
            }
            // A proxy in front may have ended TLS, and would be redirected for ever.
            let others = main.guards ?? []
            main.require(.https(port: settings.httpsPort))
            main.guards = [.https(port: settings.httpsPort)] + others
        }
        guard let (share, own) = self.canary else { return [self.rule([.init(action: main)])] }
        // As in ingress-nginx, a canary takes everything but its backend from the main Ingress.
        var other = main
        if case .service(let usual) = main.target {
            other.target = own.target
            other.origin = own.origin
            if case .service(var service) = own.target, service.scheme == .http {
                service.scheme = usual.scheme
                other.target = .service(service)
            }
        }
        let overrides = share.overrides.map { self.rule([.init(action: $1 ? other : main)], conditions: [$0]) }
        let rest = max(share.total - share.weight, 0)
        return overrides + [self.rule([.init(weight: share.weight, action: other), .init(weight: rest, action: main)])]
    }

    private func rule(_ choices: [RoutingRule.Choice], conditions: [RoutingRule.Condition] = []) -> RoutingRule {
        var rule = RoutingRule(host: self.host, path: self.path.match, conditions: conditions, choices: choices)
        rule.scopes = [RoutingScope(namespace: self.owner.namespace)]
        rule.pattern = self.pattern
        return rule
    }

    /// Puts the entries that have patterns into ingress-nginx's order. A host's patterns are tried before its other
    /// paths, so those that should go before one of them get a pattern too.
    static func ranked(_ entries: [IngressEntry]) -> [IngressEntry] {
        let lowest = Dictionary(
            entries.filter { $0.pattern != nil }.map { ($0.host, $0.path.rank) },
            uniquingKeysWith: min
        )
        guard !lowest.isEmpty else { return entries }
        var plain: [IngressEntry] = []
        var patterned: [(rank: Int, entry: IngressEntry)] = []
        for var entry in entries {
            guard let lowest = lowest[entry.host], entry.path.rank >= lowest else {
                plain.append(entry)
                continue
            }
            entry.pattern = entry.pattern ?? entry.path.equivalentPattern(ignoringCase: entry.isGuarded)
            patterned.append((entry.path.rank, entry))
        }
        return patterned.sorted { $0.rank > $1.rank }.map(\.entry) + plain
    }
}
