internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Translates the Ingresses of one site. A field that is wrong is left out, and all else is served.
struct IngressTranslation {
    /// A host and path, which only one Ingress can have on a port.
    private struct Claim: Hashable {
        var host: HostPattern
        var path: RoutingRule.Path
        var isTLS: Bool
    }

    /// The Ingresses that are ours, each with its problems.
    private(set) var problems: [ObjectKey: [FieldProblem]] = [:]
    private(set) var certificates: IngressCertificates
    private let ports: IngressSite.Ports
    private let classes: IngressClasses
    private let attachments: [TableAttachment]
    private let sources: [IngressSource]
    /// The guards for client certificates. As in nginx, one holds for all paths that a namespace has on a host.
    private var clients: [HostClaim: RoutingGuard.ClientCertificate] = [:]
    private var entries: [IngressEntry] = []
    /// The places in `entries`.
    private var claims: [Claim: Int] = [:]
    /// The redirects of `app-root`, which come before all rules.
    private var roots: [IngressEntry] = []
    /// Default backends, which come after all rules of their hosts.
    private var fallbacks: [IngressEntry] = []
    /// The default backend of an Ingress without rules, which is meant for all hosts and comes before the others.
    private var standard: IngressEntry?
    private var passedThrough: [HostPattern: ObjectKey] = [:]
    private var omitted = OmittedGuards()

    init(_ ours: [NetworkingV1.Ingress], at ports: IngressSite.Ports, classes: IngressClasses, world: World) {
        self.classes = classes
        self.ports = ports
        self.certificates = IngressCertificates(port: ports.https)
        var objects = AnnotationObjects(world)
        // The list is sorted by namespace and name, and this sort is stable.
        let byAge = ours.map { ($0.metadata.creationTimestamp.seconds, $0) }.sorted { $0.0 < $1.0 }
        let all = byAge.compactMap { _, ingress -> IngressSource? in
            let work = GuardedWork(translating: ingress)
            return work.isSkipped ? nil : work.run { IngressSource(ingress, objects: &objects) }
        }
        self.attachments = objects.attachments
        // Canaries come last, because each needs its main Ingress.
        self.sources = all.filter { $0.annotations.canary == nil } + all.filter { $0.annotations.canary != nil }
        var aliases: [HostClaim: (hosts: [String], field: String)] = [:]
        var clientBytes: [String: Int] = [:]
        var policyBytes: [String: Int] = [:]
        for source in self.sources.reversed() {
            if let own = source.annotations.aliases, let rule = source.rules.first {
                aliases[source.claim(to: rule.host)] = own
            }
            guard let check = source.policy.clients else { continue }
            for rule in source.rules where rule.host != .any { self.clients[source.claim(to: rule.host)] = check }
            clientBytes[source.key.namespace] = max(
                clientBytes[source.key.namespace] ?? 0,
                100 + PublishedTable.size(of: check)
            )
        }
        for source in self.sources {
            let namespace = source.key.namespace
            let own = source.policy.bytes + (clientBytes[namespace] ?? 0)
            let largest = max(policyBytes[namespace] ?? 0, own + source.key.name.utf8.count)
            policyBytes[namespace] = largest
            source.add(aliases)
            // A canary takes its policy from another Ingress of its namespace.
            source.measure(policyBytes: source.annotations.canary == nil ? own : largest)
        }
    }

    /// Adds the hosts, the Secrets and the room that the Ingresses need.
    func ask(_ demand: inout TableDemand) {
        for source in self.sources {
            let tls = source.ingress.spec.tls
            let metadata = source.ingress.metadata
            let namespace = source.key.namespace
            let sharing = HostRequest.Sharing(metadata)
            let hosts =
                source.rules.map(\.host) + tls.flatMap(\.hosts).map(HostPattern.init(ingress:))
                + source.twins.map(\.twin)
            demand.hosts += hosts.map {
                HostRequest(claim: source.claim(to: $0), sharing: sharing, since: metadata.creationTimestamp.seconds)
            }
            demand.add(source.size, for: namespace)
            let secrets = tls.map { ObjectKey(namespace: namespace, name: $0.secretName) }
            demand.keyPairs[namespace, default: []].formUnion(
                secrets + [source.policy.backendKeyPair?.key].compactMap(\.self)
            )
        }
        for attachment in self.attachments { demand.add((0, attachment.charge), for: attachment.namespace) }
    }

