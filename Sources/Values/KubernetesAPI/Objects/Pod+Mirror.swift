extension CoreV1.Pod {
    /// The annotation that marks a mirror pod. Its value identifies the static pod.
    package static let mirrorAnnotation = "kubernetes.io/config.mirror"

    /// True for a mirror pod, which represents a static pod in the API server.
    package var isMirror: Bool { self.metadata.annotations[Self.mirrorAnnotation] != nil }
}
