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
    case referenceGrant = "ReferenceGrant"

    static let group = "gateway.networking.k8s.io"

    var plural: String { self.rawValue.lowercased() + (self == .gatewayClass ? "es" : "s") }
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
}

/// A field of a document, present or not, with its path for messages.
struct DocumentField: Sendable {
    let value: JSONValue?
    let path: String

    subscript(name: String) -> DocumentField { DocumentField(value: self.value?[name], path: "\(self.path).\(name)") }

    var exists: Bool { self.value != nil && self.value != .null }
    var string: String? { self.value?.string }
    var number: Int? { self.value?.integer.map { Int($0) } }

    var elements: [DocumentField] {
        (self.value?.array ?? []).enumerated().map { DocumentField(value: $1, path: "\(self.path)[\($0)]") }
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

    private let byKind: [GatewayKind: [GatewayDocument]]
    private var grants: Set<Grant> = []

    init(_ documents: [GatewayDocument]) {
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

    /// The Secret or Service that a reference names, which a ReferenceGrant must allow if it is another namespace's.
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
