/// The specs of BackendTLSPolicies and ReferenceGrants.
extension GatewayAPI {
    struct BackendTLSSpec: Codable {
        var targetRefs: [Reference]?
        var validation: BackendValidation?
        var options: [String: String]?
    }

    struct BackendValidation: Codable {
        var hostname: String?
        var caCertificateRefs: [Reference]?
        var wellKnownCACertificates: String?
        var subjectAltNames: [SubjectAltName]?
    }

    struct SubjectAltName: Codable {
        var hostname: String?
    }

    struct GrantSpec: Codable {
        var from: [Reference]?
        var to: [Reference]?
    }
}
