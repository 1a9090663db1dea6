internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A listener of a Gateway, and the state of its conditions.
struct GatewayListener {
    /// The table bytes charged for a listener, which may open a port. `certificateBytes` is added per certificate.
    private static let bytes = 10_000
    private static let certificateBytes = 1200
    private static let certificatesMax = 64
    /// The size limit of a selector, which must be cheap because it is matched for every route.
    private static let selectorBytesMax = 4096

    let field: DocumentField
    let gateway: ObjectKey
    let port: Int
    private(set) var host = HostPattern.any
    private(set) var kinds: [GatewayKind] = []
    private(set) var keyPairs: [(secret: ObjectKey, pem: String)] = []
    /// The reason why it is not accepted.
    var refusal: FieldProblem?
    var conflict: FieldProblem?
    private(set) var badReference: FieldProblem?
    var attachedRoutes = 0
    /// The Secrets that the listener is allowed to refer to, each with the referring field.
    private(set) var secrets: [(key: ObjectKey, field: String)] = []
    /// The namespaces whose routes may attach; nil for the Gateway's own.
    private var namespaces: LabelSelector?

    var name: String { self.field["name"].string ?? "" }
    var isTLS: Bool { self.field["protocol"].string != "HTTP" }
    var isAccepted: Bool { self.refusal == nil && self.conflict == nil }
    /// True if it is served.
    var isProgrammed: Bool { self.isAccepted && !self.kinds.isEmpty && self.terminates != self.keyPairs.isEmpty }
    private var terminates: Bool { self.field["protocol"].string == "HTTPS" }

    /// The listener's size in the table, without its key pairs.
    var size: (rules: Int, bytes: Int) { (0, Self.bytes + self.secrets.count * Self.certificateBytes) }
    var claim: HostClaim { HostClaim(host: self.host, namespace: self.gateway.namespace) }

    init(
        _ field: DocumentField,
        of gateway: GatewayDocument,
        in documents: GatewayDocuments,
        ports: IngressPorts,
        services: ServiceDirectory
    ) {
        (self.field, self.gateway) = (field, gateway.key)
        self.port = field["port"].number ?? 0
        do throws(FieldProblem) {
            try self.readKinds()
            self.host = try field["hostname"].host()
            try self.readNamespaces()
            if let conflict = services.conflict(onPort: self.port, at: field["port"].path) { throw conflict }
            try self.checkPort(ports)
            if self.terminates { try self.readCertificates(of: gateway, in: documents) }
        } catch {
            self.refusal = error
        }
    }

    /// Reserves the listener's host, table space and key pairs, or records why it cannot have them.
    mutating func admit(to builder: inout TableBuilder) {
        guard self.refusal == nil else { return }
        let namespace = self.gateway.namespace
        do throws(FieldProblem) {
            try builder.reserve(bytes: self.size.bytes, for: namespace, at: self.field.path)
        } catch {
            return self.refusal = error
        }
        if var problem = builder.owners.problem(
            with: self.claim,
            through: self.gateway,
            at: self.field["hostname"].path
        ) {
            if problem.reason == FieldProblem.hostConflict { problem.reason = "HostnameConflict" }
            self.conflict = problem
        }
        for (key, field) in self.secrets {
            do throws(FieldProblem) {
                self.keyPairs.append((key, try builder.keyPair(key, for: namespace, at: field)))
            } catch {
                self.badReference = self.badReference ?? error
            }
        }
    }

    private mutating func readNamespaces() throws(FieldProblem) {
        let namespaces = self.field["allowedRoutes"]["namespaces"]
        switch namespaces["from"].string ?? "Same" {
        case "Same": break
        case "All": self.namespaces = .everything
        case "Selector":
            let json = namespaces["selector"].value?.encoded
            guard json?.count ?? 0 <= Self.selectorBytesMax else {
                throw .unsupported(namespaces["selector"].path, "must have \(Self.selectorBytesMax) bytes at most")
            }
            let selector = json.flatMap { try? MetaV1.LabelSelector(json: $0) }
            self.namespaces = (try? LabelSelector(selector)) ?? .nothing
        default: self.namespaces = .nothing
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
        in documents: GatewayDocuments
    ) throws(FieldProblem) {
        for field in [gateway.spec["tls"]["frontend"], self.field["tls"]["frontendValidation"]] where field.exists {
            throw .unsupported(field.path, "client certificates are not supported")
        }
        let references = self.field["tls"]["certificateRefs"]
        if references.elements.isEmpty {
            self.badReference = FieldProblem("InvalidCertificateRef", at: references.path, "is needed")
        }
        for reference in try references.elements(atMost: Self.certificatesMax) {
            do throws(FieldProblem) {
                let key = try documents.resolve(reference, to: ("Secret", "InvalidCertificateRef"), from: gateway)
                self.secrets.append((key, reference.path))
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
    /// - Parameter labels: those of the route's namespace.
    func allows(_ route: GatewayDocument, labels: [String: String]) -> Bool {
        self.kinds.contains(route.kind)
            && self.namespaces?.matches(labels) ?? (route.metadata.namespace == self.gateway.namespace)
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
