internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A listener of a Gateway or a ListenerSet, and the state of its conditions.
struct GatewayListener {
    /// The first thing that a client sends. The listeners of one port must agree on it.
    enum Transport { case http, tls, tcp, udp }

    /// The table bytes charged for a listener, which may open a port. `certificateBytes` is added per certificate.
    private static let bytes = 10_000
    private static let certificateBytes = 1200
    private static let certificatesMax = 64

    let field: DocumentField<GatewayAPI.Listener>
    let gateway: ObjectKey
    let port: Int
    /// The Gateway or ListenerSet that declares it.
    let owner: (kind: GatewayKind, key: ObjectKey)
    private(set) var transport = Transport.http
    /// False if its Gateway has an address of its own, at which hosts have no owners.
    private(set) var isShared = false
    /// The reason why the Gateway's Service does not carry it yet.
    var delay: FieldProblem?
    /// The rule of the oldest route, which gets all traffic of a TCP or UDP listener.
    var forwarding: RoutingRule?
    /// The CAs of the certificates that clients must have, and their key in the table.
    private(set) var clients: (bundle: AuthorityBundle, key: String?)?
    private(set) var host = HostPattern.any
    private(set) var kinds: [GatewayKind] = []
    private(set) var keyPairs: [(secret: ObjectKey, pem: String)] = []
    /// The reason why it is not accepted.
    var rejection: FieldProblem?
    var conflict: FieldProblem?
    private(set) var badReference: FieldProblem?
    var attachedRoutes = 0
    /// The Secrets that the listener is allowed to refer to, each with the referring field.
    private(set) var secrets: [(key: ObjectKey, field: String)] = []
    /// The namespaces whose routes may attach; nil for the owner's.
    private var namespaces: LabelSelector?

    var name: String { self.field.content?.name ?? "" }
    var isTLS: Bool { self.transport == .tls }
    /// The name of its port in the Gateway's Service.
    var portName: String { "\(self.transport == .udp ? "udp" : "tcp")-\(self.port)" }
    var needsService: Bool { self.isAccepted && (!self.isShared || self.transport == .udp) }
    var scopes: [RoutingScope] {
        [RoutingScope(namespace: self.owner.key.namespace), RoutingScope(gateway: self.gateway)]
    }
    var isHTTP: Bool { self.transport == .http || self.terminates }
    var isAccepted: Bool { self.rejection == nil && self.conflict == nil }
    /// True if it is served, as soon as it has no `delay`.
    var isValid: Bool { self.isAccepted && !self.kinds.isEmpty && self.terminates != self.keyPairs.isEmpty }
    private var terminates: Bool { self.field.content?.protocol == "HTTPS" }

    /// The listener's size in the table, without its key pairs.
    var size: (rules: Int, bytes: Int) { (0, Self.bytes + self.secrets.count * Self.certificateBytes) }
    var claim: HostClaim { HostClaim(host: self.host, namespace: self.owner.key.namespace) }

    init(
        _ field: DocumentField<GatewayAPI.Listener>,
        of owner: any GatewayDocument,
        gateway: GatewayAPI.Gateway,
        in documents: GatewayDocuments,
        world: World
    ) {
        self.field = field
        self.gateway = gateway.key
        self.owner = (owner.kind, owner.key)
        self.port = field.port.content ?? 0
        do throws(FieldProblem) {
            try self.readKinds()
            _ = try field.port.number(in: 1...65_535)
            if [.http, .tls].contains(self.transport) { self.host = try field.hostname.asHost() }
            self.namespaces = try field.allowedRoutes.namespaces.asSelector(default: "Same")
            guard self.terminates else { return }
            if let references = try self.clientAuthorities(of: gateway) {
                self.clients = (AuthorityBundle(references, of: gateway, in: documents, world: world), nil)
            }
            try self.readCertificates(of: owner, in: documents)
        } catch {
            self.rejection = error
        }
    }

