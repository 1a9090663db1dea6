/// A feature gate that can be switched here. All other gates of Kubernetes stay at their defaults.
package enum Feature: String, CaseIterable, Sendable {
    /// Exec, attach and port-forward over WebSockets need the verb `create`, as they do over SPDY (KEP-4006).
    case authorizePodWebsocketUpgradeCreatePermission = "AuthorizePodWebsocketUpgradeCreatePermission"
    /// ClusterTrustBundles, which hold sets of trust anchors (KEP-3257).
    case clusterTrustBundle = "ClusterTrustBundle"
    /// ClusterTrustBundles as files of projected volumes.
    case clusterTrustBundleProjection = "ClusterTrustBundleProjection"
    /// Impersonation that is limited to certain actions (KEP-5284).
    case constrainedImpersonation = "ConstrainedImpersonation"
    /// Restart policies and rules of single containers (KEP-5307).
    case containerRestartRules = "ContainerRestartRules"
    /// Environment variables from files in an `emptyDir` volume (KEP-3721).
    case envFiles = "EnvFiles"
    /// Devices whose capacity several claims share (KEP-5075).
    case draConsumableCapacity = "DRAConsumableCapacity"
    /// DeviceTaintRules, by which administrators taint devices (KEP-5055).
    case draDeviceTaintRules = "DRADeviceTaintRules"
    /// Taints on devices, and the eviction of the pods that use them (KEP-5055).
    case draDeviceTaints = "DRADeviceTaints"
    /// Separate permissions for the scheduler's and the drivers' parts of a ResourceClaim's status.
    case draGranularStatusAuthorization = "DRAResourceClaimGranularStatusAuthorization"
    /// Devices that are parts of others, and consume shared counters (KEP-4815).
    case draPartitionableDevices = "DRAPartitionableDevices"
    /// HorizontalPodAutoscalers with `minReplicas: 0` (KEP-2021).
    case hpaScaleToZero = "HPAScaleToZero"
    /// Resizing the pod-level resources of a running pod (KEP-5419).
    case inPlacePodLevelResourcesVerticalScaling = "InPlacePodLevelResourcesVerticalScaling"
    /// Pods need credentials for a private image even if it is already on their node (KEP-2535).
    case kubeletEnsureSecretPulledImages = "KubeletEnsureSecretPulledImages"
    /// Merging the `matchLabelKeys` of a new pod's topology spread constraints into their selectors (KEP-3243).
    case matchLabelKeysInPodTopologySpreadSelectorMerge = "MatchLabelKeysInPodTopologySpreadSelectorMerge"
    /// Rolling updates of StatefulSets that replace several pods at a time (KEP-961).
    case maxUnavailableStatefulSet = "MaxUnavailableStatefulSet"
    /// The protection and throttling of memory on cgroup v2 (KEP-2570).
    case memoryQoS = "MemoryQoS"
    /// Certificates for pods: PodCertificateRequests, and the `podCertificate` source of projected volumes (KEP-4317).
    case podCertificateRequest = "PodCertificateRequest"
    /// Requests and limits for a pod as a whole (KEP-2837).
    case podLevelResources = "PodLevelResources"
    /// Copying a node's zone and region labels to its pods (KEP-4742).
    case podTopologyLabelsAdmission = "PodTopologyLabelsAdmission"
    /// Restart rules that restart all containers of a pod (KEP-5532).
    case restartAllContainersOnContainerExits = "RestartAllContainersOnContainerExits"
    /// Refusing IPv4-mapped addresses, and CIDRs with bits set beyond their prefix (KEP-4858).
    case strictIPCIDRValidation = "StrictIPCIDRValidation"
    /// StorageVersionMigrations (KEP-4192).
    case storageVersionMigrator = "StorageVersionMigrator"
    /// Nodes get tokens only for the audiences that their pods' volumes name (KEP-4412).
    case serviceAccountNodeAudienceRestriction = "ServiceAccountNodeAudienceRestriction"
}
