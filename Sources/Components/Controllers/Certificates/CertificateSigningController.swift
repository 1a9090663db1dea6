package import ControllerRuntime
package import Core
package import Identity
internal import KubernetesAPI
package import KubernetesClient

/// Signs approved CSRs for Kubernetes' built-in signers with the cluster's CA.
package struct CertificateSigningController: Controller {
    package static let name = "csrsigning-controller"
    private static let signers: Set<String> = [
        SignerRules.client, SignerRules.kubeletClient, SignerRules.kubeletServing, SignerRules.legacy,
    ]

    private let authority: CertificateAuthority
    private let validity: Duration

    /// - Parameter validity: how long certificates are valid, unless the request asks for less.
    package init(authority: CertificateAuthority, validity: Duration = .seconds(365 * 86_400)) {
        self.authority = authority
        self.validity = validity
    }

    package var watches: [Watch<ObjectKey>] { [.objects(CertificatesV1.CertificateSigningRequest.self)] }

    package func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard let request = world.get(CertificatesV1.CertificateSigningRequest.self, key), request.isApproved,
            !request.isFailed, request.status.certificate.isEmpty, Self.signers.contains(request.spec.signerName)
        else { return Reconciliation() }
        var signed = request
        do {
            let asked = try CertificateRequest(pem: String(decoding: request.spec.request, as: UTF8.self))
            if let violation = SignerRules.violation(asked, request.spec) {
                // An invalid request for the legacy signer is ignored rather than marked as failed.
                guard request.spec.signerName != SignerRules.legacy else { return Reconciliation() }
                signed.add(.failed, reason: "SignerValidationFailure", violation, now: now)
            } else {
                let seconds = request.spec.expirationSeconds.map { max(600, Int64($0)) }
                let certificate = try self.authority.sign(
                    asked,
                    usages: SignerRules.usages(request.spec.usages),
                    now: now,
                    validity: min(self.validity, seconds.map { .seconds($0) } ?? self.validity)
                )
                signed.status.certificate = Array(certificate.utf8)
            }
        } catch {
            signed.add(.failed, reason: "SignerValidationFailure", "\(error)", now: now)
        }
        return Reconciliation([.updateStatus(signed).tolerating(.notFound)])
    }
}
