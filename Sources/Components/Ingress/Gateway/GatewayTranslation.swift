internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Translates the Gateways of our classes with their routes, and decides their statuses.
struct GatewayTranslation {
    /// A new status for an object.
    struct Update: Sendable {
        var document: any GatewayDocument
        var status: JSONValue
        /// The problems that other namespaces cause, or that no condition reports. They are recorded as events.
        var warnings: [FieldProblem]
    }

    /// A Gateway of one of our classes, or a ListenerSet that names one.
    struct Parent {
        var document: any GatewayDocument
        var gateway: ObjectKey
        /// The reason why it is not accepted, whatever its listeners are.
        var rejection: FieldProblem?
        /// Its range in `listeners`.
        var listeners: Range<Int>
    }

    /// A Gateway with its ListenerSets, which have one address.
    struct Site {
        var gateway: Parent
        /// The ListenerSets, oldest first.
        var sets: [Parent]
        var service: GatewayService
        /// The range of all their listeners in `listeners`.
        var listeners: Range<Int>

        var parents: [Parent] { [self.gateway] + self.sets }
    }

    /// The limit of the Gateway API's own CRDs.
    private static let listenersMax = 64

    /// The objects whose status is to change.
    var statuses: [Update] = []
    /// The Services and EndpointSlices that are to exist.
    private(set) var objects: [ProxyService.Objects] = []
    let documents: GatewayDocuments
    let now: Instant
    /// The labels of all namespaces.
    let labels: [String: [String: String]]
    private(set) var backends: RouteReader.Backends
    private(set) var parents: [GatewayKind: [ObjectKey: Parent]] = [:]
    var listeners: [GatewayListener] = []
    /// The rules of the attached routes, by the indices of their listeners, the oldest route's first.
    var rules: [(listener: Int, rule: RouteReader.Rule)] = []
    /// The Gateways that lead to each Service that has a BackendTLSPolicy.
    var ancestors: [ObjectKey: Set<ObjectKey>] = [:]
    /// Our Gateways, oldest first.
    private var sites: [Site] = []
    /// For each listener that HAProxy serves: its port in the table, and the hostnames of its Gateway at that port.
    private var placements: [Int: (port: Int, hosts: Set<HostPattern>)] = [:]

    /// - Parameter takenPorts: the ports of the proxies that Ingresses have.
    init(
        _ documents: GatewayDocuments,
        world: World,
        settings: IngressSettings,
        services: ServiceDirectory,
        takenPorts: Set<Int>,
        now: Instant
    ) {
        self.documents = documents
        self.now = now
        let namespaces = world.list(CoreV1.Namespace.self).map { ($0.metadata.name, $0.metadata.labels) }
        self.labels = Dictionary(namespaces) { first, _ in first }
        self.backends = .init(
            tcp: services,
            udp: UDPBackends(documents.routes.contains { $0.kind == .udpRoute } ? world : World()),
            policies: BackendTLSPolicies(documents, world: world)
        )
        let classes = self.acceptClasses(features: GatewayFeatures.names(with: settings.gatewayAddresses))
        let sets = Dictionary(grouping: documents.listenerSets) { set in
            Self.target(of: DocumentField(spec: set.spec).parentRef, in: set).flatMap {
                $0.kind == .gateway ? $0.key : nil
            }
        }
        for gateway in documents.gateways {
            guard let isAccepted = classes[gateway.spec?.gatewayClassName ?? ""] else { continue }
            let service = GatewayService(for: gateway, supply: settings.gatewayAddresses, world: world)
            let rejection =
                isAccepted
                ? service.rejection
                    ?? Self.rejection(ofParameters: DocumentField(spec: gateway.spec).infrastructure.parametersRef)
                : FieldProblem("Invalid", at: "spec.gatewayClassName", "the class is not accepted")
            let parent = self.read(
                gateway.spec?.listeners,
                in: gateway,
                of: gateway,
                rejection: rejection,
                world: world
            )
            let own = (sets[gateway.key] ?? []).map {
                let rejection = self.rejection(of: $0, by: gateway, isAccepted: parent.rejection == nil)
                return self.read($0.spec?.listeners, in: $0, of: gateway, rejection: rejection, world: world)
            }
            let all = parent.listeners.lowerBound..<self.listeners.count
            for index in all where self.listeners[index].rejection == nil {
                self.listeners[index].rejection = service.rejection(of: self.listeners[index])
            }
            self.sites.append(Site(gateway: parent, sets: own, service: service, listeners: all))
        }
        self.chooseAddresses(settings, services: services, takenPorts: takenPorts)
    }

