/// A feature that Kubernetes 1.32 has and leaves switched off, and that can be switched on here.
package enum Feature: String, CaseIterable, Sendable {
    /// Sets of trust anchors as objects, and the API `certificates.k8s.io/v1alpha1` (KEP-3257).
    case clusterTrustBundle = "ClusterTrustBundle"
    /// ClusterTrustBundles as files of projected volumes.
    case clusterTrustBundleProjection = "ClusterTrustBundleProjection"
    /// Devices by ResourceClaims, and the API `resource.k8s.io/v1beta1` (KEP-4381).
    case dynamicResourceAllocation = "DynamicResourceAllocation"
    /// HorizontalPodAutoscalers with `minReplicas: 0` (KEP-2021).
    case hpaScaleToZero = "HPAScaleToZero"
    /// Volumes that hold what an image does (KEP-4639).
    case imageVolume = "ImageVolume"
    /// Other CPUs and memory for containers while they run (KEP-1287).
    case inPlacePodVerticalScaling = "InPlacePodVerticalScaling"
    /// The `allocatedResources` of resizable containers, in their status.
    case inPlacePodVerticalScalingAllocatedStatus = "InPlacePodVerticalScalingAllocatedStatus"
    /// Rolling updates of StatefulSets that replace several pods at a time (KEP-961).
    case maxUnavailableStatefulSet = "MaxUnavailableStatefulSet"
    /// The whole of `/proc` for containers whose pods have users of their own (KEP-4265).
    case procMountType = "ProcMountType"
    /// Pods that do without the groups which their images give to their users (KEP-3619).
    case supplementalGroupsPolicy = "SupplementalGroupsPolicy"
    /// Pods whose users are nobody on their node (KEP-127).
    case userNamespacesSupport = "UserNamespacesSupport"
    /// Settings of volumes that change while they exist, and the API `storage.k8s.io/v1beta1` (KEP-3751).
    case volumeAttributesClass = "VolumeAttributesClass"

    /// Kubernetes 1.32 calls it a beta feature; the others are alpha.
    var isBeta: Bool {
        [.dynamicResourceAllocation, .procMountType, .userNamespacesSupport, .volumeAttributesClass].contains(self)
    }
}
