/// A sandbox that has addresses of its own.
package struct AttachedSandbox: Sendable {
    /// The sandbox's id.
    package let id: String
    /// The pod's namespace, name and UID.
    package let pod: (namespace: String, name: String, uid: String)
    /// The sandbox's labels, among which the kubelet puts the pod's.
    package let labels: [String: String]
    /// The pod's addresses, the primary one first.
    package let addresses: [String]
}

/// An in-process observer, such as NetworkPolicy enforcement, that needs pods' addresses before their status has them.
package protocol PodNetworkObserver: Sendable {
    /// Called for a new sandbox, in which no container starts before it returns; an error fails RunPodSandbox.
    func admit(_ sandbox: AttachedSandbox) async throws
    /// Called at the runtime's start for each sandbox of an earlier run.
    func didRecover(_ sandbox: AttachedSandbox)
    /// Called when a sandbox has given its addresses back.
    func didRelease(sandbox id: String)
}
