internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A listener of a Gateway, and the state of its conditions.
struct GatewayListener {
    let field: DocumentField
    let gateway: ObjectKey
    let port: Int
    let host: HostPattern
    private(set) var kinds: [GatewayKind] = []
    private(set) var keyPairs: [(secret: ObjectKey, pem: String)] = []
    /// The reason why it is not accepted.
    var refusal: FieldProblem?
    var conflict: FieldProblem?
    private(set) var badReference: FieldProblem?
    var attachedRoutes = 0

    var name: String { self.field["name"].string ?? "" }
    var isTLS: Bool { self.field["protocol"].string != "HTTP" }
    var isAccepted: Bool { self.refusal == nil && self.conflict == nil }
    /// True if it is served.
    var isProgrammed: Bool { self.isAccepted && !self.kinds.isEmpty && self.terminates != self.keyPairs.isEmpty }
    private var terminates: Bool { self.field["protocol"].string == "HTTPS" }

    init(
        _ field: DocumentField,
        of gateway: GatewayDocument,
        in documents: GatewayDocuments,
        builder: inout TableBuilder
    ) {
        (self.field, self.gateway) = (field, gateway.key)
        self.port = field["port"].number ?? 0
        self.host = HostPattern(gateway: field["hostname"].string ?? "")
        do throws(FieldProblem) {
            try self.readKinds()
            if let conflict = builder.conflict(onPort: self.port, at: field["port"].path) { throw conflict }
            try self.checkPort(builder.ports)
            if self.terminates { try self.readCertificates(of: gateway, in: documents, builder: &builder) }
        } catch {
            self.refusal = error
        }
    }

    private mutating func readKinds() throws(FieldProblem) {
        let (scheme, mode) = (self.field["protocol"], self.field["tls"]["mode"])
        switch (scheme.string, mode.string ?? "Terminate") {
        case ("HTTP", _), ("HTTPS", "Terminate"): self.kinds = [.httpRoute, .grpcRoute]
        case ("TLS", "Passthrough"): self.kinds = [.tlsRoute]
        case ("HTTPS", _), ("TLS", _): throw .unsupported(mode.path, "must be Terminate for HTTPS, Passthrough for TLS")
        default: throw FieldProblem("UnsupportedProtocol", at: scheme.path, "must be HTTP, HTTPS or TLS")
        }
        let named = self.field["allowedRoutes"]["kinds"].elements
        guard !named.isEmpty else { return }
        func names(_ field: DocumentField, _ kind: GatewayKind) -> Bool {
            field["group"].string ?? GatewayKind.group == GatewayKind.group && field["kind"].string == kind.rawValue
        }
        if let other = named.first(where: { field in !self.kinds.contains { names(field, $0) } }) {
            self.badReference = FieldProblem("InvalidRouteKinds", at: other.path, "is not supported for this protocol")
        }
        self.kinds = self.kinds.filter { kind in named.contains { names($0, kind) } }
    }

    private mutating func checkPort(_ ports: IngressPorts) throws(FieldProblem) {
        let path = self.field["port"].path
        guard (1...65_535).contains(self.port), !ports.reserved.contains(where: { $0.contains(self.port) }) else {
            throw FieldProblem("PortUnavailable", at: path, "the nodes need port \(self.port) themselves")
        }
        guard self.port == (self.isTLS ? ports.http : ports.https) else { return }
        let text = "port \(self.port) is that of Ingresses \(self.isTLS ? "without" : "with") TLS"
        self.conflict = FieldProblem("ProtocolConflict", at: path, text)
    }

    private mutating func readCertificates(
        of gateway: GatewayDocument,
        in documents: GatewayDocuments,
        builder: inout TableBuilder
    ) throws(FieldProblem) {
        for field in [gateway.spec["tls"]["frontend"], self.field["tls"]["frontendValidation"]] where field.exists {
            throw .unsupported(field.path, "client certificates are not supported")
        }
        let references = self.field["tls"]["certificateRefs"]
        if references.elements.isEmpty {
            self.badReference = FieldProblem("InvalidCertificateRef", at: references.path, "is needed")
        }
        for reference in references.elements {
            do throws(FieldProblem) {
                let key = try documents.resolve(reference, to: ("Secret", "InvalidCertificateRef"), from: gateway)
                self.keyPairs.append((key, try builder.keyPair(key, at: reference.path)))
            } catch {
                self.badReference = self.badReference ?? error
            }
        }
    }

    /// The conflict with another listener, if requests could not be told apart. All Gateways share the nodes' ports.
    func conflict(with other: GatewayListener) -> FieldProblem? {
        guard other.port == self.port, other.isTLS != self.isTLS || other.host == self.host else { return nil }
        let rival = "the listener \(other.name) of the Gateway \(other.gateway)"
        return other.isTLS == self.isTLS
            ? FieldProblem(
                "HostnameConflict",
                at: self.field["hostname"].path,
                "\(rival) has the same port and hostname"
            )
            : FieldProblem("ProtocolConflict", at: self.field["protocol"].path, "\(rival) has another on the same port")
    }

    /// True if `allowedRoutes` lets a route attach.
    func allows(_ route: GatewayDocument, in world: World) -> Bool {
        guard self.kinds.contains(route.kind) else { return false }
        let namespaces = self.field["allowedRoutes"]["namespaces"]
        switch namespaces["from"].string ?? "Same" {
        case "All": return true
        case "Same": return route.metadata.namespace == self.gateway.namespace
        case "Selector":
            let selector = namespaces["selector"].value.flatMap { try? MetaV1.LabelSelector(json: $0.encoded) }
            let namespace = world.get(CoreV1.Namespace.self, ObjectKey(name: route.metadata.namespace))
            return namespace.flatMap { try? LabelSelector(selector).matches($0.metadata.labels) } ?? false
        default: return false
        }
    }

    /// Its entry in the Gateway's status.
    func status(replacing old: JSONValue?, by writer: ConditionWriter) -> JSONValue {
        let cause = self.refusal ?? self.conflict ?? self.badReference
        let verdicts: [ConditionWriter.Verdict] = [
            .of("Accepted", unless: self.refusal ?? self.conflict),
            .init(
                type: "Conflicted",
                isTrue: self.conflict != nil,
                reason: self.conflict?.reason ?? "NoConflicts",
                message: self.conflict?.message ?? ""
            ),
            .of("ResolvedRefs", unless: self.badReference),
            self.isProgrammed
                ? .of("Programmed", unless: nil)
                : .init(type: "Programmed", isTrue: false, reason: "Invalid", message: cause?.message ?? ""),
        ]
        let kinds = self.kinds.map { ["group": .string(GatewayKind.group), "kind": .string($0.rawValue)] as JSONValue }
        return [
            "name": .string(self.name), "attachedRoutes": .integer(Int64(self.attachedRoutes)),
            "supportedKinds": .array(kinds), "conditions": writer.conditions(verdicts, replacing: old?["conditions"]),
        ]
    }
}