    mutating func add(to builder: inout TableBuilder) {
        guard !self.sources.isEmpty else { return }
        // The certificates go first, because one Ingress's decides whether another's paths redirect.
        let admitted = self.sources.filter { source in
            GuardedWork(translating: source.ingress).run { self.admit(source, to: &builder) }
        }
        let defaultProblem = self.certificates.addDefault(to: &builder)
        self.entries.reserveCapacity(admitted.count)
        var verified: [(claim: HostClaim, authority: String)] = []
        for source in admitted {
            if let defaultProblem, !source.ingress.spec.tls.isEmpty {
                self.problems[source.key]?.append(defaultProblem)
            }
            self.certificates.addAliases(of: source, to: &builder)
            let rules = GuardedWork(translating: source.ingress).run { self.addRules(of: source, to: &builder) }
            verified += self.verification(of: rules, source: source)
        }
        let defaults = [self.standard].compactMap(\.self) + self.fallbacks
        var entries = self.authenticated(self.rootsAndRanked + defaults, services: builder.services)
        for (key, problem) in self.omitted.close(&entries) { self.report(problem, of: key) }
        let settings = builder.settings
        for (number, isTLS) in [(self.ports.http, false), (self.ports.https, true)] {
            guard !isTLS || builder.table.ports.contains(where: { $0.number == number }) else { continue }
            builder.table.edit(port: number, isTLS: isTLS) { port in
                port.rules += entries.flatMap { $0.rules(isTLS: isTLS, settings: settings) }
                if isTLS { IngressCertificates.verify(verified, on: &port) }
                guard !self.ports.areShared else { return }
                port.publicNumber = isTLS ? settings.httpsPort : settings.httpPort
                port.isOfClass = true
            }
            if self.ports.areShared { self.yield(number, in: &builder) }
        }
    }

    private var rootsAndRanked: [IngressEntry] {
        let patterned = Set(self.entries.lazy.filter { $0.pattern != nil }.map(\.host))
        let roots = self.roots.map { root in
            var root = root
            if patterned.contains(root.host) { root.pattern = root.path.equivalentPattern(ignoringCase: false) }
            return root
        }
        let ranked = IngressEntry.ranked(self.entries)
        return roots.isEmpty ? ranked : roots + ranked
    }

    /// Reserves an Ingress's room and publishes its Secrets; returns false if there is no room.
    private mutating func admit(_ source: IngressSource, to builder: inout TableBuilder) -> Bool {
        let notices = [
            HostRequest.Sharing(source.ingress.metadata).problem, self.classes.substitution(for: source.ingress),
        ]
        var others = notices.compactMap(\.self)
        defer { self.problems[source.key] = source.policy.problems + others }
        do {
            try builder.reserve(source.size, for: source.key.namespace)
        } catch {
            others.append(error)
            self.omitted.add(source)
            return false
        }
        source.policy.publish(to: &builder)
        others += self.certificates.add(source, to: &builder)
        return true
    }

    /// Leaves a port to the LoadBalancer that has it, such as that of another ingress controller.
    private mutating func yield(_ port: Int, in builder: inout TableBuilder) {
        guard let problem = builder.services.conflict(onPort: port, at: "spec"),
            builder.table.ports.contains(where: { $0.number == port })
        else { return }
        builder.table.ports.removeAll { $0.number == port }
        for key in self.problems.keys { self.problems[key]?.append(problem) }
    }

    private mutating func report(_ problem: FieldProblem, of key: ObjectKey) {
        // Aliases and paths repeat problems, and only the first few become events.
        if self.problems[key]?.prefix(100).contains(problem) == false { self.problems[key]?.append(problem) }
    }

    /// False, with a problem for the Ingress, if its namespace may not use a host.
    private mutating func mayUse(_ host: HostPattern, source: IngressSource, owners: HostOwners, at field: String)
        -> Bool
    {
        let problem = owners.problem(with: source.claim(to: host), at: field)
        if let problem { self.report(problem, of: source.key) }
        return problem == nil
    }

    /// Returns the hosts whose handshakes must ask for a client certificate.
    private mutating func verification(of rules: [IngressSource.Rule], source: IngressSource) -> [(
        claim: HostClaim, authority: String
    )] {
        guard let own = source.policy.clients, let field = source.annotations.access.clients?.secret.field else {
            return []
        }
        let usable = rules.filter { self.clients[source.claim(to: $0.original)]?.authority == own.authority }
        if usable.count < max(rules.count, 1) {
            let text = "needs rules with hosts, for which no older Ingress has another CA; other requests are refused"
            self.report(.unsupported(field, text), of: source.key)
        }
        return usable.map { (source.claim(to: $0.host), own.authority) }
    }

