extension StorageV1.StorageClass {
    private static let noProvisioner = "kubernetes.io/no-provisioner"

    /// True if PVCs of this class are bound only after a pod that uses them has a node.
    package var waitsForConsumer: Bool { self.volumeBindingMode == .waitForFirstConsumer }

    /// True if the class provisions volumes dynamically; otherwise an administrator must create them.
    package var hasProvisioner: Bool { self.provisioner != Self.noProvisioner }
}

extension StorageV1.StorageClass {
    /// The name of Martlet's own StorageClass. kind and minikube use the same name, and many manifests refer to it.
    package static let localName = "standard"
    /// The name of k3s' StorageClass. No class of that name is created, so that its provisioner can still be installed.
    package static let localAlias = "local-path"

    /// Returns this class under the name of a missing one, if it stands in for that; nil if it does not.
    package func standingIn(for name: String) -> Self? {
        guard name == Self.localAlias, self.provisioner == LocalCSIDriver.name else { return nil }
        var standIn = self
        standIn.metadata.name = name
        return standIn
    }
}
