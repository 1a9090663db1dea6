internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Translates the Gateways of our classes with their routes, and decides their statuses.
struct GatewayTranslation {
    /// A new status for an object.
    struct Update: Sendable {
        var document: GatewayDocument
        var status: JSONValue
        /// The problems that other namespaces cause, or that no condition reports. They are recorded as events.
        var warnings: [FieldProblem]
    }

    /// A parent reference to one of our Gateways, and the places to which it attaches its route.
    private typealias Attachment = (reference: DocumentField, parent: Parent, places: Result<[Place], FieldProblem>)
    /// A listener to which a route attaches, with the hosts that the two have in common.
    private typealias Place = (listener: Int, hosts: [HostPattern])

    /// A Gateway of one of our classes.
    private struct Parent {
        var document: GatewayDocument
        /// The reason why it is not accepted, whatever its listeners are.
        var refusal: FieldProblem?
        /// The Gateway's range in `listeners`.
        var listeners: Range<Int>
    }

    /// The limits of the Gateway API's own CRDs.
    private static let listenersMax = 64
    private static let parentsMax = 32
    private static let hostnamesMax = 16

    /// The objects whose status is to change.
    private(set) var statuses: [Update] = []
    private let documents: GatewayDocuments
    private let now: Instant
    /// The labels of all namespaces.
    private let labels: [String: [String: String]]
    private var parents: [ObjectKey: Parent] = [:]
    private var listeners: [GatewayListener] = []
    private var rules: [(listener: Int, kind: GatewayKind, rule: RouteReader.Rule)] = []

    private var routes: [GatewayDocument] { [.httpRoute, .grpcRoute, .tlsRoute].flatMap { self.documents[$0] } }
    /// Our Gateways, oldest first.
    private var gateways: [Parent] { self.documents[.gateway].compactMap { self.parents[$0.key] } }

    init(_ documents: GatewayDocuments, world: World, ports: IngressPorts, services: ServiceDirectory, now: Instant) {
        (self.documents, self.now) = (documents, now)
        let namespaces = world.list(CoreV1.Namespace.self).map { ($0.metadata.name, $0.metadata.labels) }
        self.labels = Dictionary(namespaces) { first, _ in first }
        let classes = self.acceptClasses()
        for gateway in documents[.gateway] {
            guard let isAccepted = classes[gateway.spec["gatewayClassName"].string ?? ""] else { continue }
            let refusal = Self.refusal(of: gateway, isClassAccepted: isAccepted)
            let start = self.listeners.count
            for field in gateway.spec["listeners"].elements.prefix(Self.listenersMax) {
                var listener = GatewayListener(field, of: gateway, in: documents, ports: ports, services: services)
                listener.refusal = listener.refusal ?? refusal
                self.listeners.append(listener)
            }
            self.parents[gateway.key] = Parent(
                document: gateway,
                refusal: refusal,
                listeners: start..<self.listeners.count
            )
        }
    }

    /// Adds the hosts, the Secrets and the room that the listeners and the routes need.
    func ask(_ demand: inout TableDemand) {
        for parent in self.gateways {
            let metadata = parent.document.metadata
            let (sharing, since) = (HostRequest.Sharing(metadata), metadata.creationTimestamp.seconds)
            for listener in self.listeners[parent.listeners] where listener.refusal == nil {
                demand.hosts.append(
                    .init(claim: listener.claim, gateway: listener.gateway, sharing: sharing, since: since)
                )
                demand.add(listener.size, for: metadata.namespace)
                demand.keyPairs[metadata.namespace, default: []].formUnion(listener.secrets.map(\.key))
            }
        }
        for route in self.routes {
            let (namespace, sharing) = (route.metadata.namespace, HostRequest.Sharing(route.metadata))
            let attachments = self.attachments(of: route)
            for (_, parent, places) in attachments {
                // A route that takes its listener's hostname must not get it before the Gateway does.
                let since = max(
                    route.metadata.creationTimestamp.seconds,
                    parent.document.metadata.creationTimestamp.seconds
                )
                var seen: Set<HostPattern> = []
                for host in ((try? places.get()) ?? []).flatMap(\.hosts) where seen.insert(host).inserted {
                    let claim = HostClaim(host: host, namespace: namespace)
                    demand.hosts.append(
                        .init(claim: claim, gateway: parent.document.key, sharing: sharing, since: since)
                    )
                }
            }
            if !attachments.isEmpty { demand.add(Self.size(of: route, with: attachments), for: namespace) }
        }
    }