    /// Adds the hosts, the Secrets and the room that the listeners, the routes and the policies need.
    func ask(_ demand: inout TableDemand) {
        for parent in self.sites.flatMap(\.parents) {
            let metadata = parent.document.metadata
            let sharing = HostRequest.Sharing(metadata)
            let since = metadata.creationTimestamp.seconds
            for listener in self.listeners[parent.listeners] where listener.rejection == nil {
                if listener.isShared {
                    demand.hosts.append(
                        .init(claim: listener.claim, gateway: listener.gateway, sharing: sharing, since: since)
                    )
                }
                demand.add(listener.size, for: metadata.namespace)
                demand.keyPairs[metadata.namespace, default: []].formUnion(listener.secrets.map(\.key))
                listener.clients?.bundle.ask(&demand)
            }
        }
        for policy in self.backends.policies.all { policy.authorities?.ask(&demand) }
        self.askForRoutes(&demand)
    }

    /// Adds the listeners and routes to the table.
    /// - Parameters:
    ///   - addresses: the addresses of the Gateways that have none of their own.
    ///   - nodes: the ready nodes that serve ingress.
    mutating func add(to builder: inout TableBuilder, addresses: [String], nodes: [CoreV1.Node]) {
        for index in self.listeners.indices { self.listeners[index].admit(to: &builder) }
        self.backends.policies.admit(to: &builder)
        var shared = ListenerConflicts()
        for site in self.sites {
            var own = ListenerConflicts()
            if site.service.hasOwnAddress { self.mark(site, against: &own) } else { self.mark(site, against: &shared) }
            self.place(site)
        }
        for route in self.documents.routes { self.attach(route, builder: &builder) }
        self.program(&builder)
        for site in self.sites where site.service.isPrivate {
            builder.keepInside(ports: site.listeners.compactMap { self.placements[$0]?.port })
        }
        for site in self.sites {
            self.report(site, sharedAddresses: addresses, hasNodes: !nodes.isEmpty)
            // A deletion in the foreground waits until the Service is gone.
            guard site.gateway.document.metadata.deletionTimestamp == nil else { continue }
            let carried = self.listeners[site.listeners].filter(\.needsService)
            if let objects = site.service.objects(for: carried, nodes: nodes, backends: self.backends.udp) {
                self.objects.append(objects)
            }
        }
        for policy in self.backends.policies.all { self.report(policy) }
    }

    /// Keeps requests that match no route of their listener from a wider listener of the same Gateway. These rules must
    /// be the last of the table, since an Ingress may have the same host.
    func isolateListeners(in table: inout RoutingTable) {
        for (index, placement) in self.placements.sorted(by: { $0.key < $1.key }) {
            let listener = self.listeners[index]
            guard listener.host != .any, (listener.host.wildcards + [.any]).contains(where: placement.hosts.contains)
            else { continue }
            self.add(Self.rejection(by: listener), ofListener: index, to: &table)
        }
    }

    /// The Gateway or ListenerSet that a parent reference names.
    static func target(of reference: DocumentField<GatewayAPI.Reference>, in source: any GatewayDocument) -> (
        kind: GatewayKind, key: ObjectKey
    )? {
        guard reference.group.content ?? GatewayKind.group == GatewayKind.group,
            let kind = GatewayKind(rawValue: reference.kind.content ?? "Gateway")
        else { return nil }
        let namespace = reference.namespace.content ?? source.metadata.namespace
        return (kind, ObjectKey(namespace: namespace, name: reference.name.content ?? ""))
    }

    private mutating func read(
        _ listeners: [GatewayAPI.Listener]?,
        in document: any GatewayDocument,
        of gateway: GatewayAPI.Gateway,
        rejection: FieldProblem?,
        world: World
    ) -> Parent {
        let start = self.listeners.count
        // A ListenerSet that is not allowed learns nothing about the Gateway.
        let count = document.kind == .listenerSet && rejection != nil ? 0 : Self.listenersMax
        for field in DocumentField(content: listeners, location: "spec.listeners").elements.prefix(count) {
            var listener = GatewayListener(field, of: document, gateway: gateway, in: self.documents, world: world)
            listener.rejection = listener.rejection ?? rejection
            self.listeners.append(listener)
        }
        let range = start..<self.listeners.count
        let parent = Parent(document: document, gateway: gateway.key, rejection: rejection, listeners: range)
        self.parents[document.kind, default: [:]][document.key] = parent
        return parent
    }

    private func rejection(of set: GatewayAPI.ListenerSet, by gateway: GatewayAPI.Gateway, isAccepted: Bool)
        -> FieldProblem?
    {
        let field = DocumentField(spec: gateway.spec).allowedListeners.namespaces
        let namespace = set.key.namespace
        do throws(FieldProblem) {
            let isSelected = try field.asSelector(default: "None")?.matches(self.labels[namespace] ?? [:])
            guard isSelected ?? (namespace == gateway.key.namespace) else {
                throw .unsupported(field.location, "does not include the namespace \(namespace)")
            }
        } catch {
            return FieldProblem("NotAllowed", at: "spec.parentRef", "the Gateway's \(error.message)")
        }
        return isAccepted ? nil : FieldProblem("ParentNotAccepted", at: "spec.parentRef", "see its conditions")
    }

