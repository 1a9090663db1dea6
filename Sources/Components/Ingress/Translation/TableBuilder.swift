internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// Builds the routing table from Ingresses and Gateways, within the hosts and the space that each namespace has.
///
/// Space is counted in bytes of the published table. That one measure also limits rules, backends, certificates and
/// ports, since each of them is charged a minimum.
struct TableBuilder {
    /// The limits of one object.
    static let rulesPerObjectMax = 2000
    static let bytesPerObjectMax = 3_000_000
    /// The space for all namespaces. Together with the host owners, it fits into the Secrets of `PublishedTable`.
    static let bytesMax = 14_000_000
    /// The maximum size of an action in bytes, without its filters. Each action can be a backend of its own.
    static let actionBytes = 450
    /// The factor by which an ExternalName can enlarge an action. A namespace that has one pays it for all its rules.
    private static let externalFactor = 2
    static let pathBytesMax = 1024
    /// The charge for a key pair is its size, within this range. A larger one is refused.
    private static let keyPairBytes = 2500...(64 << 10)

    let settings: IngressSettings
    let services: ServiceDirectory
    let owners: HostOwners
    var table = RoutingTable()
    private(set) var checks: KeyPairChecks
    private let nodes: [CoreV1.Node]
    private var patternCosts: [HostPattern: Int] = [:]
    private var shares: FairShares<String>
    /// The Secrets that are asked for and exist, each read once.
    private var secrets: [ObjectKey: KeyPair] = [:]
    /// The result of reading each Secret, by the namespaces that have been charged for it.
    private var keyPairs: [String: [ObjectKey: (pem: String, flaw: String?)]] = [:]

    init(
        world: World,
        settings: IngressSettings,
        services: ServiceDirectory,
        demand: TableDemand,
        memory: ClusterTranslation.Memory
    ) {
        self.settings = settings
        self.services = services
        self.checks = memory.checks
        self.checks.beginPass()
        self.table.settings = settings.proxy
        self.nodes = world.list(CoreV1.Node.self)
        // Any other node could name the address of somebody's backend, to have it closed.
        let nodes = self.nodes.filter { NodeTrust(of: $0, ingressNodes: settings.nodes) >= .traffic }
        let addresses = nodes.flatMap { $0.status.addresses.prefix(8) }
        self.table.nodeAddresses = addresses.compactMap { IPAddress($0.address)?.description }.sorted()
        self.owners = HostOwners(demand.hosts, after: memory.claims)
        for key in Set(demand.keyPairs.values.joined()) {
            guard let data = world.get(CoreV1.Secret.self, key)?.data else { continue }
            self.secrets[key] = KeyPair(
                certificatePEM: String(decoding: data["tls.crt"] ?? [], as: UTF8.self),
                privateKeyPEM: String(decoding: data["tls.key"] ?? [], as: UTF8.self)
            )
        }
        let charges = self.secrets.compactMapValues(Self.charge)
        let keyPairBytes = demand.keyPairs.mapValues { $0.reduce(0) { $0 + (charges[$1] ?? 0) } }
        var bytes = demand.bytes
        for namespace in services.externalNamespaces { bytes[namespace]? *= Self.externalFactor }
        self.shares = FairShares(of: Self.bytesMax, among: bytes.merging(keyPairBytes, uniquingKeysWith: +))
        let ownedHosts = self.owners.ownedHosts
        self.table.ownedHosts = ownedHosts.isEmpty ? nil : ownedHosts
    }

    /// Reserves space for the rules of one object.
    mutating func reserve(_ size: (rules: Int, bytes: Int), for namespace: String) throws(FieldProblem) {
        guard size.rules <= Self.rulesPerObjectMax, size.bytes <= Self.bytesPerObjectMax else {
            throw .unsupported(
                "spec.rules",
                "\(size.rules) combinations of host and match in \(size.bytes) bytes of the routing table are too many "
                    + "for one object (\(Self.rulesPerObjectMax) in \(Self.bytesPerObjectMax) at most); split it up"
            )
        }
        let factor = self.services.externalNamespaces.contains(namespace) ? Self.externalFactor : 1
        try self.reserve(bytes: factor * size.bytes, for: namespace, at: "spec.rules")
    }

    /// Takes bytes out of a namespace's share.
    mutating func reserve(bytes: Int, for namespace: String, at field: String) throws(FieldProblem) {
        guard !self.shares.take(bytes, for: namespace) else { return }
        let text =
            "the routing table is full, and the namespace \(namespace) has used up its share of \(self.shares.limit) "
            + "bytes; remove some of its Ingresses, routes or certificates"
        throw FieldProblem(FieldProblem.shareExceeded, at: field, text)
    }

