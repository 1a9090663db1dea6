extension StorageV1.StorageClass {
    private static let noProvisioner = "kubernetes.io/no-provisioner"

    /// True if PVCs of this class are bound only after a pod that uses them has a node.
    package var waitsForConsumer: Bool { self.volumeBindingMode == .waitForFirstConsumer }

    /// True if the class provisions volumes dynamically; otherwise an administrator must create them.
    package var hasProvisioner: Bool { self.provisioner != Self.noProvisioner }
}
