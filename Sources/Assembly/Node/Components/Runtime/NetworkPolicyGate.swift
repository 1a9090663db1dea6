internal import Core
internal import KubernetesClient
internal import Proxy
internal import Runtime

/// Holds back the runtime's new sandboxes until the NetworkPolicies are in force for them.
struct NetworkPolicyGate: PodNetworkObserver {
    let attachments: AttachedPods

    func admit(_ sandbox: AttachedSandbox) async throws {
        if let attachment = Self.attachment(sandbox) {
            try await self.attachments.admit(attachment, sandbox: sandbox.id)
        }
    }

    func didRecover(_ sandbox: AttachedSandbox) {
        self.attachments.note(Self.attachment(sandbox), sandbox: sandbox.id)
    }

    func didRelease(sandbox id: String) {
        self.attachments.note(nil, sandbox: id)
    }

    private static func attachment(_ sandbox: AttachedSandbox) -> AttachedPod? {
        let addresses = sandbox.addresses.compactMap { IPAddress($0) }
        guard !addresses.isEmpty else { return nil }
        let key = ObjectKey(namespace: sandbox.pod.namespace, name: sandbox.pod.name)
        return AttachedPod(pod: key, uid: sandbox.pod.uid, labels: sandbox.labels, addresses: addresses)
    }
}
