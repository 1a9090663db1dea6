internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Translates the Ingresses of our classes. A field that is wrong is left out, and all else is served.
struct IngressTranslation {
    /// A host and path, which only one Ingress can have.
    private struct Claim: Hashable {
        var host: HostPattern
        var path: RoutingRule.Path
    }

    /// The rules for a claim: one, or with a canary several.
    private struct Entry {
        var owner: ObjectKey
        var rules: [RoutingRule]
        var redirects = false
        var hasCanary = false
    }

    /// One Ingress while it is read.
    private struct Source {
        var key: ObjectKey
        var ingress: NetworkingV1.Ingress
        var annotations: IngressAnnotations
        var size = (rules: 0, bytes: 0)
        /// The hosts for which it has a certificate that can be served.
        var secured: Set<HostPattern> = []

        var scopes: [RoutingScope] { [RoutingScope(namespace: self.key.namespace)] }
    }

    /// The maximum size of a rule in bytes, without its host, path, namespace and filters.
    private static let ruleBytes = 500

    /// The Ingresses that are ours, each with its problems.
    private(set) var problems: [ObjectKey: [FieldProblem]] = [:]
    private let classes: IngressClasses
    private var sources: [Source]
    private var entries: [Claim: Entry] = [:]
    private var order: [Claim] = []
    /// Rules without a host whose path another namespace has. They still serve the hosts of their own namespace.
    private var shadowed: [Entry] = []
    /// Default backends, which come after all rules of their hosts.
    private var fallbacks: [Entry] = []
    /// The default backend of an Ingress without rules, which is meant for all hosts and comes before the others.
    private var standard: Entry?
    private var certificates: [HostPattern: (owner: ObjectKey, pem: String)] = [:]
    private var passedThrough: [HostPattern: ObjectKey] = [:]

    init(_ world: World) {
        self.classes = IngressClasses(world)
        let ours = world.list(NetworkingV1.Ingress.self).filter(self.classes.serves)
        let all = ours.sorted { $0.metadata.precedes($1.metadata) }.compactMap { ingress -> Source? in
            let work = GuardedWork(translating: ingress)
            guard !work.isSkipped else { return nil }
            let annotations = work.run { IngressAnnotations(ingress.metadata.annotations) }
            return Source(key: ObjectKey(ingress.metadata), ingress: ingress, annotations: annotations)
        }
        // Canaries come last, because each needs its main Ingress.
        self.sources = all.filter { $0.annotations.canary == nil } + all.filter { $0.annotations.canary != nil }
        var filterBytesMax: [String: Int] = [:]
        for (index, source) in self.sources.enumerated() {
            let (annotations, namespace) = (source.annotations, source.key.namespace)
            let filters = annotations.sources + annotations.hostHeader + [.replacePath(annotations.rewriteTarget ?? "")]
            let filterBytes = PublishedTable.size(of: filters)
            filterBytesMax[namespace] = max(filterBytesMax[namespace] ?? 0, filterBytes)
            // A canary takes its filters from another Ingress of its namespace.
            let taken = annotations.canary == nil ? nil : filterBytesMax[namespace]
            self.sources[index].size = Self.size(of: source, filterBytes: taken ?? filterBytes)
        }
    }

    /// Adds the hosts, the Secrets and the room that the Ingresses need.
    func ask(_ demand: inout TableDemand) {
        for source in self.sources {
            let (spec, metadata, namespace) = (source.ingress.spec, source.ingress.metadata, source.key.namespace)
            let sharing = HostRequest.Sharing(metadata)
            demand.hosts += (spec.rules.map(\.host) + spec.tls.flatMap(\.hosts)).map { name in
                let claim = HostClaim(host: HostPattern(ingress: name), namespace: namespace)
                return HostRequest(claim: claim, sharing: sharing, since: metadata.creationTimestamp.seconds)
            }
            demand.add(source.size, for: namespace)
            let secrets = spec.tls.map { ObjectKey(namespace: namespace, name: $0.secretName) }
            demand.keyPairs[namespace, default: []].formUnion(secrets)
        }
    }

