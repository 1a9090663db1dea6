extension BlockingWork.Pool {
    /// The pool for CNI plugins, which are third-party programs and may hang for a minute.
    static let plugins = Self("plugins", threadsMax: 16)
    /// The pool that unpacks layers. Half of it is for those that are complete, which never wait for a registry.
    static let layers = Self("layers", threadsMax: 2 * ImageWorkers.arrivalsMax)
    /// The pool that measures containers' writable layers.
    static let walks = Self("writable layers", threadsMax: 8)
}

extension BlockingWork.Pod {
    /// The pod of a sandbox.
    init(_ sandbox: SandboxRecord) {
        let metadata = sandbox.config.metadata
        self.init(uid: metadata.uid, namespace: metadata.namespace, name: metadata.name)
    }

    /// The pod of a container, as the kubelet's labels name it.
    init(_ container: ContainerRecord) {
        let labels = container.config.labels
        self.init(
            uid: labels["io.kubernetes.pod.uid"] ?? container.sandboxID,
            namespace: labels["io.kubernetes.pod.namespace"] ?? "",
            name: labels["io.kubernetes.pod.name"] ?? ""
        )
    }
}
