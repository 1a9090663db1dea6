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
    static func fault(_ request: CertificateRequest, _ spec: CertificatesV1.CertificateSigningRequestSpec) -> String? {
        switch spec.signerName {
        case Self.client:
            return Self.uses(spec.usages, within: [.clientAuth], required: [.clientAuth])
        case Self.kubeletClient:
            if let fault = Self.nodeFault(request) { return fault }
            if !request.dnsNames.isEmpty { return "DNS subjectAltNames are not allowed" }
            if !request.ipAddresses.isEmpty { return "IP subjectAltNames are not allowed" }
            if request.hasOtherNames { return "URI subjectAltNames are not allowed" }
            return Self.uses(spec.usages, within: [.clientAuth], required: [.clientAuth])
        case Self.kubeletServing:
            if let fault = Self.nodeFault(request) { return fault }
            if request.dnsNames.isEmpty, request.ipAddresses.isEmpty {
                return "at least one DNS or IP subjectAltName is required"
            }
            if request.hasOtherNames { return "Email and URI subjectAltNames are not allowed" }
            return Self.uses(spec.usages, within: [.serverAuth], required: [.serverAuth])
        case Self.legacy: return nil
        default: return "the signer is not known"
        }
    }

    /// The name of the node that a kubelet's request is for.
    static func nodeName(of request: CertificateRequest) -> String {
        String(decoding: request.commonName.utf8.dropFirst(Self.nodePrefix.utf8.count), as: UTF8.self)
    }

    private static func nodeFault(_ request: CertificateRequest) -> String? {
        if request.organizations != [Self.nodes] { return "subject organization is not system:nodes" }
        return request.commonName.hasPrefix(Self.nodePrefix)
            ? nil : "subject common name does not begin with system:node:"
    }

    private static func uses(
        _ usages: [CertificatesV1.KeyUsage],
        within other: Set<CertificatesV1.KeyUsage>,
        required: Set<CertificatesV1.KeyUsage>
    ) -> String? {
        let allowed = other.union([.digitalSignature, .keyEncipherment])
        guard Set(usages).isSubset(of: allowed), required.isSubset(of: usages) else {
            return "usages did not match \(allowed.map(\.rawValue).sorted())"
        }
        return nil
    }

    /// The uses that a certificate is limited to.
    static func usages(_ usages: [CertificatesV1.KeyUsage]) -> Set<CertificateProfile.Usage> {
        var result: Set<CertificateProfile.Usage> = []
        if usages.contains(.serverAuth) { result.insert(.server) }
        if usages.contains(.clientAuth) { result.insert(.client) }
        return result
    }
}
