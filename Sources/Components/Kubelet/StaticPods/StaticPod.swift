internal import KubernetesAPI

/// The annotations that identify static pods and their mirror pods.
enum StaticPod {
    static let sourceAnnotation = "kubernetes.io/config.source"
    static let hashAnnotation = "kubernetes.io/config.hash"

    /// True for a static pod: one from a manifest on the node.
    static func isStatic(_ pod: CoreV1.Pod) -> Bool {
        let source = pod.metadata.annotations[Self.sourceAnnotation]
        return source != nil && source != "api" && !pod.isMirror
    }
}
