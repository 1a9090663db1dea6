internal import KubernetesAPI

/// The ClusterTrustBundleAttest admission plugin: writing a signer's trust anchors requires permission for the signer.
struct ClusterTrustBundleAttest: AdmissionStep {
    let permission: SignerPermission

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create || attributes.operation == .update,
            let bundle = attributes.object.as(CertificatesV1.ClusterTrustBundle.self),
            !bundle.spec.signerName.isEmpty
        else { return }
        // The garbage collector attests nothing. Labels count: pods select bundles by them.
        if let old = attributes.old?.as(CertificatesV1.ClusterTrustBundle.self), old.spec == bundle.spec,
            old.metadata.labels == bundle.metadata.labels, old.metadata.annotations == bundle.metadata.annotations
        {
            return
        }
        let signer = bundle.spec.signerName
        guard try await self.permission.allows(attributes.user, to: "attest", signerName: signer) else {
            throw attributes.forbidden("user not permitted to attest for signerName \"\(signer)\"")
        }
    }
}
