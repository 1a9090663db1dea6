internal import APIRules
internal import Core
internal import KubernetesAPI

/// Checks the answer to a PodCertificateRequest: its certificate must fit the request, and its author must be allowed
/// to sign. Kubernetes reports both as invalid fields, and no flag turns them off.
struct PodCertificateSigning: AdmissionStep {
    let permission: SignerPermission
    let clock: any WallClock

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.subresource == "status",
            let request = attributes.object.as(CertificatesV1.PodCertificateRequest.self),
            request.status != attributes.old?.as(CertificatesV1.PodCertificateRequest.self)?.status
        else { return }
        var errors = request.answer == .issued ? PodCertificateContent.statusErrors(request, now: self.clock.now()) : []
        let signer = request.spec.signerName
        if errors.isEmpty, try await !self.permission.allows(attributes.user, to: "sign", signerName: signer) {
            let user = GoQuote.quote(attributes.user.name)
            let detail = "User \(user) is not permitted to \"sign\" for signer \(GoQuote.quote(signer))"
            errors = [.forbidden("spec.signerName", detail)]
        }
        if !errors.isEmpty { throw StatusError.invalid(attributes.definition.groupKind, attributes.name, errors) }
    }
}
