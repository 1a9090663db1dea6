internal import KubernetesAPI

/// Rejects new `externalIPs`, with which anybody who may write a Service could intercept traffic to any address
/// (CVE-2020-8554). A Service keeps the ones it already has.
struct DenyServiceExternalIPs: AdmissionStep {
    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation != .delete, let service = attributes.object(as: CoreV1.Service.self) else { return }
        let old = attributes.old(as: CoreV1.Service.self)?.spec.externalIPs ?? []
        guard service.spec.externalIPs.allSatisfy(old.contains) else {
            throw attributes.forbidden("Use of external IPs is denied by admission control")
        }
    }
}
