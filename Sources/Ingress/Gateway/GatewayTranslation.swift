internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Translates the Gateways of our classes with their routes, and decides their statuses.
struct GatewayTranslation {
    /// A Gateway of one of our classes.
    private struct Parent {
        var document: GatewayDocument
        /// The reason why it is not accepted, whatever its listeners are.
        var refusal: FieldProblem?
        /// Its part of `listeners`.
        var listeners: Range<Int>
    }

    /// The objects whose status is to change, each with the new one.
    private(set) var statuses: [(document: GatewayDocument, status: JSONValue)] = []
    private let documents: GatewayDocuments
    private let now: Instant
    private var parents: [ObjectKey: Parent] = [:]
    private var listeners: [GatewayListener] = []
    private var rules: [(listener: Int, kind: GatewayKind, rule: RouteReader.Rule)] = []

    init(_ documents: GatewayDocuments, now: Instant, into builder: inout TableBuilder) {
        (self.documents, self.now) = (documents, now)
        let classes = self.acceptClasses()
        for gateway in documents[.gateway] {
            guard let isAccepted = classes[gateway.spec["gatewayClassName"].string ?? ""] else { continue }
            self.add(gateway, isClassAccepted: isAccepted, builder: &builder)
        }
        let routes = [.httpRoute, .grpcRoute, .tlsRoute].flatMap { documents[$0] }
        for route in routes { self.attach(route, builder: &builder) }
        self.program(&builder)
        let addresses = builder.addresses
        for gateway in documents[.gateway] {
            if let parent = self.parents[gateway.key] { self.report(parent, addresses: addresses) }
        }
    }

    private func writer(for document: GatewayDocument) -> ConditionWriter {
        ConditionWriter(generation: document.metadata.generation, now: self.now)
    }

    /// Sets fields of an object's status; the others stay.
    private mutating func set(_ fields: [String: JSONValue], of document: GatewayDocument) {
        let old = document.json["status"]?.object ?? JSONObject()
        var status = old
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) { status[name] = value }
        if status != old { self.statuses.append((document, .object(status))) }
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

    private mutating func add(_ gateway: GatewayDocument, isClassAccepted: Bool, builder: inout TableBuilder) {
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
        var own = gateway.spec["listeners"].elements.prefix(64).map {
            GatewayListener($0, of: gateway, in: self.documents, builder: &builder)
        }
        // An older Gateway keeps its listener; among those of one Gateway none wins.
        let rivals = self.listeners.filter(\.isAccepted) + own.filter(\.isAccepted)
        for index in own.indices {
            own[index].refusal = own[index].refusal ?? refusal
            guard own[index].isAccepted else { continue }
            let listener = own[index]
            let others = rivals.lazy.filter { $0.field.path != listener.field.path || $0.gateway != listener.gateway }
            own[index].conflict = others.compactMap(listener.conflict).first
        }
        let range = self.listeners.count..<self.listeners.count + own.count
        self.parents[gateway.key] = Parent(document: gateway, refusal: refusal, listeners: range)
        self.listeners += own
    }

    private mutating func attach(_ route: GatewayDocument, builder: inout TableBuilder) {
        let controller = JSONValue.string(IngressNames.controller)
        let old = route.json["status"]?["parents"]?.array ?? []
        var entries: [JSONValue] = []
        var attached: Set<Int> = []
        for reference in route.spec["parentRefs"].elements {
            guard let parent = self.parent(reference, of: route), let named = reference.value else { continue }
            var reader = RouteReader(route, in: self.documents, builder: builder)
            var refusal: FieldProblem?
            do throws(FieldProblem) {
                // Read even if it cannot attach: ResolvedRefs does not depend on that.
                let rules = try reader.rules(at: RouteReader.Origin())
                let places = try self.places(for: route, at: reference, of: parent, in: builder.world)
                    .filter { !attached.contains($0.listener) }
                let hosts = places.reduce(0) { $0 + $1.hosts.count }
                try builder.reserve(
                    rules: rules.count * hosts,
                    bytes: PublishedTable.size(of: rules.map(\.rule)) * hosts
                )
                for place in places { try self.add(&reader, kind: route.kind, at: place) }
                attached.formUnion(places.map(\.listener))
            } catch {
                refusal = error
            }
            let former = old.first { $0["controllerName"] == controller && $0["parentRef"] == named }
            let conditions = self.writer(for: route).conditions(
                [.of("Accepted", unless: refusal), .of("ResolvedRefs", unless: reader.badReference)],
                replacing: former?["conditions"]
            )
            entries.append(["parentRef": named, "controllerName": controller, "conditions": conditions])
        }
        // The order is left as it is, lest two controllers undo each other's.
        guard old.filter({ $0["controllerName"] == controller }) != entries else { return }
        self.set(["parents": .array(old.filter { $0["controllerName"] != controller } + entries)], of: route)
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
        of parent: Parent,
        in world: World
    ) throws(FieldProblem) -> [(listener: Int, hosts: [HostPattern])] {
        let named = parent.listeners.filter { index in
            let listener = self.listeners[index]
            return reference["sectionName"].string ?? listener.name == listener.name
                && reference["port"].number ?? listener.port == listener.port
        }
        guard !named.isEmpty else {
            throw FieldProblem("NoMatchingParent", at: reference.path, "no listener has this sectionName and port")
        }
        let allowing = named.filter { self.listeners[$0].isAccepted && self.listeners[$0].allows(route, in: world) }
        guard !allowing.isEmpty else {
            let text = "no accepted listener allows a \(route.kind.rawValue) of this namespace"
            throw FieldProblem("NotAllowedByListeners", at: reference.path, text)
        }
        let hosts = route.spec["hostnames"].elements.map { HostPattern(gateway: $0.string ?? "") }
        let places = allowing.map { index in
            (index, (hosts.isEmpty ? [.any] : hosts).compactMap(self.listeners[index].host.intersection))
        }.filter { !$1.isEmpty }
        guard !places.isEmpty else {
            throw FieldProblem("NoMatchingListenerHostname", at: "spec.hostnames", "none matches a listener's hostname")
        }
        return places
    }

    private mutating func add(
        _ reader: inout RouteReader,
        kind: GatewayKind,
        at place: (listener: Int, hosts: [HostPattern])
    ) throws(FieldProblem) {
        let listener = self.listeners[place.listener]
        for var rule in try reader.rules(at: .init(isTLS: listener.isTLS, port: listener.port)) {
            for host in place.hosts {
                rule.rule.host = host
                self.rules.append((place.listener, kind, rule))
            }
        }
        self.listeners[place.listener].attachedRoutes += 1
    }

    private func program(_ builder: inout TableBuilder) {
        for listener in self.listeners where listener.isProgrammed {
            builder.table.edit(port: listener.port, isTLS: listener.isTLS) { _ in }
            for keyPair in listener.keyPairs { builder.serve(keyPair, for: listener.host, port: listener.port) }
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
        self.set(fields, of: parent.document)
    }
}
