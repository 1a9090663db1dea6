internal import KubernetesAPI

/// Sends `Warning` headers to clients that write something which will not work as it says.
struct WriteWarnings: AdmissionStep {
    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create || attributes.operation == .update else { return }
        guard attributes.subresource.isEmpty else { return }
        if let warning = ReservedAdmissionName.warning(attributes.name, attributes.definition) {
            attributes.notes.warn(warning)
        }
        IneffectiveRules.warnings(of: attributes.object).forEach(attributes.notes.warn)
        if let account = attributes.object(as: CoreV1.ServiceAccount.self) {
            let annotation = MountableSecrets.annotation
            let old = attributes.old(as: CoreV1.ServiceAccount.self)
            guard account.metadata.annotations[annotation] != nil, old?.metadata.annotations[annotation] == nil else {
                return
            }
            attributes.notes.warn(
                "metadata.annotations[\(annotation)]: deprecated in v1.32+; prefer separate namespaces to isolate "
                    + "access to mounted secrets"
            )
        }
    }
}
