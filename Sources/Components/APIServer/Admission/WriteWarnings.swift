internal import KubernetesAPI

/// Sends `Warning` headers to clients that write something which will not work as it says.
struct WriteWarnings: AdmissionStep {
    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create || attributes.operation == .update else { return }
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