    mutating func add(to builder: inout TableBuilder) {
        for var source in self.sources {
            let (spec, sharing) = (source.ingress.spec, HostRequest.Sharing(source.ingress.metadata))
            let others = [sharing.problem, self.classes.substitution(for: source.ingress)]
            self.problems[source.key] = source.annotations.problems + others.compactMap(\.self)
            GuardedWork(translating: source.ingress).run {
                self.attempt(for: source.key) { own throws(FieldProblem) in
                    try builder.reserve(source.size, for: source.key.namespace)
                    if source.annotations.canary == nil { own.addCertificates(of: spec, source: &source, to: &builder) }
                    own.addRules(of: spec, source: source, to: &builder)
                }
            }
        }
        guard !self.sources.isEmpty else { return }
        let defaults = [self.standard].compactMap(\.self) + self.fallbacks
        let entries = self.order.compactMap { self.entries[$0] } + self.shadowed + defaults
        let ports = builder.ports
        defer { for port in [ports.http, ports.https] { self.yield(port, in: &builder) } }
        builder.table.edit(port: ports.http, isTLS: false) { port in
            port.rules += entries.flatMap { $0.redirects ? Self.redirection(of: $0, to: ports.https) : $0.rules }
        }
        guard builder.table.ports.contains(where: { $0.number == ports.https }) else { return }
        builder.table.edit(port: ports.https, isTLS: true) { $0.rules += entries.flatMap(\.rules) }
    }

    /// Leaves a port to the LoadBalancer that has it, such as that of another ingress controller.
    private mutating func yield(_ port: Int, in builder: inout TableBuilder) {
        guard let problem = builder.services.conflict(onPort: port, at: "spec"),
            builder.table.ports.contains(where: { $0.number == port })
        else { return }
        builder.table.ports.removeAll { $0.number == port }
        for key in self.problems.keys { self.problems[key]?.append(problem) }
    }

    /// Returns an upper bound on an Ingress's size in the table. Each rule repeats its filters, and is on two ports.
    private static func size(of source: Source, filterBytes: Int) -> (rules: Int, bytes: Int) {
        let spec = source.ingress.spec
        let hosts = spec.rules.map(\.host)
        let paths = spec.rules.flatMap { rule in
            let host = rule.host.utf8.count
            // A rewrite repeats the path.
            return (rule.ingressRuleValue.http?.paths ?? []).map { host + 2 * PublishedTable.size(ofText: $0.path) }
        }
        let tls = spec.tls
        let certificates = tls.reduce(0) { $0 + max($1.hosts.isEmpty ? hosts.count : $1.hosts.count, 1) }
        let rules = 1 + hosts.count + paths.count + certificates
        guard rules <= TableBuilder.rulesPerObjectMax else { return (rules, 0) }
        let names = hosts + tls.flatMap { entry in (entry.hosts.isEmpty ? hosts : entry.hosts) }
        let overrides = source.annotations.canary?.overrides.map(\.condition)
        let copies = 2 * (overrides.map { $0.count + 2 } ?? 1) + (source.annotations.isPassthrough ? 1 : 0)
        let frame = Self.ruleBytes + 2 * source.key.namespace.utf8.count + filterBytes
        let texts = paths.reduce(0, +) + names.reduce(0) { $0 + $1.utf8.count }
        return (rules, copies * (rules * frame + texts) + 2 * paths.count * PublishedTable.size(of: overrides ?? []))
    }

    private static func redirection(of entry: Entry, to port: Int) -> [RoutingRule] {
        let target = RoutingAction.Target.redirect(isTLS: true, host: nil, port: port == 443 ? nil : port, status: 308)
        return entry.rules.suffix(1).map {
            RoutingRule(
                host: $0.host,
                path: $0.path,
                choices: [.init(action: .init(target: target))],
                scopes: $0.scopes
            )
        }
    }

    private mutating func attempt(for key: ObjectKey, _ body: (inout Self) throws(FieldProblem) -> Void) {
        do { try body(&self) } catch { self.problems[key, default: []].append(error) }
    }

    /// False, with a problem for the Ingress, if its namespace may not use a host.
    private mutating func mayUse(_ host: HostPattern, source: Source, owners: HostOwners, at field: String) -> Bool {
        let problem = owners.problem(with: HostClaim(host: host, namespace: source.key.namespace), at: field)
        if let problem { self.problems[source.key, default: []].append(problem) }
        return problem == nil
    }

