extension CoreV1.Pod {
    /// The annotation of a pod that only shows one which a node runs by itself; its value tells which.
    package static let mirrorAnnotation = "kubernetes.io/config.mirror"

    /// True for a mirror pod, which represents a static pod in the API server.
    package var isMirror: Bool { self.metadata.annotations[Self.mirrorAnnotation] != nil }
}
