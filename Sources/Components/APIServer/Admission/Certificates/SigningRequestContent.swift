internal import Identity
internal import KubernetesAPI

/// The CSR validation that needs X.509 parsing, in the wording of Kubernetes and Go's library.
enum SigningRequestContent {
    private static let requestType = "CERTIFICATE REQUEST"
    private static let certificateType = "CERTIFICATE"

    /// The validation errors of a CSR's `spec.request`.
    static func requestErrors(_ object: Message) -> [FieldError] {
        guard let object = object.as(CertificatesV1.CertificateSigningRequest.self),
            let error = Self.requestError(String(decoding: object.spec.request, as: UTF8.self))
        else { return [] }
        let shown: BadValue = object.spec.request.isEmpty ? .null : .string(Base64.encode(object.spec.request))
        return [.invalid("spec.request", shown, error)]
    }

    /// The validation errors of the `status.certificate` that a signer set.
    static func certificateErrors(_ object: Message) -> [FieldError] {
        guard let object = object.as(CertificatesV1.CertificateSigningRequest.self), !object.status.certificate.isEmpty,
            let error = Self.certificateError(String(decoding: object.status.certificate, as: UTF8.self))
        else { return [] }
        return [.invalid("status.certificate", "<certificate data>", error)]
    }

    private static func requestError(_ text: String) -> String? {
        guard PEMBlock.all(in: text).first?.label == Self.requestType else {
            return "PEM block type must be \(Self.requestType)"
        }
        do {
            _ = try CertificateRequest(pem: text)
            return nil
        } catch {
            return error.code == .badSignature ? error.reason : "asn1: structure error"
        }
    }

    private static func certificateError(_ text: String) -> String? {
        let types = PEMBlock.all(in: text).map(\.label)
        guard !types.isEmpty else { return "must contain at least one CERTIFICATE PEM block" }
        if let other = types.first(where: { $0 != Self.certificateType }) {
            return "only CERTIFICATE PEM blocks are allowed, found \(GoQuote.quote(other))"
        }
        guard (try? X509Certificate(pem: text)) != nil else { return "x509: malformed certificate" }
        return nil
    }
}