    /// Puts the listener at the nodes' addresses, where others may have its port.
    /// - Parameter taken: the proxies' ports that belong to Gateways with their own addresses.
    mutating func share(_ settings: IngressSettings, services: ServiceDirectory, taken: Set<Int>) {
        self.isShared = true
        guard self.rejection == nil else { return }
        let port = self.port
        let path = self.field.port.location
        let advice = "`addresses: [{type: IPAddress}]` gives the Gateway an address of its own"
        if self.transport == .udp {
            // At the nodes' addresses the load balancer checks the port. Any other would have another address.
            guard settings.gatewayAddresses != .clusterIPs else { return }
            self.rejection = FieldProblem("PortUnavailable", at: path, "UDP is not served at the nodes; \(advice)")
        } else if let conflict = services.conflict(onPort: port, at: path) {
            self.rejection = conflict
        } else if taken.contains(port)
            || (settings.reservedPorts + [ProxyService.usualProxyPorts]).contains(where: { $0 ~= port })
        {
            self.rejection = FieldProblem(
                "PortUnavailable",
                at: path,
                "the nodes need port \(port) themselves; \(advice)"
            )
        } else if port == settings.httpPort && self.transport != .http || port == settings.httpsPort && !self.isTLS {
            let text =
                "port \(port) is that of Ingresses \(port == settings.httpPort ? "without" : "with") TLS; \(advice)"
            self.conflict = FieldProblem("ProtocolConflict", at: path, text)
        }
    }