    /// Returns the rules whose hosts the Ingress may use.
    private mutating func addRules(of source: IngressSource, to builder: inout TableBuilder) -> [IngressSource.Rule] {
        let rules = source.rules.filter {
            self.mayUse($0.host, source: source, owners: builder.owners, at: $0.hostField)
        }
        for rule in rules {
            for (number, path) in rule.paths.enumerated() {
                do {
                    try self.add(
                        path,
                        of: rule,
                        source: source,
                        to: &builder,
                        at: "spec.rules[\(rule.index)].http.paths[\(number)]"
                    )
                } catch {
                    self.report(error, of: source.key)
                }
            }
        }
        guard source.annotations.canary == nil else { return rules }
        self.addRedirects(for: rules, source: source, owners: builder.owners)
        guard let backend = source.ingress.spec.defaultBackend else { return rules }
        let service = self.service(backend, of: source.key, among: builder.services, at: "spec.defaultBackend")
        let action = source.policy.action(for: IngressPath(), service: service)
        let entries = (rules + [nil]).map { self.entry(IngressPath(), of: $0, action: action, source: source) }
        if source.rules.isEmpty, self.standard == nil {
            self.standard = entries.first
            return rules
        }
        // If another has the default backend, this one still serves the hosts of its own namespace.
        self.fallbacks += entries
        if source.rules.isEmpty, let other = self.standard {
            let text = "the Ingress \(other.owner) has the default backend"
            self.report(FieldProblem(FieldProblem.hostConflict, at: "spec.defaultBackend", text), of: source.key)
        }
        return rules
    }

    private mutating func addRedirects(for rules: [IngressSource.Rule], source: IngressSource, owners: HostOwners) {
        var action = RoutingAction(target: .status(503))
        if let location = source.annotations.applicationRoot {
            action.options.redirect = .init(location: location, status: 302)
            self.roots += rules.map { self.entry(IngressPath(.exact("/")), of: $0, action: action, source: source) }
        }
        guard let field = source.annotations.wwwField else { return }
        for (twin, host) in source.twins where self.mayUse(twin, source: source, owners: owners, at: field) {
            let location = RequestTemplate(parts: [.variable(.scheme), .text("://" + host), .variable(.target)])
            action.options.redirect = .init(location: location, status: 308)
            self.fallbacks.append(
                IngressEntry(host: twin, path: IngressPath(), action: action, source: source, isSecured: false)
            )
        }
    }

    private mutating func add(
        _ written: NetworkingV1.HTTPIngressPath,
        of rule: IngressSource.Rule,
        source: IngressSource,
        to builder: inout TableBuilder,
        at field: String
    ) throws(FieldProblem) {
        var path = IngressPath(written)
        do {
            if source.annotations.canary == nil {
                try path.read(
                    written,
                    annotations: source.annotations,
                    isGuarded: source.policy.isGuarded,
                    at: "\(field).path"
                )
            }
            if let pattern = path.pattern { try builder.reserve(pattern, for: rule.host, at: "\(field).path") }
        } catch  where source.policy.isGuarded {
            // Its requests would otherwise go to a rule without a guard.
            path.widen()
            self.entries.append(self.entry(path, of: rule, action: .init(target: .status(503)), source: source))
            throw error
        }
        if path.pattern?.isAmbiguous == true {
            let text =
                "\"\(written.path.prefix(200))\" can backtrack without end, and requests for which it does get 500; "
            self.report(
                FieldProblem("SlowPattern", at: "\(field).path", text + "do not nest repetitions"),
                of: source.key
            )
        }
        let service = self.service(written.backend, of: source.key, among: builder.services, at: "\(field).backend")
        var entry = self.entry(
            path,
            of: rule,
            action: source.policy.action(for: path, service: service),
            source: source
        )
        do {
            if source.annotations.isPassthrough, !path.isChallenge {
                try self.passThrough(entry, to: &builder, at: field)
            }
        } catch  where entry.isGuarded {
            self.report(error.closing, of: source.key)
            entry.action = RoutingAction(target: .status(503))
        }
        try self.claim(entry, annotations: source.annotations, at: field)
    }

