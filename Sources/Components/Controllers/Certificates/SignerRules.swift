internal import Identity
internal import KubernetesAPI

/// The rules of Kubernetes' built-in signers: the permitted subjects, names and key usages.
enum SignerRules {
    static let client = "kubernetes.io/kube-apiserver-client"
    static let kubeletClient = "kubernetes.io/kube-apiserver-client-kubelet"
    static let kubeletServing = "kubernetes.io/kubelet-serving"
    static let legacy = "kubernetes.io/legacy-unknown"

    static let nodes = "system:nodes"
    static let nodePrefix = "system:node:"

    /// The validation error of a CSR; nil when its signer accepts it.
    static func violation(_ request: CertificateRequest, _ spec: CertificatesV1.CertificateSigningRequestSpec)
        -> String?
    {
        switch spec.signerName {
        case Self.client: Self.clientViolation(spec.usages)
        case Self.kubeletClient: Self.kubeletClientViolation(request, spec.usages)
        case Self.kubeletServing: Self.kubeletServingViolation(request, spec.usages)
        case Self.legacy: nil
        default: "the signer is not known"
        }
    }

    /// The name of the node that a kubelet's request is for.
    static func nodeName(of request: CertificateRequest) -> String {
        String(decoding: request.commonName.utf8.dropFirst(Self.nodePrefix.utf8.count), as: UTF8.self)
    }

    private static func clientViolation(_ usages: [CertificatesV1.KeyUsage]) -> String? {
        if let other = usages.first(where: { ![.clientAuth, .digitalSignature, .keyEncipherment].contains($0) }) {
            return "invalid usage for client certificate: \(other.rawValue)"
        }
        return usages.contains(.clientAuth) ? nil : "missing required usage for client certificate: client auth"
    }

    private static func kubeletClientViolation(_ request: CertificateRequest, _ usages: [CertificatesV1.KeyUsage])
        -> String?
    {
        if let violation = Self.organizationViolation(request) { return violation }
        if !request.dnsNames.isEmpty { return "DNS subjectAltNames are not allowed" }
        if !request.emailAddresses.isEmpty { return "Email subjectAltNames are not allowed" }
        if !request.ipAddresses.isEmpty { return "IP subjectAltNames are not allowed" }
        if request.hasOtherNames { return "URI subjectAltNames are not allowed" }
        return Self.commonNameViolation(request) ?? Self.usageViolation(usages, purpose: .clientAuth)
    }

    private static func kubeletServingViolation(_ request: CertificateRequest, _ usages: [CertificatesV1.KeyUsage])
        -> String?
    {
        if let violation = Self.organizationViolation(request) { return violation }
        if request.dnsNames.isEmpty, request.ipAddresses.isEmpty { return "DNS or IP subjectAltName is required" }
        if !request.emailAddresses.isEmpty { return "Email subjectAltNames are not allowed" }
        if request.hasOtherNames { return "URI subjectAltNames are not allowed" }
        return Self.usageViolation(usages, purpose: .serverAuth) ?? Self.commonNameViolation(request)
    }

    private static func organizationViolation(_ request: CertificateRequest) -> String? {
        request.organizations == [Self.nodes] ? nil : "subject organization is not system:nodes"
    }

    private static func commonNameViolation(_ request: CertificateRequest) -> String? {
        request.commonName.hasPrefix(Self.nodePrefix) ? nil : "subject common name does not begin with system:node:"
    }

    /// A kubelet's certificate has its purpose and digital signatures, and may have key encipherment for an RSA key.
    private static func usageViolation(_ usages: [CertificatesV1.KeyUsage], purpose: CertificatesV1.KeyUsage) -> String?
    {
        let all: Set = [purpose, .digitalSignature, .keyEncipherment]
        if Set(usages).union([.keyEncipherment]) == all { return nil }
        return "usages did not match [\(all.map(\.rawValue).sorted().joined(separator: " "))]"
    }

    /// The uses that a certificate is limited to.
    static func usages(_ usages: [CertificatesV1.KeyUsage]) -> Set<CertificateProfile.Usage> {
        var result: Set<CertificateProfile.Usage> = []
        if usages.contains(.serverAuth) { result.insert(.server) }
        if usages.contains(.clientAuth) { result.insert(.client) }
        return result
    }
}
