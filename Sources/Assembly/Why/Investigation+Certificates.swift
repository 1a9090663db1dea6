internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension Investigation {
    /// Returns the cause if a PodCertificateRequest has no answer, or one without a certificate.
    func certificateRequest(_ object: Manifest) async -> Cause? {
        let request = CertificatesV1.PodCertificateRequest(viewing: object.json)
        guard request.status.conditions.isEmpty else { return await self.anyKind(object) }
        let message = "the signer \(request.spec.signerName) has not answered it; check that this signer runs"
        return Cause(object, .notObserved, message: message)
    }

    /// Returns the cause if a pod's signer has given it no certificate. It reads events, which outlast the request.
    func deniedCertificate(of pod: CoreV1.Pod) async -> Cause? {
        let denial = await self.evidence.event(
            "Denied",
            "Failed",
            "FailedMount",
            about: pod,
            containing: "PodCertificateRequest"
        )
        guard let denial, denial.hasPrefix("PodCertificateRequest") || denial.contains("was permanently") else {
            return nil
        }
        let message = "its signer has given it no certificate, which is final; remove the cause, and replace the pod"
        return Cause(pod, .setupFails, message: message, details: [denial])
    }
}
