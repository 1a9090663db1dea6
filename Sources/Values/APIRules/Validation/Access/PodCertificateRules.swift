package import KubernetesAPI
internal import Wire

/// Validation of PodCertificateRequests and their projections (KEP-4317), except for checks that need an X.509 parser.
enum PodCertificateRules {
    private typealias Request = CertificatesV1.PodCertificateRequest

    private static let keyTypes = ["RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"]
    private static let answers = CertificatesV1.PodCertificateRequest.Answer.allCases.map(\.rawValue)
    private static let uidBytesMax = 128

    static func register(_ table: inout ValidationRules.Registration) {
        table.onCreate(Request.self) { Self.errors($0.spec) }
        table.onStatus(Request.self, Self.statusErrors)
    }

    static func errors(_ projection: CoreV1.PodCertificateProjection, _ path: FieldPath) -> [FieldError] {
        var errors = SigningRequestRules.signerErrors(projection.signerName, path.child("signerName"))
        errors += Self.annotationErrors(projection.userAnnotations, path.child("userAnnotations"))
        if !Self.keyTypes.contains(projection.keyType) {
            errors.append(.notSupported(path.child("keyType"), projection.keyType, Self.keyTypes))
        }
        let range = Self.lifetimeSeconds(ofSigner: projection.signerName)
        if let seconds = projection.maxExpirationSeconds, !range.contains(seconds) {
            let limit = seconds < range.lowerBound ? ">= \(range.lowerBound)" : "<= \(range.upperBound)"
            let detail = "if provided, maxExpirationSeconds must be \(limit)"
            errors.append(.invalid(path.child("maxExpirationSeconds"), .integer(seconds), detail))
        }
        let files = [
            (field: "credentialBundlePath", name: projection.credentialBundlePath),
            (field: "keyPath", name: projection.keyPath),
            (field: "certificateChainPath", name: projection.certificateChainPath),
        ].filter { !$0.name.isEmpty }
        guard files.isEmpty else { return errors + files.flatMap { Check.filePath($0.name, path.child($0.field)) } }
        let detail = "specify at least one of credentialBundlePath, keyPath, and certificateChainPath"
        return errors + [.required(path, detail)]
    }

    /// The lifetimes that may be asked for: from an hour to 91 days, or to one day with Kubernetes' own signers.
    private static func lifetimeSeconds(ofSigner signer: String) -> ClosedRange<Int32> {
        let domain = signer.split(separator: "/", omittingEmptySubsequences: false).first ?? ""
        return 3600...(".\(domain)".hasSuffix(".kubernetes.io") ? 86_400 : 91 * 86_400)
    }

    private static func annotationErrors(_ annotations: [String: String], _ path: FieldPath) -> [FieldError] {
        let errors = annotations.keys.map { $0.lowercased() }.sorted().flatMap { key -> [FieldError] in
            let errors = Check.name(required: key, path, NameRules.qualifiedName)
            guard errors.isEmpty, !key.contains("/") else { return errors }
            return [.invalid(path, key, #"must be a domain-prefixed key (such as "acme.io/foo")"#)]
        }
        let bytes = annotations.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
        let bytesMax = ObjectMetaRules.annotationBytesMax
        return errors + (bytes > bytesMax ? [.tooLong(path, max: bytesMax)] : [])
    }

    private static func errors(_ spec: CertificatesV1.PodCertificateRequestSpec) -> [FieldError] {
        var errors = SigningRequestRules.signerErrors(spec.signerName, "spec.signerName")
        errors += Self.annotationErrors(spec.unverifiedUserAnnotations, "spec.unverifiedUserAnnotations")
        errors += Check.name(spec.podName, at: "spec.podName", rule: NameRules.dnsSubdomain)
        errors += Self.uidErrors(spec.podUID, "spec.podUID")
        errors += Check.name(spec.serviceAccountName, at: "spec.serviceAccountName", rule: NameRules.dnsSubdomain)
        errors += Self.uidErrors(spec.serviceAccountUID, "spec.serviceAccountUID")
        errors += Check.name(spec.nodeName, at: "spec.nodeName", rule: NameRules.dnsSubdomain)
        errors += Self.uidErrors(spec.nodeUID, "spec.nodeUID")
        let range = Self.lifetimeSeconds(ofSigner: spec.signerName)
        if let seconds = spec.maxExpirationSeconds, !range.contains(seconds) {
            let detail = "must be in the range [\(range.lowerBound), \(range.upperBound)]"
            errors.append(.invalid("spec.maxExpirationSeconds", .integer(seconds), detail))
        }
        guard spec.stubPKCS10Request.isEmpty else { return errors }
        let detail = "exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set"
        return errors + [.invalid("spec", detail)]
    }

    private static func uidErrors(_ uid: String, _ path: FieldPath) -> [FieldError] {
        uid.isEmpty ? [.invalid(path, uid, "must not be empty")] : Check.bytes(uid, max: Self.uidBytesMax, path)
    }

    /// A signer writes the status once: with a certificate, or with nothing but the reason why there is none.
    private static func statusErrors(_ request: Request, from old: Request) -> [FieldError] {
        let status = request.status
        let errors = Self.answerErrors(status.conditions) + Check.conditions(status.conditions, "status.conditions")
        guard errors.isEmpty, status != old.status else { return errors }
        guard old.answer == nil else {
            return [.invalid("status", "immutable after PodCertificateRequest is issued, denied, or failed")]
        }
        switch request.answer {
        case .issued: return []
        case .denied, .failed:
            let times = [status.notBefore, status.beginRefreshAt, status.notAfter]
            guard !status.certificateChain.isEmpty || times.contains(where: { $0 != nil }) else { return [] }
            let detail = "non-condition status fields must be empty when denying or failing the PodCertificateRequest"
            return [.invalid("status", detail)]
        case nil:
            return [.invalid("status", #"status is immutable unless transitioning to "Issued", "Denied", or "Failed""#)]
        }
    }

    private static func answerErrors(_ conditions: [MetaV1.Condition]) -> [FieldError] {
        let first = conditions.firstIndex { Self.answers.contains($0.type) }
        var errors: [FieldError] = []
        for (index, condition) in conditions.enumerated() {
            // Kubernetes has a dot before the index in these paths.
            let path = FieldPath("status.conditions.[\(index)]")
            guard Self.answers.contains(condition.type) else {
                errors.append(.notSupported(path.child("type"), condition.type, Self.answers))
                continue
            }
            if index != first {
                let detail = #"There may be at most one condition with type "Issued", "Denied", or "Failed""#
                errors.append(.invalid(path.child("type"), condition.type, detail))
            }
            errors += Check.oneOf(ifSet: condition.status, [.true], path.child("status"))
        }
        return errors
    }
}

extension CertificatesV1.PodCertificateRequest {
    /// The types of the condition with which a signer answers.
    package enum Answer: String, CaseIterable, Sendable {
        case issued = "Issued"
        case denied = "Denied"
        case failed = "Failed"
    }

    /// The signer's answer, which is final and the only condition; nil while the request is pending.
    package var answer: Answer? { self.status.conditions.first.flatMap { Answer(rawValue: $0.type) } }
}
