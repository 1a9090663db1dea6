internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A kind of the Gateway API that the controller reads.
enum GatewayKind: String, CaseIterable, Sendable {
    case gatewayClass = "GatewayClass"
    case gateway = "Gateway"
    case httpRoute = "HTTPRoute"
    case grpcRoute = "GRPCRoute"
    case tlsRoute = "TLSRoute"
    case tcpRoute = "TCPRoute"
    case udpRoute = "UDPRoute"
    case listenerSet = "ListenerSet"
    case backendTLSPolicy = "BackendTLSPolicy"
    case referenceGrant = "ReferenceGrant"

    static let group = "gateway.networking.k8s.io"
    static let routes: [GatewayKind] = [.httpRoute, .grpcRoute, .tlsRoute, .tcpRoute, .udpRoute]

    var plural: String {
        switch self {
        case .gatewayClass: "gatewayclasses"
        case .backendTLSPolicy: "backendtlspolicies"
        default: self.rawValue.lowercased() + "s"
        }
    }

    /// True for the routes of requests, as opposed to those of connections and datagrams.
    var isHTTP: Bool { self == .httpRoute || self == .grpcRoute }
}

/// An object of the Gateway API. The user installs its CRDs, in any release, so no field can be assumed to exist.
struct GatewayDocument: Sendable {
    let kind: GatewayKind
    let metadata: MetaV1.ObjectMeta
    let json: JSONValue

    init(_ kind: GatewayKind, json: JSONValue) throws {
        (self.kind, self.json) = (kind, json)
        self.metadata = try MetaV1.ObjectMeta(json: (json["metadata"] ?? [:]).encoded)
    }

    var key: ObjectKey { ObjectKey(self.metadata) }
    var spec: DocumentField { DocumentField(value: self.json["spec"], path: "spec") }

    /// The object as events refer to it.
    var reference: CoreV1.ObjectReference {
        CoreV1.ObjectReference {
            ($0.apiVersion, $0.kind) = (self.json["apiVersion"]?.string ?? "", self.kind.rawValue)
            ($0.namespace, $0.name, $0.uid) = (self.key.namespace, self.key.name, self.metadata.uid)
        }
    }

    /// True if the status has a true condition of this type.
    func isTrue(_ type: String) -> Bool {
        self.json["status"]?["conditions"]?.array?.contains { $0["type"]?.string == type && $0["status"] == "True" }
            == true
    }
}

/// A field of a document, present or not, with its path for messages.
struct DocumentField: Sendable {
    /// The size limit of a selector, which must be cheap because it is matched for every route.
    private static let selectorBytesMax = 4096

    let value: JSONValue?
    let path: String

    subscript(name: String) -> DocumentField { DocumentField(value: self.value?[name], path: "\(self.path).\(name)") }

    var exists: Bool { self.value != nil && self.value != .null }
    var string: String? { self.value?.string }
    var number: Int? { self.value?.integer.map { Int($0) } }

    var elements: [DocumentField] {
        (self.value?.array ?? []).enumerated().map { DocumentField(value: $1, path: "\(self.path)[\($0)]") }
    }

    /// The members of a map of strings.
    var strings: [String: String] {
        Dictionary((self.value?.object?.members ?? []).map { ($0.key, $0.value.string ?? "") }) { first, _ in first }
    }

    /// The namespaces that `from` and `selector` choose; nil for that of the document.
    func namespaces(default standard: String) throws(FieldProblem) -> LabelSelector? {
        switch self["from"].string ?? standard {
        case "Same": return nil
        case "All": return .everything
        case "Selector":
            let json = self["selector"].value?.encoded
            guard json?.count ?? 0 <= Self.selectorBytesMax else {
                throw .unsupported(self["selector"].path, "must have \(Self.selectorBytesMax) bytes at most")
            }
            return (try? LabelSelector(json.flatMap { try? MetaV1.LabelSelector(json: $0) })) ?? .nothing
        default: return .nothing
        }
    }

    /// The text, as a regular expression.
    func pattern() throws(FieldProblem) -> RoutingPattern {
        let pattern = try RoutingPattern(self.string ?? "", at: self.path)
        guard !pattern.isAmbiguous else {
            throw .unsupported(self.path, "can backtrack without end; avoid a repetition within a repetition")
        }
        return pattern
    }

