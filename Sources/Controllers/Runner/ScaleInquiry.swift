package import KubernetesAPI
package import KubernetesClient

/// Scales that have to be read before something can be decided: of custom resources the informers hold the metadata
/// alone.
package struct ScaleInquiry: Sendable {
    /// The objects whose `scale` subresource is read.
    package var objects: [(resource: GroupVersionResource, key: ObjectKey)]
    /// Derives the reconciliation from the scales, which are in the order of `objects`.
    package var decide: @Sendable (_ scales: [Result<AutoscalingV1.Scale, any Error>]) -> Reconciliation
}
