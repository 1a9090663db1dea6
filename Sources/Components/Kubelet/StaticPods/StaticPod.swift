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

    /// Returns the mirror pods among the API server's pods that mirror none of the known static pods.
    static func orphanedMirrors(among pods: [CoreV1.Pod], known: [CoreV1.Pod]) -> [CoreV1.Pod] {
        let uids = Set(known.filter(Self.isStatic).map(\.metadata.uid))
        return pods.filter { $0.metadata.annotations[CoreV1.Pod.mirrorAnnotation].map(uids.contains) == false }
    }
}
