internal import Core
internal import KubernetesAPI

extension CertificatesV1.CertificateSigningRequest {
    /// True if the CSR is approved and not denied.
    var isApproved: Bool { self.has(.approved) && !self.has(.denied) }
    var isDenied: Bool { self.has(.denied) }
    var isFailed: Bool { self.has(.failed) }

    func has(_ type: CertificatesV1.RequestConditionType) -> Bool {
        self.status.conditions.contains { $0.type == type }
    }

    /// True if the requester authenticated as the node of this name.
    func isSent(byNode name: String) -> Bool { self.spec.username == SignerRules.nodePrefix + name }

    mutating func add(_ type: CertificatesV1.RequestConditionType, reason: String, _ message: String, now: Instant) {
        self.status.conditions.append(
            CertificatesV1.CertificateSigningRequestCondition {
                $0.type = type
                $0.status = .true
                $0.reason = reason
                $0.message = message
                $0.lastUpdateTime = MetaV1.Time(now)
                $0.lastTransitionTime = MetaV1.Time(now)
            }
        )
    }
}
