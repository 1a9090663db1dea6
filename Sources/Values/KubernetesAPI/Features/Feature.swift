/// A feature gate that can be switched here. All other gates of Kubernetes stay at their defaults.
package enum Feature: String, CaseIterable, Sendable {
    /// ClusterTrustBundles, which hold sets of trust anchors, and the API `certificates.k8s.io/v1alpha1` (KEP-3257).
    case clusterTrustBundle = "ClusterTrustBundle"
    /// ClusterTrustBundles as files of projected volumes.
    case clusterTrustBundleProjection = "ClusterTrustBundleProjection"
    /// HorizontalPodAutoscalers with `minReplicas: 0` (KEP-2021).
    case hpaScaleToZero = "HPAScaleToZero"
    /// Rolling updates of StatefulSets that replace several pods at a time (KEP-961).
    case maxUnavailableStatefulSet = "MaxUnavailableStatefulSet"
}
