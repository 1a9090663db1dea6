extension CoreV1.Container {
    /// True if, as an init container, it keeps running beside the pod's other containers (KEP-753).
    package var isSidecar: Bool { self.restartPolicy == .always }
}
