internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension GatewayTranslation {
    /// A parent reference to one of our Gateways, and the places to which it attaches its route.
    private typealias Attachment = (
        reference: DocumentField<GatewayAPI.Reference>, parent: Parent, places: Result<[Place], FieldProblem>
    )
    /// A listener to which a route attaches, with the hosts that the two have in common.
    private typealias Place = (listener: Int, hosts: [HostPattern])

    /// The limits of the Gateway API's own CRDs.
    private static let parentsMax = 32
    private static let hostnamesMax = 16

    /// Adds the hosts and the room that the routes need.
    func askForRoutes(_ demand: inout TableDemand) {
        for route in self.documents.routes {
            let namespace = route.metadata.namespace
            let sharing = HostRequest.Sharing(route.metadata)
            let attachments = self.attachments(of: route)
            for (_, parent, places) in attachments {
                // A route that takes its listener's hostname must not get it before the Gateway does.
                let since = max(
                    route.metadata.creationTimestamp.seconds,
                    parent.document.metadata.creationTimestamp.seconds
                )
                var seen: Set<HostPattern> = []
                let shared = ((try? places.get()) ?? []).filter { self.listeners[$0.listener].isShared }
                for host in shared.flatMap(\.hosts) where seen.insert(host).inserted {
                    let claim = HostClaim(host: host, namespace: namespace)
                    demand.hosts.append(
                        .init(claim: claim, gateway: parent.gateway, sharing: sharing, since: since)
                    )
                }
            }
            if !attachments.isEmpty { demand.add(self.size(of: route, with: attachments), for: namespace) }
        }
    }

    /// Attaches a route to its listeners, and decides its status.
    mutating func attach(_ route: GatewayAPI.Route, builder: inout TableBuilder) {
        let attachments = self.attachments(of: route)
        var reader = RouteReader(route, in: self.documents, backends: self.backends)
        var routeProblem: FieldProblem? = nil
        var isRead: Bool = false
        do throws(FieldProblem) {
            if !attachments.isEmpty {
                try builder.reserve(self.size(of: route, with: attachments), for: route.metadata.namespace)
                // It is read even if it cannot attach: ResolvedRefs does not depend on that.
                isRead = true
                _ = try reader.rules(at: RouteReader.Origin())
            }
        } catch {
            routeProblem = error
        }
        var entries: [Entry] = []
        var problems: [FieldProblem] = []
        for attachment in attachments {
            var rejection = routeProblem
            do throws(FieldProblem) {
                if routeProblem == nil { try self.add(route, by: attachment, reader: &reader, builder: &builder) }
            } catch {
                rejection = error
            }
            var accepted = ConditionWriter.Verdict.of("Accepted", unless: rejection)
            if let problem = rejection ?? reader.ignored {
                accepted.message = problem.message
                if !problems.contains(problem) { problems.append(problem) }
            }
            let resolved: [ConditionWriter.Verdict] = isRead ? [.of("ResolvedRefs", unless: reader.badReference)] : []
            entries.append((attachment.reference.content?.json ?? .null, [accepted] + resolved))
        }
        self.set(entries, as: "parent", of: route, problems: problems)
    }

    /// The references of a route to our Gateways. A listener that several of them name counts for the first.
    private func attachments(of route: GatewayAPI.Route) -> [Attachment] {
        var attached: Set<Int> = []
        return DocumentField(spec: route.spec).parentRefs.elements.prefix(Self.parentsMax).compactMap { reference in
            guard let (kind, key) = Self.target(of: reference, in: route), let parent = self.parents[kind]?[key] else {
                return nil
            }
            do throws(FieldProblem) {
                let places = try self.places(for: route, at: reference, of: parent)
                return (reference, parent, .success(places.filter { attached.insert($0.listener).inserted }))
            } catch {
                return (reference, parent, .failure(error))
            }
        }
    }

    private func size(of route: GatewayAPI.Route, with attachments: [Attachment]) -> (rules: Int, bytes: Int) {
        let places = attachments.flatMap { (try? $0.places.get()) ?? [] }
        let verifiesClients = places.contains { self.listeners[$0.listener].clients != nil }
        let size = RouteSize(route, verified: self.backends.policies.namespaces, verifiesClients: verifiesClients)
        let scope = attachments.map { RoutingScope(gateway: $0.parent.gateway).rawValue.utf8.count }.max() ?? 0
        return size.total(hosts: places.flatMap(\.hosts), scopeBytes: route.metadata.namespace.utf8.count + scope)
    }

    /// The listeners to which a parent reference attaches a route, each with the hosts that both have.
    private func places(
        for route: GatewayAPI.Route,
        at reference: DocumentField<GatewayAPI.Reference>,
        of parent: Parent
    ) throws(FieldProblem) -> [Place] {
        let named = parent.listeners.filter { index in
            let listener = self.listeners[index]
            return reference.content?.sectionName ?? listener.name == listener.name
                && reference.content?.port ?? listener.port == listener.port
        }
        guard !named.isEmpty else {
            throw FieldProblem("NoMatchingParent", at: reference.location, "no listener has this sectionName and port")
        }
        let labels = self.labels[route.metadata.namespace] ?? [:]
        let allowing = named.filter {
            self.listeners[$0].isAccepted && self.listeners[$0].allows(route, labels: labels)
        }
        guard !allowing.isEmpty else {
            let text = "no accepted listener allows a \(route.kind.rawValue) of this namespace"
            throw FieldProblem("NotAllowedByListeners", at: reference.location, text)
        }
        var hosts: [HostPattern] = []
        for field in try DocumentField(spec: route.spec).hostnames.elements(atMost: Self.hostnamesMax) {
            hosts.append(try field.asHost())
        }
        let places = allowing.map { index in
            (index, (hosts.isEmpty ? [.any] : hosts).compactMap(self.listeners[index].host.intersection))
        }.filter { !$1.isEmpty }
        guard !places.isEmpty else {
            throw FieldProblem("NoMatchingListenerHostname", at: "spec.hostnames", "none matches a listener's hostname")
        }
        return places
    }

    private mutating func add(
        _ route: GatewayAPI.Route,
        by attachment: Attachment,
        reader: inout RouteReader,
        builder: inout TableBuilder
    ) throws(FieldProblem) {
        let namespace = route.metadata.namespace
        let gateway = attachment.parent.gateway
        let places = try attachment.places.get()
        for host in places.filter({ self.listeners[$0.listener].isShared }).flatMap(\.hosts) {
            let claim = HostClaim(host: host, namespace: namespace)
            if let problem = builder.owners.problem(with: claim, through: gateway, at: "spec.hostnames") {
                throw problem
            }
        }
        var rules: [(listener: Int, rule: RouteReader.Rule)] = []
        for place in places {
            let listener = self.listeners[place.listener]
            let origin = RouteReader.Origin(
                isTLS: listener.isTLS,
                port: listener.port,
                clientAuthority: listener.clients?.key
            )
            for var rule in try reader.rules(at: origin) {
                rule.rule.scopes = [RoutingScope(namespace: namespace), RoutingScope(gateway: gateway)]
                guard route.kind != .tcpRoute, route.kind != .udpRoute else {
                    self.listeners[place.listener].forwarding = listener.forwarding ?? rule.rule
                    break
                }
                for host in place.hosts {
                    // Anybody may name a host at an address of their own, which must not use up the owner's budget.
                    let budget = listener.isShared ? host : .exact("\(gateway)/\(host.text)")
                    for pattern in rule.patterns { try builder.reserve(pattern, for: budget, at: "spec.rules") }
                    rule.rule.host = host
                    rules.append((place.listener, rule))
                }
            }
        }
        self.rules += rules
        for place in places { self.listeners[place.listener].attachedRoutes += 1 }
        for service in reader.verifiedServices { self.ancestors[service, default: []].insert(gateway) }
    }
}