    /// The PEM text of a Secret's certificate and key, for which the namespace that refers to it pays once.
    mutating func keyPair(_ key: ObjectKey, for namespace: String, at field: String) throws(FieldProblem) -> String {
        func invalid(_ text: String) -> FieldProblem {
            FieldProblem("InvalidCertificateRef", at: field, "the Secret \(key)\(text)")
        }
        guard let pair = self.secrets[key] else { throw invalid(" does not exist") }
        var outcome = self.keyPairs[namespace]?[key]
        if outcome == nil {
            guard let charge = Self.charge(for: pair) else { throw invalid(": tls.crt and tls.key exceed 64 KiB") }
            try self.reserve(bytes: charge, for: namespace, at: field)
            outcome = ("\(pair.certificatePEM)\n\(pair.privateKeyPEM)\n", self.checks.flaw(of: pair))
            self.keyPairs[namespace, default: [:]][key] = outcome
        }
        if let flaw = outcome?.flaw { throw invalid(": \(flaw)") }
        return outcome?.pem ?? ""
    }

    /// Takes a pattern's cost out of its host's budget.
    mutating func reserve(_ pattern: RoutingPattern, for host: HostPattern, at field: String) throws(FieldProblem) {
        guard self.patternCosts[host, default: 0] + pattern.cost <= RoutingPattern.costPerHostMax else {
            throw .unsupported(field, "the host has too many regular expressions; replace some with prefixes")
        }
        self.patternCosts[host, default: 0] += pattern.cost
    }

    /// Publishes CA certificates, for which the namespace pays once, and returns their key in the table.
    mutating func authority(_ pem: String, for namespace: String, at field: String) throws(FieldProblem) -> String {
        let attachment = try TableAttachment(authority: pem, of: namespace, at: field)
        try self.attach(attachment, at: field)
        return attachment.name
    }

    /// Returns the bytes charged for CA certificates.
    static func charge(forAuthority pem: String) -> Int { Self.keyPairBytes.lowerBound + 2 * pem.utf8.count }

    /// Publishes an attachment, unless the table has it already.
    mutating func attach(_ attachment: TableAttachment, at field: String) throws(FieldProblem) {
        let name = attachment.name
        guard self.table.keyPairs[name] == nil, self.table.passwords?[name] == nil else { return }
        try self.reserve(bytes: attachment.charge, for: attachment.namespace, at: field)
        guard attachment.holdsPasswords else { return self.table.keyPairs[name] = attachment.text }
        if self.table.passwords == nil { self.table.passwords = [:] }
        self.table.passwords?[name] = attachment.text
    }

    /// Closes some of the table's ports to all but the cluster's pods and nodes.
    mutating func keepInside(ports: [Int]) {
        for place in self.table.ports.indices where ports.contains(self.table.ports[place].number) {
            self.table.ports[place].isPrivate = true
            self.table.insiders = self.table.insiders ?? self.insiders
        }
    }

    /// The ranges of pods, and the addresses of nodes, which a pod has when it connects to another node.
    private var insiders: [String] {
        let addresses = self.nodes.flatMap { $0.status.addresses.prefix(8) }.filter { $0.type == .internalIP }
        let ofNodes = addresses.compactMap { IPAddress($0.address)?.description }
        return self.settings.podRanges.map(\.description) + ofNodes.sorted()
    }

    /// Serves a key pair for a host.
    mutating func serve(
        _ keyPair: (secret: ObjectKey, pem: String),
        for host: HostPattern,
        port: Int,
        scopes: [RoutingScope],
        clients: RoutingTable.ClientVerification? = nil
    ) {
        self.table.keyPairs["\(keyPair.secret)"] = keyPair.pem
        self.table.edit(port: port, isTLS: true) {
            $0.certificates.append(.init(host: host, keyPair: "\(keyPair.secret)", scopes: scopes, clients: clients))
        }
    }

    /// Returns the bytes charged for a key pair; nil if it is too large.
    private static func charge(for pair: KeyPair) -> Int? {
        let texts = [pair.certificatePEM, pair.privateKeyPEM]
        guard texts.reduce(0, { $0 + $1.utf8.count }) <= Self.keyPairBytes.upperBound else { return nil }
        return max(
            texts.reduce(Self.actionBytes) { $0 + PublishedTable.size(ofText: $1) },
            Self.keyPairBytes.lowerBound
        )
    }

    /// Throws unless a text can be matched as, or be put into, the path of a request.
    static func check(path: String, at field: String) throws(FieldProblem) {
        guard path.utf8.count <= Self.pathBytesMax, path.isEmpty || path.hasPrefix("/") else {
            throw .unsupported(field, "must begin with a slash, and have \(Self.pathBytesMax) bytes at most")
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