    private func entry(_ path: IngressPath, of rule: IngressSource.Rule?, action: RoutingAction, source: IngressSource)
        -> IngressEntry
    {
        let claim = source.claim(to: rule?.original ?? .any)
        let isSecured = self.certificates.isSecured(claim)
        var entry = IngressEntry(
            host: rule?.host ?? .any,
            path: path,
            action: action,
            source: source,
            isSecured: isSecured
        )
        if let check = source.policy.clients ?? self.clients[claim], !path.isChallenge {
            if check.authority.isEmpty {
                entry.action = .init(target: .status(503))
            } else {
                entry.action.require(.clientCertificate(check))
            }
        }
        return entry
    }

    private mutating func service(
        _ backend: NetworkingV1.IngressBackend,
        of ingress: ObjectKey,
        among services: ServiceDirectory,
        at field: String
    ) -> ServiceBackend? {
        do throws(FieldProblem) {
            guard let named = backend.service else {
                throw .unsupported("\(field).resource", "only Services are backends")
            }
            let key = ObjectKey(namespace: ingress.namespace, name: named.name)
            return try services.backend(key, port: (Int(named.port.number), named.port.name), at: "\(field).service")
        } catch {
            self.report(error, of: ingress)
            return nil
        }
    }

    private mutating func passThrough(_ entry: IngressEntry, to builder: inout TableBuilder, at field: String)
        throws(FieldProblem)
    {
        guard entry.host != .any, !entry.isGuarded else {
            throw .unsupported(field, "ssl-passthrough needs a host, and cannot have source ranges or authentication")
        }
        guard self.passedThrough[entry.host] != entry.owner else { return }
        if let other = self.passedThrough[entry.host] ?? self.certificates.owner(of: entry.host) {
            throw FieldProblem(
                FieldProblem.hostConflict,
                at: field,
                "TLS for this host is taken by the Ingress \(other)"
            )
        }
        guard case .service(var service) = entry.action.target else { return }
        service.scheme = .tcp
        self.passedThrough[entry.host] = entry.owner
        builder.table.edit(port: self.ports.https, isTLS: true) { port in
            let choice = RoutingRule.Choice(action: .init(target: .service(service), origin: entry.action.origin))
            let scopes = [RoutingScope(namespace: entry.owner.namespace)]
            port.passthrough.append(RoutingRule(host: entry.host, choices: [choice], scopes: scopes))
        }
    }

    private mutating func claim(_ entry: IngressEntry, annotations: IngressAnnotations, at field: String)
        throws(FieldProblem)
    {
        let ports = (annotations.servesHTTP ? [false] : []) + (annotations.servesHTTPS ? [true] : [])
        let claims = ports.map { Claim(host: entry.host, path: entry.path.claim, isTLS: $0) }
        guard let place = claims.compactMap({ self.claims[$0] }).first else {
            guard annotations.canary == nil else {
                throw .unsupported(field, "a canary needs another Ingress with this host and path")
            }
            for claim in claims { self.claims[claim] = self.entries.count }
            return self.entries.append(entry)
        }
        let owner = self.entries[place].owner
        if let canary = annotations.canary, self.entries[place].canary == nil, owner.namespace == entry.owner.namespace
        {
            return self.entries[place].canary = (canary, entry.action)
        }
        // A rule without a host still serves the hosts of its own namespace.
        if entry.host == .any, annotations.canary == nil, owner.namespace != entry.owner.namespace {
            self.entries.append(entry)
        }
        throw FieldProblem(FieldProblem.hostConflict, at: field, "this host and path are taken by the Ingress \(owner)")
    }

    /// Completes the guards for external authentication.
    private mutating func authenticated(_ entries: [IngressEntry], services: ServiceDirectory) -> [IngressEntry] {
        guard entries.contains(where: { $0.external != nil }) else { return entries }
        let servers = AuthenticationServers(entries: self.entries, services: services)
        return entries.map { entry in
            guard var external = entry.external else { return entry }
            var entry = entry
            do throws(FieldProblem) {
                external.check.service = try servers.server(at: external.url, for: entry, field: external.field)
                entry.action.require(.external(external.check))
            } catch {
                self.report(error.closing, of: entry.owner)
                entry.action = RoutingAction(target: .status(503))
            }
            return entry
        }
    }
}

extension GuardedWork {
    /// The ingress controller's work on an Ingress.
    fileprivate init(translating ingress: NetworkingV1.Ingress) {
        self.init("ingress-controller", on: ingress.underlying)
    }
}