    /// The elements of a list that must not be longer than the Gateway API's own CRDs allow.
    func elements(atMost limit: Int) throws(FieldProblem) -> [DocumentField] {
        guard self.value?.array?.count ?? 0 <= limit else {
            throw .unsupported(self.path, "must have \(limit) entries at most")
        }
        return self.elements
    }

    /// The text, as the hostname of a listener or a route.
    func host() throws(FieldProblem) -> HostPattern {
        let host = HostPattern(gateway: self.string ?? "")
        guard host.isValid else { throw .unsupported(self.path, "must be a DNS name in lower case, or *. and one") }
        return host
    }

    /// The number, which must lie in a range.
    func number(in range: ClosedRange<Int>, default standard: Int? = nil) throws(FieldProblem) -> Int {
        guard let number = self.number ?? standard, range.contains(number) else {
            throw .unsupported(self.path, "must be a number from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    /// The text, as the name of a host, a header field or a query parameter.
    func name() throws(FieldProblem) -> String {
        try TableBuilder.check(name: self.string ?? "", at: self.path)
        return self.string ?? ""
    }

    /// The text, as the value of a header field or a query parameter.
    func text() throws(FieldProblem) -> String {
        try TableBuilder.check(value: self.string ?? "", at: self.path)
        return self.string ?? ""
    }

    /// The text, as a path.
    func urlPath() throws(FieldProblem) -> String {
        try TableBuilder.check(path: self.string ?? "", at: self.path)
        return self.string ?? ""
    }
}

/// The objects of the Gateway API in a cluster.
struct GatewayDocuments: Sendable {
    /// One pair of `from` and `to` in a ReferenceGrant.
    private struct Grant: Hashable {
        var sourceKind: String?
        var sourceNamespace: String?
        var kind: String?
        var namespace: String
        /// The name of the target; nil for all objects of the kind.
        var name: String?
    }

    /// The most entries that a ReferenceGrant has in `from` and in `to`.
    private static let grantEntriesMax = 16

    /// True if the CRDs are of release 1.5 or later. Earlier ones drop or refuse some fields of statuses.
    let hasListenerSets: Bool
    private let byKind: [GatewayKind: [GatewayDocument]]
    private var grants: Set<Grant> = []

    init(_ documents: [GatewayDocument], hasListenerSets: Bool = true) {
        self.hasListenerSets = hasListenerSets
        self.byKind = Dictionary(grouping: documents.sorted { $0.metadata.precedes($1.metadata) }, by: \.kind)
        for grant in self[.referenceGrant] {
            let sources = grant.spec["from"].elements.prefix(Self.grantEntriesMax)
            for to in grant.spec["to"].elements.prefix(Self.grantEntriesMax) where to["group"].string ?? "" == "" {
                for from in sources where from["group"].string == GatewayKind.group {
                    self.grants.insert(
                        Grant(
                            sourceKind: from["kind"].string,
                            sourceNamespace: from["namespace"].string,
                            kind: to["kind"].string,
                            namespace: grant.metadata.namespace,
                            name: to["name"].string
                        )
                    )
                }
            }
        }
    }

    /// The documents of a kind, oldest first.
    subscript(kind: GatewayKind) -> [GatewayDocument] { self.byKind[kind] ?? [] }

    /// The core object that a reference names, which a ReferenceGrant must allow if it is another namespace's.
    func resolve(
        _ reference: DocumentField,
        to kind: (name: String, reasonIfOther: String),
        from source: GatewayDocument
    ) throws(FieldProblem) -> ObjectKey {
        guard reference["group"].string ?? "" == "", reference["kind"].string ?? kind.name == kind.name else {
            throw FieldProblem(kind.reasonIfOther, at: reference.path, "must refer to a \(kind.name)")
        }
        let own = source.metadata.namespace
        let key = ObjectKey(namespace: reference["namespace"].string ?? own, name: reference["name"].string ?? "")
        let from = source.kind.rawValue
        let isGranted = [key.name, nil].contains { name in
            self.grants.contains(
                Grant(sourceKind: from, sourceNamespace: own, kind: kind.name, namespace: key.namespace, name: name)
            )
        }
        guard key.namespace == own || isGranted else {
            throw FieldProblem(
                "RefNotPermitted",
                at: reference.path,
                "no ReferenceGrant allows the \(kind.name) \(key)"
            )
        }
        return key
    }
}
