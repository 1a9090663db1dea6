extension DiscoveryV1.EndpointSlice {
    /// The label that names the Service which a slice is of.
    package static let serviceNameLabel = "kubernetes.io/service-name"
    /// The label that names the controller which keeps a slice.
    package static let managedByLabel = "endpointslice.kubernetes.io/managed-by"
    /// Its value on the slices of Services with a selector.
    package static let controllerName = "endpointslice-controller.k8s.io"

    /// The controller that keeps it; nil without the label.
    package var manager: String? { self.metadata.labels[Self.managedByLabel] }
}
