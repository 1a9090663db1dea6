/// The labels and annotations by which a kubelet recognizes its sandboxes and containers.
enum KubernetesLabel {
    static let podName = "io.kubernetes.pod.name"
    static let podNamespace = "io.kubernetes.pod.namespace"
    static let podUID = "io.kubernetes.pod.uid"
    static let containerName = "io.kubernetes.container.name"
    static let hash = "io.kubernetes.container.hash"
    static let restartCount = "io.kubernetes.container.restartCount"
    static let terminationMessagePath = "io.kubernetes.container.terminationMessagePath"
    static let terminationMessagePolicy = "io.kubernetes.container.terminationMessagePolicy"
    static let terminationGracePeriod = "io.kubernetes.pod.terminationGracePeriod"
    /// The annotation of an image to pull that tells Martlet's runtime the pull policy, for which CRI has no field.
    static let imagePullPolicy = "martlet.io/image-pull-policy"
}
