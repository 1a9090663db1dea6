internal import KubernetesAPI

extension CoreV1.Namespace {
    /// True if objects can be created in the namespace.
    var isActive: Bool { self.metadata.deletionTimestamp == nil && self.status.phase != .terminating }
}