    /// Reserves the listener's host, table space and key pairs, or records why it cannot have them.
    mutating func admit(to builder: inout TableBuilder) {
        guard self.rejection == nil else { return }
        let namespace = self.owner.key.namespace
        do throws(FieldProblem) {
            defer { self.badReference = self.badReference ?? self.clients?.bundle.badReference }
            try builder.reserve(bytes: self.size.bytes, for: namespace, at: self.field.location)
            let key = try self.clients?.bundle.admit(to: &builder)
            self.clients?.key = key
        } catch {
            return self.rejection = error
        }
        if self.isShared,
            var problem = builder.owners.problem(
                with: self.claim,
                through: self.gateway,
                at: self.field.hostname.location
            )
        {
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

    private mutating func readKinds() throws(FieldProblem) {
        let scheme = self.field.protocol
        let mode = self.field.tls.mode
        switch (scheme.content, mode.content ?? "Terminate") {
        case ("HTTP", _): self.kinds = [.httpRoute, .grpcRoute]
        case ("HTTPS", "Terminate"):
            self.transport = .tls
            self.kinds = [.httpRoute, .grpcRoute]
        case ("TLS", "Passthrough"):
            self.transport = .tls
            self.kinds = [.tlsRoute]
        case ("TCP", _):
            self.transport = .tcp
            self.kinds = [.tcpRoute]
        case ("UDP", _):
            self.transport = .udp
            self.kinds = [.udpRoute]
        case ("HTTPS", _), ("TLS", _):
            throw .unsupported(mode.location, "must be Terminate for HTTPS, Passthrough for TLS")
        default: throw FieldProblem("UnsupportedProtocol", at: scheme.location, "must be HTTP, HTTPS, TLS, TCP or UDP")
        }
        let named = self.field.allowedRoutes.kinds.elements
        guard !named.isEmpty else { return }
        func names(_ field: DocumentField<GatewayAPI.Reference>, _ kind: GatewayKind) -> Bool {
            field.group.content ?? GatewayKind.group == GatewayKind.group && field.kind.content == kind.rawValue
        }
        if let other = named.first(where: { field in !self.kinds.contains { names(field, $0) } }) {
            self.badReference = FieldProblem(
                "InvalidRouteKinds",
                at: other.location,
                "is not supported for this protocol"
            )
        }
        self.kinds = self.kinds.filter { kind in named.contains { names($0, kind) } }
    }

    /// Returns the `caCertificateRefs` for the listener's port; nil if clients need no certificate.
    private func clientAuthorities(of gateway: GatewayAPI.Gateway) throws(FieldProblem) -> DocumentField<
        [GatewayAPI.Reference]
    >? {
        let frontend = DocumentField(spec: gateway.spec).tls.frontend
        let former = self.field.tls.frontendValidation
        guard !former.exists else { throw .unsupported(former.location, "has been replaced by \(frontend.location)") }
        let own = try frontend.perPort.elements(atMost: 64).first { $0.port.content == self.port }
        let validation = (own?.tls ?? frontend.default).validation
        guard validation.mode.content ?? "AllowValidOnly" == "AllowValidOnly" else {
            throw .unsupported(validation.mode.location, "must be AllowValidOnly")
        }
        return validation.exists ? validation.caCertificateRefs : nil
    }

    private mutating func readCertificates(of owner: any GatewayDocument, in documents: GatewayDocuments)
        throws(FieldProblem)
    {
        let references = self.field.tls.certificateRefs
        if references.elements.isEmpty {
            self.badReference = FieldProblem("InvalidCertificateRef", at: references.location, "is needed")
        }
        for reference in try references.elements(atMost: Self.certificatesMax) {
            do throws(FieldProblem) {
                let key = try documents.resolve(reference, to: ("Secret", "InvalidCertificateRef"), from: owner)
                self.secrets.append((key, reference.location))
            } catch {
                self.badReference = self.badReference ?? error
            }
        }
    }

    /// The conflict with another listener at the same address, if their traffic could not be told apart.
    func conflict(with other: GatewayListener) -> FieldProblem? {
        guard other.port == self.port, (other.transport == .udp) == (self.transport == .udp),
            other.transport != self.transport || other.host == self.host
        else { return nil }
        let rival = "the listener \(other.name) of the \(other.owner.kind.rawValue) \(other.owner.key)"
        return other.transport == self.transport
            ? FieldProblem(
                "HostnameConflict",
                at: self.field.hostname.location,
                "\(rival) has the same port and hostname"
            )
            : FieldProblem(
                "ProtocolConflict",
                at: self.field.protocol.location,
                "\(rival) has another on the same port"
            )
    }

    /// True if `allowedRoutes` lets a route attach.
    /// - Parameter labels: those of the route's namespace.
    func allows(_ route: GatewayAPI.Route, labels: [String: String]) -> Bool {
        self.kinds.contains(route.kind)
            && self.namespaces?.matches(labels) ?? (route.metadata.namespace == self.owner.key.namespace)
    }

    /// Its entry in its owner's status.
    func status(replacing old: JSONValue?, by writer: ConditionWriter) -> JSONValue {
        let cause = self.rejection ?? self.conflict ?? self.badReference
        // Only a ListenerSet's entries have a conflict as the reason for not being programmed.
        let reason = (self.owner.kind == .listenerSet ? self.conflict?.reason : nil) ?? "Invalid"
        let verdicts: [ConditionWriter.Verdict] = [
            .of("Accepted", unless: self.rejection ?? self.conflict),
            .init(
                type: "Conflicted",
                isTrue: self.conflict != nil,
                reason: self.conflict?.reason ?? "NoConflicts",
                message: self.conflict?.message ?? ""
            ),
            .of("ResolvedRefs", unless: self.badReference),
            self.isValid
                ? .of("Programmed", unless: self.delay)
                : .init(type: "Programmed", isTrue: false, reason: reason, message: cause?.message ?? ""),
        ]
        let kinds = self.kinds.map { ["group": .string(GatewayKind.group), "kind": .string($0.rawValue)] as JSONValue }
        return [
            "name": .string(self.name), "attachedRoutes": .integer(Int64(self.attachedRoutes)),
            "supportedKinds": .array(kinds), "conditions": writer.conditions(verdicts, replacing: old?["conditions"]),
        ]
    }
}