    private mutating func addCertificates(
        of spec: NetworkingV1.IngressSpec,
        source: inout Source,
        to builder: inout TableBuilder
    ) {
        for (index, tls) in spec.tls.enumerated() where !source.annotations.isPassthrough {
            let (key, field) = (source.key, "spec.tls[\(index)]")
            let secret = ObjectKey(namespace: key.namespace, name: tls.secretName)
            let names = tls.hosts.isEmpty ? spec.rules.map(\.host) : tls.hosts
            self.attempt(for: key) { own throws(FieldProblem) in
                guard !tls.secretName.isEmpty else {
                    throw FieldProblem("InvalidCertificateRef", at: "\(field).secretName", "is needed")
                }
                let pem = try builder.keyPair(secret, for: key.namespace, at: "\(field).secretName")
                for name in names.isEmpty ? [""] : names {
                    let host = HostPattern(ingress: name)
                    guard own.mayUse(host, source: source, owners: builder.owners, at: "\(field).hosts") else {
                        continue
                    }
                    source.secured.insert(host)
                    guard let other = own.certificates[host] else {
                        own.certificates[host] = (key, pem)
                        builder.serve((secret, pem), for: host, port: builder.ports.https, scopes: source.scopes)
                        continue
                    }
                    guard other.pem != pem else { continue }
                    let text = "\"\(name)\" has the certificate of the Ingress \(other.owner)"
                    own.problems[key, default: []].append(
                        FieldProblem(FieldProblem.hostConflict, at: "\(field).hosts", text)
                    )
                }
            }
        }
    }

    private mutating func addRules(of spec: NetworkingV1.IngressSpec, source: Source, to builder: inout TableBuilder) {
        var hosts: [HostPattern] = []
        for (index, rule) in spec.rules.enumerated() {
            let host = HostPattern(ingress: rule.host)
            guard self.mayUse(host, source: source, owners: builder.owners, at: "spec.rules[\(index)].host") else {
                continue
            }
            hosts.append(host)
            for (number, path) in (rule.ingressRuleValue.http?.paths ?? []).enumerated() {
                let field = "spec.rules[\(index)].http.paths[\(number)]"
                self.attempt(for: source.key) { own throws(FieldProblem) in
                    let (match, rewrite) = try own.read(path, of: host, source: source, at: field)
                    var action = own.action(path.backend, source: source, builder: builder, at: "\(field).backend")
                    action.filters += rewrite
                    let rule = RoutingRule(host: host, path: match, choices: [.init(action: action)])
                    if source.annotations.isPassthrough {
                        try own.passThrough(rule, source: source, to: &builder, at: field)
                    }
                    try own.claim(rule, source: source, at: field)
                }
            }
        }
        guard let backend = spec.defaultBackend, source.annotations.canary == nil else { return }
        let action = self.action(backend, source: source, builder: builder, at: "spec.defaultBackend")
        if spec.rules.isEmpty {
            let entry = Self.entry(RoutingRule(choices: [.init(action: action)]), source: source)
            if let other = self.standard {
                // It still serves the hosts of its own namespace.
                self.fallbacks.append(entry)
                let text = "the Ingress \(other.owner) has the default backend"
                let problem = FieldProblem(FieldProblem.hostConflict, at: "spec.defaultBackend", text)
                return self.problems[source.key, default: []].append(problem)
            }
            return self.standard = entry
        }
        for host in hosts + [.any] {
            self.fallbacks.append(Self.entry(RoutingRule(host: host, choices: [.init(action: action)]), source: source))
        }
    }

    /// Parses a path. If the path of an access-controlled Ingress is invalid, the enclosing prefix answers 503, because
    /// its requests would otherwise go to an unprotected rule.
    private mutating func read(
        _ path: NetworkingV1.HTTPIngressPath,
        of host: HostPattern,
        source: Source,
        at field: String
    ) throws(FieldProblem) -> (match: RoutingRule.Path, rewrite: [RoutingAction.Filter]) {
        do {
            return try IngressPath.read(path, annotations: source.annotations, at: "\(field).path")
        } catch  where source.annotations.isGuarded {
            let refusal = [RoutingRule.Choice(action: .init(target: .status(503)))]
            let rule = RoutingRule(host: host, path: IngressPath.enclosing(path.path), choices: refusal)
            self.attempt(for: source.key) { own throws(FieldProblem) in try own.claim(rule, source: source, at: field) }
            throw error
        }
    }