    /// Adds the listeners and routes to the table.
    /// - Parameter addresses: the addresses at which clients reach the Gateways.
    mutating func add(to builder: inout TableBuilder, addresses: [String]) {
        for index in self.listeners.indices { self.listeners[index].admit(to: &builder) }
        self.findConflicts()
        for route in self.routes { self.attach(route, builder: &builder) }
        self.program(&builder)
        for parent in self.gateways { self.report(parent, addresses: addresses) }
    }

    private func writer(for document: GatewayDocument) -> ConditionWriter {
        ConditionWriter(generation: document.metadata.generation, now: self.now)
    }

    /// Sets fields of an object's status; the others stay.
    private mutating func set(
        _ fields: [String: JSONValue],
        of document: GatewayDocument,
        problems: [FieldProblem] = []
    ) {
        let old = document.json["status"]?.object ?? JSONObject()
        var status = old
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) { status[name] = value }
        guard status != old else { return }
        let reasons = [FieldProblem.hostConflict, "HostnameConflict", FieldProblem.shareExceeded]
        let sharing = [HostRequest.Sharing(document.metadata).problem].compactMap(\.self)
        let warnings = sharing + problems.filter { reasons.contains($0.reason) }
        self.statuses.append(Update(document: document, status: .object(status), warnings: warnings))
    }

    /// - Returns: our classes by name, each true if it is accepted.
    private mutating func acceptClasses() -> [String: Bool] {
        var classes: [String: Bool] = [:]
        for own in self.documents[.gatewayClass] where own.spec["controllerName"].string == IngressNames.controller {
            let problem = Self.refusal(ofParameters: own.spec["parametersRef"])
            let old = own.json["status"]?["conditions"]
            let conditions = self.writer(for: own).conditions([.of("Accepted", unless: problem)], replacing: old)
            self.set(["conditions": conditions], of: own)
            classes[own.metadata.name] = problem == nil
        }
        return classes
    }

    private static func refusal(ofParameters field: DocumentField) -> FieldProblem? {
        field.exists ? FieldProblem("InvalidParameters", at: field.path, "this controller takes none") : nil
    }

    private static func refusal(of gateway: GatewayDocument, isClassAccepted: Bool) -> FieldProblem? {
        var refusal = Self.refusal(ofParameters: gateway.spec["infrastructure"]["parametersRef"])
        if !gateway.spec["addresses"].elements.isEmpty {
            refusal = FieldProblem(
                "UnsupportedAddress",
                at: "spec.addresses",
                "a Gateway has the addresses of the nodes"
            )
        }
        if !isClassAccepted {
            refusal = FieldProblem("Invalid", at: "spec.gatewayClassName", "the class is not accepted")
        }
        return refusal
    }

    /// Marks conflicting listeners. An older Gateway keeps its listener; within one Gateway, all rivals conflict.
    private mutating func findConflicts() {
        var accepted: [Int: [HostPattern: GatewayListener]] = [:]
        var first: [Int: GatewayListener] = [:]
        for parent in self.gateways {
            let own = parent.listeners.filter { self.listeners[$0].isAccepted }
            for index in own {
                let listener = self.listeners[index]
                // The accepted listeners of a port have one protocol, so that the first stands for all.
                let older = [accepted[listener.port]?[listener.host], first[listener.port]].compactMap(\.self)
                let rivals = older + own.filter { $0 != index }.map { self.listeners[$0] }
                self.listeners[index].conflict = rivals.lazy.compactMap(listener.conflict).first
            }
            for listener in self.listeners[parent.listeners] where listener.isAccepted {
                accepted[listener.port, default: [:]][listener.host] = listener
                first[listener.port] = first[listener.port] ?? listener
            }
        }
    }

    private mutating func attach(_ route: GatewayDocument, builder: inout TableBuilder) {
        let controller = JSONValue.string(IngressNames.controller)
        let old = route.json["status"]?["parents"]?.array ?? []
        let attachments = self.attachments(of: route)
        var reader = RouteReader(route, in: self.documents, services: builder.services)
        var (fault, isRead): (FieldProblem?, Bool) = (nil, false)
        do throws(FieldProblem) {
            if !attachments.isEmpty {
                try builder.reserve(Self.size(of: route, with: attachments), for: route.metadata.namespace)
                // It is read even if it cannot attach: ResolvedRefs does not depend on that.
                isRead = true
                _ = try reader.rules(at: RouteReader.Origin())
            }
        } catch {
            fault = error
        }
        var (entries, problems): ([JSONValue], [FieldProblem]) = ([], [])
        for attachment in attachments {
            var refusal = fault
            do throws(FieldProblem) {
                if fault == nil { try self.add(route, by: attachment, reader: &reader, owners: builder.owners) }
            } catch {
                refusal = error
            }
            if let refusal, !problems.contains(refusal) { problems.append(refusal) }
            let named = attachment.reference.value ?? .null
            let former = old.first { $0["controllerName"] == controller && $0["parentRef"] == named }
            let conditions = self.writer(for: route).conditions(
                [.of("Accepted", unless: refusal)] + (isRead ? [.of("ResolvedRefs", unless: reader.badReference)] : []),
                replacing: former?["conditions"]
            )
            entries.append(["parentRef": named, "controllerName": controller, "conditions": conditions])
        }
        // Nothing is written unless our entries differ, so that two controllers do not keep reordering each other's.
        guard old.filter({ $0["controllerName"] == controller }) != entries else { return }
        let parents = JSONValue.array(old.filter { $0["controllerName"] != controller } + entries)
        self.set(["parents": parents], of: route, problems: problems)
    }

    /// The references of a route to our Gateways. A listener that several of them name counts for the first.
    private func attachments(of route: GatewayDocument) -> [Attachment] {
        var attached: Set<Int> = []
        return route.spec["parentRefs"].elements.prefix(Self.parentsMax).compactMap { reference in
            guard let parent = self.parent(reference, of: route) else { return nil }
            do throws(FieldProblem) {
                let places = try self.places(for: route, at: reference, of: parent)
                return (reference, parent, .success(places.filter { attached.insert($0.listener).inserted }))
            } catch {
                return (reference, parent, .failure(error))
            }
        }
    }

    private static func size(of route: GatewayDocument, with attachments: [Attachment]) -> (rules: Int, bytes: Int) {
        let hosts = attachments.flatMap { ((try? $0.places.get()) ?? []).flatMap(\.hosts) }
        let scope = attachments.map { RoutingScope(gateway: $0.parent.document.key).rawValue.utf8.count }.max() ?? 0
        return RouteSize(route).total(hosts: hosts, scopeBytes: route.metadata.namespace.utf8.count + scope)
    }

    private func parent(_ reference: DocumentField, of route: GatewayDocument) -> Parent? {
        guard reference["group"].string ?? GatewayKind.group == GatewayKind.group,
            reference["kind"].string ?? "Gateway" == "Gateway"
        else { return nil }
        let namespace = reference["namespace"].string ?? route.metadata.namespace
        return self.parents[ObjectKey(namespace: namespace, name: reference["name"].string ?? "")]
    }

    /// The listeners to which a parent reference attaches a route, each with the hosts that both have.
    private func places(
        for route: GatewayDocument,
        at reference: DocumentField,
        of parent: Parent
    ) throws(FieldProblem) -> [Place] {
        let named = parent.listeners.filter { index in
            let listener = self.listeners[index]
            return reference["sectionName"].string ?? listener.name == listener.name
                && reference["port"].number ?? listener.port == listener.port
        }
        guard !named.isEmpty else {
            throw FieldProblem("NoMatchingParent", at: reference.path, "no listener has this sectionName and port")
        }
        let labels = self.labels[route.metadata.namespace] ?? [:]
        let allowing = named.filter {
            self.listeners[$0].isAccepted && self.listeners[$0].allows(route, labels: labels)
        }
        guard !allowing.isEmpty else {
            let text = "no accepted listener allows a \(route.kind.rawValue) of this namespace"
            throw FieldProblem("NotAllowedByListeners", at: reference.path, text)
        }
        var hosts: [HostPattern] = []
        for field in try route.spec["hostnames"].elements(atMost: Self.hostnamesMax) { hosts.append(try field.host()) }
        let places = allowing.map { index in
            (index, (hosts.isEmpty ? [.any] : hosts).compactMap(self.listeners[index].host.intersection))
        }.filter { !$1.isEmpty }
        guard !places.isEmpty else {
            throw FieldProblem("NoMatchingListenerHostname", at: "spec.hostnames", "none matches a listener's hostname")
        }
        return places
    }

    private mutating func add(
        _ route: GatewayDocument,
        by attachment: Attachment,
        reader: inout RouteReader,
        owners: HostOwners
    ) throws(FieldProblem) {
        let (namespace, gateway) = (route.metadata.namespace, attachment.parent.document.key)
        let places = try attachment.places.get()
        for host in places.flatMap(\.hosts) {
            let claim = HostClaim(host: host, namespace: namespace)
            if let problem = owners.problem(with: claim, through: gateway, at: "spec.hostnames") { throw problem }
        }
        for place in places {
            let listener = self.listeners[place.listener]
            for var rule in try reader.rules(at: .init(isTLS: listener.isTLS, port: listener.port)) {
                rule.rule.scopes = [RoutingScope(namespace: namespace), RoutingScope(gateway: gateway)]
                for host in place.hosts {
                    rule.rule.host = host
                    self.rules.append((place.listener, route.kind, rule))
                }
            }
            self.listeners[place.listener].attachedRoutes += 1
        }
    }

    private func program(_ builder: inout TableBuilder) {
        for listener in self.listeners where listener.isProgrammed {
            builder.table.edit(port: listener.port, isTLS: listener.isTLS) { _ in }
            let scopes = [RoutingScope(namespace: listener.gateway.namespace), RoutingScope(gateway: listener.gateway)]
            for keyPair in listener.keyPairs {
                builder.serve(keyPair, for: listener.host, port: listener.port, scopes: scopes)
            }
        }
        // The sort is stable, so that among equals the older route's earlier rule stays first.
        for entry in self.rules.sorted(by: { $1.rule.precedence.lexicographicallyPrecedes($0.rule.precedence) }) {
            let listener = self.listeners[entry.listener]
            guard listener.isProgrammed else { continue }
            builder.table.edit(port: listener.port, isTLS: listener.isTLS) { port in
                let rule = entry.rule.rule
                if entry.kind == .tlsRoute { port.passthrough.append(rule) } else { port.rules.append(rule) }
            }
        }
    }

    private mutating func report(_ parent: Parent, addresses: [String]) {
        let (old, writer) = (parent.document.json["status"], self.writer(for: parent.document))
        let listeners = self.listeners[parent.listeners]
        let invalid = listeners.filter { !$0.isProgrammed }.map(\.name)
        var accepted = ConditionWriter.Verdict.of("Accepted", unless: parent.refusal)
        if parent.refusal == nil, !invalid.isEmpty {
            accepted.isTrue = listeners.contains(where: \.isAccepted)
            accepted.reason = "ListenersNotValid"
            accepted.message = "spec.listeners: see the conditions of \(invalid.joined(separator: ", "))"
        }
        var programmed = ConditionWriter.Verdict.of("Programmed", unless: nil)
        if invalid.count == listeners.count {
            programmed = .init(type: "Programmed", isTrue: false, reason: "Invalid", message: accepted.message)
        } else if addresses.isEmpty {
            programmed = .init(
                type: "Programmed",
                isTrue: false,
                reason: "AddressNotAssigned",
                message: "no node is ready"
            )
        }
        let entries = listeners.map { listener in
            listener.status(
                replacing: old?["listeners"]?.array?.first { $0["name"]?.string == listener.name },
                by: writer
            )
        }
        let fields: [String: JSONValue] = [
            "addresses": .array(
                (programmed.isTrue ? addresses : []).map { ["type": "IPAddress", "value": .string($0)] }
            ),
            "conditions": writer.conditions([accepted, programmed], replacing: old?["conditions"]),
            "listeners": .array(entries),
        ]
        let problems = listeners.compactMap { $0.refusal ?? $0.conflict ?? $0.badReference }
        self.set(fields, of: parent.document, problems: problems)
    }
}
