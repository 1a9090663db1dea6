/// A feature gate that is off by default in Kubernetes 1.32 and can be enabled here.
package enum Feature: String, CaseIterable, Sendable {
    /// ClusterTrustBundles, which hold sets of trust anchors, and the API `certificates.k8s.io/v1alpha1` (KEP-3257).
    case clusterTrustBundle = "ClusterTrustBundle"
    /// ClusterTrustBundles as files of projected volumes.
    case clusterTrustBundleProjection = "ClusterTrustBundleProjection"
    /// Device allocation through ResourceClaims, and the API `resource.k8s.io/v1beta1` (KEP-4381).
    case dynamicResourceAllocation = "DynamicResourceAllocation"
    /// HorizontalPodAutoscalers with `minReplicas: 0` (KEP-2021).
    case hpaScaleToZero = "HPAScaleToZero"
    /// Volumes with the contents of an image (KEP-4639).
    case imageVolume = "ImageVolume"
    /// Resizing the CPU and memory of running containers (KEP-1287).
    case inPlacePodVerticalScaling = "InPlacePodVerticalScaling"
    /// The `allocatedResources` of resizable containers, in their status.
    case inPlacePodVerticalScalingAllocatedStatus = "InPlacePodVerticalScalingAllocatedStatus"
    /// Rolling updates of StatefulSets that replace several pods at a time (KEP-961).
    case maxUnavailableStatefulSet = "MaxUnavailableStatefulSet"
    /// An unmasked `/proc` for containers of pods with their own user namespace (KEP-4265).
    case procMountType = "ProcMountType"
    /// Lets pods ignore the supplemental groups that their images define for the user (KEP-3619).
    case supplementalGroupsPolicy = "SupplementalGroupsPolicy"
    /// Pods in their own user namespace, whose users are unprivileged on the node (KEP-127).
    case userNamespacesSupport = "UserNamespacesSupport"
    /// Changing the attributes of existing volumes, and the API `storage.k8s.io/v1beta1` (KEP-3751).
    case volumeAttributesClass = "VolumeAttributesClass"

    /// True if the feature is beta in Kubernetes 1.32; the others are alpha.
    var isBeta: Bool {
        [.dynamicResourceAllocation, .procMountType, .userNamespacesSupport, .volumeAttributesClass].contains(self)
    }
}
