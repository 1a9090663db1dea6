internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The CA certificates in the ConfigMaps that a list of `caCertificateRefs` names.
struct AuthorityBundle {
    private static let referencesMax = 16
    private static let invalid = "InvalidCACertificateRef"

    /// The first reference that cannot be used.
    private(set) var badReference: FieldProblem?
    private var texts: [String] = []
    private let field: String
    private let namespace: String

    init(
        _ references: DocumentField<[GatewayAPI.Reference]>,
        of source: any GatewayDocument,
        in documents: GatewayDocuments,
        world: World
    ) {
        self.field = references.location
        self.namespace = source.metadata.namespace
        let otherKind = source.kind == .gateway ? "InvalidCACertificateKind" : "InvalidKind"
        for reference in references.elements.prefix(Self.referencesMax) {
            do throws(FieldProblem) {
                let key = try documents.resolve(reference, to: ("ConfigMap", otherKind), from: source)
                guard let text = world.get(CoreV1.ConfigMap.self, key)?.data["ca.crt"] else {
                    throw FieldProblem(
                        Self.invalid,
                        at: reference.location,
                        "there is no ConfigMap \(key) with a ca.crt"
                    )
                }
                guard self.bytes + text.utf8.count < TableAttachment.bytesMax else {
                    throw FieldProblem(Self.invalid, at: reference.location, "the certificates exceed 256 KiB together")
                }
                self.texts.append(text)
            } catch {
                self.badReference = self.badReference ?? error
            }
        }
    }

    private var bytes: Int { self.texts.reduce(0) { $0 + $1.utf8.count + 1 } }
    private var pem: String { self.texts.joined(separator: "\n") }

    /// Adds the room that the certificates need.
    func ask(_ demand: inout TableDemand) {
        demand.add((0, self.bytes + TableBuilder.charge(forAuthority: self.pem)), for: self.namespace)
    }

    /// Adds the certificates to the table, and returns their key in it.
    mutating func admit(to builder: inout TableBuilder) throws(FieldProblem) -> String {
        do throws(FieldProblem) {
            // The table has equal certificates once, but every use is charged, which limits the time to parse them.
            try builder.reserve(bytes: self.bytes, for: self.namespace, at: self.field)
            return try builder.authority(self.pem, for: self.namespace, at: self.field)
        } catch {
            var problem = error
            problem.reason = Self.invalid
            self.badReference = self.badReference ?? problem
            throw FieldProblem("NoValidCACertificate", at: self.field, "none is usable; see the condition ResolvedRefs")
        }
    }
}
