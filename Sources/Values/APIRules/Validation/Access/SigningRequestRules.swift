internal import KubernetesAPI
internal import Wire

/// Validation of CertificateSigningRequests, except for checks that need an X.509 parser.
enum SigningRequestRules {
    private static let legacySigner = "kubernetes.io/legacy-unknown"
    private static let expirationSecondsMin: Int32 = 600
    /// The longest name of a signer: a domain, a slash, and a domain with a label before it.
    private static let signerNameMax = 571
    private static let decisions: [CertificatesV1.RequestConditionType] = [.approved, .denied]
    private static let usages: [CertificatesV1.KeyUsage] = [
        .any, .certSign, .clientAuth, .codeSigning, .contentCommitment, .crlSign, .dataEncipherment,
        .decipherOnly, .digitalSignature, .emailProtection, .encipherOnly, .ipsecEndSystem, .ipsecTunnel,
        .ipsecUser, .keyAgreement, .keyEncipherment, .microsoftSgc, .netscapeSgc, .ocspSigning, .smime,
        .serverAuth, .signing, .timestamping,
    ]

    static func register(_ table: inout ValidationRules.Registration) {
        table.always(CertificatesV1.CertificateSigningRequest.self, Self.errors)
        table.onPart(CertificatesV1.CertificateSigningRequest.self) { request, old, subresource in
            Self.errors(request) + Self.changeErrors(request, from: old, subresource)
        }
    }

    private static func errors(_ request: CertificatesV1.CertificateSigningRequest) -> [FieldError] {
        let spec = request.spec
        var errors = Self.usageErrors(spec.usages)
        if spec.signerName == Self.legacySigner {
            let detail = "the legacy signerName is not allowed via this API version"
            errors.append(.invalid("spec.signerName", spec.signerName, detail))
        }
        errors += Self.signerErrors(spec.signerName, "spec.signerName")
        if let seconds = spec.expirationSeconds, seconds < Self.expirationSecondsMin {
            let detail = "may not specify a duration less than 600 seconds (10 minutes)"
            errors.append(.invalid("spec.expirationSeconds", .integer(seconds), detail))
        }
        return errors + Self.conditionErrors(request.status.conditions)
    }

    private static func usageErrors(_ usages: [CertificatesV1.KeyUsage]) -> [FieldError] {
        let path: FieldPath = "spec.usages"
        guard !usages.isEmpty else { return [.required(path)] }
        var seen: Set<CertificatesV1.KeyUsage> = []
        let unknown = usages.enumerated().filter { !Self.usages.contains($0.element) }
        let repeated = usages.enumerated().filter { !seen.insert($0.element).inserted }
        return unknown.map { .notSupported(path.index($0.offset), $0.element, Self.usages) }
            + repeated.map { .duplicate(path.index($0.offset), .string($0.element.rawValue)) }
    }

    static func signerErrors(_ name: String, _ path: FieldPath) -> [FieldError] {
        guard !name.isEmpty else { return [.required(path)] }
        var errors: [FieldError] = []
        let segments = name.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard segments.count == 2 else {
            let detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'"
            return errors + [.invalid(path, name, detail)]
        }
        if segments[0].utf8.count > NameRules.subdomainMax {
            errors.append(.tooLong(path, max: NameRules.subdomainMax))
        }
        func labels(_ segment: String, _ rule: (String) -> [String]) -> [String] {
            let labels = segment.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
            errors += labels.flatMap { label in
                rule(label).map { .invalid(path, segment, "validating label \(GoSyntax.quoted(label)): \($0)") }
            }
            return labels
        }
        if labels(segments[0], NameRules.dnsLabel).count < 2 {
            let detail = "should be a domain with at least two segments separated by dots"
            errors.append(.invalid(path, segments[0], detail))
        }
        _ = labels(segments[1], NameRules.dnsSubdomain)
        if name.utf8.count > Self.signerNameMax { errors.append(.tooLong(path, max: Self.signerNameMax)) }
        return errors
    }

    private static func conditionErrors(
        _ conditions: [CertificatesV1.CertificateSigningRequestCondition]
    ) -> [FieldError] {
        var errors: [FieldError] = []
        var seen: Set<CertificatesV1.RequestConditionType> = []
        for (index, condition) in conditions.enumerated() {
            let path = FieldPath("status.conditions").index(index)
            errors += Check.required(condition.type.rawValue, path.child("type"))
            let isFinal = Self.decisions.contains(condition.type) || condition.type == .failed
            errors += Check.oneOf(
                condition.status,
                supported: isFinal ? [.true] : [.false, .true, .unknown],
                at: path.child("status")
            )
            if Self.decisions.contains(where: { $0 != condition.type && seen.contains($0) }),
                Self.decisions.contains(condition.type)
            {
                let detail = "Approved and Denied conditions are mutually exclusive"
                errors.append(.invalid("status.conditions", condition.type, detail))
            }
            if !seen.insert(condition.type).inserted {
                errors.append(.duplicate(path.child("type"), .string(condition.type.rawValue)))
            }
        }
        return errors
    }

    /// Validates an update: only the `approval` subresource may approve or deny, and a decision cannot be removed.
    private static func changeErrors(
        _ request: CertificatesV1.CertificateSigningRequest,
        from old: CertificatesV1.CertificateSigningRequest,
        _ subresource: String
    ) -> [FieldError] {
        let path: FieldPath = "status.conditions"
        func counts(_ type: CertificatesV1.RequestConditionType) -> (new: Int, old: Int) {
            func count(_ request: CertificatesV1.CertificateSigningRequest) -> Int {
                request.status.conditions.count { $0.type == type }
            }
            return (count(request), count(old))
        }
        var errors: [FieldError] = []
        for type in Self.decisions + [.failed] where counts(type).new < counts(type).old {
            errors.append(
                .forbidden(path, "updates may not remove a condition of type \(GoSyntax.quoted(type.rawValue))")
            )
        }
        if subresource != "approval" {
            for type in Self.decisions where counts(type).new > counts(type).old {
                errors.append(
                    .forbidden(path, "updates may not add a condition of type \(GoSyntax.quoted(type.rawValue))")
                )
            }
        }
        if request.status.certificate != old.status.certificate, !old.status.certificate.isEmpty {
            errors.append(.forbidden("status.certificate", "updates may not modify existing certificate content"))
        }
        return errors
    }
}