    private static func entry(_ rule: RoutingRule, source: Source) -> Entry {
        let annotations = source.annotations
        let isSecured = !source.secured.isDisjoint(with: [rule.host, .any] + rule.host.wildcards.prefix(1))
        let redirects =
            annotations.redirectsAlways || annotations.isPassthrough || annotations.redirectsWithTLS && isSecured
        var rule = rule
        rule.scopes = source.scopes
        return Entry(owner: source.key, rules: [rule], redirects: redirects)
    }

    /// Returns the action for a backend. A missing backend answers 503, so that its requests do not go to a shorter
    /// path.
    private mutating func action(
        _ backend: NetworkingV1.IngressBackend,
        source: Source,
        builder: TableBuilder,
        at field: String
    ) -> RoutingAction {
        let annotations = source.annotations
        var action = RoutingAction(target: .status(503))
        self.attempt(for: source.key) { _ throws(FieldProblem) in
            guard let named = backend.service else {
                throw .unsupported("\(field).resource", "only Services are backends")
            }
            let key = ObjectKey(namespace: source.key.namespace, name: named.name)
            var service = try builder.services.backend(
                key,
                port: (Int(named.port.number), named.port.name),
                at: "\(field).service"
            )
            service.scheme = annotations.scheme ?? service.scheme
            guard !annotations.isClosed else { return }
            action = RoutingAction(
                target: .service(service),
                filters: annotations.sources + annotations.hostHeader,
                timeoutMilliseconds: annotations.timeoutMilliseconds,
                retry: annotations.retry
            )
        }
        return action
    }

    private mutating func passThrough(
        _ rule: RoutingRule,
        source: Source,
        to builder: inout TableBuilder,
        at field: String
    ) throws(FieldProblem) {
        guard rule.host != .any, source.annotations.sources.isEmpty else {
            throw .unsupported(field, "ssl-passthrough needs a host, and cannot have source ranges")
        }
        guard self.passedThrough[rule.host] != source.key else { return }
        if let other = self.passedThrough[rule.host] ?? self.certificates[rule.host]?.owner {
            throw FieldProblem(
                FieldProblem.hostConflict,
                at: field,
                "TLS for this host is taken by the Ingress \(other)"
            )
        }
        guard case .service(var service) = rule.choices.first?.action.target else { return }
        service.scheme = .tcp
        self.passedThrough[rule.host] = source.key
        builder.table.edit(port: builder.ports.https, isTLS: true) { port in
            let choice = RoutingRule.Choice(action: .init(target: .service(service)))
            port.passthrough.append(RoutingRule(host: rule.host, choices: [choice], scopes: source.scopes))
        }
    }

    private mutating func claim(_ rule: RoutingRule, source: Source, at field: String) throws(FieldProblem) {
        let claim = Claim(host: rule.host, path: rule.path)
        guard var entry = self.entries[claim] else {
            guard source.annotations.canary == nil else {
                throw .unsupported(field, "a canary needs another Ingress with this host and path")
            }
            self.entries[claim] = Self.entry(rule, source: source)
            return self.order.append(claim)
        }
        guard let canary = source.annotations.canary, !entry.hasCanary, entry.owner.namespace == source.key.namespace,
            let main = entry.rules.first?.choices.first?.action, let own = rule.choices.first?.action
        else {
            if rule.host == .any, source.annotations.canary == nil, entry.owner.namespace != source.key.namespace {
                self.shadowed.append(Self.entry(rule, source: source))
            }
            throw FieldProblem(
                FieldProblem.hostConflict,
                at: field,
                "this host and path are taken by the Ingress \(entry.owner)"
            )
        }
        // As in ingress-nginx, a canary takes everything but its backend from the main Ingress.
        var action = main
        if case .service = main.target { action.target = own.target }
        var shared = rule
        shared.scopes = source.scopes
        shared.choices = [
            .init(weight: canary.weight, action: action),
            .init(weight: max(canary.total - canary.weight, 0), action: main),
        ]
        entry.rules = canary.overrides.map { condition, isCanary in
            RoutingRule(
                host: rule.host,
                path: rule.path,
                conditions: [condition],
                choices: [.init(action: isCanary ? action : main)],
                scopes: source.scopes
            )
        }
        entry.rules.append(shared)
        entry.hasCanary = true
        self.entries[claim] = entry
    }
}

extension GuardedWork {
    /// The ingress controller's work on an Ingress.
    fileprivate init(translating ingress: NetworkingV1.Ingress) {
        self.init("ingress-controller", on: ingress.underlying)
    }
}
