internal import Core
internal import Identity
internal import KubernetesAPI

/// The PodCertificateRequest validation that needs X.509 parsing (KEP-4317).
enum PodCertificateContent {
    private static let requestBytesMax = 10 << 10
    private static let chainBytesMax = 100 << 10
    private static let chainPath: FieldPath = "status.certificateChain"
    private static let skewMax = Duration.seconds(300)
    private static let lifetimeMin = Duration.seconds(3600)
    /// The least time between `beginRefreshAt` and either end of the validity.
    private static let refreshMargin = Duration.seconds(600)

    /// The validation errors of a request's `spec.stubPKCS10Request`; none for other kinds.
    static func requestErrors(_ object: Message) -> [FieldError] {
        guard let der = object.as(CertificatesV1.PodCertificateRequest.self)?.spec.stubPKCS10Request, !der.isEmpty
        else { return [] }
        let path: FieldPath = "spec.stubPKCS10Request"
        guard der.count <= Self.requestBytesMax else { return [.tooLong(path, max: Self.requestBytesMax)] }
        guard let key = try? X509Request.publicKey(of: der) else {
            return [.invalid(path, "must be a valid PKCS#10 CSR")]
        }
        guard key.canVerify else {
            return [.invalid(path, "unknown public key type; supported types are Ed25519, ECDSA, and RSA")]
        }
        // Kubernetes counts whole bytes.
        if let bits = key.rsaBits.map({ ($0 + 7) / 8 * 8 }), bits != 3072, bits != 4096 {
            return [.invalid(path, "\(bits)-bit modulus", "RSA keys must have modulus size 3072 or 4096")]
        }
        return (try? X509Request(der: der)) == nil ? [.invalid(path, "invalid signature")] : []
    }

    /// The validation errors of the status with which a signer issues a certificate.
    static func statusErrors(_ request: CertificatesV1.PodCertificateRequest, now: Instant) -> [FieldError] {
        let chain = request.status.certificateChain
        guard chain.utf8.count <= Self.chainBytesMax else { return [.tooLong(Self.chainPath, max: Self.chainBytesMax)] }
        func invalid(_ detail: String) -> [FieldError] { [.invalid(Self.chainPath, chain, detail)] }
        let blocks = PEMBlock.all(in: chain)
        guard let first = blocks.first else {
            return invalid("issued certificate chain must contain at least one certificate")
        }
        guard first.label == "CERTIFICATE" else {
            return invalid("issued certificate chain must consist entirely of CERTIFICATE PEM blocks")
        }
        guard let leaf = try? X509Certificate(der: first.bytes) else {
            return invalid("leaf certificate does not parse as valid X.509")
        }
        var errors = Self.nameErrors(leaf)
        guard leaf.publicKey.der == (try? X509Request.publicKey(of: request.spec.stubPKCS10Request))?.der else {
            return errors + invalid("leaf certificate was not issued to the requested public key")
        }
        errors += Self.missingTimes(request.status)
        guard errors.isEmpty else { return errors }
        if let error = Self.timeError(request, leaf: leaf, now: now) { return [error] }
        for block in blocks.dropFirst() {
            // The spelling is that of Kubernetes.
            guard block.label == "CERTIFICATE" else {
                return invalid("issued certificate chain must consist entirely of CERTFICATE PEM blocks")
            }
            guard (try? X509Certificate(der: block.bytes)) != nil else {
                return invalid("intermediate certificate does not parse as valid X.509")
            }
        }
        return []
    }

    private static func nameErrors(_ leaf: X509Certificate) -> [FieldError] {
        var errors: [FieldError] = []
        for name in leaf.dnsNames {
            var details: [String] = []
            if name.isEmpty { details.append("leaf certificate should not contain empty DNSName") }
            if name.contains("..") { details.append("leaf certificate's DNSName should not contain '..'") }
            if name.hasPrefix(".") || name.hasSuffix(".") {
                details.append("leaf certificate's DNSName should not start or end with '.'")
            }
            errors += details.map { .invalid(Self.chainPath, name, $0) }
        }
        let detail = "leaf certificate should not contain invalid EmailAddress"
        return errors + leaf.malformedEmailAddresses.map { .invalid(Self.chainPath, $0, detail) }
    }

    private static func missingTimes(_ status: CertificatesV1.PodCertificateRequestStatus) -> [FieldError] {
        var errors: [FieldError] = []
        let consistent = "must be present and consistent with the issued certificate"
        if status.notBefore == nil { errors.append(.required("status.notBefore", consistent)) }
        if status.notAfter == nil { errors.append(.required("status.notAfter", consistent)) }
        guard status.beginRefreshAt == nil else { return errors }
        let detail = "must be present and in the range [notbefore+10min, notafter-10min]"
        return errors + [.required("status.beginRefreshAt", detail)]
    }

    /// The first error in the times, all of which are present.
    private static func timeError(_ request: CertificatesV1.PodCertificateRequest, leaf: X509Certificate, now: Instant)
        -> FieldError?
    {
        let status = request.status
        guard let start = status.notBefore, let end = status.notAfter, let refresh = status.beginRefreshAt else {
            return nil
        }
        func invalid(_ path: FieldPath, is time: MetaV1.Time, _ detail: String) -> FieldError {
            .invalid(path, TimeText.encode(seconds: time.seconds), detail)
        }
        guard start.instant == leaf.notBefore else {
            let detail = "must be set to the NotBefore time encoded in the leaf certificate"
            return invalid("status.notBefore", is: start, detail)
        }
        guard leaf.notBefore > now - Self.skewMax, leaf.notBefore < now + Self.skewMax else {
            let detail = "must be set to within 5 minutes of kube-apiserver's current time"
            return invalid("status.notBefore", is: start, detail)
        }
        guard end.instant == leaf.notAfter else {
            return invalid(
                "status.notAfter",
                is: end,
                "must be set to the NotAfter time encoded in the leaf certificate"
            )
        }
        let lifetime = leaf.notAfter - leaf.notBefore
        let nanoseconds = BadValue.raw("\(lifetime.attoseconds / 1_000_000_000)")
        guard lifetime >= Self.lifetimeMin else {
            return .invalid(Self.chainPath, nanoseconds, "leaf certificate lifetime must be >= 1 hour")
        }
        if let seconds = request.spec.maxExpirationSeconds, lifetime > .seconds(seconds) {
            let detail = "leaf certificate lifetime must be <= spec.maxExpirationSeconds (\(seconds))"
            return .invalid(Self.chainPath, nanoseconds, detail)
        }
        guard refresh.instant >= leaf.notBefore + Self.refreshMargin else {
            return invalid("status.beginRefreshAt", is: refresh, "must be at least 10 minutes after status.notBefore")
        }
        guard refresh.instant <= leaf.notAfter - Self.refreshMargin else {
            return invalid("status.beginRefreshAt", is: refresh, "must be at least 10 minutes before status.notAfter")
        }
        return nil
    }
}
