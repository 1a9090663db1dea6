internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The routing table while Ingresses and Gateways add to it, and the lookups that they share.
struct TableBuilder {
    /// The limits on rules: of one object, so that it cannot use up the table, and of all.
    static let rulesPerObjectMax = 2000
    static let rulesMax = 30_000
    /// The same in bytes of the published table, which has room for more: sizes are estimates.
    private static let bytesPerObjectMax = 1_500_000
    private static let bytesMax = 10_000_000
    private static let keyPairBytesMax = 64 << 10

    let world: World
    let ports: IngressPorts
    var table = RoutingTable()
    var checks: KeyPairChecks
    private var ruleCount = 0
    private var byteCount = 0
    private var countedKeyPairs: Set<ObjectKey> = []
    /// The LoadBalancers at the nodes' addresses, by their TCP ports.
    private var balancers: [Int: ObjectKey] = [:]

    init(world: World, ports: IngressPorts, checks: KeyPairChecks = KeyPairChecks()) {
        (self.world, self.ports, self.checks) = (world, ports, checks)
        self.checks.beginPass()
        for service in world.list(CoreV1.Service.self) where BalancerAddressSource(of: service) == .nodes {
            for port in service.spec.ports where port.protocol == "TCP" && !service.ingressPoints(of: port).isEmpty {
                self.balancers[Int(port.port)] = ObjectKey(service.metadata)
            }
        }
    }

    /// The problem of a port that a LoadBalancer has: a listener there would take the Service's addresses away.
    func conflict(onPort port: Int, at field: String) -> FieldProblem? {
        self.balancers[port].map {
            FieldProblem("PortUnavailable", at: field, "port \(port) is the LoadBalancer \($0)'s")
        }
    }

    /// The addresses at which clients reach the proxies: those of the ready nodes, external ones if they have such.
    /// A Gateway's status takes 16.
    var addresses: [String] {
        let ready = self.world.list(CoreV1.Node.self).map(\.status).filter { status in
            status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
        }
        let all = ready.flatMap { status in
            let external = status.addresses.filter { $0.type == "ExternalIP" }
            return external.isEmpty ? status.addresses.filter { $0.type == "InternalIP" } : external
        }
        return all.compactMap { IPAddress($0.address)?.description }.reduce(into: []) { addresses, address in
            if addresses.count < 16, !addresses.contains(address) { addresses.append(address) }
        }
    }

    /// Makes room for the rules of one object.
    mutating func reserve(rules count: Int, bytes: Int) throws(FieldProblem) {
        guard count <= Self.rulesPerObjectMax, self.ruleCount + count <= Self.rulesMax else {
            let limits = "\(Self.rulesPerObjectMax) for an object, \(Self.rulesMax) for the cluster"
            throw .unsupported("spec.rules", "\(count) combinations of host and match are too many (\(limits))")
        }
        try self.reserve(bytes: bytes, atMost: Self.bytesPerObjectMax, at: "spec.rules")
        self.ruleCount += count
    }

    private mutating func reserve(bytes: Int, atMost limit: Int, at field: String) throws(FieldProblem) {
        guard bytes <= limit, self.byteCount + bytes <= Self.bytesMax else {
            let limits = "\(limit) for one, \(Self.bytesMax) for the cluster"
            throw .unsupported(field, "\(bytes) bytes of the routing table are too many (\(limits))")
        }
        self.byteCount += bytes
    }

    /// Finds the TCP port of a Service by its number or, without one, its name.
    func service(
        _ key: ObjectKey,
        port wanted: (number: Int, name: String),
        at field: String
    ) throws(FieldProblem) -> ServiceBackend {
        guard let spec = self.world.get(CoreV1.Service.self, key)?.spec else {
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) does not exist")
        }
        guard spec.type != "ExternalName" else {
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) is an ExternalName, without endpoints")
        }
        let port = spec.ports.first { port in
            ["", "TCP"].contains(port.protocol)
                && (wanted.number == 0 ? port.name == wanted.name : port.port == wanted.number)
        }
        guard let port else {
            let name = wanted.name.nonEmpty ?? "\(wanted.number)"
            throw FieldProblem("BackendNotFound", at: field, "the Service \(key) has no TCP port \(name)")
        }
        let scheme: ServiceBackend.Scheme =
            switch port.appProtocol?.lowercased() {
            case "kubernetes.io/h2c", "h2c", "grpc": .h2c
            case "https", "kubernetes.io/wss": .https
            default: .http
            }
        return ServiceBackend(namespace: key.namespace, name: key.name, port: port.name, scheme: scheme)
    }

    /// The PEM text of a Secret's certificate and key.
    mutating func keyPair(_ key: ObjectKey, at field: String) throws(FieldProblem) -> String {
        guard let data = self.world.get(CoreV1.Secret.self, key)?.data else {
            throw FieldProblem("InvalidCertificateRef", at: field, "the Secret \(key) does not exist")
        }
        let pair = KeyPair(
            certificatePEM: String(decoding: data["tls.crt"] ?? [], as: UTF8.self),
            privateKeyPEM: String(decoding: data["tls.key"] ?? [], as: UTF8.self)
        )
        if !self.countedKeyPairs.contains(key) {
            let bytes = pair.certificatePEM.utf8.count + pair.privateKeyPEM.utf8.count
            try self.reserve(bytes: bytes, atMost: Self.keyPairBytesMax, at: field)
            self.countedKeyPairs.insert(key)
        }
        if let flaw = self.checks.flaw(of: pair) {
            throw FieldProblem("InvalidCertificateRef", at: field, "the Secret \(key): \(flaw)")
        }
        return "\(pair.certificatePEM)\n\(pair.privateKeyPEM)\n"
    }

    /// Serves a key pair for a host. Only so does a key get to the nodes.
    mutating func serve(_ keyPair: (secret: ObjectKey, pem: String), for host: HostPattern, port: Int) {
        self.table.keyPairs["\(keyPair.secret)"] = keyPair.pem
        self.table.edit(port: port, isTLS: true) {
            $0.certificates.append(.init(host: host, keyPair: "\(keyPair.secret)"))
        }
    }

    /// Throws unless a text can be matched as, or be put into, the path of a request.
    static func check(path: String, at field: String) throws(FieldProblem) {
        guard path.utf8.count <= 1024, path.isEmpty || path.hasPrefix("/") else {
            throw .unsupported(field, "must begin with a slash, and have 1024 bytes at most")
        }
    }

    /// Throws unless a text can be the name of a header field, a cookie or a query parameter.
    static func check(name: String, at field: String) throws(FieldProblem) {
        guard name.utf8.count <= 256, HAProxyText.isName(name) else {
            throw .unsupported(field, "must consist of 1 to 256 letters, digits, '-', '_' and '.'")
        }
    }

    /// Throws unless a text can be the value of a header field.
    static func check(value: String, at field: String) throws(FieldProblem) {
        guard value.utf8.count <= 4096, value.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7F }) else {
            throw .unsupported(field, "must have no control characters, and 4096 bytes at most")
        }
    }
}

extension MetaV1.ObjectMeta {
    /// The order in which conflicts are decided: the older wins, then the first by namespace and name.
    func precedes(_ other: MetaV1.ObjectMeta) -> Bool {
        (self.creationTimestamp.seconds, ObjectKey(self)) < (other.creationTimestamp.seconds, ObjectKey(other))
    }
}