    /// Gives its own address to each new Gateway that cannot be merged with those at the nodes' addresses.
    private mutating func chooseAddresses(_ settings: IngressSettings, services: ServiceDirectory, takenPorts: Set<Int>)
    {
        var taken = takenPorts
        for index in self.sites.indices { self.sites[index].service.claimPorts(besides: &taken) }
        taken.subtract([settings.httpPort, settings.httpsPort])
        var shared = ListenerConflicts()
        for isSettled in [true, false] {
            for (index, site) in self.sites.enumerated()
            where site.service.isSettled == isSettled && !site.service.hasOwnAddress {
                let mustMove = self.listeners[site.gateway.listeners].contains { listener in
                    let needsBalancer = listener.transport == .udp && settings.gatewayAddresses != .clusterIPs
                    return listener.isAccepted && (needsBalancer || shared.conflict(of: listener) != nil)
                }
                guard isSettled || !mustMove else {
                    self.sites[index].service.hasOwnAddress = true
                    continue
                }
                for own in site.listeners { self.listeners[own].share(settings, services: services, taken: taken) }
                shared.add(self.listeners[site.listeners])
            }
        }
    }

    /// Marks conflicting listeners. An earlier parent keeps its listener; within one parent, all rivals conflict.
    private mutating func mark(_ site: Site, against earlier: inout ListenerConflicts) {
        var ports: Set<String> = []
        for parent in site.parents {
            // A listener that has lost to an earlier parent is no rival to its siblings.
            for index in parent.listeners where self.listeners[index].isAccepted {
                self.listeners[index].conflict = earlier.conflict(of: self.listeners[index])
            }
            let own = parent.listeners.filter { self.listeners[$0].isAccepted }
            for index in own {
                let listener = self.listeners[index]
                let rivals = own.filter { $0 != index }.map { self.listeners[$0] }
                self.listeners[index].conflict = rivals.lazy.compactMap(listener.conflict).first
                if ports.count < GatewayService.portsMax { ports.insert(listener.portName) }
                guard !ports.contains(listener.portName) else { continue }
                let text = "the Gateway has \(ports.count) other ports, which is the limit"
                self.listeners[index].rejection = FieldProblem(
                    "PortUnavailable",
                    at: listener.field.port.location,
                    text
                )
            }
            earlier.add(self.listeners[parent.listeners])
        }
    }

    /// Finds the ports in the table for the accepted listeners of a Gateway.
    private mutating func place(_ site: Site) {
        let accepted = site.listeners.filter { self.listeners[$0].isAccepted }
        let hosts = Dictionary(grouping: accepted.map { self.listeners[$0] }, by: \.portName).mapValues {
            Set($0.map(\.host))
        }
        for index in accepted {
            let listener = self.listeners[index]
            if listener.needsService { self.listeners[index].delay = site.service.delay(of: listener) }
            let port = listener.isShared ? listener.port : site.service.proxy.proxyPorts[listener.port]
            if let port, listener.transport != .udp { self.placements[index] = (port, hosts[listener.portName] ?? []) }
        }
    }

    private func program(_ builder: inout TableBuilder) {
        for (index, listener) in self.listeners.enumerated() where listener.isValid {
            guard let port = self.placements[index]?.port else { continue }
            let rule = listener.transport == .tcp ? listener.forwarding ?? Self.rejection(by: listener) : nil
            self.add(rule, ofListener: index, to: &builder.table)
            let clients = listener.clients?.key.map { RoutingTable.ClientVerification(authority: $0, isRequired: true) }
            for keyPair in listener.keyPairs {
                builder.serve(keyPair, for: listener.host, port: port, scopes: listener.scopes, clients: clients)
            }
        }
        // The sort is stable, so that among equals the older route's earlier rule stays first.
        for entry in self.rules.sorted(by: { $1.rule.precedence.lexicographicallyPrecedes($0.rule.precedence) }) {
            let listener = self.listeners[entry.listener]
            let host = entry.rule.rule.host
            // A host belongs to the narrowest listener that matches it.
            guard listener.isValid, let hosts = self.placements[entry.listener]?.hosts,
                ([host] + host.wildcards + [.any]).first(where: hosts.contains) == listener.host
            else { continue }
            self.add(entry.rule.rule, ofListener: entry.listener, to: &builder.table)
        }
    }

    /// Opens the port of a listener, and adds a rule to it if one is given.
    private func add(_ rule: RoutingRule?, ofListener index: Int, to table: inout RoutingTable) {
        guard let number = self.placements[index]?.port else { return }
        let listener = self.listeners[index]
        table.edit(port: number, isTLS: listener.isTLS) { port in
            port.publicNumber = listener.isShared ? nil : listener.port
            guard let rule else { return }
            if listener.isHTTP { port.rules.append(rule) } else { port.passthrough.append(rule) }
        }
    }

    /// The rule for traffic that none of a listener's routes takes. It closes a connection that is not HTTP.
    private static func rejection(by listener: GatewayListener) -> RoutingRule {
        RoutingRule(
            host: listener.host,
            choices: [.init(action: RoutingAction(target: .status(404)))],
            scopes: listener.scopes
        )
    }
}
