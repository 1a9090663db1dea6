internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The BackendTLSPolicies of a cluster, by the Services and ports that they apply to.
struct BackendTLSPolicies {
    /// A policy, and the state of its conditions.
    struct Policy {
        let document: GatewayAPI.BackendTLSPolicy
        var services: [ObjectKey] = []
        /// The CA certificates; nil for those of the system.
        var authorities: AuthorityBundle?
        /// The reason why it is not accepted.
        var rejection: FieldProblem?
        /// The first target that an older policy has. The other targets are not affected.
        var conflict: FieldProblem?
        /// The verification; nil if the policy is refused, in which case its targets must get no requests.
        var tls: RoutingGuard.BackendTLS?
    }

    /// A Service, with the name of a port unless all are meant.
    private struct Target: Hashable {
        var service: ObjectKey
        var port: String?
    }

    private static let targetsMax = 16

    private(set) var all: [Policy] = []
    /// The namespaces that have a policy.
    private(set) var namespaces: Set<String> = []
    private var indices: [Target: Int] = [:]
    /// The policies that do not decode, by namespace. Any Service there may be their target, so none gets requests.
    private var undecodable: [String: Policy] = [:]

    init(_ documents: GatewayDocuments, world: World) {
        for object in world.undecodable(GatewayAPI.BackendTLSPolicy.self) {
            self.undecodable[object.metadata.namespace] = Policy(document: .init(metadata: object.metadata))
        }
        for document in documents.policies {
            var policy = Policy(document: document)
            for field in DocumentField(spec: document.spec).targetRefs.elements.prefix(Self.targetsMax)
            where field.group.content ?? "" == "" && field.kind.content == "Service" {
                let service = ObjectKey(namespace: document.key.namespace, name: field.name.content ?? "")
                let target = Target(service: service, port: field.sectionName.content)
                policy.services.append(service)
                if let older = self.indices[target], older < self.all.count {
                    let text = "the older policy \(self.all[older].document.key.name) has the same target"
                    policy.conflict = policy.conflict ?? FieldProblem("Conflicted", at: field.location, text)
                } else {
                    self.indices[target] = self.all.count
                }
            }
            let validation = DocumentField(spec: document.spec).validation
            let references = validation.caCertificateRefs
            if validation.wellKnownCACertificates.content != "System" || !references.elements.isEmpty {
                policy.authorities = AuthorityBundle(references, of: document, in: documents, world: world)
            }
            self.all.append(policy)
            self.namespaces.insert(document.key.namespace)
        }
    }

    /// The policy for a backend. One for its port wins over one for the whole Service.
    subscript(backend: ServiceBackend) -> Policy? {
        let service = ObjectKey(namespace: backend.namespace, name: backend.name)
        let index = self.indices[Target(service: service, port: backend.port)] ?? self.indices[Target(service: service)]
        return self.undecodable[backend.namespace] ?? index.map { self.all[$0] }
    }

    /// Adds the CA certificates to the table, and decides which policies are accepted.
    mutating func admit(to builder: inout TableBuilder) {
        for index in self.all.indices {
            do throws(FieldProblem) {
                let name = try Self.serverName(in: DocumentField(spec: self.all[index].document.spec))
                let authority = try self.all[index].authorities?.admit(to: &builder)
                self.all[index].tls = .init(trust: authority.map { .authority($0) } ?? .system, serverName: name)
            } catch {
                self.all[index].rejection = error
            }
        }
    }

    private static func serverName(in spec: DocumentField<GatewayAPI.BackendTLSSpec>) throws(FieldProblem) -> String {
        let host = spec.validation.hostname
        let others = spec.validation.subjectAltNames
        guard let name = host.content, NameRules.dnsSubdomain(name).isEmpty else {
            throw FieldProblem("Invalid", at: host.location, "must be a DNS name in lower case")
        }
        // HAProxy verifies the name that it sends as SNI, and no other.
        guard others.elements.isEmpty || others.elements.contains(where: { $0.hostname.content == name }) else {
            throw FieldProblem(
                "Invalid",
                at: others.location,
                "must include \(name), the only name that can be verified"
            )
        }
        guard spec.options.content?.isEmpty ?? true else {
            throw FieldProblem("Invalid", at: spec.options.location, "this controller takes none")
        }
        return name
    }
}
