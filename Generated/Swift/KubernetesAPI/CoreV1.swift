// Made by protoc-gen-martlet from kubernetes/core/v1.proto. Do not edit.

/// The types of `k8s.io.api.core.v1`.
public enum CoreV1 {}

extension CoreV1 {
    /// The values of `AppArmorProfile.type`, `SeccompProfile.type`.
    public struct ProfileType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Unconfined`.
        @inlinable public static var unconfined: Self { Self(rawValue: "Unconfined") }
        /// The value `RuntimeDefault`.
        @inlinable public static var runtimeDefault: Self { Self(rawValue: "RuntimeDefault") }
        /// The value `Localhost`.
        @inlinable public static var localhost: Self { Self(rawValue: "Localhost") }
    }

    /// The values of `AzureDiskVolumeSource.cachingMode`.
    public struct AzureDataDiskCachingMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
        /// The value `ReadOnly`.
        @inlinable public static var readOnly: Self { Self(rawValue: "ReadOnly") }
        /// The value `ReadWrite`.
        @inlinable public static var readWrite: Self { Self(rawValue: "ReadWrite") }
    }

    /// The values of `AzureDiskVolumeSource.kind`.
    public struct AzureDataDiskKind: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Shared`.
        @inlinable public static var shared: Self { Self(rawValue: "Shared") }
        /// The value `Dedicated`.
        @inlinable public static var dedicated: Self { Self(rawValue: "Dedicated") }
        /// The value `Managed`.
        @inlinable public static var managed: Self { Self(rawValue: "Managed") }
    }

    /// The values of `ComponentCondition.type`.
    public struct ComponentConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Healthy`.
        @inlinable public static var healthy: Self { Self(rawValue: "Healthy") }
    }

    /// The values of `Container.imagePullPolicy`, `EphemeralContainerCommon.imagePullPolicy`,
    /// `ImageVolumeSource.pullPolicy`.
    public struct PullPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Always`.
        @inlinable public static var always: Self { Self(rawValue: "Always") }
        /// The value `Never`.
        @inlinable public static var never: Self { Self(rawValue: "Never") }
        /// The value `IfNotPresent`.
        @inlinable public static var ifNotPresent: Self { Self(rawValue: "IfNotPresent") }
    }

    /// The values of `Container.terminationMessagePolicy`, `EphemeralContainerCommon.terminationMessagePolicy`.
    public struct TerminationMessagePolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `File`.
        @inlinable public static var file: Self { Self(rawValue: "File") }
        /// The value `FallbackToLogsOnError`.
        @inlinable public static var fallbackToLogsOnError: Self { Self(rawValue: "FallbackToLogsOnError") }
    }

    /// The values of `Container.restartPolicy`, `EphemeralContainerCommon.restartPolicy`, `PodSpec.restartPolicy`.
    public struct RestartPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Always`.
        @inlinable public static var always: Self { Self(rawValue: "Always") }
        /// The value `Never`.
        @inlinable public static var never: Self { Self(rawValue: "Never") }
        /// The value `OnFailure`.
        @inlinable public static var onFailure: Self { Self(rawValue: "OnFailure") }
    }

    /// The values of `ContainerPort.protocol`, `EndpointPort.protocol`, `PortStatus.protocol`, `ServicePort.protocol`,
    /// `IngressPortStatus.protocol`, `NetworkPolicyPort.protocol`.
    public struct PortProtocol: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `TCP`.
        @inlinable public static var tcp: Self { Self(rawValue: "TCP") }
        /// The value `UDP`.
        @inlinable public static var udp: Self { Self(rawValue: "UDP") }
        /// The value `SCTP`.
        @inlinable public static var sctp: Self { Self(rawValue: "SCTP") }
    }

    /// The values of `ContainerResizePolicy.resourceName`, `ResourceStatus.name`, `ContainerResourceMetricSource.name`,
    /// `ContainerResourceMetricStatus.name`, `ResourceMetricSource.name`, `ResourceMetricStatus.name`.
    public struct ResourceName: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `cpu`.
        @inlinable public static var cpu: Self { Self(rawValue: "cpu") }
        /// The value `memory`.
        @inlinable public static var memory: Self { Self(rawValue: "memory") }
        /// The value `storage`.
        @inlinable public static var storage: Self { Self(rawValue: "storage") }
        /// The value `ephemeral-storage`.
        @inlinable public static var ephemeralStorage: Self { Self(rawValue: "ephemeral-storage") }
        /// The value `pods`.
        @inlinable public static var pods: Self { Self(rawValue: "pods") }
        /// The value `services`.
        @inlinable public static var services: Self { Self(rawValue: "services") }
        /// The value `replicationcontrollers`.
        @inlinable public static var replicationcontrollers: Self { Self(rawValue: "replicationcontrollers") }
        /// The value `resourcequotas`.
        @inlinable public static var resourcequotas: Self { Self(rawValue: "resourcequotas") }
        /// The value `secrets`.
        @inlinable public static var secrets: Self { Self(rawValue: "secrets") }
        /// The value `configmaps`.
        @inlinable public static var configmaps: Self { Self(rawValue: "configmaps") }
        /// The value `persistentvolumeclaims`.
        @inlinable public static var persistentvolumeclaims: Self { Self(rawValue: "persistentvolumeclaims") }
        /// The value `services.nodeports`.
        @inlinable public static var servicesNodeports: Self { Self(rawValue: "services.nodeports") }
        /// The value `services.loadbalancers`.
        @inlinable public static var servicesLoadbalancers: Self { Self(rawValue: "services.loadbalancers") }
        /// The value `requests.cpu`.
        @inlinable public static var requestsCpu: Self { Self(rawValue: "requests.cpu") }
        /// The value `requests.memory`.
        @inlinable public static var requestsMemory: Self { Self(rawValue: "requests.memory") }
        /// The value `requests.storage`.
        @inlinable public static var requestsStorage: Self { Self(rawValue: "requests.storage") }
        /// The value `requests.ephemeral-storage`.
        @inlinable public static var requestsEphemeralStorage: Self { Self(rawValue: "requests.ephemeral-storage") }
        /// The value `limits.cpu`.
        @inlinable public static var limitsCpu: Self { Self(rawValue: "limits.cpu") }
        /// The value `limits.memory`.
        @inlinable public static var limitsMemory: Self { Self(rawValue: "limits.memory") }
        /// The value `limits.ephemeral-storage`.
        @inlinable public static var limitsEphemeralStorage: Self { Self(rawValue: "limits.ephemeral-storage") }
    }

    /// The values of `ContainerResizePolicy.restartPolicy`.
    public struct ResourceResizeRestartPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `NotRequired`.
        @inlinable public static var notRequired: Self { Self(rawValue: "NotRequired") }
        /// The value `RestartContainer`.
        @inlinable public static var restartContainer: Self { Self(rawValue: "RestartContainer") }
    }

    /// The values of `ContainerRestartRule.action`.
    public struct ContainerRestartRuleAction: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Restart`.
        @inlinable public static var restart: Self { Self(rawValue: "Restart") }
        /// The value `RestartAllContainers`.
        @inlinable public static var restartAllContainers: Self { Self(rawValue: "RestartAllContainers") }
    }

    /// The values of `ContainerRestartRuleOnExitCodes.operator`, `PodFailurePolicyOnExitCodesRequirement.operator`.
    public struct ExitCodesOperator: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `In`.
        @inlinable public static var `in`: Self { Self(rawValue: "In") }
        /// The value `NotIn`.
        @inlinable public static var notIn: Self { Self(rawValue: "NotIn") }
    }

    /// The values of `EmptyDirVolumeSource.medium`.
    public struct StorageMedium: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Memory`.
        @inlinable public static var memory: Self { Self(rawValue: "Memory") }
        /// The value `HugePages`.
        @inlinable public static var hugePages: Self { Self(rawValue: "HugePages") }
        /// The value `HugePages-`.
        @inlinable public static var hugePagesPrefix: Self { Self(rawValue: "HugePages-") }
    }

    /// The values of `GRPCAction.mode`.
    public struct GRPCActionMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Plaintext`.
        @inlinable public static var plaintext: Self { Self(rawValue: "Plaintext") }
        /// The value `TLS`.
        @inlinable public static var tls: Self { Self(rawValue: "TLS") }
    }

    /// The values of `HTTPGetAction.scheme`.
    public struct URIScheme: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `HTTP`.
        @inlinable public static var http: Self { Self(rawValue: "HTTP") }
        /// The value `HTTPS`.
        @inlinable public static var https: Self { Self(rawValue: "HTTPS") }
    }

    /// The values of `HTTPGetAction.protocol`.
    public struct HTTPGetActionProtocol: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `HTTP1`.
        @inlinable public static var http1: Self { Self(rawValue: "HTTP1") }
        /// The value `HTTP2`.
        @inlinable public static var http2: Self { Self(rawValue: "HTTP2") }
    }

    /// The values of `HostPathVolumeSource.type`.
    public struct HostPathType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `DirectoryOrCreate`.
        @inlinable public static var directoryOrCreate: Self { Self(rawValue: "DirectoryOrCreate") }
        /// The value `Directory`.
        @inlinable public static var directory: Self { Self(rawValue: "Directory") }
        /// The value `FileOrCreate`.
        @inlinable public static var fileOrCreate: Self { Self(rawValue: "FileOrCreate") }
        /// The value `File`.
        @inlinable public static var file: Self { Self(rawValue: "File") }
        /// The value `Socket`.
        @inlinable public static var socket: Self { Self(rawValue: "Socket") }
        /// The value `CharDevice`.
        @inlinable public static var charDevice: Self { Self(rawValue: "CharDevice") }
        /// The value `BlockDevice`.
        @inlinable public static var blockDevice: Self { Self(rawValue: "BlockDevice") }
    }

    /// The values of `LimitRangeItem.type`.
    public struct LimitType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pod`.
        @inlinable public static var pod: Self { Self(rawValue: "Pod") }
        /// The value `Container`.
        @inlinable public static var container: Self { Self(rawValue: "Container") }
        /// The value `PersistentVolumeClaim`.
        @inlinable public static var persistentVolumeClaim: Self { Self(rawValue: "PersistentVolumeClaim") }
    }

    /// The values of `LoadBalancerIngress.ipMode`.
    public struct LoadBalancerIPMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `VIP`.
        @inlinable public static var vip: Self { Self(rawValue: "VIP") }
        /// The value `Proxy`.
        @inlinable public static var proxy: Self { Self(rawValue: "Proxy") }
    }

    /// The values of `ModifyVolumeStatus.status`.
    public struct PersistentVolumeClaimModifyVolumeStatus: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pending`.
        @inlinable public static var pending: Self { Self(rawValue: "Pending") }
        /// The value `InProgress`.
        @inlinable public static var inProgress: Self { Self(rawValue: "InProgress") }
        /// The value `Infeasible`.
        @inlinable public static var infeasible: Self { Self(rawValue: "Infeasible") }
    }

    /// The values of `NamespaceCondition.type`.
    public struct NamespaceConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `NamespaceDeletionDiscoveryFailure`.
        @inlinable public static var namespaceDeletionDiscoveryFailure: Self { Self(rawValue: "NamespaceDeletionDiscoveryFailure") }
        /// The value `NamespaceDeletionContentFailure`.
        @inlinable public static var namespaceDeletionContentFailure: Self { Self(rawValue: "NamespaceDeletionContentFailure") }
        /// The value `NamespaceDeletionGroupVersionParsingFailure`.
        @inlinable public static var namespaceDeletionGroupVersionParsingFailure: Self { Self(rawValue: "NamespaceDeletionGroupVersionParsingFailure") }
        /// The value `NamespaceContentRemaining`.
        @inlinable public static var namespaceContentRemaining: Self { Self(rawValue: "NamespaceContentRemaining") }
        /// The value `NamespaceFinalizersRemaining`.
        @inlinable public static var namespaceFinalizersRemaining: Self { Self(rawValue: "NamespaceFinalizersRemaining") }
    }

    /// The values of `NamespaceSpec.finalizers`.
    public struct FinalizerName: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `kubernetes`.
        @inlinable public static var kubernetes: Self { Self(rawValue: "kubernetes") }
    }

    /// The values of `NamespaceStatus.phase`.
    public struct NamespacePhase: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Active`.
        @inlinable public static var active: Self { Self(rawValue: "Active") }
        /// The value `Terminating`.
        @inlinable public static var terminating: Self { Self(rawValue: "Terminating") }
    }

    /// The values of `NodeAddress.type`.
    public struct NodeAddressType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Hostname`.
        @inlinable public static var hostname: Self { Self(rawValue: "Hostname") }
        /// The value `InternalIP`.
        @inlinable public static var internalIP: Self { Self(rawValue: "InternalIP") }
        /// The value `ExternalIP`.
        @inlinable public static var externalIP: Self { Self(rawValue: "ExternalIP") }
        /// The value `InternalDNS`.
        @inlinable public static var internalDNS: Self { Self(rawValue: "InternalDNS") }
        /// The value `ExternalDNS`.
        @inlinable public static var externalDNS: Self { Self(rawValue: "ExternalDNS") }
    }

    /// The values of `NodeCondition.type`.
    public struct NodeConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Ready`.
        @inlinable public static var ready: Self { Self(rawValue: "Ready") }
        /// The value `MemoryPressure`.
        @inlinable public static var memoryPressure: Self { Self(rawValue: "MemoryPressure") }
        /// The value `DiskPressure`.
        @inlinable public static var diskPressure: Self { Self(rawValue: "DiskPressure") }
        /// The value `PIDPressure`.
        @inlinable public static var pidPressure: Self { Self(rawValue: "PIDPressure") }
        /// The value `NetworkUnavailable`.
        @inlinable public static var networkUnavailable: Self { Self(rawValue: "NetworkUnavailable") }
    }

    /// The values of `NodeSelectorRequirement.operator`.
    public struct NodeSelectorOperator: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `In`.
        @inlinable public static var `in`: Self { Self(rawValue: "In") }
        /// The value `NotIn`.
        @inlinable public static var notIn: Self { Self(rawValue: "NotIn") }
        /// The value `Exists`.
        @inlinable public static var exists: Self { Self(rawValue: "Exists") }
        /// The value `DoesNotExist`.
        @inlinable public static var doesNotExist: Self { Self(rawValue: "DoesNotExist") }
        /// The value `Gt`.
        @inlinable public static var gt: Self { Self(rawValue: "Gt") }
        /// The value `Lt`.
        @inlinable public static var lt: Self { Self(rawValue: "Lt") }
    }

    /// The values of `NodeStatus.phase`.
    public struct NodePhase: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pending`.
        @inlinable public static var pending: Self { Self(rawValue: "Pending") }
        /// The value `Running`.
        @inlinable public static var running: Self { Self(rawValue: "Running") }
        /// The value `Terminated`.
        @inlinable public static var terminated: Self { Self(rawValue: "Terminated") }
    }

    /// The values of `PersistentVolumeClaimCondition.type`.
    public struct PersistentVolumeClaimConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Resizing`.
        @inlinable public static var resizing: Self { Self(rawValue: "Resizing") }
        /// The value `FileSystemResizePending`.
        @inlinable public static var fileSystemResizePending: Self { Self(rawValue: "FileSystemResizePending") }
        /// The value `ControllerResizeError`.
        @inlinable public static var controllerResizeError: Self { Self(rawValue: "ControllerResizeError") }
        /// The value `NodeResizeError`.
        @inlinable public static var nodeResizeError: Self { Self(rawValue: "NodeResizeError") }
        /// The value `ModifyVolumeError`.
        @inlinable public static var modifyVolumeError: Self { Self(rawValue: "ModifyVolumeError") }
        /// The value `ModifyingVolume`.
        @inlinable public static var modifyingVolume: Self { Self(rawValue: "ModifyingVolume") }
        /// The value `Unused`.
        @inlinable public static var unused: Self { Self(rawValue: "Unused") }
    }

    /// The values of `PersistentVolumeClaimSpec.accessModes`, `PersistentVolumeClaimStatus.accessModes`,
    /// `PersistentVolumeSpec.accessModes`, `StorageHealthCondition.accessMode`.
    public struct PersistentVolumeAccessMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ReadWriteOnce`.
        @inlinable public static var readWriteOnce: Self { Self(rawValue: "ReadWriteOnce") }
        /// The value `ReadOnlyMany`.
        @inlinable public static var readOnlyMany: Self { Self(rawValue: "ReadOnlyMany") }
        /// The value `ReadWriteMany`.
        @inlinable public static var readWriteMany: Self { Self(rawValue: "ReadWriteMany") }
        /// The value `ReadWriteOncePod`.
        @inlinable public static var readWriteOncePod: Self { Self(rawValue: "ReadWriteOncePod") }
    }

    /// The values of `PersistentVolumeClaimSpec.volumeMode`, `PersistentVolumeSpec.volumeMode`,
    /// `StorageHealthCondition.volumeMode`.
    public struct PersistentVolumeMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Block`.
        @inlinable public static var block: Self { Self(rawValue: "Block") }
        /// The value `Filesystem`.
        @inlinable public static var filesystem: Self { Self(rawValue: "Filesystem") }
    }

    /// The values of `PersistentVolumeClaimStatus.phase`.
    public struct PersistentVolumeClaimPhase: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pending`.
        @inlinable public static var pending: Self { Self(rawValue: "Pending") }
        /// The value `Bound`.
        @inlinable public static var bound: Self { Self(rawValue: "Bound") }
        /// The value `Lost`.
        @inlinable public static var lost: Self { Self(rawValue: "Lost") }
    }

    /// The values of `PersistentVolumeSpec.persistentVolumeReclaimPolicy`, `StorageClass.reclaimPolicy`.
    public struct PersistentVolumeReclaimPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Recycle`.
        @inlinable public static var recycle: Self { Self(rawValue: "Recycle") }
        /// The value `Delete`.
        @inlinable public static var delete: Self { Self(rawValue: "Delete") }
        /// The value `Retain`.
        @inlinable public static var retain: Self { Self(rawValue: "Retain") }
    }

    /// The values of `PersistentVolumeStatus.phase`.
    public struct PersistentVolumePhase: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pending`.
        @inlinable public static var pending: Self { Self(rawValue: "Pending") }
        /// The value `Available`.
        @inlinable public static var available: Self { Self(rawValue: "Available") }
        /// The value `Bound`.
        @inlinable public static var bound: Self { Self(rawValue: "Bound") }
        /// The value `Released`.
        @inlinable public static var released: Self { Self(rawValue: "Released") }
        /// The value `Failed`.
        @inlinable public static var failed: Self { Self(rawValue: "Failed") }
    }

    /// The values of `PodCondition.type`, `PodReadinessGate.conditionType`,
    /// `PodFailurePolicyOnPodConditionsPattern.type`.
    public struct PodConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ContainersReady`.
        @inlinable public static var containersReady: Self { Self(rawValue: "ContainersReady") }
        /// The value `Initialized`.
        @inlinable public static var initialized: Self { Self(rawValue: "Initialized") }
        /// The value `Ready`.
        @inlinable public static var ready: Self { Self(rawValue: "Ready") }
        /// The value `PodScheduled`.
        @inlinable public static var podScheduled: Self { Self(rawValue: "PodScheduled") }
        /// The value `DisruptionTarget`.
        @inlinable public static var disruptionTarget: Self { Self(rawValue: "DisruptionTarget") }
        /// The value `PodReadyToStartContainers`.
        @inlinable public static var podReadyToStartContainers: Self { Self(rawValue: "PodReadyToStartContainers") }
        /// The value `PodResizePending`.
        @inlinable public static var podResizePending: Self { Self(rawValue: "PodResizePending") }
        /// The value `PodResizeInProgress`.
        @inlinable public static var podResizeInProgress: Self { Self(rawValue: "PodResizeInProgress") }
        /// The value `AllContainersRestarting`.
        @inlinable public static var allContainersRestarting: Self { Self(rawValue: "AllContainersRestarting") }
    }

    /// The values of `PodOS.name`.
    public struct OSName: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `linux`.
        @inlinable public static var linux: Self { Self(rawValue: "linux") }
        /// The value `windows`.
        @inlinable public static var windows: Self { Self(rawValue: "windows") }
    }

    /// The values of `PodSecurityContext.fsGroupChangePolicy`.
    public struct PodFSGroupChangePolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `OnRootMismatch`.
        @inlinable public static var onRootMismatch: Self { Self(rawValue: "OnRootMismatch") }
        /// The value `Always`.
        @inlinable public static var always: Self { Self(rawValue: "Always") }
    }

    /// The values of `PodSecurityContext.supplementalGroupsPolicy`.
    public struct SupplementalGroupsPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Merge`.
        @inlinable public static var merge: Self { Self(rawValue: "Merge") }
        /// The value `Strict`.
        @inlinable public static var strict: Self { Self(rawValue: "Strict") }
    }

    /// The values of `PodSecurityContext.seLinuxChangePolicy`.
    public struct PodSELinuxChangePolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Recursive`.
        @inlinable public static var recursive: Self { Self(rawValue: "Recursive") }
        /// The value `MountOption`.
        @inlinable public static var mountOption: Self { Self(rawValue: "MountOption") }
    }

    /// The values of `PodSpec.dnsPolicy`.
    public struct DNSPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ClusterFirstWithHostNet`.
        @inlinable public static var clusterFirstWithHostNet: Self { Self(rawValue: "ClusterFirstWithHostNet") }
        /// The value `ClusterFirst`.
        @inlinable public static var clusterFirst: Self { Self(rawValue: "ClusterFirst") }
        /// The value `Default`.
        @inlinable public static var `default`: Self { Self(rawValue: "Default") }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
    }

    /// The values of `PodSpec.preemptionPolicy`, `PriorityClass.preemptionPolicy`.
    public struct PreemptionPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `PreemptLowerPriority`.
        @inlinable public static var preemptLowerPriority: Self { Self(rawValue: "PreemptLowerPriority") }
        /// The value `Never`.
        @inlinable public static var never: Self { Self(rawValue: "Never") }
    }

    /// The values of `PodStatus.phase`.
    public struct PodPhase: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Pending`.
        @inlinable public static var pending: Self { Self(rawValue: "Pending") }
        /// The value `Running`.
        @inlinable public static var running: Self { Self(rawValue: "Running") }
        /// The value `Succeeded`.
        @inlinable public static var succeeded: Self { Self(rawValue: "Succeeded") }
        /// The value `Failed`.
        @inlinable public static var failed: Self { Self(rawValue: "Failed") }
        /// The value `Unknown`.
        @inlinable public static var unknown: Self { Self(rawValue: "Unknown") }
    }

    /// The values of `PodStatus.qosClass`.
    public struct PodQOSClass: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Guaranteed`.
        @inlinable public static var guaranteed: Self { Self(rawValue: "Guaranteed") }
        /// The value `Burstable`.
        @inlinable public static var burstable: Self { Self(rawValue: "Burstable") }
        /// The value `BestEffort`.
        @inlinable public static var bestEffort: Self { Self(rawValue: "BestEffort") }
    }

    /// The values of `PodStatus.resize`.
    public struct PodResizeStatus: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `InProgress`.
        @inlinable public static var inProgress: Self { Self(rawValue: "InProgress") }
        /// The value `Deferred`.
        @inlinable public static var deferred: Self { Self(rawValue: "Deferred") }
        /// The value `Infeasible`.
        @inlinable public static var infeasible: Self { Self(rawValue: "Infeasible") }
    }

    /// The values of `ReplicationControllerCondition.type`, `ReplicaSetCondition.type`.
    public struct ReplicationControllerConditionType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ReplicaFailure`.
        @inlinable public static var replicaFailure: Self { Self(rawValue: "ReplicaFailure") }
    }

    /// The values of `ResourceHealth.health`.
    public struct ResourceHealthStatus: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Healthy`.
        @inlinable public static var healthy: Self { Self(rawValue: "Healthy") }
        /// The value `Unhealthy`.
        @inlinable public static var unhealthy: Self { Self(rawValue: "Unhealthy") }
        /// The value `Unknown`.
        @inlinable public static var unknown: Self { Self(rawValue: "Unknown") }
    }

    /// The values of `ResourceQuotaSpec.scopes`, `ScopedResourceSelectorRequirement.scopeName`.
    public struct ResourceQuotaScope: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Terminating`.
        @inlinable public static var terminating: Self { Self(rawValue: "Terminating") }
        /// The value `NotTerminating`.
        @inlinable public static var notTerminating: Self { Self(rawValue: "NotTerminating") }
        /// The value `BestEffort`.
        @inlinable public static var bestEffort: Self { Self(rawValue: "BestEffort") }
        /// The value `NotBestEffort`.
        @inlinable public static var notBestEffort: Self { Self(rawValue: "NotBestEffort") }
        /// The value `PriorityClass`.
        @inlinable public static var priorityClass: Self { Self(rawValue: "PriorityClass") }
        /// The value `CrossNamespacePodAffinity`.
        @inlinable public static var crossNamespacePodAffinity: Self { Self(rawValue: "CrossNamespacePodAffinity") }
        /// The value `VolumeAttributesClass`.
        @inlinable public static var volumeAttributesClass: Self { Self(rawValue: "VolumeAttributesClass") }
    }

    /// The values of `Secret.type`.
    public struct SecretType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Opaque`.
        @inlinable public static var opaque: Self { Self(rawValue: "Opaque") }
        /// The value `kubernetes.io/service-account-token`.
        @inlinable public static var serviceAccountToken: Self { Self(rawValue: "kubernetes.io/service-account-token") }
        /// The value `kubernetes.io/dockercfg`.
        @inlinable public static var dockercfg: Self { Self(rawValue: "kubernetes.io/dockercfg") }
        /// The value `kubernetes.io/dockerconfigjson`.
        @inlinable public static var dockerconfigjson: Self { Self(rawValue: "kubernetes.io/dockerconfigjson") }
        /// The value `kubernetes.io/basic-auth`.
        @inlinable public static var basicAuth: Self { Self(rawValue: "kubernetes.io/basic-auth") }
        /// The value `kubernetes.io/ssh-auth`.
        @inlinable public static var sshAuth: Self { Self(rawValue: "kubernetes.io/ssh-auth") }
        /// The value `kubernetes.io/tls`.
        @inlinable public static var tls: Self { Self(rawValue: "kubernetes.io/tls") }
        /// The value `bootstrap.kubernetes.io/token`.
        @inlinable public static var bootstrapToken: Self { Self(rawValue: "bootstrap.kubernetes.io/token") }
    }

    /// The values of `SecurityContext.procMount`.
    public struct ProcMountType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Default`.
        @inlinable public static var `default`: Self { Self(rawValue: "Default") }
        /// The value `Unmasked`.
        @inlinable public static var unmasked: Self { Self(rawValue: "Unmasked") }
    }

    /// The values of `ServiceSpec.type`.
    public struct ServiceType: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ClusterIP`.
        @inlinable public static var clusterIP: Self { Self(rawValue: "ClusterIP") }
        /// The value `NodePort`.
        @inlinable public static var nodePort: Self { Self(rawValue: "NodePort") }
        /// The value `LoadBalancer`.
        @inlinable public static var loadBalancer: Self { Self(rawValue: "LoadBalancer") }
        /// The value `ExternalName`.
        @inlinable public static var externalName: Self { Self(rawValue: "ExternalName") }
    }

    /// The values of `ServiceSpec.sessionAffinity`.
    public struct ServiceAffinity: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `ClientIP`.
        @inlinable public static var clientIP: Self { Self(rawValue: "ClientIP") }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
    }

    /// The values of `ServiceSpec.externalTrafficPolicy`, `ServiceSpec.internalTrafficPolicy`.
    public struct ServiceTrafficPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Cluster`.
        @inlinable public static var cluster: Self { Self(rawValue: "Cluster") }
        /// The value `Local`.
        @inlinable public static var local: Self { Self(rawValue: "Local") }
    }

    /// The values of `ServiceSpec.ipFamilyPolicy`.
    public struct IPFamilyPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `SingleStack`.
        @inlinable public static var singleStack: Self { Self(rawValue: "SingleStack") }
        /// The value `PreferDualStack`.
        @inlinable public static var preferDualStack: Self { Self(rawValue: "PreferDualStack") }
        /// The value `RequireDualStack`.
        @inlinable public static var requireDualStack: Self { Self(rawValue: "RequireDualStack") }
    }

    /// The values of `ServiceSpec.ipFamilies`.
    public struct IPFamily: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `IPv4`.
        @inlinable public static var ipv4: Self { Self(rawValue: "IPv4") }
        /// The value `IPv6`.
        @inlinable public static var ipv6: Self { Self(rawValue: "IPv6") }
    }

    /// The values of `Taint.effect`, `Toleration.effect`.
    public struct TaintEffect: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `NoSchedule`.
        @inlinable public static var noSchedule: Self { Self(rawValue: "NoSchedule") }
        /// The value `PreferNoSchedule`.
        @inlinable public static var preferNoSchedule: Self { Self(rawValue: "PreferNoSchedule") }
        /// The value `NoExecute`.
        @inlinable public static var noExecute: Self { Self(rawValue: "NoExecute") }
    }

    /// The values of `Toleration.operator`.
    public struct TolerationOperator: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Exists`.
        @inlinable public static var exists: Self { Self(rawValue: "Exists") }
        /// The value `Equal`.
        @inlinable public static var equal: Self { Self(rawValue: "Equal") }
        /// The value `Lt`.
        @inlinable public static var lt: Self { Self(rawValue: "Lt") }
        /// The value `Gt`.
        @inlinable public static var gt: Self { Self(rawValue: "Gt") }
    }

    /// The values of `TopologySpreadConstraint.whenUnsatisfiable`.
    public struct UnsatisfiableConstraintAction: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `DoNotSchedule`.
        @inlinable public static var doNotSchedule: Self { Self(rawValue: "DoNotSchedule") }
        /// The value `ScheduleAnyway`.
        @inlinable public static var scheduleAnyway: Self { Self(rawValue: "ScheduleAnyway") }
    }

    /// The values of `TopologySpreadConstraint.nodeAffinityPolicy`, `TopologySpreadConstraint.nodeTaintsPolicy`.
    public struct NodeInclusionPolicy: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Ignore`.
        @inlinable public static var ignore: Self { Self(rawValue: "Ignore") }
        /// The value `Honor`.
        @inlinable public static var honor: Self { Self(rawValue: "Honor") }
    }

    /// The values of `VolumeHealthCondition.status`.
    public struct VolumeHealthConditionStatus: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Inaccessible`.
        @inlinable public static var inaccessible: Self { Self(rawValue: "Inaccessible") }
        /// The value `DataLoss`.
        @inlinable public static var dataLoss: Self { Self(rawValue: "DataLoss") }
        /// The value `Degraded`.
        @inlinable public static var degraded: Self { Self(rawValue: "Degraded") }
    }

    /// The values of `VolumeMount.mountPropagation`.
    public struct MountPropagationMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `None`.
        @inlinable public static var noneValue: Self { Self(rawValue: "None") }
        /// The value `HostToContainer`.
        @inlinable public static var hostToContainer: Self { Self(rawValue: "HostToContainer") }
        /// The value `Bidirectional`.
        @inlinable public static var bidirectional: Self { Self(rawValue: "Bidirectional") }
    }

    /// The values of `VolumeMount.recursiveReadOnly`, `VolumeMountStatus.recursiveReadOnly`.
    public struct RecursiveReadOnlyMode: OpenEnum {
        public let rawValue: String
        @inlinable public init(rawValue: String) { self.rawValue = rawValue }
        /// The value `Disabled`.
        @inlinable public static var disabled: Self { Self(rawValue: "Disabled") }
        /// The value `IfPossible`.
        @inlinable public static var ifPossible: Self { Self(rawValue: "IfPossible") }
        /// The value `Enabled`.
        @inlinable public static var enabled: Self { Self(rawValue: "Enabled") }
    }

    /// A disk of Amazon's Elastic Block Store. It must exist, in the zone of the node.
    ///
    /// k8s.io.api.core.v1.AWSElasticBlockStoreVolumeSource
    public struct AWSElasticBlockStoreVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 141) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeID: String = "",
            fsType: String = "",
            partition: Int32 = 0,
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeID = volumeID
            self.fsType = fsType
            self.partition = partition
            self.readOnly = readOnly
        }
        /// The identifier of the disk.
        public var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the partition to mount; 0 or unset for the whole disk.
        public var partition: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// Wishes and demands on where a pod is placed.
    ///
    /// k8s.io.api.core.v1.Affinity
    public struct Affinity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 142) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            nodeAffinity: CoreV1.NodeAffinity? = nil,
            podAffinity: CoreV1.PodAffinity? = nil,
            podAntiAffinity: CoreV1.PodAntiAffinity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.nodeAffinity = nodeAffinity
            self.podAffinity = podAffinity
            self.podAntiAffinity = podAntiAffinity
        }
        /// By the node's own labels.
        public var nodeAffinity: CoreV1.NodeAffinity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Near certain other pods.
        public var podAffinity: CoreV1.PodAffinity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Away from certain other pods.
        public var podAntiAffinity: CoreV1.PodAntiAffinity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The AppArmor profile of a pod or container.
    ///
    /// k8s.io.api.core.v1.AppArmorProfile
    public struct AppArmorProfile: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 143) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.ProfileType = .unset,
            localhostProfile: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.localhostProfile = localhostProfile
        }
        /// RuntimeDefault is the runtime's own profile, Localhost one loaded on the node, Unconfined none.
        public var type: CoreV1.ProfileType {
            get { CoreV1.ProfileType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The name of the profile on the node. Needed with type Localhost, and forbidden otherwise.
        public var localhostProfile: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume that is attached to a node.
    ///
    /// k8s.io.api.core.v1.AttachedVolume
    public struct AttachedVolume: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 144) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            devicePath: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.devicePath = devicePath
        }
        /// The volume's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The path of its device on the node.
        public var devicePath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.core.v1.AvoidPods
    package struct AvoidPods: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 145) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var preferAvoidPods: [CoreV1.PreferAvoidPodsEntry] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A data disk of Azure.
    ///
    /// k8s.io.api.core.v1.AzureDiskVolumeSource
    public struct AzureDiskVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 146) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            diskName: String = "",
            diskURI: String = "",
            cachingMode: CoreV1.AzureDataDiskCachingMode? = nil,
            fsType: String? = nil,
            readOnly: Bool? = nil,
            kind: CoreV1.AzureDataDiskKind? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.diskName = diskName
            self.diskURI = diskURI
            self.cachingMode = cachingMode
            self.fsType = fsType
            self.readOnly = readOnly
            self.kind = kind
        }
        /// The name of the disk.
        public var diskName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The address of the disk in the blob store or of the managed disk.
        public var diskURI: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How the host caches: None, ReadOnly or ReadWrite, the default.
        public var cachingMode: CoreV1.AzureDataDiskCachingMode? {
            get { self.underlying[optional: 3].map(CoreV1.AzureDataDiskCachingMode.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Shared (several disks in a storage account, the default), Dedicated (one) or Managed.
        public var kind: CoreV1.AzureDataDiskKind? {
            get { self.underlying[optional: 6].map(CoreV1.AzureDataDiskKind.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
    }

    /// A file share of Azure.
    ///
    /// k8s.io.api.core.v1.AzureFilePersistentVolumeSource
    public struct AzureFilePersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 147) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            secretName: String = "",
            shareName: String = "",
            readOnly: Bool = false,
            secretNamespace: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.secretName = secretName
            self.shareName = shareName
            self.readOnly = readOnly
            self.secretNamespace = secretNamespace
        }
        /// The Secret with the account's name and key.
        public var secretName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the share.
        public var shareName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The namespace of the Secret; that of the claim when not set.
        public var secretNamespace: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A file share of Azure.
    ///
    /// k8s.io.api.core.v1.AzureFileVolumeSource
    public struct AzureFileVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 148) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            secretName: String = "",
            shareName: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.secretName = secretName
            self.shareName = shareName
            self.readOnly = readOnly
        }
        /// The Secret with the account's name and key.
        public var secretName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the share.
        public var shareName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Assigns a pod to a node. Schedulers create it as the subresource binding of the pod.
    ///
    /// k8s.io.api.core.v1.Binding
    public struct Binding: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 149) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            target: CoreV1.ObjectReference = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.target = target
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The node.
        public var target: CoreV1.ObjectReference {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A volume that a CSI driver manages.
    ///
    /// k8s.io.api.core.v1.CSIPersistentVolumeSource
    public struct CSIPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 150) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            volumeHandle: String = "",
            readOnly: Bool = false,
            fsType: String = "",
            volumeAttributes: [String: String] = [:],
            controllerPublishSecretRef: CoreV1.SecretReference? = nil,
            nodeStageSecretRef: CoreV1.SecretReference? = nil,
            nodePublishSecretRef: CoreV1.SecretReference? = nil,
            controllerExpandSecretRef: CoreV1.SecretReference? = nil,
            nodeExpandSecretRef: CoreV1.SecretReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.volumeHandle = volumeHandle
            self.readOnly = readOnly
            self.fsType = fsType
            self.volumeAttributes = volumeAttributes
            self.controllerPublishSecretRef = controllerPublishSecretRef
            self.nodeStageSecretRef = nodeStageSecretRef
            self.nodePublishSecretRef = nodePublishSecretRef
            self.controllerExpandSecretRef = controllerExpandSecretRef
            self.nodeExpandSecretRef = nodeExpandSecretRef
        }
        /// The name of the driver.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The driver's own identifier of the volume.
        public var volumeHandle: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Further properties of the volume, for the driver.
        public var volumeAttributes: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// The Secret for attaching and detaching the volume.
        public var controllerPublishSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The Secret for preparing the volume on a node.
        public var nodeStageSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The Secret for mounting the volume into a pod.
        public var nodePublishSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The Secret for enlarging the volume.
        public var controllerExpandSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The Secret for enlarging the volume's file system on the node.
        public var nodeExpandSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
    }

    /// A volume that a CSI driver makes for this pod alone.
    ///
    /// k8s.io.api.core.v1.CSIVolumeSource
    public struct CSIVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 151) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            readOnly: Bool? = nil,
            fsType: String? = nil,
            volumeAttributes: [String: String] = [:],
            nodePublishSecretRef: CoreV1.LocalObjectReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.readOnly = readOnly
            self.fsType = fsType
            self.volumeAttributes = volumeAttributes
            self.nodePublishSecretRef = nodePublishSecretRef
        }
        /// The name of the driver.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The file system of the volume. When not set, the driver chooses.
        public var fsType: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Further properties of the volume, for the driver.
        public var volumeAttributes: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        /// The Secret for mounting the volume into the pod.
        public var nodePublishSecretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Changes to the Linux capabilities that the runtime gives to a container.
    ///
    /// k8s.io.api.core.v1.Capabilities
    public struct Capabilities: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 152) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            add: [String] = [],
            drop: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.add = add
            self.drop = drop
        }
        /// Capabilities to give beyond the runtime's, without CAP_: NET_ADMIN. ALL stands for every one.
        public var add: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Capabilities to take away. ALL stands for every one.
        public var drop: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A directory of a Ceph file system.
    ///
    /// k8s.io.api.core.v1.CephFSPersistentVolumeSource
    public struct CephFSPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 153) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            monitors: [String] = [],
            path: String = "",
            user: String = "",
            secretFile: String = "",
            secretRef: CoreV1.SecretReference? = nil,
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.monitors = monitors
            self.path = path
            self.user = user
            self.secretFile = secretFile
            self.secretRef = secretRef
            self.readOnly = readOnly
        }
        /// The addresses of Ceph's monitors.
        public var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The directory to mount; / by default.
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The user's name; admin by default.
        public var user: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/user.secret by default. secretRef goes before it.
        public var secretFile: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A directory of a Ceph file system.
    ///
    /// k8s.io.api.core.v1.CephFSVolumeSource
    public struct CephFSVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 154) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            monitors: [String] = [],
            path: String = "",
            user: String = "",
            secretFile: String = "",
            secretRef: CoreV1.LocalObjectReference? = nil,
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.monitors = monitors
            self.path = path
            self.user = user
            self.secretFile = secretFile
            self.secretRef = secretRef
            self.readOnly = readOnly
        }
        /// The addresses of Ceph's monitors.
        public var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The directory to mount; / by default.
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The user's name; admin by default.
        public var user: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/user.secret by default. secretRef goes before it.
        public var secretFile: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A disk of OpenStack Cinder.
    ///
    /// k8s.io.api.core.v1.CinderPersistentVolumeSource
    public struct CinderPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 155) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeID: String = "",
            fsType: String = "",
            readOnly: Bool = false,
            secretRef: CoreV1.SecretReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeID = volumeID
            self.fsType = fsType
            self.readOnly = readOnly
            self.secretRef = secretRef
        }
        /// The identifier of the disk.
        public var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A disk of OpenStack Cinder.
    ///
    /// k8s.io.api.core.v1.CinderVolumeSource
    public struct CinderVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 156) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeID: String = "",
            fsType: String = "",
            readOnly: Bool = false,
            secretRef: CoreV1.LocalObjectReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeID = volumeID
            self.fsType = fsType
            self.readOnly = readOnly
            self.secretRef = secretRef
        }
        /// The identifier of the disk.
        public var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// How long a client stays with the same pod.
    ///
    /// k8s.io.api.core.v1.ClientIPConfig
    public struct ClientIPConfig: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 157) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            timeoutSeconds: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.timeoutSeconds = timeoutSeconds
        }
        /// Seconds after which the choice is forgotten: 1 to 86400, 10800 by default.
        public var timeoutSeconds: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Puts the certificates of ClusterTrustBundle objects into a file.
    ///
    /// k8s.io.api.core.v1.ClusterTrustBundleProjection
    public struct ClusterTrustBundleProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 158) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String? = nil,
            signerName: String? = nil,
            labelSelector: MetaV1.LabelSelector? = nil,
            optional: Bool? = nil,
            path: String = "",
            user: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.signerName = signerName
            self.labelSelector = labelSelector
            self.optional = optional
            self.path = path
            self.user = user
        }
        /// One bundle by its name. Not along with signerName and labelSelector.
        public var name: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// All bundles of this signer that labelSelector selects.
        public var signerName: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Which of the signer's bundles are meant. None are when it is not set, all when it is empty.
        public var labelSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The file, relative to the volume.
        public var path: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The user ID that owns the file.
        public var user: Int64? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How one check of a component went.
    ///
    /// k8s.io.api.core.v1.ComponentCondition
    public struct ComponentCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 159) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.ComponentConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            message: String = "",
            error: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.message = message
            self.error = error
        }
        /// The condition: Healthy.
        public var type: CoreV1.ComponentConditionType {
            get { CoreV1.ComponentConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// An error code, when the check itself failed.
        public var error: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// The health of a part of the control plane. Deprecated since v1.19; ask the parts themselves.
    ///
    /// k8s.io.api.core.v1.ComponentStatus
    public struct ComponentStatus: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 160) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            conditions: [CoreV1.ComponentCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.conditions = conditions
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the checks went.
        public var conditions: [CoreV1.ComponentCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of ComponentStatus objects.
    ///
    /// k8s.io.api.core.v1.ComponentStatusList
    package struct ComponentStatusList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 161) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.ComponentStatus] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Configuration for pods to read, as files, environment variables or arguments. At most 1 MiB in all.
    ///
    /// k8s.io.api.core.v1.ConfigMap
    public struct ConfigMap: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 162) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            immutable: Bool? = nil,
            data: [String: String] = [:],
            binaryData: [String: [UInt8]] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.immutable = immutable
            self.data = data
            self.binaryData = binaryData
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entries whose values are UTF-8 text. Keys are made of letters, digits, -, _ and . only.
        public var data: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The entries whose values are bytes, in base64. No key may also be in data.
        public var binaryData: [String: [UInt8]] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// true forbids any later change of the entries, and of this field. false by default.
        public var immutable: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Takes every entry of a ConfigMap as an environment variable.
    ///
    /// k8s.io.api.core.v1.ConfigMapEnvSource
    public struct ConfigMapEnvSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 163) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.optional = optional
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// One entry of a ConfigMap in the pod's namespace.
    ///
    /// k8s.io.api.core.v1.ConfigMapKeySelector
    public struct ConfigMapKeySelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 164) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            key: String = "",
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.key = key
            self.optional = optional
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entry's key.
        public var key: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// A list of ConfigMap objects.
    ///
    /// k8s.io.api.core.v1.ConfigMapList
    package struct ConfigMapList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 165) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.ConfigMap] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A ConfigMap with a kubelet's configuration. No longer used.
    ///
    /// k8s.io.api.core.v1.ConfigMapNodeConfigSource
    public struct ConfigMapNodeConfigSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 166) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            namespace: String = "",
            name: String = "",
            uid: String = "",
            resourceVersion: String = "",
            kubeletConfigKey: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.namespace = namespace
            self.name = name
            self.uid = uid
            self.resourceVersion = resourceVersion
            self.kubeletConfigKey = kubeletConfigKey
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        public var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        public var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        public var uid: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        public var resourceVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        public var kubeletConfigKey: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// Puts entries of a ConfigMap as files into a projected volume.
    ///
    /// k8s.io.api.core.v1.ConfigMapProjection
    public struct ConfigMapProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 167) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            items: [CoreV1.KeyToPath] = [],
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.items = items
            self.optional = optional
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        public var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// Files made from the entries of a ConfigMap.
    ///
    /// k8s.io.api.core.v1.ConfigMapVolumeSource
    public struct ConfigMapVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 168) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            items: [CoreV1.KeyToPath] = [],
            defaultMode: Int32? = nil,
            optional: Bool? = nil,
            defaultUser: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.items = items
            self.defaultMode = defaultMode
            self.optional = optional
            self.defaultUser = defaultUser
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        public var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        public var defaultMode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The user ID that owns the files, unless one names its own.
        public var defaultUser: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// One program to run in a pod, with its image and surroundings.
    ///
    /// k8s.io.api.core.v1.Container
    public struct Container: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 169) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            image: String = "",
            command: [String] = [],
            args: [String] = [],
            workingDir: String = "",
            ports: [CoreV1.ContainerPort] = [],
            envFrom: [CoreV1.EnvFromSource] = [],
            env: [CoreV1.EnvVar] = [],
            resources: CoreV1.ResourceRequirements = .init(),
            resizePolicy: [CoreV1.ContainerResizePolicy] = [],
            restartPolicy: CoreV1.RestartPolicy? = nil,
            restartPolicyRules: [CoreV1.ContainerRestartRule] = [],
            volumeMounts: [CoreV1.VolumeMount] = [],
            volumeDevices: [CoreV1.VolumeDevice] = [],
            livenessProbe: CoreV1.Probe? = nil,
            readinessProbe: CoreV1.Probe? = nil,
            startupProbe: CoreV1.Probe? = nil,
            lifecycle: CoreV1.Lifecycle? = nil,
            terminationMessagePath: String = "",
            terminationMessagePolicy: CoreV1.TerminationMessagePolicy = .unset,
            imagePullPolicy: CoreV1.PullPolicy = .unset,
            securityContext: CoreV1.SecurityContext? = nil,
            stdin: Bool = false,
            stdinOnce: Bool = false,
            tty: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.image = image
            self.command = command
            self.args = args
            self.workingDir = workingDir
            self.ports = ports
            self.envFrom = envFrom
            self.env = env
            self.resources = resources
            self.resizePolicy = resizePolicy
            self.restartPolicy = restartPolicy
            self.restartPolicyRules = restartPolicyRules
            self.volumeMounts = volumeMounts
            self.volumeDevices = volumeDevices
            self.livenessProbe = livenessProbe
            self.readinessProbe = readinessProbe
            self.startupProbe = startupProbe
            self.lifecycle = lifecycle
            self.terminationMessagePath = terminationMessagePath
            self.terminationMessagePolicy = terminationMessagePolicy
            self.imagePullPolicy = imagePullPolicy
            self.securityContext = securityContext
            self.stdin = stdin
            self.stdinOnce = stdinOnce
            self.tty = tty
        }
        /// The container's name, unique within the pod. A DNS label. It cannot be changed.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The image to run. A name without a registry means one on Docker Hub, and without tag or digest, the tag
        /// latest.
        public var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The program to run, in place of the image's ENTRYPOINT. It is run without a shell. $(NAME) is replaced by
        /// the variable's value; $$ stands for $.
        public var command: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The program's arguments, in place of the image's CMD. $(NAME) is replaced by the variable's value; $$ stands
        /// for $.
        public var args: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The directory to start in. The image's own when not set.
        public var workingDir: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The ports that the container listens on. A port not named here can be reached all the same.
        public var ports: [CoreV1.ContainerPort] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Environment variables. They go before those of envFrom.
        public var env: [CoreV1.EnvVar] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// How much of CPU, memory and others the container asks for, and may use at most.
        public var resources: CoreV1.ResourceRequirements {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Where the pod's volumes stand in the container's file system.
        public var volumeMounts: [CoreV1.VolumeMount] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Checks that the container is alive. When it fails, the container is restarted.
        public var livenessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Checks that the container can serve. While it fails, Services send nothing to the pod.
        public var readinessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// What to do after the container's start and before its end.
        public var lifecycle: CoreV1.Lifecycle? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// The file in which the container may leave a last message for its status, up to 4096 bytes.
        /// /dev/termination-log by default.
        public var terminationMessagePath: String {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        public var imagePullPolicy: CoreV1.PullPolicy {
            get { CoreV1.PullPolicy(rawValue: self.underlying[14]) }
            set { self.underlying[14] = newValue.rawValue }
        }
        /// Rights and limits of the container. They go before the pod's own.
        public var securityContext: CoreV1.SecurityContext? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// Keeps the standard input open, so that one can attach to it. false by default.
        public var stdin: Bool {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Closes the standard input when the first client that attached to it leaves. false by default.
        public var stdinOnce: Bool {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// Gives the container a terminal. Needs stdin. false by default.
        public var tty: Bool {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        /// ConfigMaps and Secrets whose entries become environment variables. Of equal names, the later one counts.
        public var envFrom: [CoreV1.EnvFromSource] {
            get { self.underlying[list: 19] }
            set { self.underlying[list: 19] = newValue }
        }
        /// File, the default, takes the last message from the file. FallbackToLogsOnError takes the end of the log when
        /// the file is empty and the container failed.
        public var terminationMessagePolicy: CoreV1.TerminationMessagePolicy {
            get { CoreV1.TerminationMessagePolicy(rawValue: self.underlying[20]) }
            set { self.underlying[20] = newValue.rawValue }
        }
        /// Where the pod's block volumes stand as devices.
        public var volumeDevices: [CoreV1.VolumeDevice] {
            get { self.underlying[list: 21] }
            set { self.underlying[list: 21] = newValue }
        }
        /// Checks that the container has started. Until it succeeds, the other probes wait; when it fails for good, the
        /// container is restarted.
        public var startupProbe: CoreV1.Probe? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// What a change of a resource means for the running container.
        public var resizePolicy: [CoreV1.ContainerResizePolicy] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// Only for init containers, and only Always: the container starts before the others and keeps running beside
        /// them (a sidecar).
        public var restartPolicy: CoreV1.RestartPolicy? {
            get { self.underlying[optional: 24].map(CoreV1.RestartPolicy.init(rawValue:)) }
            set { self.underlying[optional: 24] = newValue?.rawValue }
        }
        /// Up to 20 rules for when the container exits. The first that matches decides, and otherwise the container's
        /// `restartPolicy`, which must be set.
        public var restartPolicyRules: [CoreV1.ContainerRestartRule] {
            get { self.underlying[list: 25] }
            set { self.underlying[list: 25] = newValue }
        }
    }

    /// Links a container's extended resource to a request of a ResourceClaim.
    ///
    /// k8s.io.api.core.v1.ContainerExtendedResourceRequest
    public struct ContainerExtendedResourceRequest: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 170) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            containerName: String = "",
            resourceName: String = "",
            requestName: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.containerName = containerName
            self.resourceName = resourceName
            self.requestName = requestName
        }
        /// The container that asks for the resource.
        public var containerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The extended resource.
        public var resourceName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The request in the claim that provides it.
        public var requestName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An image that a node holds.
    ///
    /// k8s.io.api.core.v1.ContainerImage
    public struct ContainerImage: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 171) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            names: [String] = [],
            sizeBytes: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.names = names
            self.sizeBytes = sizeBytes
        }
        /// The names of the image, by tag and by digest.
        public var names: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Its size in bytes.
        public var sizeBytes: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A port that a container listens on.
    ///
    /// k8s.io.api.core.v1.ContainerPort
    public struct ContainerPort: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 172) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            hostPort: Int32 = 0,
            containerPort: Int32 = 0,
            `protocol`: CoreV1.PortProtocol = .unset,
            hostIP: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.hostPort = hostPort
            self.containerPort = containerPort
            self.`protocol` = `protocol`
            self.hostIP = hostIP
        }
        /// A name that Services can use for the port. At most 15 characters, unique within the pod.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A port of the node that leads to this one. With hostNetwork it must equal containerPort. Most pods need
        /// none.
        public var hostPort: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the port, 1 to 65535.
        public var containerPort: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// The address of the node on which hostPort is open. All by default.
        public var hostIP: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// What a change of one resource means for the running container.
    ///
    /// k8s.io.api.core.v1.ContainerResizePolicy
    public struct ContainerResizePolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 173) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceName: CoreV1.ResourceName = .unset,
            restartPolicy: CoreV1.ResourceResizeRestartPolicy = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceName = resourceName
            self.restartPolicy = restartPolicy
        }
        /// The resource: cpu or memory.
        public var resourceName: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// NotRequired, the default, changes the limits under way. RestartContainer restarts it.
        public var restartPolicy: CoreV1.ResourceResizeRestartPolicy {
            get { CoreV1.ResourceResizeRestartPolicy(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// A reaction to certain exit codes of a container.
    ///
    /// k8s.io.api.core.v1.ContainerRestartRule
    public struct ContainerRestartRule: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 174) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            action: CoreV1.ContainerRestartRuleAction = .unset,
            exitCodes: CoreV1.ContainerRestartRuleOnExitCodes? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.action = action
            self.exitCodes = exitCodes
        }
        /// Restart starts this container again, and RestartAllContainers the whole pod, from its first init container.
        public var action: CoreV1.ContainerRestartRuleAction {
            get { CoreV1.ContainerRestartRuleAction(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The exit codes that the rule applies to.
        public var exitCodes: CoreV1.ContainerRestartRuleOnExitCodes? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A condition on a container's exit code.
    ///
    /// k8s.io.api.core.v1.ContainerRestartRuleOnExitCodes
    public struct ContainerRestartRuleOnExitCodes: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 175) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            `operator`: CoreV1.ExitCodesOperator = .unset,
            values: [Int32] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.`operator` = `operator`
            self.values = values
        }
        /// Whether the exit code must be among the values (In) or not (NotIn).
        public var `operator`: CoreV1.ExitCodesOperator {
            get { CoreV1.ExitCodesOperator(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Up to 255 exit codes.
        public var values: [Int32] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What a container is doing. At most one of the members is set; waiting is meant when none is.
    ///
    /// k8s.io.api.core.v1.ContainerState
    public struct ContainerState: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 176) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            waiting: CoreV1.ContainerStateWaiting? = nil,
            running: CoreV1.ContainerStateRunning? = nil,
            terminated: CoreV1.ContainerStateTerminated? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.waiting = waiting
            self.running = running
            self.terminated = terminated
        }
        /// The container is not running yet, or not any more.
        public var waiting: CoreV1.ContainerStateWaiting? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The container is running.
        public var running: CoreV1.ContainerStateRunning? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The container has ended.
        public var terminated: CoreV1.ContainerStateTerminated? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A running container.
    ///
    /// k8s.io.api.core.v1.ContainerStateRunning
    public struct ContainerStateRunning: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 177) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            startedAt: MetaV1.Time = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.startedAt = startedAt
        }
        /// When it was started.
        public var startedAt: MetaV1.Time {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A container that has ended.
    ///
    /// k8s.io.api.core.v1.ContainerStateTerminated
    public struct ContainerStateTerminated: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 178) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            exitCode: Int32 = 0,
            signal: Int32 = 0,
            reason: String = "",
            message: String = "",
            startedAt: MetaV1.Time = .init(),
            finishedAt: MetaV1.Time = .init(),
            containerID: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.exitCode = exitCode
            self.signal = signal
            self.reason = reason
            self.message = message
            self.startedAt = startedAt
            self.finishedAt = finishedAt
            self.containerID = containerID
        }
        /// The status that its process exited with.
        public var exitCode: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The signal that ended it, where one did.
        public var signal: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// One word on why it ended, such as Completed, Error or OOMKilled.
        public var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The last message that the container left.
        public var message: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// When it was started.
        public var startedAt: MetaV1.Time {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// When it ended.
        public var finishedAt: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Its identifier, as TYPE://ID.
        public var containerID: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// A container that is about to start.
    ///
    /// k8s.io.api.core.v1.ContainerStateWaiting
    public struct ContainerStateWaiting: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 179) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.reason = reason
            self.message = message
        }
        /// One word on what it waits for, such as ContainerCreating or ImagePullBackOff.
        public var reason: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The details, for people.
        public var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// What a node reports about a container.
    ///
    /// k8s.io.api.core.v1.ContainerStatus
    public struct ContainerStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 180) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            state: CoreV1.ContainerState = .init(),
            lastState: CoreV1.ContainerState = .init(),
            ready: Bool = false,
            restartCount: Int32 = 0,
            image: String = "",
            imageID: String = "",
            containerID: String = "",
            started: Bool? = nil,
            allocatedResources: [String: Resource.Quantity] = [:],
            resources: CoreV1.ResourceRequirements? = nil,
            volumeMounts: [CoreV1.VolumeMountStatus] = [],
            user: CoreV1.ContainerUser? = nil,
            allocatedResourcesStatus: [CoreV1.ResourceStatus] = [],
            stopSignal: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.state = state
            self.lastState = lastState
            self.ready = ready
            self.restartCount = restartCount
            self.image = image
            self.imageID = imageID
            self.containerID = containerID
            self.started = started
            self.allocatedResources = allocatedResources
            self.resources = resources
            self.volumeMounts = volumeMounts
            self.user = user
            self.allocatedResourcesStatus = allocatedResourcesStatus
            self.stopSignal = stopSignal
        }
        /// The container's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What it is doing now.
        public var state: CoreV1.ContainerState {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How it ended last time.
        public var lastState: CoreV1.ContainerState {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether its readiness probe succeeds. Without one, whether it has started.
        public var ready: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many times it was restarted.
        public var restartCount: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The image that it runs. It may be another name for the image asked for.
        public var image: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The identifier of the image.
        public var imageID: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Its identifier, as TYPE://ID.
        public var containerID: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Whether its startup probe has succeeded and the hook postStart is done.
        public var started: Bool? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The requests that the node has granted.
        public var allocatedResources: [String: Resource.Quantity] {
            get { self.underlying[map: 10] }
            set { self.underlying[map: 10] = newValue }
        }
        /// The requests and limits in force.
        public var resources: CoreV1.ResourceRequirements? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The volumes in its file system.
        public var volumeMounts: [CoreV1.VolumeMountStatus] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
        /// The user that its first process runs as.
        public var user: CoreV1.ContainerUser? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The health of devices given to it.
        public var allocatedResourcesStatus: [CoreV1.ResourceStatus] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
        /// The signal that will stop the container.
        public var stopSignal: String? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
    }

    /// The user that a container's first process runs as.
    ///
    /// k8s.io.api.core.v1.ContainerUser
    public struct ContainerUser: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 181) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            linux: CoreV1.LinuxContainerUser? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.linux = linux
        }
        /// The user on Linux.
        public var linux: CoreV1.LinuxContainerUser? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A port that a service of the node listens on.
    ///
    /// k8s.io.api.core.v1.DaemonEndpoint
    public struct DaemonEndpoint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 182) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            port: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.port = port
        }
        /// The number of the port.
        public var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Puts facts about the pod as files into a projected volume.
    ///
    /// k8s.io.api.core.v1.DownwardAPIProjection
    public struct DownwardAPIProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 183) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            items: [CoreV1.DownwardAPIVolumeFile] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.items = items
        }
        /// The files.
        public var items: [CoreV1.DownwardAPIVolumeFile] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A file with a fact about the pod.
    ///
    /// k8s.io.api.core.v1.DownwardAPIVolumeFile
    public struct DownwardAPIVolumeFile: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 184) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            path: String = "",
            fieldRef: CoreV1.ObjectFieldSelector? = nil,
            resourceFieldRef: CoreV1.ResourceFieldSelector? = nil,
            mode: Int32? = nil,
            user: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.path = path
            self.fieldRef = fieldRef
            self.resourceFieldRef = resourceFieldRef
            self.mode = mode
            self.user = user
        }
        /// The file, relative to the volume. No part of it may be "..".
        public var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A field of the pod: its name, namespace, uid, labels or annotations.
        public var fieldRef: CoreV1.ObjectFieldSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A request or limit of a container.
        public var resourceFieldRef: CoreV1.ResourceFieldSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The permission bits of the file, 0 to 0777. defaultMode applies when not set.
        public var mode: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The user ID that owns the file.
        public var user: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Files with facts about the pod.
    ///
    /// k8s.io.api.core.v1.DownwardAPIVolumeSource
    public struct DownwardAPIVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 185) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            items: [CoreV1.DownwardAPIVolumeFile] = [],
            defaultMode: Int32? = nil,
            defaultUser: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.items = items
            self.defaultMode = defaultMode
            self.defaultUser = defaultUser
        }
        /// The files.
        public var items: [CoreV1.DownwardAPIVolumeFile] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        public var defaultMode: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The user ID that owns the files, unless one names its own.
        public var defaultUser: Int64? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A directory that is empty at first and goes with the pod.
    ///
    /// k8s.io.api.core.v1.EmptyDirVolumeSource
    public struct EmptyDirVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 186) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            medium: CoreV1.StorageMedium = .unset,
            sizeLimit: Resource.Quantity? = nil,
            mode: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.medium = medium
            self.sizeLimit = sizeLimit
            self.mode = mode
        }
        /// Where the files are kept. Memory keeps them in a tmpfs, which counts as memory used. By default they are on
        /// the node's disk.
        public var medium: CoreV1.StorageMedium {
            get { CoreV1.StorageMedium(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// How much it may hold. Beyond that the pod is evicted. No limit by default.
        public var sizeLimit: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The permission bits of the directory.
        public var mode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// One address that a Service leads to.
    ///
    /// k8s.io.api.core.v1.EndpointAddress
    public struct EndpointAddress: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 187) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ip: String = "",
            hostname: String = "",
            nodeName: String? = nil,
            targetRef: CoreV1.ObjectReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.ip = ip
            self.hostname = hostname
            self.nodeName = nodeName
            self.targetRef = targetRef
        }
        /// The address. Not a loopback, link-local or multicast one.
        public var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object behind the address, mostly a pod.
        public var targetRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The name of the endpoint in DNS.
        public var hostname: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The node that the endpoint is on.
        public var nodeName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// One port that a Service leads to.
    ///
    /// k8s.io.api.core.v1.EndpointPort
    public struct EndpointPort: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 188) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            port: Int32 = 0,
            `protocol`: CoreV1.PortProtocol = .unset,
            appProtocol: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.port = port
            self.`protocol` = `protocol`
            self.appProtocol = appProtocol
        }
        /// The port's name. It must be that of the Service's port; may be empty if there is just one.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The number of the port.
        public var port: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The protocol spoken on the port, such as kubernetes.io/h2c.
        public var appProtocol: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Addresses with the same ports. Each address goes with each port.
    ///
    /// k8s.io.api.core.v1.EndpointSubset
    public struct EndpointSubset: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 189) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            addresses: [CoreV1.EndpointAddress] = [],
            notReadyAddresses: [CoreV1.EndpointAddress] = [],
            ports: [CoreV1.EndpointPort] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.addresses = addresses
            self.notReadyAddresses = notReadyAddresses
            self.ports = ports
        }
        /// Addresses that are ready.
        public var addresses: [CoreV1.EndpointAddress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Addresses that are not ready, because they start, end or fail their probe.
        public var notReadyAddresses: [CoreV1.EndpointAddress] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The ports of the addresses.
        public var ports: [CoreV1.EndpointPort] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// The addresses that a Service leads to. EndpointSlices hold the same in parts.
    ///
    /// k8s.io.api.core.v1.Endpoints
    public struct Endpoints: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 190) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            subsets: [CoreV1.EndpointSubset] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.subsets = subsets
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The addresses, grouped by their ports.
        public var subsets: [CoreV1.EndpointSubset] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of Endpoints objects.
    ///
    /// k8s.io.api.core.v1.EndpointsList
    package struct EndpointsList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 191) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Endpoints] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// An object whose entries become environment variables.
    ///
    /// k8s.io.api.core.v1.EnvFromSource
    public struct EnvFromSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 192) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            prefix: String = "",
            configMapRef: CoreV1.ConfigMapEnvSource? = nil,
            secretRef: CoreV1.SecretEnvSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.prefix = prefix
            self.configMapRef = configMapRef
            self.secretRef = secretRef
        }
        /// Text to put before each key.
        public var prefix: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A ConfigMap.
        public var configMapRef: CoreV1.ConfigMapEnvSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A Secret.
        public var secretRef: CoreV1.SecretEnvSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// One environment variable.
    ///
    /// k8s.io.api.core.v1.EnvVar
    public struct EnvVar: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 193) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            value: String = "",
            valueFrom: CoreV1.EnvVarSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.value = value
            self.valueFrom = valueFrom
        }
        /// The variable's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value. $(NAME) is replaced by an earlier variable's value; $$ stands for $. Empty by default.
        public var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where to take the value from. Not along with value.
        public var valueFrom: CoreV1.EnvVarSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Where a variable's value comes from. Just one member is set.
    ///
    /// k8s.io.api.core.v1.EnvVarSource
    public struct EnvVarSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 194) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            fieldRef: CoreV1.ObjectFieldSelector? = nil,
            resourceFieldRef: CoreV1.ResourceFieldSelector? = nil,
            configMapKeyRef: CoreV1.ConfigMapKeySelector? = nil,
            secretKeyRef: CoreV1.SecretKeySelector? = nil,
            fileKeyRef: CoreV1.FileKeySelector? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.fieldRef = fieldRef
            self.resourceFieldRef = resourceFieldRef
            self.configMapKeyRef = configMapKeyRef
            self.secretKeyRef = secretKeyRef
            self.fileKeyRef = fileKeyRef
        }
        /// A field of the pod, such as metadata.name, spec.nodeName or status.podIP.
        public var fieldRef: CoreV1.ObjectFieldSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A request or limit of a container.
        public var resourceFieldRef: CoreV1.ResourceFieldSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// An entry of a ConfigMap.
        public var configMapKeyRef: CoreV1.ConfigMapKeySelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// An entry of a Secret.
        public var secretKeyRef: CoreV1.SecretKeySelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A variable from a file in an emptyDir volume, read when the container starts.
        public var fileKeyRef: CoreV1.FileKeySelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A container added to a running pod, to look into it. It is never restarted, and cannot be removed.
    ///
    /// k8s.io.api.core.v1.EphemeralContainer
    public struct EphemeralContainer: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 195) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            image: String = "",
            command: [String] = [],
            args: [String] = [],
            workingDir: String = "",
            ports: [CoreV1.ContainerPort] = [],
            envFrom: [CoreV1.EnvFromSource] = [],
            env: [CoreV1.EnvVar] = [],
            resources: CoreV1.ResourceRequirements = .init(),
            resizePolicy: [CoreV1.ContainerResizePolicy] = [],
            restartPolicy: CoreV1.RestartPolicy? = nil,
            restartPolicyRules: [CoreV1.ContainerRestartRule] = [],
            volumeMounts: [CoreV1.VolumeMount] = [],
            volumeDevices: [CoreV1.VolumeDevice] = [],
            livenessProbe: CoreV1.Probe? = nil,
            readinessProbe: CoreV1.Probe? = nil,
            startupProbe: CoreV1.Probe? = nil,
            lifecycle: CoreV1.Lifecycle? = nil,
            terminationMessagePath: String = "",
            terminationMessagePolicy: CoreV1.TerminationMessagePolicy = .unset,
            imagePullPolicy: CoreV1.PullPolicy = .unset,
            securityContext: CoreV1.SecurityContext? = nil,
            stdin: Bool = false,
            stdinOnce: Bool = false,
            tty: Bool = false,
            targetContainerName: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.image = image
            self.command = command
            self.args = args
            self.workingDir = workingDir
            self.ports = ports
            self.envFrom = envFrom
            self.env = env
            self.resources = resources
            self.resizePolicy = resizePolicy
            self.restartPolicy = restartPolicy
            self.restartPolicyRules = restartPolicyRules
            self.volumeMounts = volumeMounts
            self.volumeDevices = volumeDevices
            self.livenessProbe = livenessProbe
            self.readinessProbe = readinessProbe
            self.startupProbe = startupProbe
            self.lifecycle = lifecycle
            self.terminationMessagePath = terminationMessagePath
            self.terminationMessagePolicy = terminationMessagePolicy
            self.imagePullPolicy = imagePullPolicy
            self.securityContext = securityContext
            self.stdin = stdin
            self.stdinOnce = stdinOnce
            self.tty = tty
            self.targetContainerName = targetContainerName
        }
        /// The fields that it shares with other containers.
        public var ephemeralContainerCommon: CoreV1.EphemeralContainerCommon {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The container whose processes this one shall see. The pod's own setting applies when not set.
        public var targetContainerName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The container's name, unique within the pod. A DNS label. It cannot be changed.
        public var name: String {
            get { self.ephemeralContainerCommon.name }
            set { self.ephemeralContainerCommon.name = newValue }
        }
        /// The image to run. A name without a registry means one on Docker Hub, and without tag or digest, the tag
        /// latest.
        public var image: String {
            get { self.ephemeralContainerCommon.image }
            set { self.ephemeralContainerCommon.image = newValue }
        }
        /// The program to run, in place of the image's ENTRYPOINT. It is run without a shell. $(NAME) is replaced by
        /// the variable's value; $$ stands for $.
        public var command: [String] {
            get { self.ephemeralContainerCommon.command }
            set { self.ephemeralContainerCommon.command = newValue }
        }
        /// The program's arguments, in place of the image's CMD. $(NAME) is replaced by the variable's value; $$ stands
        /// for $.
        public var args: [String] {
            get { self.ephemeralContainerCommon.args }
            set { self.ephemeralContainerCommon.args = newValue }
        }
        /// The directory to start in. The image's own when not set.
        public var workingDir: String {
            get { self.ephemeralContainerCommon.workingDir }
            set { self.ephemeralContainerCommon.workingDir = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var ports: [CoreV1.ContainerPort] {
            get { self.ephemeralContainerCommon.ports }
            set { self.ephemeralContainerCommon.ports = newValue }
        }
        /// ConfigMaps and Secrets whose entries become environment variables. Of equal names, the later one counts.
        public var envFrom: [CoreV1.EnvFromSource] {
            get { self.ephemeralContainerCommon.envFrom }
            set { self.ephemeralContainerCommon.envFrom = newValue }
        }
        /// Environment variables. They go before those of envFrom.
        public var env: [CoreV1.EnvVar] {
            get { self.ephemeralContainerCommon.env }
            set { self.ephemeralContainerCommon.env = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var resources: CoreV1.ResourceRequirements {
            get { self.ephemeralContainerCommon.resources }
            set { self.ephemeralContainerCommon.resources = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var resizePolicy: [CoreV1.ContainerResizePolicy] {
            get { self.ephemeralContainerCommon.resizePolicy }
            set { self.ephemeralContainerCommon.resizePolicy = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var restartPolicy: CoreV1.RestartPolicy? {
            get { self.ephemeralContainerCommon.restartPolicy }
            set { self.ephemeralContainerCommon.restartPolicy = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var restartPolicyRules: [CoreV1.ContainerRestartRule] {
            get { self.ephemeralContainerCommon.restartPolicyRules }
            set { self.ephemeralContainerCommon.restartPolicyRules = newValue }
        }
        /// Where the pod's volumes stand in the container's file system.
        public var volumeMounts: [CoreV1.VolumeMount] {
            get { self.ephemeralContainerCommon.volumeMounts }
            set { self.ephemeralContainerCommon.volumeMounts = newValue }
        }
        /// Where the pod's block volumes stand as devices.
        public var volumeDevices: [CoreV1.VolumeDevice] {
            get { self.ephemeralContainerCommon.volumeDevices }
            set { self.ephemeralContainerCommon.volumeDevices = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var livenessProbe: CoreV1.Probe? {
            get { self.ephemeralContainerCommon.livenessProbe }
            set { self.ephemeralContainerCommon.livenessProbe = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var readinessProbe: CoreV1.Probe? {
            get { self.ephemeralContainerCommon.readinessProbe }
            set { self.ephemeralContainerCommon.readinessProbe = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var startupProbe: CoreV1.Probe? {
            get { self.ephemeralContainerCommon.startupProbe }
            set { self.ephemeralContainerCommon.startupProbe = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var lifecycle: CoreV1.Lifecycle? {
            get { self.ephemeralContainerCommon.lifecycle }
            set { self.ephemeralContainerCommon.lifecycle = newValue }
        }
        /// The file in which the container may leave a last message for its status, up to 4096 bytes.
        /// /dev/termination-log by default.
        public var terminationMessagePath: String {
            get { self.ephemeralContainerCommon.terminationMessagePath }
            set { self.ephemeralContainerCommon.terminationMessagePath = newValue }
        }
        /// File, the default, takes the last message from the file. FallbackToLogsOnError takes the end of the log when
        /// the file is empty and the container failed.
        public var terminationMessagePolicy: CoreV1.TerminationMessagePolicy {
            get { self.ephemeralContainerCommon.terminationMessagePolicy }
            set { self.ephemeralContainerCommon.terminationMessagePolicy = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        public var imagePullPolicy: CoreV1.PullPolicy {
            get { self.ephemeralContainerCommon.imagePullPolicy }
            set { self.ephemeralContainerCommon.imagePullPolicy = newValue }
        }
        /// Rights and limits of the container. They go before the pod's own.
        public var securityContext: CoreV1.SecurityContext? {
            get { self.ephemeralContainerCommon.securityContext }
            set { self.ephemeralContainerCommon.securityContext = newValue }
        }
        /// Keeps the standard input open, so that one can attach to it. false by default.
        public var stdin: Bool {
            get { self.ephemeralContainerCommon.stdin }
            set { self.ephemeralContainerCommon.stdin = newValue }
        }
        /// Closes the standard input when the first client that attached to it leaves. false by default.
        public var stdinOnce: Bool {
            get { self.ephemeralContainerCommon.stdinOnce }
            set { self.ephemeralContainerCommon.stdinOnce = newValue }
        }
        /// Gives the container a terminal. Needs stdin. false by default.
        public var tty: Bool {
            get { self.ephemeralContainerCommon.tty }
            set { self.ephemeralContainerCommon.tty = newValue }
        }
    }

    /// What an ephemeral container has in common with other containers.
    ///
    /// k8s.io.api.core.v1.EphemeralContainerCommon
    public struct EphemeralContainerCommon: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 196) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            image: String = "",
            command: [String] = [],
            args: [String] = [],
            workingDir: String = "",
            ports: [CoreV1.ContainerPort] = [],
            envFrom: [CoreV1.EnvFromSource] = [],
            env: [CoreV1.EnvVar] = [],
            resources: CoreV1.ResourceRequirements = .init(),
            resizePolicy: [CoreV1.ContainerResizePolicy] = [],
            restartPolicy: CoreV1.RestartPolicy? = nil,
            restartPolicyRules: [CoreV1.ContainerRestartRule] = [],
            volumeMounts: [CoreV1.VolumeMount] = [],
            volumeDevices: [CoreV1.VolumeDevice] = [],
            livenessProbe: CoreV1.Probe? = nil,
            readinessProbe: CoreV1.Probe? = nil,
            startupProbe: CoreV1.Probe? = nil,
            lifecycle: CoreV1.Lifecycle? = nil,
            terminationMessagePath: String = "",
            terminationMessagePolicy: CoreV1.TerminationMessagePolicy = .unset,
            imagePullPolicy: CoreV1.PullPolicy = .unset,
            securityContext: CoreV1.SecurityContext? = nil,
            stdin: Bool = false,
            stdinOnce: Bool = false,
            tty: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.image = image
            self.command = command
            self.args = args
            self.workingDir = workingDir
            self.ports = ports
            self.envFrom = envFrom
            self.env = env
            self.resources = resources
            self.resizePolicy = resizePolicy
            self.restartPolicy = restartPolicy
            self.restartPolicyRules = restartPolicyRules
            self.volumeMounts = volumeMounts
            self.volumeDevices = volumeDevices
            self.livenessProbe = livenessProbe
            self.readinessProbe = readinessProbe
            self.startupProbe = startupProbe
            self.lifecycle = lifecycle
            self.terminationMessagePath = terminationMessagePath
            self.terminationMessagePolicy = terminationMessagePolicy
            self.imagePullPolicy = imagePullPolicy
            self.securityContext = securityContext
            self.stdin = stdin
            self.stdinOnce = stdinOnce
            self.tty = tty
        }
        /// The container's name, unique within the pod. A DNS label. It cannot be changed.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The image to run. A name without a registry means one on Docker Hub, and without tag or digest, the tag
        /// latest.
        public var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The program to run, in place of the image's ENTRYPOINT. It is run without a shell. $(NAME) is replaced by
        /// the variable's value; $$ stands for $.
        public var command: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The program's arguments, in place of the image's CMD. $(NAME) is replaced by the variable's value; $$ stands
        /// for $.
        public var args: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The directory to start in. The image's own when not set.
        public var workingDir: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var ports: [CoreV1.ContainerPort] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Environment variables. They go before those of envFrom.
        public var env: [CoreV1.EnvVar] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var resources: CoreV1.ResourceRequirements {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Where the pod's volumes stand in the container's file system.
        public var volumeMounts: [CoreV1.VolumeMount] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var livenessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var readinessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var lifecycle: CoreV1.Lifecycle? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// The file in which the container may leave a last message for its status, up to 4096 bytes.
        /// /dev/termination-log by default.
        public var terminationMessagePath: String {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        public var imagePullPolicy: CoreV1.PullPolicy {
            get { CoreV1.PullPolicy(rawValue: self.underlying[14]) }
            set { self.underlying[14] = newValue.rawValue }
        }
        /// Rights and limits of the container. They go before the pod's own.
        public var securityContext: CoreV1.SecurityContext? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// Keeps the standard input open, so that one can attach to it. false by default.
        public var stdin: Bool {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Closes the standard input when the first client that attached to it leaves. false by default.
        public var stdinOnce: Bool {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// Gives the container a terminal. Needs stdin. false by default.
        public var tty: Bool {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        /// ConfigMaps and Secrets whose entries become environment variables. Of equal names, the later one counts.
        public var envFrom: [CoreV1.EnvFromSource] {
            get { self.underlying[list: 19] }
            set { self.underlying[list: 19] = newValue }
        }
        /// File, the default, takes the last message from the file. FallbackToLogsOnError takes the end of the log when
        /// the file is empty and the container failed.
        public var terminationMessagePolicy: CoreV1.TerminationMessagePolicy {
            get { CoreV1.TerminationMessagePolicy(rawValue: self.underlying[20]) }
            set { self.underlying[20] = newValue.rawValue }
        }
        /// Where the pod's block volumes stand as devices.
        public var volumeDevices: [CoreV1.VolumeDevice] {
            get { self.underlying[list: 21] }
            set { self.underlying[list: 21] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var startupProbe: CoreV1.Probe? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var resizePolicy: [CoreV1.ContainerResizePolicy] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// Not allowed for ephemeral containers.
        public var restartPolicy: CoreV1.RestartPolicy? {
            get { self.underlying[optional: 24].map(CoreV1.RestartPolicy.init(rawValue:)) }
            set { self.underlying[optional: 24] = newValue?.rawValue }
        }
        /// Not allowed for ephemeral containers.
        public var restartPolicyRules: [CoreV1.ContainerRestartRule] {
            get { self.underlying[list: 25] }
            set { self.underlying[list: 25] = newValue }
        }
    }

    /// A volume made from a claim that lives as long as the pod.
    ///
    /// k8s.io.api.core.v1.EphemeralVolumeSource
    public struct EphemeralVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 197) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeClaimTemplate: CoreV1.PersistentVolumeClaimTemplate? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeClaimTemplate = volumeClaimTemplate
        }
        /// What the claim is made from. It is named POD-VOLUME.
        public var volumeClaimTemplate: CoreV1.PersistentVolumeClaimTemplate? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Something that happened to an object. Events are kept for a short time only, and may be lost.
    ///
    /// k8s.io.api.core.v1.Event
    public struct Event: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 198) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            involvedObject: CoreV1.ObjectReference = .init(),
            reason: String = "",
            message: String = "",
            source: CoreV1.EventSource = .init(),
            firstTimestamp: MetaV1.Time = .init(),
            lastTimestamp: MetaV1.Time = .init(),
            count: Int32 = 0,
            type: String = "",
            eventTime: MetaV1.MicroTime = .init(),
            series: CoreV1.EventSeries? = nil,
            action: String = "",
            related: CoreV1.ObjectReference? = nil,
            reportingComponent: String = "",
            reportingInstance: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.involvedObject = involvedObject
            self.reason = reason
            self.message = message
            self.source = source
            self.firstTimestamp = firstTimestamp
            self.lastTimestamp = lastTimestamp
            self.count = count
            self.type = type
            self.eventTime = eventTime
            self.series = series
            self.action = action
            self.related = related
            self.reportingComponent = reportingComponent
            self.reportingInstance = reportingInstance
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object.
        public var involvedObject: CoreV1.ObjectReference {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What happened, in one word, for programs.
        public var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What happened, for people.
        public var message: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Who reports it.
        public var source: CoreV1.EventSource {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// When it happened first.
        public var firstTimestamp: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// When it happened last.
        public var lastTimestamp: MetaV1.Time {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many times it happened.
        public var count: Int32 {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Normal or Warning.
        public var type: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// When it was seen first.
        public var eventTime: MetaV1.MicroTime {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// How often it has happened, while it goes on.
        public var series: CoreV1.EventSeries? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// What was done or failed.
        public var action: String {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Another object that takes part.
        public var related: CoreV1.ObjectReference? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The program that reports it, such as kubelet.
        public var reportingComponent: String {
            get { self.underlying[14] }
            set { self.underlying[14] = newValue }
        }
        /// Which of the programs, such as the node's name.
        public var reportingInstance: String {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
    }

    /// A list of Event objects.
    ///
    /// k8s.io.api.core.v1.EventList
    package struct EventList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 199) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Event] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A repetition of the same event.
    ///
    /// k8s.io.api.core.v1.EventSeries
    public struct EventSeries: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 200) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            count: Int32 = 0,
            lastObservedTime: MetaV1.MicroTime = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.count = count
            self.lastObservedTime = lastObservedTime
        }
        /// How many times it has happened.
        public var count: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When it was seen last.
        public var lastObservedTime: MetaV1.MicroTime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Who reports an event.
    ///
    /// k8s.io.api.core.v1.EventSource
    public struct EventSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 201) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            component: String = "",
            host: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.component = component
            self.host = host
        }
        /// The program.
        public var component: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The node that the program runs on.
        public var host: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A controller that takes part when a pod's eviction is requested.
    ///
    /// k8s.io.api.core.v1.EvictionResponder
    public struct EvictionResponder: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 202) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            priority: Int32? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.priority = priority
        }
        /// The controller's name, with a domain as its prefix.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Its rank among the pod's responders.
        public var priority: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A command to run in the container. It succeeds with exit status 0.
    ///
    /// k8s.io.api.core.v1.ExecAction
    public struct ExecAction: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 203) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            command: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.command = command
        }
        /// The program and its arguments. It is run without a shell.
        public var command: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A disk on Fibre Channel.
    ///
    /// k8s.io.api.core.v1.FCVolumeSource
    public struct FCVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 204) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            targetWWNs: [String] = [],
            lun: Int32? = nil,
            fsType: String = "",
            readOnly: Bool = false,
            wwids: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.targetWWNs = targetWWNs
            self.lun = lun
            self.fsType = fsType
            self.readOnly = readOnly
            self.wwids = wwids
        }
        /// The world wide names of the targets. Together with lun.
        public var targetWWNs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The number of the unit at the target.
        public var lun: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// World wide identifiers of the volume, in place of targetWWNs and lun.
        public var wwids: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// A variable in a file of `NAME='value'` lines.
    ///
    /// k8s.io.api.core.v1.FileKeySelector
    public struct FileKeySelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 205) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeName: String = "",
            path: String = "",
            key: String = "",
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeName = volumeName
            self.path = path
            self.key = key
            self.optional = optional
        }
        /// The emptyDir volume that has the file.
        public var volumeName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file's path inside the volume, without `..`.
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The variable's name in the file.
        public var key: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Lets the container start without the variable if it is not found.
        public var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A volume of a driver that is a program on the node. Superseded by CSI.
    ///
    /// k8s.io.api.core.v1.FlexPersistentVolumeSource
    public struct FlexPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 206) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            fsType: String = "",
            secretRef: CoreV1.SecretReference? = nil,
            readOnly: Bool = false,
            options: [String: String] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.fsType = fsType
            self.secretRef = secretRef
            self.readOnly = readOnly
            self.options = options
        }
        /// The name of the driver.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Further options for the driver.
        public var options: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
    }

    /// A volume of a driver that is a program on the node. Superseded by CSI.
    ///
    /// k8s.io.api.core.v1.FlexVolumeSource
    public struct FlexVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 207) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            driver: String = "",
            fsType: String = "",
            secretRef: CoreV1.LocalObjectReference? = nil,
            readOnly: Bool = false,
            options: [String: String] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.driver = driver
            self.fsType = fsType
            self.secretRef = secretRef
            self.readOnly = readOnly
            self.options = options
        }
        /// The name of the driver.
        public var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Further options for the driver.
        public var options: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
    }

    /// A volume of Flocker, which is no longer maintained.
    ///
    /// k8s.io.api.core.v1.FlockerVolumeSource
    public struct FlockerVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 208) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            datasetName: String = "",
            datasetUUID: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.datasetName = datasetName
            self.datasetUUID = datasetUUID
        }
        /// The name of the data set. Superseded by datasetUUID.
        public var datasetName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The identifier of the data set.
        public var datasetUUID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A disk of Google Compute Engine. It must exist, in the zone of the node.
    ///
    /// k8s.io.api.core.v1.GCEPersistentDiskVolumeSource
    public struct GCEPersistentDiskVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 209) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            pdName: String = "",
            fsType: String = "",
            partition: Int32 = 0,
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.pdName = pdName
            self.fsType = fsType
            self.partition = partition
            self.readOnly = readOnly
        }
        /// The name of the disk.
        public var pdName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the partition to mount; 0 or unset for the whole disk.
        public var partition: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A question to the gRPC health service.
    ///
    /// k8s.io.api.core.v1.GRPCAction
    public struct GRPCAction: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 210) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            port: Int32 = 0,
            service: String? = nil,
            mode: CoreV1.GRPCActionMode? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.port = port
            self.service = service
            self.mode = mode
        }
        /// The port to ask at, 1 to 65535.
        public var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The service to ask about. Empty, the default, is the server as a whole.
        public var service: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Plaintext or TLS.
        public var mode: CoreV1.GRPCActionMode? {
            get { self.underlying[optional: 3].map(CoreV1.GRPCActionMode.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
    }

    /// A directory with a clone of a git repository. Deprecated: clone it in an init container.
    ///
    /// k8s.io.api.core.v1.GitRepoVolumeSource
    public struct GitRepoVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 211) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            repository: String = "",
            revision: String = "",
            directory: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.repository = repository
            self.revision = revision
            self.directory = directory
        }
        /// The address of the repository.
        public var repository: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The commit to check out.
        public var revision: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The directory to clone into; . is the volume itself.
        public var directory: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A volume of GlusterFS.
    ///
    /// k8s.io.api.core.v1.GlusterfsPersistentVolumeSource
    public struct GlusterfsPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 212) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            endpoints: String = "",
            path: String = "",
            readOnly: Bool = false,
            endpointsNamespace: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.endpoints = endpoints
            self.path = path
            self.readOnly = readOnly
            self.endpointsNamespace = endpointsNamespace
        }
        /// The Endpoints object with the servers' addresses.
        public var endpoints: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the volume.
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The namespace of the endpoints; that of the claim when not set.
        public var endpointsNamespace: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A volume of GlusterFS.
    ///
    /// k8s.io.api.core.v1.GlusterfsVolumeSource
    public struct GlusterfsVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 213) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            endpoints: String = "",
            path: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.endpoints = endpoints
            self.path = path
            self.readOnly = readOnly
        }
        /// The Endpoints object with the servers' addresses.
        public var endpoints: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the volume.
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A GET request. It succeeds with a status from 200 to 399.
    ///
    /// k8s.io.api.core.v1.HTTPGetAction
    public struct HTTPGetAction: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 214) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            path: String = "",
            port: IntStr.IntOrString = .init(),
            host: String = "",
            scheme: CoreV1.URIScheme = .unset,
            httpHeaders: [CoreV1.HTTPHeader] = [],
            `protocol`: CoreV1.HTTPGetActionProtocol? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.path = path
            self.port = port
            self.host = host
            self.scheme = scheme
            self.httpHeaders = httpHeaders
            self.`protocol` = `protocol`
        }
        /// The path to ask for; / by default.
        public var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The port to ask at: a number, or the name of a port of the container.
        public var port: IntStr.IntOrString {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The host to ask; the pod's own address by default. To set the header Host, use httpHeaders.
        public var host: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// HTTP, the default, or HTTPS. The certificate is not verified.
        public var scheme: CoreV1.URIScheme {
            get { CoreV1.URIScheme(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// Further headers of the request.
        public var httpHeaders: [CoreV1.HTTPHeader] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// HTTP1, or HTTP2 without TLS.
        public var `protocol`: CoreV1.HTTPGetActionProtocol? {
            get { self.underlying[optional: 6].map(CoreV1.HTTPGetActionProtocol.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
    }

    /// One header of a request.
    ///
    /// k8s.io.api.core.v1.HTTPHeader
    public struct HTTPHeader: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 215) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            value: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.value = value
        }
        /// The header's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The header's value.
        public var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A line of the pod's /etc/hosts.
    ///
    /// k8s.io.api.core.v1.HostAlias
    public struct HostAlias: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 216) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ip: String = "",
            hostnames: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ip = ip
            self.hostnames = hostnames
        }
        /// The address.
        public var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The names for it.
        public var hostnames: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// One address of a node.
    ///
    /// k8s.io.api.core.v1.HostIP
    public struct HostIP: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 217) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ip: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.ip = ip
        }
        /// The address.
        public var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A file or directory of the node. It gives the pod a way to the node, so most clusters forbid it.
    ///
    /// k8s.io.api.core.v1.HostPathVolumeSource
    public struct HostPathVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 218) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            path: String = "",
            type: CoreV1.HostPathType? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.path = path
            self.type = type
        }
        /// The path on the node. A symbolic link is followed.
        public var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What must be there: Directory, File, Socket, CharDevice or BlockDevice; DirectoryOrCreate and FileOrCreate
        /// make it. Nothing is checked by default.
        public var type: CoreV1.HostPathType? {
            get { self.underlying[optional: 2].map(CoreV1.HostPathType.init(rawValue:)) }
            set { self.underlying[optional: 2] = newValue?.rawValue }
        }
    }

    /// A disk on iSCSI.
    ///
    /// k8s.io.api.core.v1.ISCSIPersistentVolumeSource
    public struct ISCSIPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 219) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            targetPortal: String = "",
            iqn: String = "",
            lun: Int32 = 0,
            iscsiInterface: String = "",
            fsType: String = "",
            readOnly: Bool = false,
            portals: [String] = [],
            chapAuthDiscovery: Bool = false,
            chapAuthSession: Bool = false,
            secretRef: CoreV1.SecretReference? = nil,
            initiatorName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.targetPortal = targetPortal
            self.iqn = iqn
            self.lun = lun
            self.iscsiInterface = iscsiInterface
            self.fsType = fsType
            self.readOnly = readOnly
            self.portals = portals
            self.chapAuthDiscovery = chapAuthDiscovery
            self.chapAuthSession = chapAuthSession
            self.secretRef = secretRef
            self.initiatorName = initiatorName
        }
        /// The address of the target, with the port unless that is 860 or 3260.
        public var targetPortal: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The qualified name of the target.
        public var iqn: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the unit at the target.
        public var lun: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The interface that the initiator uses; default by default.
        public var iscsiInterface: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Further addresses of the target.
        public var portals: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Whether discovery is authenticated by CHAP.
        public var chapAuthDiscovery: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Whether the session is authenticated by CHAP.
        public var chapAuthSession: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The initiator's own name, in place of the node's.
        public var initiatorName: String? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// A disk on iSCSI.
    ///
    /// k8s.io.api.core.v1.ISCSIVolumeSource
    public struct ISCSIVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 220) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            targetPortal: String = "",
            iqn: String = "",
            lun: Int32 = 0,
            iscsiInterface: String = "",
            fsType: String = "",
            readOnly: Bool = false,
            portals: [String] = [],
            chapAuthDiscovery: Bool = false,
            chapAuthSession: Bool = false,
            secretRef: CoreV1.LocalObjectReference? = nil,
            initiatorName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.targetPortal = targetPortal
            self.iqn = iqn
            self.lun = lun
            self.iscsiInterface = iscsiInterface
            self.fsType = fsType
            self.readOnly = readOnly
            self.portals = portals
            self.chapAuthDiscovery = chapAuthDiscovery
            self.chapAuthSession = chapAuthSession
            self.secretRef = secretRef
            self.initiatorName = initiatorName
        }
        /// The address of the target, with the port unless that is 860 or 3260.
        public var targetPortal: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The qualified name of the target.
        public var iqn: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the unit at the target.
        public var lun: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The interface that the initiator uses; default by default.
        public var iscsiInterface: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Further addresses of the target.
        public var portals: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Whether discovery is authenticated by CHAP.
        public var chapAuthDiscovery: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Whether the session is authenticated by CHAP.
        public var chapAuthSession: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The initiator's own name, in place of the node's.
        public var initiatorName: String? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// The files of an image, read-only.
    ///
    /// k8s.io.api.core.v1.ImageVolumeSource
    public struct ImageVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 221) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            reference: String = "",
            pullPolicy: CoreV1.PullPolicy = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.reference = reference
            self.pullPolicy = pullPolicy
        }
        /// The image, named as for containers.
        public var reference: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        public var pullPolicy: CoreV1.PullPolicy {
            get { CoreV1.PullPolicy(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// The state of an image volume.
    ///
    /// k8s.io.api.core.v1.ImageVolumeStatus
    public struct ImageVolumeStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 222) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            imageRef: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.imageRef = imageRef
        }
        /// The mounted image, with its digest.
        public var imageRef: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Puts one entry into a file.
    ///
    /// k8s.io.api.core.v1.KeyToPath
    public struct KeyToPath: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 223) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            path: String = "",
            mode: Int32? = nil,
            user: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.path = path
            self.mode = mode
            self.user = user
        }
        /// The entry's key.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file, relative to the volume. No part of it may be "..".
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The permission bits of the file, 0 to 0777. defaultMode applies when not set.
        public var mode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The user ID that owns the file.
        public var user: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// What to do at a container's start and end.
    ///
    /// k8s.io.api.core.v1.Lifecycle
    public struct Lifecycle: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 224) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            postStart: CoreV1.LifecycleHandler? = nil,
            preStop: CoreV1.LifecycleHandler? = nil,
            stopSignal: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.postStart = postStart
            self.preStop = preStop
            self.stopSignal = stopSignal
        }
        /// Done right after the start, alongside the program. When it fails, the container is ended.
        public var postStart: CoreV1.LifecycleHandler? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Done before the container is told to end. The time it takes counts towards the pod's grace period.
        public var preStop: CoreV1.LifecycleHandler? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The signal that stops the container, instead of its image's. It needs `spec.os.name`.
        public var stopSignal: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// One thing to do. Just one member is set.
    ///
    /// k8s.io.api.core.v1.LifecycleHandler
    public struct LifecycleHandler: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 225) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            exec: CoreV1.ExecAction? = nil,
            httpGet: CoreV1.HTTPGetAction? = nil,
            tcpSocket: CoreV1.TCPSocketAction? = nil,
            sleep: CoreV1.SleepAction? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.exec = exec
            self.httpGet = httpGet
            self.tcpSocket = tcpSocket
            self.sleep = sleep
        }
        /// Run a command in the container.
        public var exec: CoreV1.ExecAction? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Send an HTTP request.
        public var httpGet: CoreV1.HTTPGetAction? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Not supported for hooks; kept for old objects.
        public var tcpSocket: CoreV1.TCPSocketAction? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Wait.
        public var sleep: CoreV1.SleepAction? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Limits and defaults for the resources of single objects in a namespace.
    ///
    /// k8s.io.api.core.v1.LimitRange
    public struct LimitRange: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 226) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.LimitRangeSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The limits.
        public var spec: CoreV1.LimitRangeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Limits for one kind of thing.
    ///
    /// k8s.io.api.core.v1.LimitRangeItem
    public struct LimitRangeItem: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 227) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.LimitType = .unset,
            max: [String: Resource.Quantity] = [:],
            min: [String: Resource.Quantity] = [:],
            `default`: [String: Resource.Quantity] = [:],
            defaultRequest: [String: Resource.Quantity] = [:],
            maxLimitRequestRatio: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.max = max
            self.min = min
            self.`default` = `default`
            self.defaultRequest = defaultRequest
            self.maxLimitRequestRatio = maxLimitRequestRatio
        }
        /// What is limited: Pod, Container or PersistentVolumeClaim.
        public var type: CoreV1.LimitType {
            get { CoreV1.LimitType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The most that may be asked for, by resource.
        public var max: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The least that must be asked for, by resource.
        public var min: [String: Resource.Quantity] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// The limits that containers without any get, by resource.
        public var `default`: [String: Resource.Quantity] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        /// The requests that containers without any get, by resource.
        public var defaultRequest: [String: Resource.Quantity] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// How many times larger than the request a limit may be, by resource.
        public var maxLimitRequestRatio: [String: Resource.Quantity] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
    }

    /// A list of LimitRange objects.
    ///
    /// k8s.io.api.core.v1.LimitRangeList
    package struct LimitRangeList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 228) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.LimitRange] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The limits of a namespace.
    ///
    /// k8s.io.api.core.v1.LimitRangeSpec
    public struct LimitRangeSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 229) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            limits: [CoreV1.LimitRangeItem] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.limits = limits
        }
        /// The limits, by kind of thing.
        public var limits: [CoreV1.LimitRangeItem] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A user on Linux.
    ///
    /// k8s.io.api.core.v1.LinuxContainerUser
    public struct LinuxContainerUser: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 230) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            uid: Int64 = 0,
            gid: Int64 = 0,
            supplementalGroups: [Int64] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.uid = uid
            self.gid = gid
            self.supplementalGroups = supplementalGroups
        }
        /// The user's number.
        public var uid: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The number of the first group.
        public var gid: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The numbers of all further groups.
        public var supplementalGroups: [Int64] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.api.core.v1.List
    package struct List: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 231) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [APIRuntime.RawExtension] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// One way from outside to a Service.
    ///
    /// k8s.io.api.core.v1.LoadBalancerIngress
    public struct LoadBalancerIngress: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 232) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ip: String = "",
            hostname: String = "",
            ipMode: CoreV1.LoadBalancerIPMode? = nil,
            ports: [CoreV1.PortStatus] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ip = ip
            self.hostname = hostname
            self.ipMode = ipMode
            self.ports = ports
        }
        /// The address, where the load balancer has one.
        public var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name, where the load balancer has one.
        public var hostname: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// VIP when packets arrive with the balancer's address, Proxy when with a node's or pod's.
        public var ipMode: CoreV1.LoadBalancerIPMode? {
            get { self.underlying[optional: 3].map(CoreV1.LoadBalancerIPMode.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
        /// The ports that are open, and any errors.
        public var ports: [CoreV1.PortStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The state of a load balancer.
    ///
    /// k8s.io.api.core.v1.LoadBalancerStatus
    public struct LoadBalancerStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 233) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ingress: [CoreV1.LoadBalancerIngress] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.ingress = ingress
        }
        /// The ways to it.
        public var ingress: [CoreV1.LoadBalancerIngress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Names an object in the same namespace.
    ///
    /// k8s.io.api.core.v1.LocalObjectReference
    public struct LocalObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 234) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A disk, partition or directory of one node. Needs nodeAffinity.
    ///
    /// k8s.io.api.core.v1.LocalVolumeSource
    public struct LocalVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 235) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            path: String = "",
            fsType: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.path = path
            self.fsType = fsType
        }
        /// The path on the node.
        public var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system to make when path is an unformatted device. Found out by default.
        public var fsType: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How a change of the volume's attributes goes.
    ///
    /// k8s.io.api.core.v1.ModifyVolumeStatus
    public struct ModifyVolumeStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 236) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            targetVolumeAttributesClassName: String = "",
            status: CoreV1.PersistentVolumeClaimModifyVolumeStatus = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.targetVolumeAttributesClassName = targetVolumeAttributesClassName
            self.status = status
        }
        /// The class to change to.
        public var targetVolumeAttributesClassName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pending, InProgress or Infeasible.
        public var status: CoreV1.PersistentVolumeClaimModifyVolumeStatus {
            get { CoreV1.PersistentVolumeClaimModifyVolumeStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// A directory of an NFS server.
    ///
    /// k8s.io.api.core.v1.NFSVolumeSource
    public struct NFSVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 237) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            server: String = "",
            path: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.server = server
            self.path = path
            self.readOnly = readOnly
        }
        /// The name or address of the server.
        public var server: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The directory that the server exports.
        public var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A scope for names. Deleting it deletes everything in it.
    ///
    /// k8s.io.api.core.v1.Namespace
    public struct Namespace: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 238) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.NamespaceSpec = .init(),
            status: CoreV1.NamespaceStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What holds the namespace.
        public var spec: CoreV1.NamespaceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the namespace is in use or ending.
        public var status: CoreV1.NamespaceStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a Namespace.
    ///
    /// k8s.io.api.core.v1.NamespaceCondition
    public struct NamespaceCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 239) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.NamespaceConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: CoreV1.NamespaceConditionType {
            get { CoreV1.NamespaceConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of Namespace objects.
    ///
    /// k8s.io.api.core.v1.NamespaceList
    package struct NamespaceList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 240) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Namespace] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What holds a namespace.
    ///
    /// k8s.io.api.core.v1.NamespaceSpec
    public struct NamespaceSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 241) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            finalizers: [CoreV1.FinalizerName] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.finalizers = finalizers
        }
        /// Who must be done before the namespace may go.
        public var finalizers: [CoreV1.FinalizerName] {
            get { self.underlying[list: 1].map(CoreV1.FinalizerName.init(rawValue:)) }
            set { self.underlying[list: 1] = newValue.map { $0.rawValue } }
        }
    }

    /// The state of a namespace.
    ///
    /// k8s.io.api.core.v1.NamespaceStatus
    public struct NamespaceStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 242) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            phase: CoreV1.NamespacePhase = .unset,
            conditions: [CoreV1.NamespaceCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.phase = phase
            self.conditions = conditions
        }
        /// Active, or Terminating while it is being emptied.
        public var phase: CoreV1.NamespacePhase {
            get { CoreV1.NamespacePhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [CoreV1.NamespaceCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A machine that pods run on.
    ///
    /// k8s.io.api.core.v1.Node
    public struct Node: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 243) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.NodeSpec = .init(),
            status: CoreV1.NodeStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What is wanted of the node.
        public var spec: CoreV1.NodeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What the node has, and how it is.
        public var status: CoreV1.NodeStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An address of a node.
    ///
    /// k8s.io.api.core.v1.NodeAddress
    public struct NodeAddress: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 244) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.NodeAddressType = .unset,
            address: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.address = address
        }
        /// Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS.
        public var type: CoreV1.NodeAddressType {
            get { CoreV1.NodeAddressType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The address or name.
        public var address: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Wishes and demands on a node's labels.
    ///
    /// k8s.io.api.core.v1.NodeAffinity
    public struct NodeAffinity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 245) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requiredDuringSchedulingIgnoredDuringExecution: CoreV1.NodeSelector? = nil,
            preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.PreferredSchedulingTerm] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.requiredDuringSchedulingIgnoredDuringExecution = requiredDuringSchedulingIgnoredDuringExecution
            self.preferredDuringSchedulingIgnoredDuringExecution = preferredDuringSchedulingIgnoredDuringExecution
        }
        /// What must hold when the pod is placed. Later changes to the node do not evict the pod.
        public var requiredDuringSchedulingIgnoredDuringExecution: CoreV1.NodeSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What should hold. The node with the largest sum of weights is favoured.
        public var preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.PreferredSchedulingTerm] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// An amount of a node's resource that devices stand for.
    ///
    /// k8s.io.api.core.v1.NodeAllocatableMappedResources
    public struct NodeAllocatableMappedResources: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 246) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            quantity: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.quantity = quantity
        }
        /// The resource, such as cpu.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The amount.
        public var quantity: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// An amount of a node's resource that using devices costs.
    ///
    /// k8s.io.api.core.v1.NodeAllocatableOverheadResources
    public struct NodeAllocatableOverheadResources: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 247) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            perPod: Resource.Quantity? = nil,
            perContainer: Resource.Quantity? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.perPod = perPod
            self.perContainer = perContainer
        }
        /// The resource, such as memory.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The amount for the pod.
        public var perPod: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The amount for each container that uses the claim.
        public var perContainer: Resource.Quantity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The node's own resources that one ResourceClaim takes.
    ///
    /// k8s.io.api.core.v1.NodeAllocatableResourceClaimStatus
    public struct NodeAllocatableResourceClaimStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 248) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceClaimName: String = "",
            containers: [String] = [],
            mapping: [CoreV1.NodeAllocatableMappedResources] = [],
            overhead: [CoreV1.NodeAllocatableOverheadResources] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceClaimName = resourceClaimName
            self.containers = containers
            self.mapping = mapping
            self.overhead = overhead
        }
        /// The name of the claim.
        public var resourceClaimName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The containers that use the claim.
        public var containers: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The node's resources that the claim's devices stand for.
        public var mapping: [CoreV1.NodeAllocatableMappedResources] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The node's resources that using the claim's devices costs.
        public var overhead: [CoreV1.NodeAllocatableOverheadResources] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// One observation about the state of a Node.
    ///
    /// k8s.io.api.core.v1.NodeCondition
    public struct NodeCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 249) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.NodeConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastHeartbeatTime: MetaV1.Time = .init(),
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastHeartbeatTime = lastHeartbeatTime
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: CoreV1.NodeConditionType {
            get { CoreV1.NodeConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last reported.
        public var lastHeartbeatTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// The kubelet's configuration from a ConfigMap. No longer used.
    ///
    /// k8s.io.api.core.v1.NodeConfigSource
    public struct NodeConfigSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 250) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            configMap: CoreV1.ConfigMapNodeConfigSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.configMap = configMap
        }
        /// No longer used.
        public var configMap: CoreV1.ConfigMapNodeConfigSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The kubelet's configuration from a ConfigMap. No longer used.
    ///
    /// k8s.io.api.core.v1.NodeConfigStatus
    public struct NodeConfigStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 251) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            assigned: CoreV1.NodeConfigSource? = nil,
            active: CoreV1.NodeConfigSource? = nil,
            lastKnownGood: CoreV1.NodeConfigSource? = nil,
            error: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.assigned = assigned
            self.active = active
            self.lastKnownGood = lastKnownGood
            self.error = error
        }
        /// No longer used.
        public var assigned: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// No longer used.
        public var active: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// No longer used.
        public var lastKnownGood: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// No longer used.
        public var error: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// The ports of the node's own services.
    ///
    /// k8s.io.api.core.v1.NodeDaemonEndpoints
    public struct NodeDaemonEndpoints: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 252) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            kubeletEndpoint: CoreV1.DaemonEndpoint = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.kubeletEndpoint = kubeletEndpoint
        }
        /// The port of the kubelet.
        public var kubeletEndpoint: CoreV1.DaemonEndpoint {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// What the node's container runtime can do, whatever the handler.
    ///
    /// k8s.io.api.core.v1.NodeFeatures
    public struct NodeFeatures: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 253) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            supplementalGroupsPolicy: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.supplementalGroupsPolicy = supplementalGroupsPolicy
        }
        /// Whether it knows the pod's supplementalGroupsPolicy.
        public var supplementalGroupsPolicy: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A list of Node objects.
    ///
    /// k8s.io.api.core.v1.NodeList
    package struct NodeList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 254) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Node] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Limits on preempting a node's pods.
    ///
    /// k8s.io.api.core.v1.NodePodPreemptionPolicy
    public struct NodePodPreemptionPolicy: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 255) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            disableResizePreemption: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.disableResizePreemption = disableResizePreemption
        }
        /// The names of those who object to preemption for the sake of a resize.
        public var disableResizePreemption: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// What a request that is passed on to a node is told.
    ///
    /// k8s.io.api.core.v1.NodeProxyOptions
    package struct NodeProxyOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 256) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path on the node's kubelet that is asked for.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// One handler of the node's container runtime.
    ///
    /// k8s.io.api.core.v1.NodeRuntimeHandler
    public struct NodeRuntimeHandler: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 257) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            features: CoreV1.NodeRuntimeHandlerFeatures? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.features = features
        }
        /// The handler's name; empty for the default one.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the handler can do.
        public var features: CoreV1.NodeRuntimeHandlerFeatures? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// What a runtime handler can do.
    ///
    /// k8s.io.api.core.v1.NodeRuntimeHandlerFeatures
    public struct NodeRuntimeHandlerFeatures: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 258) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            recursiveReadOnlyMounts: Bool? = nil,
            userNamespaces: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.recursiveReadOnlyMounts = recursiveReadOnlyMounts
            self.userNamespaces = userNamespaces
        }
        /// Whether it can mount trees read-only as a whole.
        public var recursiveReadOnlyMounts: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Whether it can give pods users of their own.
        public var userNamespaces: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A question to nodes. One of the terms must hold.
    ///
    /// k8s.io.api.core.v1.NodeSelector
    public struct NodeSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 259) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            nodeSelectorTerms: [CoreV1.NodeSelectorTerm] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.nodeSelectorTerms = nodeSelectorTerms
        }
        /// The terms.
        public var nodeSelectorTerms: [CoreV1.NodeSelectorTerm] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A condition that a label or field of a node has to meet.
    ///
    /// k8s.io.api.core.v1.NodeSelectorRequirement
    public struct NodeSelectorRequirement: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 260) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            `operator`: CoreV1.NodeSelectorOperator = .unset,
            values: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.`operator` = `operator`
            self.values = values
        }
        /// The label's key, or the field's name.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// In, NotIn, Exists, DoesNotExist, Gt or Lt.
        public var `operator`: CoreV1.NodeSelectorOperator {
            get { CoreV1.NodeSelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with: none for Exists and DoesNotExist, one integer for Gt and Lt.
        public var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Requirements that must all hold. An empty term selects nothing.
    ///
    /// k8s.io.api.core.v1.NodeSelectorTerm
    public struct NodeSelectorTerm: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 261) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            matchExpressions: [CoreV1.NodeSelectorRequirement] = [],
            matchFields: [CoreV1.NodeSelectorRequirement] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.matchExpressions = matchExpressions
            self.matchFields = matchFields
        }
        /// Requirements on labels.
        public var matchExpressions: [CoreV1.NodeSelectorRequirement] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Requirements on fields. The only one is metadata.name.
        public var matchFields: [CoreV1.NodeSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What is wanted of a node.
    ///
    /// k8s.io.api.core.v1.NodeSpec
    public struct NodeSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 262) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            podCIDR: String = "",
            podCIDRs: [String] = [],
            providerID: String = "",
            unschedulable: Bool = false,
            taints: [CoreV1.Taint] = [],
            configSource: CoreV1.NodeConfigSource? = nil,
            externalID: String = "",
            podPreemptionPolicy: CoreV1.NodePodPreemptionPolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.podCIDR = podCIDR
            self.podCIDRs = podCIDRs
            self.providerID = providerID
            self.unschedulable = unschedulable
            self.taints = taints
            self.configSource = configSource
            self.externalID = externalID
            self.podPreemptionPolicy = podPreemptionPolicy
        }
        /// The network that the node's pods get addresses from.
        public var podCIDR: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// No longer used.
        public var externalID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The identifier of the machine at its cloud provider, as PROVIDER://ID.
        public var providerID: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether new pods are kept off the node, as after kubectl cordon.
        public var unschedulable: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// What keeps pods off that do not tolerate it.
        public var taints: [CoreV1.Taint] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// No longer used.
        public var configSource: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The same for each IP family, at most one each; the first equals podCIDR.
        public var podCIDRs: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Limits on preempting the node's pods.
        public var podPreemptionPolicy: CoreV1.NodePodPreemptionPolicy? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// What a node has, and how it is.
    ///
    /// k8s.io.api.core.v1.NodeStatus
    public struct NodeStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 263) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            capacity: [String: Resource.Quantity] = [:],
            allocatable: [String: Resource.Quantity] = [:],
            phase: CoreV1.NodePhase = .unset,
            conditions: [CoreV1.NodeCondition] = [],
            addresses: [CoreV1.NodeAddress] = [],
            daemonEndpoints: CoreV1.NodeDaemonEndpoints = .init(),
            nodeInfo: CoreV1.NodeSystemInfo = .init(),
            images: [CoreV1.ContainerImage] = [],
            volumesInUse: [String] = [],
            volumesAttached: [CoreV1.AttachedVolume] = [],
            config: CoreV1.NodeConfigStatus? = nil,
            runtimeHandlers: [CoreV1.NodeRuntimeHandler] = [],
            features: CoreV1.NodeFeatures? = nil,
            declaredFeatures: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.capacity = capacity
            self.allocatable = allocatable
            self.phase = phase
            self.conditions = conditions
            self.addresses = addresses
            self.daemonEndpoints = daemonEndpoints
            self.nodeInfo = nodeInfo
            self.images = images
            self.volumesInUse = volumesInUse
            self.volumesAttached = volumesAttached
            self.config = config
            self.runtimeHandlers = runtimeHandlers
            self.features = features
            self.declaredFeatures = declaredFeatures
        }
        /// The node's resources in all.
        public var capacity: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// What of them pods may use.
        public var allocatable: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// No longer set.
        public var phase: CoreV1.NodePhase {
            get { CoreV1.NodePhase(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [CoreV1.NodeCondition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The addresses of the node.
        public var addresses: [CoreV1.NodeAddress] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// The ports of the node's own services.
        public var daemonEndpoints: CoreV1.NodeDaemonEndpoints {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The machine's identifiers and the versions of its software.
        public var nodeInfo: CoreV1.NodeSystemInfo {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The images that the node holds.
        public var images: [CoreV1.ContainerImage] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Volumes that are mounted, and must not be detached.
        public var volumesInUse: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Volumes that are attached.
        public var volumesAttached: [CoreV1.AttachedVolume] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// No longer used.
        public var config: CoreV1.NodeConfigStatus? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The handlers of the container runtime.
        public var runtimeHandlers: [CoreV1.NodeRuntimeHandler] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
        /// What the container runtime can do.
        public var features: CoreV1.NodeFeatures? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The sorted names of the recent features that the kubelet supports.
        public var declaredFeatures: [String] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
    }

    /// The swap space of a node.
    ///
    /// k8s.io.api.core.v1.NodeSwapStatus
    public struct NodeSwapStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 264) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            capacity: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.capacity = capacity
        }
        /// Its size in bytes.
        public var capacity: Int64? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A machine's identifiers and the versions of its software.
    ///
    /// k8s.io.api.core.v1.NodeSystemInfo
    public struct NodeSystemInfo: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 265) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            machineID: String = "",
            systemUUID: String = "",
            bootID: String = "",
            kernelVersion: String = "",
            osImage: String = "",
            containerRuntimeVersion: String = "",
            kubeletVersion: String = "",
            kubeProxyVersion: String = "",
            operatingSystem: String = "",
            architecture: String = "",
            swap: CoreV1.NodeSwapStatus? = nil,
            runningInUserNamespace: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.machineID = machineID
            self.systemUUID = systemUUID
            self.bootID = bootID
            self.kernelVersion = kernelVersion
            self.osImage = osImage
            self.containerRuntimeVersion = containerRuntimeVersion
            self.kubeletVersion = kubeletVersion
            self.kubeProxyVersion = kubeProxyVersion
            self.operatingSystem = operatingSystem
            self.architecture = architecture
            self.swap = swap
            self.runningInUserNamespace = runningInUserNamespace
        }
        /// The machine's identifier from /etc/machine-id.
        public var machineID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The identifier that the machine's firmware gives.
        public var systemUUID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// An identifier that changes with each boot.
        public var bootID: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The version of the kernel.
        public var kernelVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The name of the operating system.
        public var osImage: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The container runtime and its version, as NAME://VERSION.
        public var containerRuntimeVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The version of the kubelet.
        public var kubeletVersion: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// No longer meaningful.
        public var kubeProxyVersion: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// linux or windows.
        public var operatingSystem: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// The processor's architecture, such as amd64 or arm64.
        public var architecture: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// The node's swap space.
        public var swap: CoreV1.NodeSwapStatus? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Whether the kubelet runs in a user namespace.
        public var runningInUserNamespace: Bool? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// A field of an object.
    ///
    /// k8s.io.api.core.v1.ObjectFieldSelector
    public struct ObjectFieldSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 266) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiVersion: String = "",
            fieldPath: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiVersion = apiVersion
            self.fieldPath = fieldPath
        }
        /// The version in which the field is named; v1 by default.
        public var apiVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The field, such as metadata.name or metadata.labels['app'].
        public var fieldPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Names an object anywhere.
    ///
    /// k8s.io.api.core.v1.ObjectReference
    public struct ObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 267) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            kind: String = "",
            namespace: String = "",
            name: String = "",
            uid: String = "",
            apiVersion: String = "",
            resourceVersion: String = "",
            fieldPath: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.kind = kind
            self.namespace = namespace
            self.name = name
            self.uid = uid
            self.apiVersion = apiVersion
            self.resourceVersion = resourceVersion
            self.fieldPath = fieldPath
        }
        /// The object's kind.
        public var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's namespace.
        public var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The object's identifier.
        public var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The object's group and version.
        public var apiVersion: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The version of the object that is meant.
        public var resourceVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The part of the object that is meant, such as spec.containers{web}.
        public var fieldPath: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// A volume of the cluster, made by hand or by a provisioner, that one claim can have.
    ///
    /// k8s.io.api.core.v1.PersistentVolume
    public struct PersistentVolume: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 268) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.PersistentVolumeSpec = .init(),
            status: CoreV1.PersistentVolumeStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the volume is, and how it may be used.
        public var spec: CoreV1.PersistentVolumeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the volume is free, bound, released or broken.
        public var status: CoreV1.PersistentVolumeStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A demand for storage. A volume that meets it is bound to it, or made for it.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaim
    public struct PersistentVolumeClaim: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 269) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.PersistentVolumeClaimSpec = .init(),
            status: CoreV1.PersistentVolumeClaimStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What storage is wanted.
        public var spec: CoreV1.PersistentVolumeClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Which storage there is.
        public var status: CoreV1.PersistentVolumeClaimStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a PersistentVolumeClaim.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimCondition
    public struct PersistentVolumeClaimCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 270) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.PersistentVolumeClaimConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastProbeTime: MetaV1.Time = .init(),
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastProbeTime = lastProbeTime
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: CoreV1.PersistentVolumeClaimConditionType {
            get { CoreV1.PersistentVolumeClaimConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last checked.
        public var lastProbeTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of PersistentVolumeClaim objects.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimList
    package struct PersistentVolumeClaimList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 271) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.PersistentVolumeClaim] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What storage a claim wants.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimSpec
    public struct PersistentVolumeClaimSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 272) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            accessModes: [CoreV1.PersistentVolumeAccessMode] = [],
            selector: MetaV1.LabelSelector? = nil,
            resources: CoreV1.VolumeResourceRequirements = .init(),
            volumeName: String = "",
            storageClassName: String? = nil,
            volumeMode: CoreV1.PersistentVolumeMode? = nil,
            dataSource: CoreV1.TypedLocalObjectReference? = nil,
            dataSourceRef: CoreV1.TypedObjectReference? = nil,
            volumeAttributesClassName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.accessModes = accessModes
            self.selector = selector
            self.resources = resources
            self.volumeName = volumeName
            self.storageClassName = storageClassName
            self.volumeMode = volumeMode
            self.dataSource = dataSource
            self.dataSourceRef = dataSourceRef
            self.volumeAttributesClassName = volumeAttributesClassName
        }
        /// How the volume is mounted: ReadWriteOnce (by one node), ReadOnlyMany, ReadWriteMany or ReadWriteOncePod (by
        /// one pod).
        public var accessModes: [CoreV1.PersistentVolumeAccessMode] {
            get { self.underlying[list: 1].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[list: 1] = newValue.map { $0.rawValue } }
        }
        /// How much storage, as requests.storage. It can be raised later where the class allows that.
        public var resources: CoreV1.VolumeResourceRequirements {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The volume that is bound. Set by hand only to demand a certain one.
        public var volumeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Which volumes may be bound, by their labels.
        public var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The class of the volume. The default class when not set; the empty text demands a volume without one.
        public var storageClassName: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Filesystem, the default, or Block for a bare device.
        public var volumeMode: CoreV1.PersistentVolumeMode? {
            get { self.underlying[optional: 6].map(CoreV1.PersistentVolumeMode.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// What the volume is filled from: a VolumeSnapshot or a claim of the same namespace.
        public var dataSource: CoreV1.TypedLocalObjectReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// What the volume is filled from: any kind that a populator knows. It goes before dataSource.
        public var dataSourceRef: CoreV1.TypedObjectReference? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The class of attributes, such as speed, that the driver shall give the volume. It can be changed.
        public var volumeAttributesClassName: String? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// Which storage a claim has.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimStatus
    public struct PersistentVolumeClaimStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 273) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            phase: CoreV1.PersistentVolumeClaimPhase = .unset,
            accessModes: [CoreV1.PersistentVolumeAccessMode] = [],
            capacity: [String: Resource.Quantity] = [:],
            conditions: [CoreV1.PersistentVolumeClaimCondition] = [],
            allocatedResources: [String: Resource.Quantity] = [:],
            allocatedResourceStatuses: [String: String] = [:],
            currentVolumeAttributesClassName: String? = nil,
            modifyVolumeStatus: CoreV1.ModifyVolumeStatus? = nil,
            healthStatus: CoreV1.VolumeHealthStatus? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.phase = phase
            self.accessModes = accessModes
            self.capacity = capacity
            self.conditions = conditions
            self.allocatedResources = allocatedResources
            self.allocatedResourceStatuses = allocatedResourceStatuses
            self.currentVolumeAttributesClassName = currentVolumeAttributesClassName
            self.modifyVolumeStatus = modifyVolumeStatus
            self.healthStatus = healthStatus
        }
        /// Pending, Bound, or Lost when the volume is gone.
        public var phase: CoreV1.PersistentVolumeClaimPhase {
            get { CoreV1.PersistentVolumeClaimPhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// How the volume can be mounted.
        public var accessModes: [CoreV1.PersistentVolumeAccessMode] {
            get { self.underlying[list: 2].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[list: 2] = newValue.map { $0.rawValue } }
        }
        /// How large the volume is.
        public var capacity: [String: Resource.Quantity] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [CoreV1.PersistentVolumeClaimCondition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// How much was asked for last, while the volume is enlarged.
        public var allocatedResources: [String: Resource.Quantity] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// How the enlarging goes, by resource.
        public var allocatedResourceStatuses: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        /// The class of attributes that the volume has now.
        public var currentVolumeAttributesClassName: String? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// How a change of the attributes goes.
        public var modifyVolumeStatus: CoreV1.ModifyVolumeStatus? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The health of the volume.
        public var healthStatus: CoreV1.VolumeHealthStatus? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
    }

    /// What claims are made from.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimTemplate
    public struct PersistentVolumeClaimTemplate: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 274) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.PersistentVolumeClaimSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// Labels and annotations of the claims.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What storage the claims want.
        public var spec: CoreV1.PersistentVolumeClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The volume of a claim.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimVolumeSource
    public struct PersistentVolumeClaimVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 275) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            claimName: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.claimName = claimName
            self.readOnly = readOnly
        }
        /// The claim, in the pod's namespace.
        public var claimName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Mounts it read-only everywhere in the pod. false by default.
        public var readOnly: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of PersistentVolume objects.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeList
    package struct PersistentVolumeList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 276) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.PersistentVolume] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Where a volume comes from. Just one member is set.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeSource
    public struct PersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 277) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? = nil,
            awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? = nil,
            hostPath: CoreV1.HostPathVolumeSource? = nil,
            glusterfs: CoreV1.GlusterfsPersistentVolumeSource? = nil,
            nfs: CoreV1.NFSVolumeSource? = nil,
            rbd: CoreV1.RBDPersistentVolumeSource? = nil,
            iscsi: CoreV1.ISCSIPersistentVolumeSource? = nil,
            cinder: CoreV1.CinderPersistentVolumeSource? = nil,
            cephfs: CoreV1.CephFSPersistentVolumeSource? = nil,
            fc: CoreV1.FCVolumeSource? = nil,
            flocker: CoreV1.FlockerVolumeSource? = nil,
            flexVolume: CoreV1.FlexPersistentVolumeSource? = nil,
            azureFile: CoreV1.AzureFilePersistentVolumeSource? = nil,
            vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? = nil,
            quobyte: CoreV1.QuobyteVolumeSource? = nil,
            azureDisk: CoreV1.AzureDiskVolumeSource? = nil,
            photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? = nil,
            portworxVolume: CoreV1.PortworxVolumeSource? = nil,
            scaleIO: CoreV1.ScaleIOPersistentVolumeSource? = nil,
            local: CoreV1.LocalVolumeSource? = nil,
            storageos: CoreV1.StorageOSPersistentVolumeSource? = nil,
            csi: CoreV1.CSIPersistentVolumeSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.gcePersistentDisk = gcePersistentDisk
            self.awsElasticBlockStore = awsElasticBlockStore
            self.hostPath = hostPath
            self.glusterfs = glusterfs
            self.nfs = nfs
            self.rbd = rbd
            self.iscsi = iscsi
            self.cinder = cinder
            self.cephfs = cephfs
            self.fc = fc
            self.flocker = flocker
            self.flexVolume = flexVolume
            self.azureFile = azureFile
            self.vsphereVolume = vsphereVolume
            self.quobyte = quobyte
            self.azureDisk = azureDisk
            self.photonPersistentDisk = photonPersistentDisk
            self.portworxVolume = portworxVolume
            self.scaleIO = scaleIO
            self.local = local
            self.storageos = storageos
            self.csi = csi
        }
        /// A disk of Google Compute Engine. Deprecated: use a CSI driver.
        public var gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A disk of Amazon's Elastic Block Store. Deprecated: use a CSI driver.
        public var awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A file or directory of the node.
        public var hostPath: CoreV1.HostPathVolumeSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A volume of GlusterFS. Deprecated.
        public var glusterfs: CoreV1.GlusterfsPersistentVolumeSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A directory of an NFS server.
        public var nfs: CoreV1.NFSVolumeSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// A block device of Ceph. Deprecated: use a CSI driver.
        public var rbd: CoreV1.RBDPersistentVolumeSource? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// A disk on iSCSI.
        public var iscsi: CoreV1.ISCSIPersistentVolumeSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// A disk of OpenStack Cinder. Deprecated: use a CSI driver.
        public var cinder: CoreV1.CinderPersistentVolumeSource? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// A directory of a Ceph file system. Deprecated: use a CSI driver.
        public var cephfs: CoreV1.CephFSPersistentVolumeSource? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// A disk on Fibre Channel.
        public var fc: CoreV1.FCVolumeSource? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// A volume of Flocker. Deprecated.
        public var flocker: CoreV1.FlockerVolumeSource? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// A volume of a driver that is a program on the node. Deprecated: use a CSI driver.
        public var flexVolume: CoreV1.FlexPersistentVolumeSource? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// A file share of Azure. Deprecated: use a CSI driver.
        public var azureFile: CoreV1.AzureFilePersistentVolumeSource? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// A disk of vSphere. Deprecated: use a CSI driver.
        public var vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// A volume of Quobyte. Deprecated.
        public var quobyte: CoreV1.QuobyteVolumeSource? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// A disk of Azure. Deprecated: use a CSI driver.
        public var azureDisk: CoreV1.AzureDiskVolumeSource? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// A disk of the Photon platform. Deprecated.
        public var photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
        /// A volume of Portworx. Deprecated: use a CSI driver.
        public var portworxVolume: CoreV1.PortworxVolumeSource? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// A volume of ScaleIO. Deprecated.
        public var scaleIO: CoreV1.ScaleIOPersistentVolumeSource? {
            get { self.underlying[optional: 19] }
            set { self.underlying[optional: 19] = newValue }
        }
        /// A disk, partition or directory of one node.
        public var local: CoreV1.LocalVolumeSource? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// A volume of StorageOS. Deprecated.
        public var storageos: CoreV1.StorageOSPersistentVolumeSource? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// A volume of a CSI driver.
        public var csi: CoreV1.CSIPersistentVolumeSource? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
    }

    /// What a volume is, and how it may be used.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeSpec
    public struct PersistentVolumeSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 278) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            capacity: [String: Resource.Quantity] = [:],
            gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? = nil,
            awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? = nil,
            hostPath: CoreV1.HostPathVolumeSource? = nil,
            glusterfs: CoreV1.GlusterfsPersistentVolumeSource? = nil,
            nfs: CoreV1.NFSVolumeSource? = nil,
            rbd: CoreV1.RBDPersistentVolumeSource? = nil,
            iscsi: CoreV1.ISCSIPersistentVolumeSource? = nil,
            cinder: CoreV1.CinderPersistentVolumeSource? = nil,
            cephfs: CoreV1.CephFSPersistentVolumeSource? = nil,
            fc: CoreV1.FCVolumeSource? = nil,
            flocker: CoreV1.FlockerVolumeSource? = nil,
            flexVolume: CoreV1.FlexPersistentVolumeSource? = nil,
            azureFile: CoreV1.AzureFilePersistentVolumeSource? = nil,
            vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? = nil,
            quobyte: CoreV1.QuobyteVolumeSource? = nil,
            azureDisk: CoreV1.AzureDiskVolumeSource? = nil,
            photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? = nil,
            portworxVolume: CoreV1.PortworxVolumeSource? = nil,
            scaleIO: CoreV1.ScaleIOPersistentVolumeSource? = nil,
            local: CoreV1.LocalVolumeSource? = nil,
            storageos: CoreV1.StorageOSPersistentVolumeSource? = nil,
            csi: CoreV1.CSIPersistentVolumeSource? = nil,
            accessModes: [CoreV1.PersistentVolumeAccessMode] = [],
            claimRef: CoreV1.ObjectReference? = nil,
            persistentVolumeReclaimPolicy: CoreV1.PersistentVolumeReclaimPolicy = .unset,
            storageClassName: String = "",
            mountOptions: [String] = [],
            volumeMode: CoreV1.PersistentVolumeMode? = nil,
            nodeAffinity: CoreV1.VolumeNodeAffinity? = nil,
            volumeAttributesClassName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.capacity = capacity
            self.gcePersistentDisk = gcePersistentDisk
            self.awsElasticBlockStore = awsElasticBlockStore
            self.hostPath = hostPath
            self.glusterfs = glusterfs
            self.nfs = nfs
            self.rbd = rbd
            self.iscsi = iscsi
            self.cinder = cinder
            self.cephfs = cephfs
            self.fc = fc
            self.flocker = flocker
            self.flexVolume = flexVolume
            self.azureFile = azureFile
            self.vsphereVolume = vsphereVolume
            self.quobyte = quobyte
            self.azureDisk = azureDisk
            self.photonPersistentDisk = photonPersistentDisk
            self.portworxVolume = portworxVolume
            self.scaleIO = scaleIO
            self.local = local
            self.storageos = storageos
            self.csi = csi
            self.accessModes = accessModes
            self.claimRef = claimRef
            self.persistentVolumeReclaimPolicy = persistentVolumeReclaimPolicy
            self.storageClassName = storageClassName
            self.mountOptions = mountOptions
            self.volumeMode = volumeMode
            self.nodeAffinity = nodeAffinity
            self.volumeAttributesClassName = volumeAttributesClassName
        }
        /// How large the volume is.
        public var capacity: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Where the volume comes from.
        public var persistentVolumeSource: CoreV1.PersistentVolumeSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How the volume can be mounted: ReadWriteOnce, ReadOnlyMany, ReadWriteMany or ReadWriteOncePod.
        public var accessModes: [CoreV1.PersistentVolumeAccessMode] {
            get { self.underlying[list: 3].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[list: 3] = newValue.map { $0.rawValue } }
        }
        /// The claim that has the volume, or that alone may get it.
        public var claimRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// What happens when the claim is deleted: Retain keeps the volume, Delete deletes it. Recycle is deprecated.
        /// Retain by default; Delete for volumes made by a provisioner.
        public var persistentVolumeReclaimPolicy: CoreV1.PersistentVolumeReclaimPolicy {
            get { CoreV1.PersistentVolumeReclaimPolicy(rawValue: self.underlying[5]) }
            set { self.underlying[5] = newValue.rawValue }
        }
        /// The class that the volume belongs to. Empty for none.
        public var storageClassName: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Options for mount. They are not checked.
        public var mountOptions: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Filesystem, the default, or Block for a bare device.
        public var volumeMode: CoreV1.PersistentVolumeMode? {
            get { self.underlying[optional: 8].map(CoreV1.PersistentVolumeMode.init(rawValue:)) }
            set { self.underlying[optional: 8] = newValue?.rawValue }
        }
        /// The nodes that can reach the volume. Pods that use it are placed on them.
        public var nodeAffinity: CoreV1.VolumeNodeAffinity? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The class of attributes that the driver has given the volume.
        public var volumeAttributesClassName: String? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// A disk of Google Compute Engine. Deprecated: use a CSI driver.
        public var gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? {
            get { self.persistentVolumeSource.gcePersistentDisk }
            set { self.persistentVolumeSource.gcePersistentDisk = newValue }
        }
        /// A disk of Amazon's Elastic Block Store. Deprecated: use a CSI driver.
        public var awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? {
            get { self.persistentVolumeSource.awsElasticBlockStore }
            set { self.persistentVolumeSource.awsElasticBlockStore = newValue }
        }
        /// A file or directory of the node.
        public var hostPath: CoreV1.HostPathVolumeSource? {
            get { self.persistentVolumeSource.hostPath }
            set { self.persistentVolumeSource.hostPath = newValue }
        }
        /// A volume of GlusterFS. Deprecated.
        public var glusterfs: CoreV1.GlusterfsPersistentVolumeSource? {
            get { self.persistentVolumeSource.glusterfs }
            set { self.persistentVolumeSource.glusterfs = newValue }
        }
        /// A directory of an NFS server.
        public var nfs: CoreV1.NFSVolumeSource? {
            get { self.persistentVolumeSource.nfs }
            set { self.persistentVolumeSource.nfs = newValue }
        }
        /// A block device of Ceph. Deprecated: use a CSI driver.
        public var rbd: CoreV1.RBDPersistentVolumeSource? {
            get { self.persistentVolumeSource.rbd }
            set { self.persistentVolumeSource.rbd = newValue }
        }
        /// A disk on iSCSI.
        public var iscsi: CoreV1.ISCSIPersistentVolumeSource? {
            get { self.persistentVolumeSource.iscsi }
            set { self.persistentVolumeSource.iscsi = newValue }
        }
        /// A disk of OpenStack Cinder. Deprecated: use a CSI driver.
        public var cinder: CoreV1.CinderPersistentVolumeSource? {
            get { self.persistentVolumeSource.cinder }
            set { self.persistentVolumeSource.cinder = newValue }
        }
        /// A directory of a Ceph file system. Deprecated: use a CSI driver.
        public var cephfs: CoreV1.CephFSPersistentVolumeSource? {
            get { self.persistentVolumeSource.cephfs }
            set { self.persistentVolumeSource.cephfs = newValue }
        }
        /// A disk on Fibre Channel.
        public var fc: CoreV1.FCVolumeSource? {
            get { self.persistentVolumeSource.fc }
            set { self.persistentVolumeSource.fc = newValue }
        }
        /// A volume of Flocker. Deprecated.
        public var flocker: CoreV1.FlockerVolumeSource? {
            get { self.persistentVolumeSource.flocker }
            set { self.persistentVolumeSource.flocker = newValue }
        }
        /// A volume of a driver that is a program on the node. Deprecated: use a CSI driver.
        public var flexVolume: CoreV1.FlexPersistentVolumeSource? {
            get { self.persistentVolumeSource.flexVolume }
            set { self.persistentVolumeSource.flexVolume = newValue }
        }
        /// A file share of Azure. Deprecated: use a CSI driver.
        public var azureFile: CoreV1.AzureFilePersistentVolumeSource? {
            get { self.persistentVolumeSource.azureFile }
            set { self.persistentVolumeSource.azureFile = newValue }
        }
        /// A disk of vSphere. Deprecated: use a CSI driver.
        public var vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? {
            get { self.persistentVolumeSource.vsphereVolume }
            set { self.persistentVolumeSource.vsphereVolume = newValue }
        }
        /// A volume of Quobyte. Deprecated.
        public var quobyte: CoreV1.QuobyteVolumeSource? {
            get { self.persistentVolumeSource.quobyte }
            set { self.persistentVolumeSource.quobyte = newValue }
        }
        /// A disk of Azure. Deprecated: use a CSI driver.
        public var azureDisk: CoreV1.AzureDiskVolumeSource? {
            get { self.persistentVolumeSource.azureDisk }
            set { self.persistentVolumeSource.azureDisk = newValue }
        }
        /// A disk of the Photon platform. Deprecated.
        public var photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? {
            get { self.persistentVolumeSource.photonPersistentDisk }
            set { self.persistentVolumeSource.photonPersistentDisk = newValue }
        }
        /// A volume of Portworx. Deprecated: use a CSI driver.
        public var portworxVolume: CoreV1.PortworxVolumeSource? {
            get { self.persistentVolumeSource.portworxVolume }
            set { self.persistentVolumeSource.portworxVolume = newValue }
        }
        /// A volume of ScaleIO. Deprecated.
        public var scaleIO: CoreV1.ScaleIOPersistentVolumeSource? {
            get { self.persistentVolumeSource.scaleIO }
            set { self.persistentVolumeSource.scaleIO = newValue }
        }
        /// A disk, partition or directory of one node.
        public var local: CoreV1.LocalVolumeSource? {
            get { self.persistentVolumeSource.local }
            set { self.persistentVolumeSource.local = newValue }
        }
        /// A volume of StorageOS. Deprecated.
        public var storageos: CoreV1.StorageOSPersistentVolumeSource? {
            get { self.persistentVolumeSource.storageos }
            set { self.persistentVolumeSource.storageos = newValue }
        }
        /// A volume of a CSI driver.
        public var csi: CoreV1.CSIPersistentVolumeSource? {
            get { self.persistentVolumeSource.csi }
            set { self.persistentVolumeSource.csi = newValue }
        }
    }

    /// The state of a volume.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeStatus
    public struct PersistentVolumeStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 279) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            phase: CoreV1.PersistentVolumePhase = .unset,
            message: String = "",
            reason: String = "",
            lastPhaseTransitionTime: MetaV1.Time? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.phase = phase
            self.message = message
            self.reason = reason
            self.lastPhaseTransitionTime = lastPhaseTransitionTime
        }
        /// Pending, Available, Bound, Released (its claim is gone) or Failed.
        public var phase: CoreV1.PersistentVolumePhase {
            get { CoreV1.PersistentVolumePhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Why the volume is in this state, for people.
        public var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Why the volume is in this state, in one word.
        public var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When phase last changed.
        public var lastPhaseTransitionTime: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A disk of the Photon platform.
    ///
    /// k8s.io.api.core.v1.PhotonPersistentDiskVolumeSource
    public struct PhotonPersistentDiskVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 280) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            pdID: String = "",
            fsType: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.pdID = pdID
            self.fsType = fsType
        }
        /// The identifier of the disk.
        public var pdID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// One or more containers that run together on a node, with one network address and common volumes.
    ///
    /// k8s.io.api.core.v1.Pod
    public struct Pod: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 281) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.PodSpec = .init(),
            status: CoreV1.PodStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The containers that are wanted, and what they need.
        public var spec: CoreV1.PodSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How the pod and its containers are.
        public var status: CoreV1.PodStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Wishes and demands to be near other pods.
    ///
    /// k8s.io.api.core.v1.PodAffinity
    public struct PodAffinity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 282) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requiredDuringSchedulingIgnoredDuringExecution: [CoreV1.PodAffinityTerm] = [],
            preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.WeightedPodAffinityTerm] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.requiredDuringSchedulingIgnoredDuringExecution = requiredDuringSchedulingIgnoredDuringExecution
            self.preferredDuringSchedulingIgnoredDuringExecution = preferredDuringSchedulingIgnoredDuringExecution
        }
        /// What must hold when the pod is placed. Later changes do not evict the pod.
        public var requiredDuringSchedulingIgnoredDuringExecution: [CoreV1.PodAffinityTerm] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// What should hold. The node with the largest sum of weights is favoured.
        public var preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.WeightedPodAffinityTerm] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Other pods, and how near counts as near.
    ///
    /// k8s.io.api.core.v1.PodAffinityTerm
    public struct PodAffinityTerm: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 283) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            labelSelector: MetaV1.LabelSelector? = nil,
            namespaces: [String] = [],
            topologyKey: String = "",
            namespaceSelector: MetaV1.LabelSelector? = nil,
            matchLabelKeys: [String] = [],
            mismatchLabelKeys: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.labelSelector = labelSelector
            self.namespaces = namespaces
            self.topologyKey = topologyKey
            self.namespaceSelector = namespaceSelector
            self.matchLabelKeys = matchLabelKeys
            self.mismatchLabelKeys = mismatchLabelKeys
        }
        /// The other pods, by their labels. None when not set.
        public var labelSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The namespaces to look in. The pod's own when this and namespaceSelector are not set.
        public var namespaces: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The label of nodes that tells places apart: nodes with the same value are one place. Must not be empty.
        public var topologyKey: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Further namespaces to look in, by their labels. An empty selector means all.
        public var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Labels of which the other pods must have the same value as this one.
        public var matchLabelKeys: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Labels of which the other pods must have another value than this one.
        public var mismatchLabelKeys: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// Wishes and demands to be away from other pods.
    ///
    /// k8s.io.api.core.v1.PodAntiAffinity
    public struct PodAntiAffinity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 284) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requiredDuringSchedulingIgnoredDuringExecution: [CoreV1.PodAffinityTerm] = [],
            preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.WeightedPodAffinityTerm] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.requiredDuringSchedulingIgnoredDuringExecution = requiredDuringSchedulingIgnoredDuringExecution
            self.preferredDuringSchedulingIgnoredDuringExecution = preferredDuringSchedulingIgnoredDuringExecution
        }
        /// What must not be near when the pod is placed. Later changes do not evict the pod.
        public var requiredDuringSchedulingIgnoredDuringExecution: [CoreV1.PodAffinityTerm] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// What should not be near. The node with the smallest sum of weights is favoured.
        public var preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.WeightedPodAffinityTerm] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// How a client is connected to a running container.
    ///
    /// k8s.io.api.core.v1.PodAttachOptions
    package struct PodAttachOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 285) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether what the client sends goes to the container's standard input. The default is false.
        package var stdin: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the client gets what the container writes to its standard output. The default is true.
        package var stdout: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the client gets what the container writes to its standard error. The default is true.
        package var stderr: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether the container's terminal is used; the container must have been started with one. The default is
        /// false.
        package var tty: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The container to connect to. It may be left out where the pod has only one.
        package var container: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// Files with a pod's private key and X.509 certificate.
    ///
    /// k8s.io.api.core.v1.PodCertificateProjection
    public struct PodCertificateProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 286) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            signerName: String = "",
            keyType: String = "",
            maxExpirationSeconds: Int32? = nil,
            credentialBundlePath: String = "",
            keyPath: String = "",
            certificateChainPath: String = "",
            userAnnotations: [String: String] = [:],
            user: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.signerName = signerName
            self.keyType = keyType
            self.maxExpirationSeconds = maxExpirationSeconds
            self.credentialBundlePath = credentialBundlePath
            self.keyPath = keyPath
            self.certificateChainPath = certificateChainPath
            self.userAnnotations = userAnnotations
            self.user = user
        }
        /// The signer that is asked for the certificate.
        public var signerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The algorithm and size of the key, such as ECDSAP256.
        public var keyType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The longest validity that the certificate may have.
        public var maxExpirationSeconds: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The path of one PEM file with both the key and the certificate chain.
        public var credentialBundlePath: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The path of a file with only the key.
        public var keyPath: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The path of a file with only the certificate chain.
        public var certificateChainPath: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Values that are passed to the signer unchecked.
        public var userAnnotations: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        /// The user ID that owns the files.
        public var user: Int64? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
    }

    /// One observation about the state of a Pod.
    ///
    /// k8s.io.api.core.v1.PodCondition
    public struct PodCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 287) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.PodConditionType = .unset,
            observedGeneration: Int64 = 0,
            status: MetaV1.ConditionStatus = .unset,
            lastProbeTime: MetaV1.Time = .init(),
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.observedGeneration = observedGeneration
            self.status = status
            self.lastProbeTime = lastProbeTime
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: CoreV1.PodConditionType {
            get { CoreV1.PodConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last checked.
        public var lastProbeTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The generation of the pod that this condition describes.
        public var observedGeneration: Int64 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// Changes to the pod's resolver.
    ///
    /// k8s.io.api.core.v1.PodDNSConfig
    public struct PodDNSConfig: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 288) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            nameservers: [String] = [],
            searches: [String] = [],
            options: [CoreV1.PodDNSConfigOption] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.nameservers = nameservers
            self.searches = searches
            self.options = options
        }
        /// Servers to ask, after those that dnsPolicy gives. At most 3 in all.
        public var nameservers: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Domains to look names up in, after those that dnsPolicy gives.
        public var searches: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Options of the resolver. They replace those of the same name.
        public var options: [CoreV1.PodDNSConfigOption] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// An option of the resolver, as in resolv.conf.
    ///
    /// k8s.io.api.core.v1.PodDNSConfigOption
    public struct PodDNSConfigOption: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 289) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            value: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.value = value
        }
        /// The option's name, such as ndots.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The option's value, where it has one.
        public var value: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How a command is run in a container.
    ///
    /// k8s.io.api.core.v1.PodExecOptions
    package struct PodExecOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 290) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether what the client sends goes to the command's standard input. The default is false.
        package var stdin: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Whether the client gets what the command writes to its standard output.
        package var stdout: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the client gets what the command writes to its standard error.
        package var stderr: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether the command gets a terminal of its own. The default is false.
        package var tty: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The container to run in. It may be left out where the pod has only one.
        package var container: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The program with its arguments. No shell takes part in it.
        package var command: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// The ResourceClaim that provides a pod's extended resources.
    ///
    /// k8s.io.api.core.v1.PodExtendedResourceClaimStatus
    public struct PodExtendedResourceClaimStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 291) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            requestMappings: [CoreV1.ContainerExtendedResourceRequest] = [],
            resourceClaimName: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.requestMappings = requestMappings
            self.resourceClaimName = resourceClaimName
        }
        /// The claim's request for each container and resource.
        public var requestMappings: [CoreV1.ContainerExtendedResourceRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The name of the claim, in the pod's namespace.
        public var resourceClaimName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// One address of a pod.
    ///
    /// k8s.io.api.core.v1.PodIP
    public struct PodIP: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 292) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ip: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.ip = ip
        }
        /// The address.
        public var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A list of Pod objects.
    ///
    /// k8s.io.api.core.v1.PodList
    package struct PodList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 293) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Pod] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// k8s.io.api.core.v1.PodLogOptions
    package struct PodLogOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 294) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var container: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var follow: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var previous: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var sinceSeconds: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var sinceTime: MetaV1.Time? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        package var timestamps: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        package var tailLines: Int64? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        package var limitBytes: Int64? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        package var insecureSkipTLSVerifyBackend: Bool {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        package var stream: String? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
    }

    /// The operating system that a pod is written for.
    ///
    /// k8s.io.api.core.v1.PodOS
    public struct PodOS: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 295) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: CoreV1.OSName = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// linux or windows.
        public var name: CoreV1.OSName {
            get { CoreV1.OSName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// Which ports of a pod are forwarded.
    ///
    /// k8s.io.api.core.v1.PodPortForwardOptions
    package struct PodPortForwardOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 296) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ports, needed where forwarding runs over WebSockets.
        package var ports: [Int32] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// What a request that is passed on to a pod is told.
    ///
    /// k8s.io.api.core.v1.PodProxyOptions
    package struct PodProxyOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 297) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path in the pod that is asked for.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A further condition for a pod to be ready.
    ///
    /// k8s.io.api.core.v1.PodReadinessGate
    public struct PodReadinessGate: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 298) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            conditionType: CoreV1.PodConditionType = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.conditionType = conditionType
        }
        /// The type of the condition, which somebody outside the pod sets to True.
        public var conditionType: CoreV1.PodConditionType {
            get { CoreV1.PodConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// A claim to devices, for the pod's containers to use.
    ///
    /// k8s.io.api.core.v1.PodResourceClaim
    public struct PodResourceClaim: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 299) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            resourceClaimName: String? = nil,
            resourceClaimTemplateName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.resourceClaimName = resourceClaimName
            self.resourceClaimTemplateName = resourceClaimTemplateName
        }
        /// A name for it within the pod. A DNS label.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A ResourceClaim in the pod's namespace.
        public var resourceClaimName: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A ResourceClaimTemplate from which the pod gets a claim of its own.
        public var resourceClaimTemplateName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The claim that was made for a pod.
    ///
    /// k8s.io.api.core.v1.PodResourceClaimStatus
    public struct PodResourceClaimStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 300) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            resourceClaimName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.resourceClaimName = resourceClaimName
        }
        /// Its name within the pod.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the ResourceClaim. Not set when none was needed.
        public var resourceClaimName: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Something that holds a pod back from being placed.
    ///
    /// k8s.io.api.core.v1.PodSchedulingGate
    public struct PodSchedulingGate: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 301) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
        }
        /// Its name. Who set it takes it off.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A reference to a group of pods that are scheduled together.
    ///
    /// k8s.io.api.core.v1.PodSchedulingGroup
    public struct PodSchedulingGroup: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 302) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            podGroupName: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.podGroupName = podGroupName
        }
        /// The name of a PodGroup in the pod's namespace.
        public var podGroupName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Rights and limits for all containers of a pod. A container's own go before them.
    ///
    /// k8s.io.api.core.v1.PodSecurityContext
    public struct PodSecurityContext: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 303) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            seLinuxOptions: CoreV1.SELinuxOptions? = nil,
            windowsOptions: CoreV1.WindowsSecurityContextOptions? = nil,
            runAsUser: Int64? = nil,
            runAsGroup: Int64? = nil,
            runAsNonRoot: Bool? = nil,
            supplementalGroups: [Int64] = [],
            supplementalGroupsPolicy: CoreV1.SupplementalGroupsPolicy? = nil,
            fsGroup: Int64? = nil,
            sysctls: [CoreV1.Sysctl] = [],
            fsGroupChangePolicy: CoreV1.PodFSGroupChangePolicy? = nil,
            seccompProfile: CoreV1.SeccompProfile? = nil,
            appArmorProfile: CoreV1.AppArmorProfile? = nil,
            seLinuxChangePolicy: CoreV1.PodSELinuxChangePolicy? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.seLinuxOptions = seLinuxOptions
            self.windowsOptions = windowsOptions
            self.runAsUser = runAsUser
            self.runAsGroup = runAsGroup
            self.runAsNonRoot = runAsNonRoot
            self.supplementalGroups = supplementalGroups
            self.supplementalGroupsPolicy = supplementalGroupsPolicy
            self.fsGroup = fsGroup
            self.sysctls = sysctls
            self.fsGroupChangePolicy = fsGroupChangePolicy
            self.seccompProfile = seccompProfile
            self.appArmorProfile = appArmorProfile
            self.seLinuxChangePolicy = seLinuxChangePolicy
        }
        /// The SELinux label of all containers. The runtime chooses one when not set.
        public var seLinuxOptions: CoreV1.SELinuxOptions? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The number of the user that containers run as. The image's user by default.
        public var runAsUser: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Refuses to start a container that would run as user 0. false by default.
        public var runAsNonRoot: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Numbers of further groups for the first process of each container.
        public var supplementalGroups: [Int64] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The number of a group that owns the files of volumes that support it, and that all processes are members of.
        public var fsGroup: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The number of the first group that containers run with. The runtime's choice by default.
        public var runAsGroup: Int64? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Settings of the kernel for the pod's namespaces.
        public var sysctls: [CoreV1.Sysctl] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Settings for Windows.
        public var windowsOptions: CoreV1.WindowsSecurityContextOptions? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Always, the default, sets the owner of every file at each mount. OnRootMismatch does so only when the
        /// volume's root differs.
        public var fsGroupChangePolicy: CoreV1.PodFSGroupChangePolicy? {
            get { self.underlying[optional: 9].map(CoreV1.PodFSGroupChangePolicy.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Which system calls containers may use.
        public var seccompProfile: CoreV1.SeccompProfile? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// The AppArmor profile of the containers.
        public var appArmorProfile: CoreV1.AppArmorProfile? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Merge, the default, adds the groups of the image's user. Strict does not.
        public var supplementalGroupsPolicy: CoreV1.SupplementalGroupsPolicy? {
            get { self.underlying[optional: 12].map(CoreV1.SupplementalGroupsPolicy.init(rawValue:)) }
            set { self.underlying[optional: 12] = newValue?.rawValue }
        }
        /// How volumes get the SELinux label: MountOption, or Recursive for file after file.
        public var seLinuxChangePolicy: CoreV1.PodSELinuxChangePolicy? {
            get { self.underlying[optional: 13].map(CoreV1.PodSELinuxChangePolicy.init(rawValue:)) }
            set { self.underlying[optional: 13] = newValue?.rawValue }
        }
    }

    /// k8s.io.api.core.v1.PodSignature
    package struct PodSignature: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 304) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podController: MetaV1.OwnerReference? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// The containers of a pod, and what they need. Most of it cannot be changed once the pod exists.
    ///
    /// k8s.io.api.core.v1.PodSpec
    public struct PodSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 305) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumes: [CoreV1.Volume] = [],
            initContainers: [CoreV1.Container] = [],
            containers: [CoreV1.Container] = [],
            ephemeralContainers: [CoreV1.EphemeralContainer] = [],
            restartPolicy: CoreV1.RestartPolicy = .unset,
            terminationGracePeriodSeconds: Int64? = nil,
            activeDeadlineSeconds: Int64? = nil,
            dnsPolicy: CoreV1.DNSPolicy = .unset,
            nodeSelector: [String: String] = [:],
            serviceAccountName: String = "",
            serviceAccount: String = "",
            automountServiceAccountToken: Bool? = nil,
            nodeName: String = "",
            hostNetwork: Bool = false,
            hostPID: Bool = false,
            hostIPC: Bool = false,
            shareProcessNamespace: Bool? = nil,
            securityContext: CoreV1.PodSecurityContext? = nil,
            imagePullSecrets: [CoreV1.LocalObjectReference] = [],
            hostname: String = "",
            subdomain: String = "",
            affinity: CoreV1.Affinity? = nil,
            schedulerName: String = "",
            tolerations: [CoreV1.Toleration] = [],
            hostAliases: [CoreV1.HostAlias] = [],
            priorityClassName: String = "",
            priority: Int32? = nil,
            dnsConfig: CoreV1.PodDNSConfig? = nil,
            readinessGates: [CoreV1.PodReadinessGate] = [],
            runtimeClassName: String? = nil,
            enableServiceLinks: Bool? = nil,
            preemptionPolicy: CoreV1.PreemptionPolicy? = nil,
            overhead: [String: Resource.Quantity] = [:],
            topologySpreadConstraints: [CoreV1.TopologySpreadConstraint] = [],
            setHostnameAsFQDN: Bool? = nil,
            os: CoreV1.PodOS? = nil,
            hostUsers: Bool? = nil,
            schedulingGates: [CoreV1.PodSchedulingGate] = [],
            resourceClaims: [CoreV1.PodResourceClaim] = [],
            resources: CoreV1.ResourceRequirements? = nil,
            hostnameOverride: String? = nil,
            schedulingGroup: CoreV1.PodSchedulingGroup? = nil,
            evictionResponders: [CoreV1.EvictionResponder] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumes = volumes
            self.initContainers = initContainers
            self.containers = containers
            self.ephemeralContainers = ephemeralContainers
            self.restartPolicy = restartPolicy
            self.terminationGracePeriodSeconds = terminationGracePeriodSeconds
            self.activeDeadlineSeconds = activeDeadlineSeconds
            self.dnsPolicy = dnsPolicy
            self.nodeSelector = nodeSelector
            self.serviceAccountName = serviceAccountName
            self.serviceAccount = serviceAccount
            self.automountServiceAccountToken = automountServiceAccountToken
            self.nodeName = nodeName
            self.hostNetwork = hostNetwork
            self.hostPID = hostPID
            self.hostIPC = hostIPC
            self.shareProcessNamespace = shareProcessNamespace
            self.securityContext = securityContext
            self.imagePullSecrets = imagePullSecrets
            self.hostname = hostname
            self.subdomain = subdomain
            self.affinity = affinity
            self.schedulerName = schedulerName
            self.tolerations = tolerations
            self.hostAliases = hostAliases
            self.priorityClassName = priorityClassName
            self.priority = priority
            self.dnsConfig = dnsConfig
            self.readinessGates = readinessGates
            self.runtimeClassName = runtimeClassName
            self.enableServiceLinks = enableServiceLinks
            self.preemptionPolicy = preemptionPolicy
            self.overhead = overhead
            self.topologySpreadConstraints = topologySpreadConstraints
            self.setHostnameAsFQDN = setHostnameAsFQDN
            self.os = os
            self.hostUsers = hostUsers
            self.schedulingGates = schedulingGates
            self.resourceClaims = resourceClaims
            self.resources = resources
            self.hostnameOverride = hostnameOverride
            self.schedulingGroup = schedulingGroup
            self.evictionResponders = evictionResponders
        }
        /// The volumes that containers can mount.
        public var volumes: [CoreV1.Volume] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The containers that run side by side. At least one.
        public var containers: [CoreV1.Container] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// When containers that ended start again: Always, the default, OnFailure or Never.
        public var restartPolicy: CoreV1.RestartPolicy {
            get { CoreV1.RestartPolicy(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// How many seconds containers have from the signal to end until they are killed. 30 by default; 0 kills at
        /// once.
        public var terminationGracePeriodSeconds: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How many seconds the pod may run in all. After that it has failed. No limit by default.
        public var activeDeadlineSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// ClusterFirst, the default, asks the cluster's DNS; ClusterFirstWithHostNet does so with hostNetwork too;
        /// Default has the node's settings; None only those of dnsConfig.
        public var dnsPolicy: CoreV1.DNSPolicy {
            get { CoreV1.DNSPolicy(rawValue: self.underlying[6]) }
            set { self.underlying[6] = newValue.rawValue }
        }
        /// Labels that the node must have.
        public var nodeSelector: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        /// The ServiceAccount whose rights the pod has; default by default.
        public var serviceAccountName: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Superseded by serviceAccountName, which it equals.
        public var serviceAccount: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// The node that the pod is on. Set by the scheduler; setting it by hand passes the scheduler by.
        public var nodeName: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// Uses the node's network instead of one of its own. false by default.
        public var hostNetwork: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// Shows the pod the processes of the node. false by default.
        public var hostPID: Bool {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Shares the node's System V IPC and POSIX queues. false by default.
        public var hostIPC: Bool {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// Rights and limits for all containers.
        public var securityContext: CoreV1.PodSecurityContext? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// Secrets with credentials for the images' registries, in the pod's namespace.
        public var imagePullSecrets: [CoreV1.LocalObjectReference] {
            get { self.underlying[list: 15] }
            set { self.underlying[list: 15] = newValue }
        }
        /// The name of the pod for itself. The pod's own name when not set.
        public var hostname: String {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Gives the pod the DNS name HOSTNAME.SUBDOMAIN.NAMESPACE.svc, when there is a headless Service of that name.
        public var subdomain: String {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// Wishes and demands on where the pod is placed.
        public var affinity: CoreV1.Affinity? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// The scheduler that places the pod; default-scheduler by default.
        public var schedulerName: String {
            get { self.underlying[19] }
            set { self.underlying[19] = newValue }
        }
        /// Containers that run before the others, one after the other. Each must succeed, except sidecars, which stay
        /// running.
        public var initContainers: [CoreV1.Container] {
            get { self.underlying[list: 20] }
            set { self.underlying[list: 20] = newValue }
        }
        /// Whether containers get the token of the ServiceAccount. What the ServiceAccount says when not set, which is
        /// true by default.
        public var automountServiceAccountToken: Bool? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// Taints of nodes that do not keep the pod off.
        public var tolerations: [CoreV1.Toleration] {
            get { self.underlying[list: 22] }
            set { self.underlying[list: 22] = newValue }
        }
        /// Lines for the /etc/hosts of the pod.
        public var hostAliases: [CoreV1.HostAlias] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// The PriorityClass of the pod. The default one, if any, when not set.
        public var priorityClassName: String {
            get { self.underlying[24] }
            set { self.underlying[24] = newValue }
        }
        /// The pod's priority. Set from the class; the higher, the sooner.
        public var priority: Int32? {
            get { self.underlying[optional: 25] }
            set { self.underlying[optional: 25] = newValue }
        }
        /// Changes to the settings that dnsPolicy gives.
        public var dnsConfig: CoreV1.PodDNSConfig? {
            get { self.underlying[optional: 26] }
            set { self.underlying[optional: 26] = newValue }
        }
        /// Lets the containers see each other's processes. Not along with hostPID. false by default.
        public var shareProcessNamespace: Bool? {
            get { self.underlying[optional: 27] }
            set { self.underlying[optional: 27] = newValue }
        }
        /// Further conditions for the pod to be ready.
        public var readinessGates: [CoreV1.PodReadinessGate] {
            get { self.underlying[list: 28] }
            set { self.underlying[list: 28] = newValue }
        }
        /// The RuntimeClass that the pod runs with. The node's default runtime when not set.
        public var runtimeClassName: String? {
            get { self.underlying[optional: 29] }
            set { self.underlying[optional: 29] = newValue }
        }
        /// Whether containers get environment variables with the addresses of Services. true by default.
        public var enableServiceLinks: Bool? {
            get { self.underlying[optional: 30] }
            set { self.underlying[optional: 30] = newValue }
        }
        /// PreemptLowerPriority, the default, lets the pod displace pods of lower priority. Never does not.
        public var preemptionPolicy: CoreV1.PreemptionPolicy? {
            get { self.underlying[optional: 31].map(CoreV1.PreemptionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 31] = newValue?.rawValue }
        }
        /// Resources that the pod itself needs beside its containers. Set from the RuntimeClass.
        public var overhead: [String: Resource.Quantity] {
            get { self.underlying[map: 32] }
            set { self.underlying[map: 32] = newValue }
        }
        /// How the pod and its like are spread over nodes and zones.
        public var topologySpreadConstraints: [CoreV1.TopologySpreadConstraint] {
            get { self.underlying[list: 33] }
            set { self.underlying[list: 33] = newValue }
        }
        /// Containers added to the running pod, to look into it. Only through the subresource ephemeralcontainers.
        public var ephemeralContainers: [CoreV1.EphemeralContainer] {
            get { self.underlying[list: 34] }
            set { self.underlying[list: 34] = newValue }
        }
        /// Makes the full DNS name the pod's hostname. false by default.
        public var setHostnameAsFQDN: Bool? {
            get { self.underlying[optional: 35] }
            set { self.underlying[optional: 35] = newValue }
        }
        /// The operating system of the pod.
        public var os: CoreV1.PodOS? {
            get { self.underlying[optional: 36] }
            set { self.underlying[optional: 36] = newValue }
        }
        /// Whether the pod's users are those of the node. true by default; false gives it a user namespace of its own.
        public var hostUsers: Bool? {
            get { self.underlying[optional: 37] }
            set { self.underlying[optional: 37] = newValue }
        }
        /// What holds the pod back from being placed. Gates can only be taken off.
        public var schedulingGates: [CoreV1.PodSchedulingGate] {
            get { self.underlying[list: 38] }
            set { self.underlying[list: 38] = newValue }
        }
        /// Devices that containers can use.
        public var resourceClaims: [CoreV1.PodResourceClaim] {
            get { self.underlying[list: 39] }
            set { self.underlying[list: 39] = newValue }
        }
        /// Requests and limits of the pod as a whole. Needs the feature PodLevelResources.
        public var resources: CoreV1.ResourceRequirements? {
            get { self.underlying[optional: 40] }
            set { self.underlying[optional: 40] = newValue }
        }
        /// The host name that the containers see, of at most 64 bytes. It does not change the pod's DNS records, and
        /// excludes `hostNetwork` and `setHostnameAsFQDN`.
        public var hostnameOverride: String? {
            get { self.underlying[optional: 41] }
            set { self.underlying[optional: 41] = newValue }
        }
        /// The group of pods with which this one is scheduled.
        public var schedulingGroup: CoreV1.PodSchedulingGroup? {
            get { self.underlying[optional: 43] }
            set { self.underlying[optional: 43] = newValue }
        }
        /// The controllers that take part when the pod's eviction is requested.
        public var evictionResponders: [CoreV1.EvictionResponder] {
            get { self.underlying[list: 44] }
            set { self.underlying[list: 44] = newValue }
        }
    }

    /// How a pod and its containers are.
    ///
    /// k8s.io.api.core.v1.PodStatus
    public struct PodStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 306) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            observedGeneration: Int64 = 0,
            phase: CoreV1.PodPhase = .unset,
            conditions: [CoreV1.PodCondition] = [],
            message: String = "",
            reason: String = "",
            nominatedNodeName: String = "",
            hostIP: String = "",
            hostIPs: [CoreV1.HostIP] = [],
            podIP: String = "",
            podIPs: [CoreV1.PodIP] = [],
            startTime: MetaV1.Time? = nil,
            initContainerStatuses: [CoreV1.ContainerStatus] = [],
            containerStatuses: [CoreV1.ContainerStatus] = [],
            qosClass: CoreV1.PodQOSClass = .unset,
            ephemeralContainerStatuses: [CoreV1.ContainerStatus] = [],
            resize: CoreV1.PodResizeStatus = .unset,
            resourceClaimStatuses: [CoreV1.PodResourceClaimStatus] = [],
            extendedResourceClaimStatus: CoreV1.PodExtendedResourceClaimStatus? = nil,
            allocatedResources: [String: Resource.Quantity] = [:],
            resources: CoreV1.ResourceRequirements? = nil,
            nodeAllocatableResourceClaimStatuses: [CoreV1.NodeAllocatableResourceClaimStatus] = [],
            volumeHealth: [CoreV1.PodVolumeHealth] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.observedGeneration = observedGeneration
            self.phase = phase
            self.conditions = conditions
            self.message = message
            self.reason = reason
            self.nominatedNodeName = nominatedNodeName
            self.hostIP = hostIP
            self.hostIPs = hostIPs
            self.podIP = podIP
            self.podIPs = podIPs
            self.startTime = startTime
            self.initContainerStatuses = initContainerStatuses
            self.containerStatuses = containerStatuses
            self.qosClass = qosClass
            self.ephemeralContainerStatuses = ephemeralContainerStatuses
            self.resize = resize
            self.resourceClaimStatuses = resourceClaimStatuses
            self.extendedResourceClaimStatus = extendedResourceClaimStatus
            self.allocatedResources = allocatedResources
            self.resources = resources
            self.nodeAllocatableResourceClaimStatuses = nodeAllocatableResourceClaimStatuses
            self.volumeHealth = volumeHealth
        }
        /// Pending, Running, Succeeded (all containers ended well), Failed or Unknown.
        public var phase: CoreV1.PodPhase {
            get { CoreV1.PodPhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [CoreV1.PodCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Why the pod is in this state, for people.
        public var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Why the pod is in this state, in one word, such as Evicted.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The address of the node. Not set before the pod is placed.
        public var hostIP: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The address of the pod. Not set before it has one.
        public var podIP: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// When the node took the pod on.
        public var startTime: MetaV1.Time? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// How each container is.
        public var containerStatuses: [CoreV1.ContainerStatus] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Guaranteed, Burstable or BestEffort: who is evicted last when memory runs out. It follows from requests and
        /// limits.
        public var qosClass: CoreV1.PodQOSClass {
            get { CoreV1.PodQOSClass(rawValue: self.underlying[9]) }
            set { self.underlying[9] = newValue.rawValue }
        }
        /// How each init container is.
        public var initContainerStatuses: [CoreV1.ContainerStatus] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// The node on which room is being made for the pod. It may end up elsewhere.
        public var nominatedNodeName: String {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The addresses of the pod, one of each IP family at most; the first equals podIP.
        public var podIPs: [CoreV1.PodIP] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
        /// How each ephemeral container is.
        public var ephemeralContainerStatuses: [CoreV1.ContainerStatus] {
            get { self.underlying[list: 13] }
            set { self.underlying[list: 13] = newValue }
        }
        /// How a change of resources goes: Proposed, InProgress, Deferred or Infeasible.
        public var resize: CoreV1.PodResizeStatus {
            get { CoreV1.PodResizeStatus(rawValue: self.underlying[14]) }
            set { self.underlying[14] = newValue.rawValue }
        }
        /// The claims that were made for the pod.
        public var resourceClaimStatuses: [CoreV1.PodResourceClaimStatus] {
            get { self.underlying[list: 15] }
            set { self.underlying[list: 15] = newValue }
        }
        /// The addresses of the node, one of each IP family at most.
        public var hostIPs: [CoreV1.HostIP] {
            get { self.underlying[list: 16] }
            set { self.underlying[list: 16] = newValue }
        }
        /// The generation of the pod that this status describes.
        public var observedGeneration: Int64 {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// The ResourceClaim that the scheduler made for extended resources that DRA provides.
        public var extendedResourceClaimStatus: CoreV1.PodExtendedResourceClaimStatus? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// The requests that the node has set aside for the whole pod.
        public var allocatedResources: [String: Resource.Quantity] {
            get { self.underlying[map: 19] }
            set { self.underlying[map: 19] = newValue }
        }
        /// The requests and limits that are in force for the whole pod.
        public var resources: CoreV1.ResourceRequirements? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// The node's own resources, such as CPU, that the pod got through ResourceClaims.
        public var nodeAllocatableResourceClaimStatuses: [CoreV1.NodeAllocatableResourceClaimStatus] {
            get { self.underlying[list: 21] }
            set { self.underlying[list: 21] = newValue }
        }
        /// The health of the pod's volumes.
        public var volumeHealth: [CoreV1.PodVolumeHealth] {
            get { self.underlying[list: 22] }
            set { self.underlying[list: 22] = newValue }
        }
    }

    /// A description of pods, stored for later use.
    ///
    /// k8s.io.api.core.v1.PodTemplate
    public struct PodTemplate: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 307) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            template: CoreV1.PodTemplateSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.template = template
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What pods are made from.
        public var template: CoreV1.PodTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of PodTemplate objects.
    ///
    /// k8s.io.api.core.v1.PodTemplateList
    package struct PodTemplateList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 308) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.PodTemplate] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What pods are made from.
    ///
    /// k8s.io.api.core.v1.PodTemplateSpec
    public struct PodTemplateSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 309) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.PodSpec = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
        }
        /// Labels and annotations of the pods.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The containers of the pods, and what they need.
        public var spec: CoreV1.PodSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The health of one of a pod's volumes, as its node sees it.
    ///
    /// k8s.io.api.core.v1.PodVolumeHealth
    public struct PodVolumeHealth: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 310) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            healthConditions: [CoreV1.VolumeHealthCondition] = [],
            lastTransitionTime: MetaV1.Time = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.healthConditions = healthConditions
            self.lastTransitionTime = lastTransitionTime
        }
        /// The name of the volume in the pod's spec.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The problems. A healthy volume has none.
        public var healthConditions: [CoreV1.VolumeHealthCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// When the problems last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// How one port of a load balancer is.
    ///
    /// k8s.io.api.core.v1.PortStatus
    public struct PortStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 311) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            port: Int32 = 0,
            `protocol`: CoreV1.PortProtocol = .unset,
            error: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.port = port
            self.`protocol` = `protocol`
            self.error = error
        }
        /// The number of the port.
        public var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// One word in CamelCase, or DOMAIN/Word, when the port could not be opened.
        public var error: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A volume of Portworx.
    ///
    /// k8s.io.api.core.v1.PortworxVolumeSource
    public struct PortworxVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 312) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeID: String = "",
            fsType: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeID = volumeID
            self.fsType = fsType
            self.readOnly = readOnly
        }
        /// The identifier of the volume.
        public var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.core.v1.Preconditions
    package struct Preconditions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 313) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var uid: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// k8s.io.api.core.v1.PreferAvoidPodsEntry
    package struct PreferAvoidPodsEntry: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 314) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var podSignature: CoreV1.PodSignature {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var evictionTime: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var message: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A wish with its weight.
    ///
    /// k8s.io.api.core.v1.PreferredSchedulingTerm
    public struct PreferredSchedulingTerm: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 315) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            weight: Int32 = 0,
            preference: CoreV1.NodeSelectorTerm = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.weight = weight
            self.preference = preference
        }
        /// How much the wish counts, 1 to 100.
        public var weight: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nodes that are wished for.
        public var preference: CoreV1.NodeSelectorTerm {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A check that is repeated while a container runs.
    ///
    /// k8s.io.api.core.v1.Probe
    public struct Probe: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 316) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            exec: CoreV1.ExecAction? = nil,
            httpGet: CoreV1.HTTPGetAction? = nil,
            tcpSocket: CoreV1.TCPSocketAction? = nil,
            grpc: CoreV1.GRPCAction? = nil,
            initialDelaySeconds: Int32 = 0,
            timeoutSeconds: Int32 = 0,
            periodSeconds: Int32 = 0,
            successThreshold: Int32 = 0,
            failureThreshold: Int32 = 0,
            terminationGracePeriodSeconds: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.exec = exec
            self.httpGet = httpGet
            self.tcpSocket = tcpSocket
            self.grpc = grpc
            self.initialDelaySeconds = initialDelaySeconds
            self.timeoutSeconds = timeoutSeconds
            self.periodSeconds = periodSeconds
            self.successThreshold = successThreshold
            self.failureThreshold = failureThreshold
            self.terminationGracePeriodSeconds = terminationGracePeriodSeconds
        }
        /// The check. Just one member is set.
        public var handler: CoreV1.ProbeHandler {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Seconds from the container's start to the first check. 0 by default.
        public var initialDelaySeconds: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Seconds after which a check counts as failed. 1 by default, and at least.
        public var timeoutSeconds: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Seconds between checks. 10 by default; at least 1.
        public var periodSeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many checks in a row must succeed after a failure. 1 by default, and always for liveness and startup.
        public var successThreshold: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many checks in a row must fail before it counts. 3 by default; at least 1.
        public var failureThreshold: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Seconds that the container has to end when the check fails. The pod's own when not set. Not for readiness.
        public var terminationGracePeriodSeconds: Int64? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Run a command in the container. It succeeds with exit status 0.
        public var exec: CoreV1.ExecAction? {
            get { self.handler.exec }
            set { self.handler.exec = newValue }
        }
        /// Send an HTTP request. It succeeds with a status from 200 to 399.
        public var httpGet: CoreV1.HTTPGetAction? {
            get { self.handler.httpGet }
            set { self.handler.httpGet = newValue }
        }
        /// Open a connection. It succeeds when the port accepts it.
        public var tcpSocket: CoreV1.TCPSocketAction? {
            get { self.handler.tcpSocket }
            set { self.handler.tcpSocket = newValue }
        }
        /// Ask the gRPC health service.
        public var grpc: CoreV1.GRPCAction? {
            get { self.handler.grpc }
            set { self.handler.grpc = newValue }
        }
    }

    /// A check. Just one member is set.
    ///
    /// k8s.io.api.core.v1.ProbeHandler
    public struct ProbeHandler: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 317) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            exec: CoreV1.ExecAction? = nil,
            httpGet: CoreV1.HTTPGetAction? = nil,
            tcpSocket: CoreV1.TCPSocketAction? = nil,
            grpc: CoreV1.GRPCAction? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.exec = exec
            self.httpGet = httpGet
            self.tcpSocket = tcpSocket
            self.grpc = grpc
        }
        /// Run a command in the container. It succeeds with exit status 0.
        public var exec: CoreV1.ExecAction? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Send an HTTP request. It succeeds with a status from 200 to 399.
        public var httpGet: CoreV1.HTTPGetAction? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Open a connection. It succeeds when the port accepts it.
        public var tcpSocket: CoreV1.TCPSocketAction? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Ask the gRPC health service.
        public var grpc: CoreV1.GRPCAction? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Files from several sources in one directory.
    ///
    /// k8s.io.api.core.v1.ProjectedVolumeSource
    public struct ProjectedVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 318) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            sources: [CoreV1.VolumeProjection] = [],
            defaultMode: Int32? = nil,
            defaultUser: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.sources = sources
            self.defaultMode = defaultMode
            self.defaultUser = defaultUser
        }
        /// The sources. No two may write to the same path.
        public var sources: [CoreV1.VolumeProjection] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        public var defaultMode: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The user ID that owns the files, unless one names its own.
        public var defaultUser: Int64? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A volume of Quobyte.
    ///
    /// k8s.io.api.core.v1.QuobyteVolumeSource
    public struct QuobyteVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 319) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            registry: String = "",
            volume: String = "",
            readOnly: Bool = false,
            user: String = "",
            group: String = "",
            tenant: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.registry = registry
            self.volume = volume
            self.readOnly = readOnly
            self.user = user
            self.group = group
            self.tenant = tenant
        }
        /// The addresses of the registry, as HOST:PORT, parted by commas.
        public var registry: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the volume.
        public var volume: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The user to mount it as; the owner of the mount by default.
        public var user: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The group to mount it as; none by default.
        public var group: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The tenant that the volume belongs to.
        public var tenant: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A block device of Ceph.
    ///
    /// k8s.io.api.core.v1.RBDPersistentVolumeSource
    public struct RBDPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 320) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            monitors: [String] = [],
            image: String = "",
            fsType: String = "",
            pool: String = "",
            user: String = "",
            keyring: String = "",
            secretRef: CoreV1.SecretReference? = nil,
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.monitors = monitors
            self.image = image
            self.fsType = fsType
            self.pool = pool
            self.user = user
            self.keyring = keyring
            self.secretRef = secretRef
            self.readOnly = readOnly
        }
        /// The addresses of Ceph's monitors.
        public var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The name of the device.
        public var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The pool that it is in; rbd by default.
        public var pool: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The user's name; admin by default.
        public var user: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/keyring by default. secretRef goes before it.
        public var keyring: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// A block device of Ceph.
    ///
    /// k8s.io.api.core.v1.RBDVolumeSource
    public struct RBDVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 321) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            monitors: [String] = [],
            image: String = "",
            fsType: String = "",
            pool: String = "",
            user: String = "",
            keyring: String = "",
            secretRef: CoreV1.LocalObjectReference? = nil,
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.monitors = monitors
            self.image = image
            self.fsType = fsType
            self.pool = pool
            self.user = user
            self.keyring = keyring
            self.secretRef = secretRef
            self.readOnly = readOnly
        }
        /// The addresses of Ceph's monitors.
        public var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The name of the device.
        public var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The pool that it is in; rbd by default.
        public var pool: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The user's name; admin by default.
        public var user: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/keyring by default. secretRef goes before it.
        public var keyring: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// k8s.io.api.core.v1.RangeAllocation
    package struct RangeAllocation: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 322) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var range: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var data: [UInt8] {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Keeps a number of pods of one template running. Superseded by ReplicaSet and Deployment.
    ///
    /// k8s.io.api.core.v1.ReplicationController
    public struct ReplicationController: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 323) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.ReplicationControllerSpec = .init(),
            status: CoreV1.ReplicationControllerStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many pods of which template are wanted.
        public var spec: CoreV1.ReplicationControllerSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are.
        public var status: CoreV1.ReplicationControllerStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a ReplicationController.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerCondition
    public struct ReplicationControllerCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 324) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.ReplicationControllerConditionType = .unset,
            status: MetaV1.ConditionStatus = .unset,
            lastTransitionTime: MetaV1.Time = .init(),
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.status = status
            self.lastTransitionTime = lastTransitionTime
            self.reason = reason
            self.message = message
        }
        /// What the condition is about. There is at most one condition of each type.
        public var type: CoreV1.ReplicationControllerConditionType {
            get { CoreV1.ReplicationControllerConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        public var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        public var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        public var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of ReplicationController objects.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerList
    package struct ReplicationControllerList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 325) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.ReplicationController] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The pods that a ReplicationController wants.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerSpec
    public struct ReplicationControllerSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 326) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32? = nil,
            minReadySeconds: Int32 = 0,
            selector: [String: String] = [:],
            template: CoreV1.PodTemplateSpec? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.minReadySeconds = minReadySeconds
            self.selector = selector
            self.template = template
        }
        /// How many pods are wanted. 1 by default.
        public var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Labels of the pods that belong to it. The template's labels when not set.
        public var selector: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What new pods are made from.
        public var template: CoreV1.PodTemplateSpec? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        public var minReadySeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// How far a ReplicationController has got.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerStatus
    public struct ReplicationControllerStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 327) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            replicas: Int32 = 0,
            fullyLabeledReplicas: Int32 = 0,
            readyReplicas: Int32 = 0,
            availableReplicas: Int32 = 0,
            observedGeneration: Int64 = 0,
            conditions: [CoreV1.ReplicationControllerCondition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.replicas = replicas
            self.fullyLabeledReplicas = fullyLabeledReplicas
            self.readyReplicas = readyReplicas
            self.availableReplicas = availableReplicas
            self.observedGeneration = observedGeneration
            self.conditions = conditions
        }
        /// Pods that the selector matches.
        public var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that have every label of the template.
        public var fullyLabeledReplicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The latest metadata.generation that the controller has acted on.
        public var observedGeneration: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods that are ready.
        public var readyReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        public var availableReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [CoreV1.ReplicationControllerCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// A claim of the pod that a container uses.
    ///
    /// k8s.io.api.core.v1.ResourceClaim
    public struct ResourceClaim: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 328) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            request: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.request = request
        }
        /// The claim's name in the pod's resourceClaims.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The part of the claim that is meant. All of it when not set.
        public var request: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A request or limit of a container.
    ///
    /// k8s.io.api.core.v1.ResourceFieldSelector
    public struct ResourceFieldSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 329) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            containerName: String = "",
            resource: String = "",
            divisor: Resource.Quantity = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.containerName = containerName
            self.resource = resource
            self.divisor = divisor
        }
        /// The container. In a volume it must be set; for a variable it is the container itself by default.
        public var containerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value, such as limits.cpu or requests.memory.
        public var resource: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The unit in which the value is given; 1 by default. The result is rounded up.
        public var divisor: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The health of one device.
    ///
    /// k8s.io.api.core.v1.ResourceHealth
    public struct ResourceHealth: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 330) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            resourceID: String = "",
            health: CoreV1.ResourceHealthStatus = .unset,
            message: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.resourceID = resourceID
            self.health = health
            self.message = message
        }
        /// The identifier of the device.
        public var resourceID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Healthy, Unhealthy or Unknown.
        public var health: CoreV1.ResourceHealthStatus {
            get { CoreV1.ResourceHealthStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The driver's explanation of the health.
        public var message: String? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A limit on what a namespace may use in all.
    ///
    /// k8s.io.api.core.v1.ResourceQuota
    public struct ResourceQuota: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 331) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.ResourceQuotaSpec = .init(),
            status: CoreV1.ResourceQuotaStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The limits.
        public var spec: CoreV1.ResourceQuotaSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The limits in force, and how much is used.
        public var status: CoreV1.ResourceQuotaStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ResourceQuota objects.
    ///
    /// k8s.io.api.core.v1.ResourceQuotaList
    package struct ResourceQuotaList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 332) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.ResourceQuota] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The limits of a namespace.
    ///
    /// k8s.io.api.core.v1.ResourceQuotaSpec
    public struct ResourceQuotaSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 333) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            hard: [String: Resource.Quantity] = [:],
            scopes: [CoreV1.ResourceQuotaScope] = [],
            scopeSelector: CoreV1.ScopeSelector? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.hard = hard
            self.scopes = scopes
            self.scopeSelector = scopeSelector
        }
        /// The limits, by resource or by number of objects, such as requests.cpu or count/deployments.apps.
        public var hard: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Counts only what each of these matches: Terminating, NotTerminating, BestEffort, NotBestEffort,
        /// PriorityClass or CrossNamespacePodAffinity.
        public var scopes: [CoreV1.ResourceQuotaScope] {
            get { self.underlying[list: 2].map(CoreV1.ResourceQuotaScope.init(rawValue:)) }
            set { self.underlying[list: 2] = newValue.map { $0.rawValue } }
        }
        /// Counts only what this selects.
        public var scopeSelector: CoreV1.ScopeSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// What a namespace uses.
    ///
    /// k8s.io.api.core.v1.ResourceQuotaStatus
    public struct ResourceQuotaStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 334) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            hard: [String: Resource.Quantity] = [:],
            used: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.hard = hard
            self.used = used
        }
        /// The limits in force.
        public var hard: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// How much of each is used.
        public var used: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// Resources of a container.
    ///
    /// k8s.io.api.core.v1.ResourceRequirements
    public struct ResourceRequirements: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 335) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            limits: [String: Resource.Quantity] = [:],
            requests: [String: Resource.Quantity] = [:],
            claims: [CoreV1.ResourceClaim] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.limits = limits
            self.requests = requests
            self.claims = claims
        }
        /// The most that the container may use, by resource. Beyond it, CPU is throttled, and for memory a process is
        /// killed.
        public var limits: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// What is set aside for the container, by resource. The limit when not set, and 0 when there is none.
        public var requests: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// Claims of the pod that the container uses. Needs the feature DynamicResourceAllocation.
        public var claims: [CoreV1.ResourceClaim] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// The health of devices that a container has.
    ///
    /// k8s.io.api.core.v1.ResourceStatus
    public struct ResourceStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 336) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: CoreV1.ResourceName = .unset,
            resources: [CoreV1.ResourceHealth] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.resources = resources
        }
        /// The resource or claim.
        public var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The devices.
        public var resources: [CoreV1.ResourceHealth] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A label of SELinux.
    ///
    /// k8s.io.api.core.v1.SELinuxOptions
    public struct SELinuxOptions: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 337) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            user: String = "",
            role: String = "",
            type: String = "",
            level: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.user = user
            self.role = role
            self.type = type
            self.level = level
        }
        /// This part of the label.
        public var user: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// This part of the label.
        public var role: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// This part of the label.
        public var type: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// This part of the label.
        public var level: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A volume of ScaleIO.
    ///
    /// k8s.io.api.core.v1.ScaleIOPersistentVolumeSource
    public struct ScaleIOPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 338) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            gateway: String = "",
            system: String = "",
            secretRef: CoreV1.SecretReference? = nil,
            sslEnabled: Bool = false,
            protectionDomain: String = "",
            storagePool: String = "",
            storageMode: String = "",
            volumeName: String = "",
            fsType: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.gateway = gateway
            self.system = system
            self.secretRef = secretRef
            self.sslEnabled = sslEnabled
            self.protectionDomain = protectionDomain
            self.storagePool = storagePool
            self.storageMode = storageMode
            self.volumeName = volumeName
            self.fsType = fsType
            self.readOnly = readOnly
        }
        /// The address of the gateway.
        public var gateway: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the storage system.
        public var system: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Whether the gateway is reached over TLS. false by default.
        public var sslEnabled: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The name of the protection domain.
        public var protectionDomain: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The pool in the domain.
        public var storagePool: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// ThickProvisioned or ThinProvisioned, the default.
        public var storageMode: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The name of the volume.
        public var volumeName: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The file system of the volume; xfs by default.
        public var fsType: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// A volume of ScaleIO.
    ///
    /// k8s.io.api.core.v1.ScaleIOVolumeSource
    public struct ScaleIOVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 339) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            gateway: String = "",
            system: String = "",
            secretRef: CoreV1.LocalObjectReference? = nil,
            sslEnabled: Bool = false,
            protectionDomain: String = "",
            storagePool: String = "",
            storageMode: String = "",
            volumeName: String = "",
            fsType: String = "",
            readOnly: Bool = false
        ) {
            self.init(underlying: Message(Self.schema))
            self.gateway = gateway
            self.system = system
            self.secretRef = secretRef
            self.sslEnabled = sslEnabled
            self.protectionDomain = protectionDomain
            self.storagePool = storagePool
            self.storageMode = storageMode
            self.volumeName = volumeName
            self.fsType = fsType
            self.readOnly = readOnly
        }
        /// The address of the gateway.
        public var gateway: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the storage system.
        public var system: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Whether the gateway is reached over TLS. false by default.
        public var sslEnabled: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The name of the protection domain.
        public var protectionDomain: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The pool in the domain.
        public var storagePool: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// ThickProvisioned or ThinProvisioned, the default.
        public var storageMode: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The name of the volume.
        public var volumeName: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The file system of the volume; xfs by default.
        public var fsType: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// A question to what a quota counts. Every requirement must hold.
    ///
    /// k8s.io.api.core.v1.ScopeSelector
    public struct ScopeSelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 340) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            matchExpressions: [CoreV1.ScopedResourceSelectorRequirement] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.matchExpressions = matchExpressions
        }
        /// The requirements.
        public var matchExpressions: [CoreV1.ScopedResourceSelectorRequirement] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A requirement on a scope.
    ///
    /// k8s.io.api.core.v1.ScopedResourceSelectorRequirement
    public struct ScopedResourceSelectorRequirement: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 341) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            scopeName: CoreV1.ResourceQuotaScope = .unset,
            `operator`: MetaV1.SelectorOperator = .unset,
            values: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.scopeName = scopeName
            self.`operator` = `operator`
            self.values = values
        }
        /// The scope.
        public var scopeName: CoreV1.ResourceQuotaScope {
            get { CoreV1.ResourceQuotaScope(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// In, NotIn, Exists or DoesNotExist. Only the scope PriorityClass has values.
        public var `operator`: MetaV1.SelectorOperator {
            get { MetaV1.SelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. Needed by In and NotIn; must be empty for Exists and DoesNotExist.
        public var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Which system calls a container may use.
    ///
    /// k8s.io.api.core.v1.SeccompProfile
    public struct SeccompProfile: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 342) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            type: CoreV1.ProfileType = .unset,
            localhostProfile: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.type = type
            self.localhostProfile = localhostProfile
        }
        /// RuntimeDefault is the runtime's own profile, Localhost a file of the node, Unconfined no limit.
        public var type: CoreV1.ProfileType {
            get { CoreV1.ProfileType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The file, relative to the kubelet's directory for profiles. Needed with type Localhost, and forbidden
        /// otherwise.
        public var localhostProfile: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Confidential data for pods to read. At most 1 MiB in all.
    ///
    /// k8s.io.api.core.v1.Secret
    public struct Secret: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 343) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            immutable: Bool? = nil,
            data: [String: [UInt8]] = [:],
            stringData: [String: String] = [:],
            type: CoreV1.SecretType = .unset
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.immutable = immutable
            self.data = data
            self.stringData = stringData
            self.type = type
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entries, in base64. Keys are made of letters, digits, -, _ and . only.
        public var data: [String: [UInt8]] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What the Secret holds, such as kubernetes.io/tls, which demands certain keys. Opaque by default. It cannot
        /// be changed.
        public var type: CoreV1.SecretType {
            get { CoreV1.SecretType(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// Entries as plain text, for writing only: the server puts them into data, in place of those of the same key.
        public var stringData: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        /// true forbids any later change of the entries, and of this field. false by default.
        public var immutable: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Takes every entry of a Secret as an environment variable.
    ///
    /// k8s.io.api.core.v1.SecretEnvSource
    public struct SecretEnvSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 344) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.optional = optional
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// One entry of a Secret in the pod's namespace.
    ///
    /// k8s.io.api.core.v1.SecretKeySelector
    public struct SecretKeySelector: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 345) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            key: String = "",
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.key = key
            self.optional = optional
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entry's key.
        public var key: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// A list of Secret objects.
    ///
    /// k8s.io.api.core.v1.SecretList
    package struct SecretList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 346) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Secret] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Puts entries of a Secret as files into a projected volume.
    ///
    /// k8s.io.api.core.v1.SecretProjection
    public struct SecretProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 347) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            items: [CoreV1.KeyToPath] = [],
            optional: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.items = items
            self.optional = optional
        }
        /// Which object of the pod's namespace is meant.
        public var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        public var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.localObjectReference.name }
            set { self.localObjectReference.name = newValue }
        }
    }

    /// Names a Secret anywhere.
    ///
    /// k8s.io.api.core.v1.SecretReference
    public struct SecretReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 348) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            namespace: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.namespace = namespace
        }
        /// The Secret's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The Secret's namespace.
        public var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Files made from the entries of a Secret. They are kept in memory.
    ///
    /// k8s.io.api.core.v1.SecretVolumeSource
    public struct SecretVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 349) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            secretName: String = "",
            items: [CoreV1.KeyToPath] = [],
            defaultMode: Int32? = nil,
            optional: Bool? = nil,
            defaultUser: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.secretName = secretName
            self.items = items
            self.defaultMode = defaultMode
            self.optional = optional
            self.defaultUser = defaultUser
        }
        /// The Secret, in the pod's namespace.
        public var secretName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        public var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        public var defaultMode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        public var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The user ID that owns the files, unless one names its own.
        public var defaultUser: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Rights and limits of a container. They go before the pod's own.
    ///
    /// k8s.io.api.core.v1.SecurityContext
    public struct SecurityContext: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 350) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            capabilities: CoreV1.Capabilities? = nil,
            privileged: Bool? = nil,
            seLinuxOptions: CoreV1.SELinuxOptions? = nil,
            windowsOptions: CoreV1.WindowsSecurityContextOptions? = nil,
            runAsUser: Int64? = nil,
            runAsGroup: Int64? = nil,
            runAsNonRoot: Bool? = nil,
            readOnlyRootFilesystem: Bool? = nil,
            allowPrivilegeEscalation: Bool? = nil,
            procMount: CoreV1.ProcMountType? = nil,
            seccompProfile: CoreV1.SeccompProfile? = nil,
            appArmorProfile: CoreV1.AppArmorProfile? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.capabilities = capabilities
            self.privileged = privileged
            self.seLinuxOptions = seLinuxOptions
            self.windowsOptions = windowsOptions
            self.runAsUser = runAsUser
            self.runAsGroup = runAsGroup
            self.runAsNonRoot = runAsNonRoot
            self.readOnlyRootFilesystem = readOnlyRootFilesystem
            self.allowPrivilegeEscalation = allowPrivilegeEscalation
            self.procMount = procMount
            self.seccompProfile = seccompProfile
            self.appArmorProfile = appArmorProfile
        }
        /// Changes to the Linux capabilities that the runtime gives.
        public var capabilities: CoreV1.Capabilities? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Gives the container nearly all rights of root on the node. false by default.
        public var privileged: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The SELinux label of the container.
        public var seLinuxOptions: CoreV1.SELinuxOptions? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The number of the user to run as. The image's user by default.
        public var runAsUser: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Refuses to start the container if it would run as user 0.
        public var runAsNonRoot: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Forbids writing to the container's root file system. false by default.
        public var readOnlyRootFilesystem: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Whether a process can get more rights than its parent, as through setuid. Always so when privileged or with
        /// CAP_SYS_ADMIN.
        public var allowPrivilegeEscalation: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The number of the first group. The runtime's choice by default.
        public var runAsGroup: Int64? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Default hides parts of /proc; Unmasked shows all and needs hostUsers: false.
        public var procMount: CoreV1.ProcMountType? {
            get { self.underlying[optional: 9].map(CoreV1.ProcMountType.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Settings for Windows.
        public var windowsOptions: CoreV1.WindowsSecurityContextOptions? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Which system calls the container may use.
        public var seccompProfile: CoreV1.SeccompProfile? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The AppArmor profile of the container.
        public var appArmorProfile: CoreV1.AppArmorProfile? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// k8s.io.api.core.v1.SerializedReference
    package struct SerializedReference: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 351) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var reference: CoreV1.ObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// One lasting address and name for a changing set of pods.
    ///
    /// k8s.io.api.core.v1.Service
    public struct Service: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 352) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            spec: CoreV1.ServiceSpec = .init(),
            status: CoreV1.ServiceStatus = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.spec = spec
            self.status = status
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which pods the Service leads to, and how it is reached.
        public var spec: CoreV1.ServiceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state of the load balancer, where there is one.
        public var status: CoreV1.ServiceStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An identity for pods.
    ///
    /// k8s.io.api.core.v1.ServiceAccount
    public struct ServiceAccount: BuiltInObject, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 353) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            metadata: MetaV1.ObjectMeta = .init(),
            secrets: [CoreV1.ObjectReference] = [],
            imagePullSecrets: [CoreV1.LocalObjectReference] = [],
            automountServiceAccountToken: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.metadata = metadata
            self.secrets = secrets
            self.imagePullSecrets = imagePullSecrets
            self.automountServiceAccountToken = automountServiceAccountToken
        }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        public var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Secrets that pods of the account may use. Only kept for older clusters; tokens are asked for through the
        /// subresource token.
        public var secrets: [CoreV1.ObjectReference] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Secrets with credentials for registries. They are added to pods of the account that name none.
        public var imagePullSecrets: [CoreV1.LocalObjectReference] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Whether pods of the account get its token. true by default; the pod can say otherwise.
        public var automountServiceAccountToken: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of ServiceAccount objects.
    ///
    /// k8s.io.api.core.v1.ServiceAccountList
    package struct ServiceAccountList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 354) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.ServiceAccount] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Puts a token of the pod's ServiceAccount into a file.
    ///
    /// k8s.io.api.core.v1.ServiceAccountTokenProjection
    public struct ServiceAccountTokenProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 355) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            audience: String = "",
            expirationSeconds: Int64? = nil,
            path: String = "",
            user: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.audience = audience
            self.expirationSeconds = expirationSeconds
            self.path = path
            self.user = user
        }
        /// Who the token is for. The API server by default.
        public var audience: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many seconds the token is valid. It is replaced in time. 3600 by default; at least 600.
        public var expirationSeconds: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The file, relative to the volume.
        public var path: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The user ID that owns the file.
        public var user: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of Service objects.
    ///
    /// k8s.io.api.core.v1.ServiceList
    package struct ServiceList: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 356) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version of the list, and where a further page of it begins.
        package var metadata: MetaV1.ListMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The objects of the list.
        package var items: [CoreV1.Service] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// One port of a Service.
    ///
    /// k8s.io.api.core.v1.ServicePort
    public struct ServicePort: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 357) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            `protocol`: CoreV1.PortProtocol = .unset,
            appProtocol: String? = nil,
            port: Int32 = 0,
            targetPort: IntStr.IntOrString = .init(),
            nodePort: Int32 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.`protocol` = `protocol`
            self.appProtocol = appProtocol
            self.port = port
            self.targetPort = targetPort
            self.nodePort = nodePort
        }
        /// The port's name, unique within the Service. It can be left out when there is just one.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        public var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The number of the port on the Service's address.
        public var port: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The port of the pods: a number, or the name of a port of the containers. The same as port by default.
        public var targetPort: IntStr.IntOrString {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The port of every node that leads here, with type NodePort or LoadBalancer. Chosen from 30000 to 32767 when
        /// not set.
        public var nodePort: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The protocol spoken on the port, such as kubernetes.io/h2c.
        public var appProtocol: String? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// What a request that is passed on to a service is told.
    ///
    /// k8s.io.api.core.v1.ServiceProxyOptions
    package struct ServiceProxyOptions: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 358) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path below the service that is asked for; one of its endpoints answers.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Which pods a Service leads to, and how it is reached.
    ///
    /// k8s.io.api.core.v1.ServiceSpec
    public struct ServiceSpec: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 359) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            ports: [CoreV1.ServicePort] = [],
            selector: [String: String] = [:],
            clusterIP: String = "",
            clusterIPs: [String] = [],
            type: CoreV1.ServiceType = .unset,
            externalIPs: [String] = [],
            sessionAffinity: CoreV1.ServiceAffinity = .unset,
            loadBalancerIP: String = "",
            loadBalancerSourceRanges: [String] = [],
            externalName: String = "",
            externalTrafficPolicy: CoreV1.ServiceTrafficPolicy = .unset,
            healthCheckNodePort: Int32 = 0,
            publishNotReadyAddresses: Bool = false,
            sessionAffinityConfig: CoreV1.SessionAffinityConfig? = nil,
            ipFamilies: [CoreV1.IPFamily] = [],
            ipFamilyPolicy: CoreV1.IPFamilyPolicy? = nil,
            allocateLoadBalancerNodePorts: Bool? = nil,
            loadBalancerClass: String? = nil,
            internalTrafficPolicy: CoreV1.ServiceTrafficPolicy? = nil,
            trafficDistribution: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.ports = ports
            self.selector = selector
            self.clusterIP = clusterIP
            self.clusterIPs = clusterIPs
            self.type = type
            self.externalIPs = externalIPs
            self.sessionAffinity = sessionAffinity
            self.loadBalancerIP = loadBalancerIP
            self.loadBalancerSourceRanges = loadBalancerSourceRanges
            self.externalName = externalName
            self.externalTrafficPolicy = externalTrafficPolicy
            self.healthCheckNodePort = healthCheckNodePort
            self.publishNotReadyAddresses = publishNotReadyAddresses
            self.sessionAffinityConfig = sessionAffinityConfig
            self.ipFamilies = ipFamilies
            self.ipFamilyPolicy = ipFamilyPolicy
            self.allocateLoadBalancerNodePorts = allocateLoadBalancerNodePorts
            self.loadBalancerClass = loadBalancerClass
            self.internalTrafficPolicy = internalTrafficPolicy
            self.trafficDistribution = trafficDistribution
        }
        /// The ports of the Service.
        public var ports: [CoreV1.ServicePort] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Labels of the pods. When not set, somebody else writes the endpoints.
        public var selector: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The address inside the cluster. Chosen when not set; None makes the Service headless: DNS then gives the
        /// pods' own addresses.
        public var clusterIP: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// ClusterIP, the default, has an address inside the cluster; NodePort a port on every node too; LoadBalancer
        /// also one from outside; ExternalName is just a DNS alias.
        public var type: CoreV1.ServiceType {
            get { CoreV1.ServiceType(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// Further addresses for which nodes accept traffic. Bringing it there is up to you.
        public var externalIPs: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// ClientIP sends a client to the same pod each time; None, the default, does not.
        public var sessionAffinity: CoreV1.ServiceAffinity {
            get { CoreV1.ServiceAffinity(rawValue: self.underlying[7]) }
            set { self.underlying[7] = newValue.rawValue }
        }
        /// The address wished from the load balancer. Deprecated.
        public var loadBalancerIP: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Networks, in CIDR form, whose clients the load balancer lets in. All by default.
        public var loadBalancerSourceRanges: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// The DNS name that an ExternalName Service stands for.
        public var externalName: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// Cluster, the default, spreads traffic from outside over all pods. Local keeps it on the node, and so keeps
        /// the client's address.
        public var externalTrafficPolicy: CoreV1.ServiceTrafficPolicy {
            get { CoreV1.ServiceTrafficPolicy(rawValue: self.underlying[11]) }
            set { self.underlying[11] = newValue.rawValue }
        }
        /// The port at which nodes say whether they have pods of the Service. Only for a LoadBalancer with
        /// externalTrafficPolicy Local.
        public var healthCheckNodePort: Int32 {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Leads to pods that are not ready too. false by default.
        public var publishNotReadyAddresses: Bool {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// How long a client stays with the same pod.
        public var sessionAffinityConfig: CoreV1.SessionAffinityConfig? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// SingleStack, the default, PreferDualStack or RequireDualStack.
        public var ipFamilyPolicy: CoreV1.IPFamilyPolicy? {
            get { self.underlying[optional: 17].map(CoreV1.IPFamilyPolicy.init(rawValue:)) }
            set { self.underlying[optional: 17] = newValue?.rawValue }
        }
        /// The addresses inside the cluster, one of each IP family at most; the first equals clusterIP.
        public var clusterIPs: [String] {
            get { self.underlying[list: 18] }
            set { self.underlying[list: 18] = newValue }
        }
        /// The IP families of the Service, IPv4 and IPv6. The first is that of clusterIP. Chosen when not set.
        public var ipFamilies: [CoreV1.IPFamily] {
            get { self.underlying[list: 19].map(CoreV1.IPFamily.init(rawValue:)) }
            set { self.underlying[list: 19] = newValue.map { $0.rawValue } }
        }
        /// Whether a LoadBalancer gets node ports. true by default.
        public var allocateLoadBalancerNodePorts: Bool? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// Which implementation of load balancers is in charge. The default one when not set. It cannot be changed.
        public var loadBalancerClass: String? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// Cluster, the default, spreads traffic from inside over all pods. Local keeps it on the node.
        public var internalTrafficPolicy: CoreV1.ServiceTrafficPolicy? {
            get { self.underlying[optional: 22].map(CoreV1.ServiceTrafficPolicy.init(rawValue:)) }
            set { self.underlying[optional: 22] = newValue?.rawValue }
        }
        /// A wish on which endpoints to take: PreferClose takes those in the same zone.
        public var trafficDistribution: String? {
            get { self.underlying[optional: 23] }
            set { self.underlying[optional: 23] = newValue }
        }
    }

    /// The state of a Service.
    ///
    /// k8s.io.api.core.v1.ServiceStatus
    public struct ServiceStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 360) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            loadBalancer: CoreV1.LoadBalancerStatus = .init(),
            conditions: [MetaV1.Condition] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.loadBalancer = loadBalancer
            self.conditions = conditions
        }
        /// The state of the load balancer.
        public var loadBalancer: CoreV1.LoadBalancerStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        public var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// How a client stays with the same pod.
    ///
    /// k8s.io.api.core.v1.SessionAffinityConfig
    public struct SessionAffinityConfig: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 361) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            clientIP: CoreV1.ClientIPConfig? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.clientIP = clientIP
        }
        /// For the affinity ClientIP.
        public var clientIP: CoreV1.ClientIPConfig? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A wait.
    ///
    /// k8s.io.api.core.v1.SleepAction
    public struct SleepAction: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 362) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            seconds: Int64 = 0
        ) {
            self.init(underlying: Message(Self.schema))
            self.seconds = seconds
        }
        /// How many seconds.
        public var seconds: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A volume of StorageOS.
    ///
    /// k8s.io.api.core.v1.StorageOSPersistentVolumeSource
    public struct StorageOSPersistentVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 363) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeName: String = "",
            volumeNamespace: String = "",
            fsType: String = "",
            readOnly: Bool = false,
            secretRef: CoreV1.ObjectReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeName = volumeName
            self.volumeNamespace = volumeNamespace
            self.fsType = fsType
            self.readOnly = readOnly
            self.secretRef = secretRef
        }
        /// The name of the volume.
        public var volumeName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume's namespace in StorageOS.
        public var volumeNamespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A volume of StorageOS.
    ///
    /// k8s.io.api.core.v1.StorageOSVolumeSource
    public struct StorageOSVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 364) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumeName: String = "",
            volumeNamespace: String = "",
            fsType: String = "",
            readOnly: Bool = false,
            secretRef: CoreV1.LocalObjectReference? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumeName = volumeName
            self.volumeNamespace = volumeNamespace
            self.fsType = fsType
            self.readOnly = readOnly
            self.secretRef = secretRef
        }
        /// The name of the volume.
        public var volumeName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume's namespace in StorageOS.
        public var volumeNamespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        public var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A setting of the kernel.
    ///
    /// k8s.io.api.core.v1.Sysctl
    public struct Sysctl: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 365) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            value: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.value = value
        }
        /// The setting's name, such as net.ipv4.ip_local_port_range.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The setting's value.
        public var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A connection to open.
    ///
    /// k8s.io.api.core.v1.TCPSocketAction
    public struct TCPSocketAction: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 366) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            port: IntStr.IntOrString = .init(),
            host: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.port = port
            self.host = host
        }
        /// The port: a number, or the name of a port of the container.
        public var port: IntStr.IntOrString {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The host to connect to; the pod's own address by default.
        public var host: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Keeps pods off a node that do not tolerate it.
    ///
    /// k8s.io.api.core.v1.Taint
    public struct Taint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 367) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            value: String = "",
            effect: CoreV1.TaintEffect = .unset,
            timeAdded: MetaV1.Time? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.value = value
            self.effect = effect
            self.timeAdded = timeAdded
        }
        /// The taint's key.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The taint's value.
        public var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// NoSchedule keeps new pods off, PreferNoSchedule tries to, NoExecute evicts running ones as well.
        public var effect: CoreV1.TaintEffect {
            get { CoreV1.TaintEffect(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// When a NoExecute taint was set.
        public var timeAdded: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Lets a pod onto nodes with a taint.
    ///
    /// k8s.io.api.core.v1.Toleration
    public struct Toleration: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 368) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            `operator`: CoreV1.TolerationOperator = .unset,
            value: String = "",
            effect: CoreV1.TaintEffect = .unset,
            tolerationSeconds: Int64? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.`operator` = `operator`
            self.value = value
            self.effect = effect
            self.tolerationSeconds = tolerationSeconds
        }
        /// The taint's key. Empty, with operator Exists, tolerates every taint.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Equal, the default, compares the value; Exists does not.
        public var `operator`: CoreV1.TolerationOperator {
            get { CoreV1.TolerationOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The taint's value. Must be empty with operator Exists.
        public var value: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The taint's effect. Any when empty.
        public var effect: CoreV1.TaintEffect {
            get { CoreV1.TaintEffect(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// How many seconds a NoExecute taint is tolerated. Forever when not set; 0 or less evicts at once.
        public var tolerationSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A condition that a label has to meet.
    ///
    /// k8s.io.api.core.v1.TopologySelectorLabelRequirement
    public struct TopologySelectorLabelRequirement: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 369) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            key: String = "",
            values: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.key = key
            self.values = values
        }
        /// The label's key.
        public var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Values of which the label must have one.
        public var values: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Requirements that must all hold.
    ///
    /// k8s.io.api.core.v1.TopologySelectorTerm
    public struct TopologySelectorTerm: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 370) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            matchLabelExpressions: [CoreV1.TopologySelectorLabelRequirement] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.matchLabelExpressions = matchLabelExpressions
        }
        /// The requirements.
        public var matchLabelExpressions: [CoreV1.TopologySelectorLabelRequirement] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How pods are spread over places.
    ///
    /// k8s.io.api.core.v1.TopologySpreadConstraint
    public struct TopologySpreadConstraint: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 371) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            maxSkew: Int32 = 0,
            topologyKey: String = "",
            whenUnsatisfiable: CoreV1.UnsatisfiableConstraintAction = .unset,
            labelSelector: MetaV1.LabelSelector? = nil,
            minDomains: Int32? = nil,
            nodeAffinityPolicy: CoreV1.NodeInclusionPolicy? = nil,
            nodeTaintsPolicy: CoreV1.NodeInclusionPolicy? = nil,
            matchLabelKeys: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.maxSkew = maxSkew
            self.topologyKey = topologyKey
            self.whenUnsatisfiable = whenUnsatisfiable
            self.labelSelector = labelSelector
            self.minDomains = minDomains
            self.nodeAffinityPolicy = nodeAffinityPolicy
            self.nodeTaintsPolicy = nodeTaintsPolicy
            self.matchLabelKeys = matchLabelKeys
        }
        /// By how many pods places may differ. At least 1.
        public var maxSkew: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The label of nodes that tells places apart: nodes with the same value are one place.
        public var topologyKey: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// DoNotSchedule keeps the pod waiting; ScheduleAnyway only favours better places.
        public var whenUnsatisfiable: CoreV1.UnsatisfiableConstraintAction {
            get { CoreV1.UnsatisfiableConstraintAction(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The pods to count.
        public var labelSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How many places there must be at least, or else the fewest pods of a place count as 0. Only with
        /// DoNotSchedule. 1 by default.
        public var minDomains: Int32? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Whether nodes that the pod's node affinity excludes are left out: Honor, the default, or Ignore.
        public var nodeAffinityPolicy: CoreV1.NodeInclusionPolicy? {
            get { self.underlying[optional: 6].map(CoreV1.NodeInclusionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Whether nodes whose taints the pod does not tolerate are left out: Honor, or Ignore, the default.
        public var nodeTaintsPolicy: CoreV1.NodeInclusionPolicy? {
            get { self.underlying[optional: 7].map(CoreV1.NodeInclusionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
        /// Labels of which counted pods must have the same value as this one, such as pod-template-hash.
        public var matchLabelKeys: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

    /// Names an object of any kind.
    ///
    /// k8s.io.api.core.v1.TypedLocalObjectReference
    public struct TypedLocalObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 372) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiGroup: String? = nil,
            kind: String = "",
            name: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiGroup = apiGroup
            self.kind = kind
            self.name = name
        }
        /// The object's group. The core group when not set.
        public var apiGroup: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The object's kind.
        public var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Names an object of any kind.
    ///
    /// k8s.io.api.core.v1.TypedObjectReference
    public struct TypedObjectReference: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 373) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            apiGroup: String? = nil,
            kind: String = "",
            name: String = "",
            namespace: String? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.apiGroup = apiGroup
            self.kind = kind
            self.name = name
            self.namespace = namespace
        }
        /// The object's group. The core group when not set.
        public var apiGroup: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The object's kind.
        public var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        public var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The object's namespace; the same one when not set.
        public var namespace: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A volume of a pod.
    ///
    /// k8s.io.api.core.v1.Volume
    public struct Volume: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 374) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            hostPath: CoreV1.HostPathVolumeSource? = nil,
            emptyDir: CoreV1.EmptyDirVolumeSource? = nil,
            gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? = nil,
            awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? = nil,
            gitRepo: CoreV1.GitRepoVolumeSource? = nil,
            secret: CoreV1.SecretVolumeSource? = nil,
            nfs: CoreV1.NFSVolumeSource? = nil,
            iscsi: CoreV1.ISCSIVolumeSource? = nil,
            glusterfs: CoreV1.GlusterfsVolumeSource? = nil,
            persistentVolumeClaim: CoreV1.PersistentVolumeClaimVolumeSource? = nil,
            rbd: CoreV1.RBDVolumeSource? = nil,
            flexVolume: CoreV1.FlexVolumeSource? = nil,
            cinder: CoreV1.CinderVolumeSource? = nil,
            cephfs: CoreV1.CephFSVolumeSource? = nil,
            flocker: CoreV1.FlockerVolumeSource? = nil,
            downwardAPI: CoreV1.DownwardAPIVolumeSource? = nil,
            fc: CoreV1.FCVolumeSource? = nil,
            azureFile: CoreV1.AzureFileVolumeSource? = nil,
            configMap: CoreV1.ConfigMapVolumeSource? = nil,
            vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? = nil,
            quobyte: CoreV1.QuobyteVolumeSource? = nil,
            azureDisk: CoreV1.AzureDiskVolumeSource? = nil,
            photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? = nil,
            projected: CoreV1.ProjectedVolumeSource? = nil,
            portworxVolume: CoreV1.PortworxVolumeSource? = nil,
            scaleIO: CoreV1.ScaleIOVolumeSource? = nil,
            storageos: CoreV1.StorageOSVolumeSource? = nil,
            csi: CoreV1.CSIVolumeSource? = nil,
            ephemeral: CoreV1.EphemeralVolumeSource? = nil,
            image: CoreV1.ImageVolumeSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.hostPath = hostPath
            self.emptyDir = emptyDir
            self.gcePersistentDisk = gcePersistentDisk
            self.awsElasticBlockStore = awsElasticBlockStore
            self.gitRepo = gitRepo
            self.secret = secret
            self.nfs = nfs
            self.iscsi = iscsi
            self.glusterfs = glusterfs
            self.persistentVolumeClaim = persistentVolumeClaim
            self.rbd = rbd
            self.flexVolume = flexVolume
            self.cinder = cinder
            self.cephfs = cephfs
            self.flocker = flocker
            self.downwardAPI = downwardAPI
            self.fc = fc
            self.azureFile = azureFile
            self.configMap = configMap
            self.vsphereVolume = vsphereVolume
            self.quobyte = quobyte
            self.azureDisk = azureDisk
            self.photonPersistentDisk = photonPersistentDisk
            self.projected = projected
            self.portworxVolume = portworxVolume
            self.scaleIO = scaleIO
            self.storageos = storageos
            self.csi = csi
            self.ephemeral = ephemeral
            self.image = image
        }
        /// The volume's name, unique within the pod. A DNS label.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the volume comes from. An empty directory when not set.
        public var volumeSource: CoreV1.VolumeSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A file or directory of the node.
        public var hostPath: CoreV1.HostPathVolumeSource? {
            get { self.volumeSource.hostPath }
            set { self.volumeSource.hostPath = newValue }
        }
        /// A directory that is empty at first and goes with the pod.
        public var emptyDir: CoreV1.EmptyDirVolumeSource? {
            get { self.volumeSource.emptyDir }
            set { self.volumeSource.emptyDir = newValue }
        }
        /// A disk of Google Compute Engine. Deprecated: use a CSI driver.
        public var gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? {
            get { self.volumeSource.gcePersistentDisk }
            set { self.volumeSource.gcePersistentDisk = newValue }
        }
        /// A disk of Amazon's Elastic Block Store. Deprecated: use a CSI driver.
        public var awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? {
            get { self.volumeSource.awsElasticBlockStore }
            set { self.volumeSource.awsElasticBlockStore = newValue }
        }
        /// A clone of a git repository. Deprecated.
        public var gitRepo: CoreV1.GitRepoVolumeSource? {
            get { self.volumeSource.gitRepo }
            set { self.volumeSource.gitRepo = newValue }
        }
        /// Files made from a Secret.
        public var secret: CoreV1.SecretVolumeSource? {
            get { self.volumeSource.secret }
            set { self.volumeSource.secret = newValue }
        }
        /// A directory of an NFS server.
        public var nfs: CoreV1.NFSVolumeSource? {
            get { self.volumeSource.nfs }
            set { self.volumeSource.nfs = newValue }
        }
        /// A disk on iSCSI.
        public var iscsi: CoreV1.ISCSIVolumeSource? {
            get { self.volumeSource.iscsi }
            set { self.volumeSource.iscsi = newValue }
        }
        /// A volume of GlusterFS. Deprecated.
        public var glusterfs: CoreV1.GlusterfsVolumeSource? {
            get { self.volumeSource.glusterfs }
            set { self.volumeSource.glusterfs = newValue }
        }
        /// The volume of a claim.
        public var persistentVolumeClaim: CoreV1.PersistentVolumeClaimVolumeSource? {
            get { self.volumeSource.persistentVolumeClaim }
            set { self.volumeSource.persistentVolumeClaim = newValue }
        }
        /// A block device of Ceph. Deprecated: use a CSI driver.
        public var rbd: CoreV1.RBDVolumeSource? {
            get { self.volumeSource.rbd }
            set { self.volumeSource.rbd = newValue }
        }
        /// A volume of a driver that is a program on the node. Deprecated: use a CSI driver.
        public var flexVolume: CoreV1.FlexVolumeSource? {
            get { self.volumeSource.flexVolume }
            set { self.volumeSource.flexVolume = newValue }
        }
        /// A disk of OpenStack Cinder. Deprecated: use a CSI driver.
        public var cinder: CoreV1.CinderVolumeSource? {
            get { self.volumeSource.cinder }
            set { self.volumeSource.cinder = newValue }
        }
        /// A directory of a Ceph file system. Deprecated: use a CSI driver.
        public var cephfs: CoreV1.CephFSVolumeSource? {
            get { self.volumeSource.cephfs }
            set { self.volumeSource.cephfs = newValue }
        }
        /// A volume of Flocker. Deprecated.
        public var flocker: CoreV1.FlockerVolumeSource? {
            get { self.volumeSource.flocker }
            set { self.volumeSource.flocker = newValue }
        }
        /// Files with facts about the pod.
        public var downwardAPI: CoreV1.DownwardAPIVolumeSource? {
            get { self.volumeSource.downwardAPI }
            set { self.volumeSource.downwardAPI = newValue }
        }
        /// A disk on Fibre Channel.
        public var fc: CoreV1.FCVolumeSource? {
            get { self.volumeSource.fc }
            set { self.volumeSource.fc = newValue }
        }
        /// A file share of Azure. Deprecated: use a CSI driver.
        public var azureFile: CoreV1.AzureFileVolumeSource? {
            get { self.volumeSource.azureFile }
            set { self.volumeSource.azureFile = newValue }
        }
        /// Files made from a ConfigMap.
        public var configMap: CoreV1.ConfigMapVolumeSource? {
            get { self.volumeSource.configMap }
            set { self.volumeSource.configMap = newValue }
        }
        /// A disk of vSphere. Deprecated: use a CSI driver.
        public var vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? {
            get { self.volumeSource.vsphereVolume }
            set { self.volumeSource.vsphereVolume = newValue }
        }
        /// A volume of Quobyte. Deprecated.
        public var quobyte: CoreV1.QuobyteVolumeSource? {
            get { self.volumeSource.quobyte }
            set { self.volumeSource.quobyte = newValue }
        }
        /// A disk of Azure. Deprecated: use a CSI driver.
        public var azureDisk: CoreV1.AzureDiskVolumeSource? {
            get { self.volumeSource.azureDisk }
            set { self.volumeSource.azureDisk = newValue }
        }
        /// A disk of the Photon platform. Deprecated.
        public var photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? {
            get { self.volumeSource.photonPersistentDisk }
            set { self.volumeSource.photonPersistentDisk = newValue }
        }
        /// Files from several sources in one directory.
        public var projected: CoreV1.ProjectedVolumeSource? {
            get { self.volumeSource.projected }
            set { self.volumeSource.projected = newValue }
        }
        /// A volume of Portworx. Deprecated: use a CSI driver.
        public var portworxVolume: CoreV1.PortworxVolumeSource? {
            get { self.volumeSource.portworxVolume }
            set { self.volumeSource.portworxVolume = newValue }
        }
        /// A volume of ScaleIO. Deprecated.
        public var scaleIO: CoreV1.ScaleIOVolumeSource? {
            get { self.volumeSource.scaleIO }
            set { self.volumeSource.scaleIO = newValue }
        }
        /// A volume of StorageOS. Deprecated.
        public var storageos: CoreV1.StorageOSVolumeSource? {
            get { self.volumeSource.storageos }
            set { self.volumeSource.storageos = newValue }
        }
        /// A volume of a CSI driver.
        public var csi: CoreV1.CSIVolumeSource? {
            get { self.volumeSource.csi }
            set { self.volumeSource.csi = newValue }
        }
        /// A volume made from a claim that lives as long as the pod.
        public var ephemeral: CoreV1.EphemeralVolumeSource? {
            get { self.volumeSource.ephemeral }
            set { self.volumeSource.ephemeral = newValue }
        }
        /// The files of an image, read-only. Needs the feature ImageVolume.
        public var image: CoreV1.ImageVolumeSource? {
            get { self.volumeSource.image }
            set { self.volumeSource.image = newValue }
        }
    }

    /// A block volume as a device.
    ///
    /// k8s.io.api.core.v1.VolumeDevice
    public struct VolumeDevice: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 375) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            devicePath: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.devicePath = devicePath
        }
        /// The claim's volume in the pod.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The path of the device in the container.
        public var devicePath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A problem of a volume that its CSI driver reports.
    ///
    /// k8s.io.api.core.v1.VolumeHealthCondition
    public struct VolumeHealthCondition: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 376) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            status: CoreV1.VolumeHealthConditionStatus = .unset,
            reason: String = "",
            message: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.status = status
            self.reason = reason
            self.message = message
        }
        /// Inaccessible, DataLoss or Degraded.
        public var status: CoreV1.VolumeHealthConditionStatus {
            get { CoreV1.VolumeHealthConditionStatus(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// One word in CamelCase, for programs, on the problem.
        public var reason: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A sentence, for people, on the problem.
        public var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The health of a claim's volume, as the driver's controller sees it.
    ///
    /// k8s.io.api.core.v1.VolumeHealthStatus
    public struct VolumeHealthStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 377) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            healthConditions: [CoreV1.VolumeHealthCondition] = [],
            lastTransitionTime: MetaV1.Time = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.healthConditions = healthConditions
            self.lastTransitionTime = lastTransitionTime
        }
        /// The problems. A healthy volume has none.
        public var healthConditions: [CoreV1.VolumeHealthCondition] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// When the problems last changed.
        public var lastTransitionTime: MetaV1.Time {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A volume in a container's file system.
    ///
    /// k8s.io.api.core.v1.VolumeMount
    public struct VolumeMount: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 378) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            readOnly: Bool = false,
            recursiveReadOnly: CoreV1.RecursiveReadOnlyMode? = nil,
            mountPath: String = "",
            subPath: String = "",
            mountPropagation: CoreV1.MountPropagationMode? = nil,
            subPathExpr: String = "",
            bindMountOptions: [String] = []
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.readOnly = readOnly
            self.recursiveReadOnly = recursiveReadOnly
            self.mountPath = mountPath
            self.subPath = subPath
            self.mountPropagation = mountPropagation
            self.subPathExpr = subPathExpr
            self.bindMountOptions = bindMountOptions
        }
        /// The volume's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        public var readOnly: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where the volume stands. Must not contain a colon.
        public var mountPath: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The path within the volume that stands there. Its root by default.
        public var subPath: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How mounts made later are passed on: None, the default, HostToContainer or Bidirectional, which needs a
        /// privileged container.
        public var mountPropagation: CoreV1.MountPropagationMode? {
            get { self.underlying[optional: 5].map(CoreV1.MountPropagationMode.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// The same as subPath, with $(NAME) replaced by the variable's value. Not along with subPath.
        public var subPathExpr: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Makes mounts below read-only too: Disabled, the default, IfPossible or Enabled. Needs readOnly.
        public var recursiveReadOnly: CoreV1.RecursiveReadOnlyMode? {
            get { self.underlying[optional: 7].map(CoreV1.RecursiveReadOnlyMode.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
        /// Options of the mount, out of noexec, nodev and nosuid.
        public var bindMountOptions: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

    /// A volume in a running container.
    ///
    /// k8s.io.api.core.v1.VolumeMountStatus
    public struct VolumeMountStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 379) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            name: String = "",
            mountPath: String = "",
            readOnly: Bool = false,
            recursiveReadOnly: CoreV1.RecursiveReadOnlyMode? = nil,
            volumeStatus: CoreV1.VolumeStatus? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.name = name
            self.mountPath = mountPath
            self.readOnly = readOnly
            self.recursiveReadOnly = recursiveReadOnly
            self.volumeStatus = volumeStatus
        }
        /// The volume's name.
        public var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the volume stands.
        public var mountPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether writing is forbidden.
        public var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether mounts below are read-only too.
        public var recursiveReadOnly: CoreV1.RecursiveReadOnlyMode? {
            get { self.underlying[optional: 4].map(CoreV1.RecursiveReadOnlyMode.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// Details that depend on the type of the volume.
        public var volumeStatus: CoreV1.VolumeStatus? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The nodes that can reach a volume.
    ///
    /// k8s.io.api.core.v1.VolumeNodeAffinity
    public struct VolumeNodeAffinity: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 380) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            required: CoreV1.NodeSelector? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.required = required
        }
        /// What the node's labels must be.
        public var required: CoreV1.NodeSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// One source of a projected volume. Just one member is set.
    ///
    /// k8s.io.api.core.v1.VolumeProjection
    public struct VolumeProjection: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 381) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            secret: CoreV1.SecretProjection? = nil,
            downwardAPI: CoreV1.DownwardAPIProjection? = nil,
            configMap: CoreV1.ConfigMapProjection? = nil,
            serviceAccountToken: CoreV1.ServiceAccountTokenProjection? = nil,
            clusterTrustBundle: CoreV1.ClusterTrustBundleProjection? = nil,
            podCertificate: CoreV1.PodCertificateProjection? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.secret = secret
            self.downwardAPI = downwardAPI
            self.configMap = configMap
            self.serviceAccountToken = serviceAccountToken
            self.clusterTrustBundle = clusterTrustBundle
            self.podCertificate = podCertificate
        }
        /// Entries of a Secret.
        public var secret: CoreV1.SecretProjection? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Facts about the pod.
        public var downwardAPI: CoreV1.DownwardAPIProjection? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Entries of a ConfigMap.
        public var configMap: CoreV1.ConfigMapProjection? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A token of the pod's ServiceAccount.
        public var serviceAccountToken: CoreV1.ServiceAccountTokenProjection? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Certificates of ClusterTrustBundle objects.
        public var clusterTrustBundle: CoreV1.ClusterTrustBundleProjection? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// A private key and a certificate for the pod, which the kubelet renews.
        public var podCertificate: CoreV1.PodCertificateProjection? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How much storage a claim wants.
    ///
    /// k8s.io.api.core.v1.VolumeResourceRequirements
    public struct VolumeResourceRequirements: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 382) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            limits: [String: Resource.Quantity] = [:],
            requests: [String: Resource.Quantity] = [:]
        ) {
            self.init(underlying: Message(Self.schema))
            self.limits = limits
            self.requests = requests
        }
        /// The most that the volume may hold, by resource.
        public var limits: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// The least that the volume must hold, by resource.
        public var requests: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// Where a volume comes from. Just one member is set.
    ///
    /// k8s.io.api.core.v1.VolumeSource
    public struct VolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 383) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            hostPath: CoreV1.HostPathVolumeSource? = nil,
            emptyDir: CoreV1.EmptyDirVolumeSource? = nil,
            gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? = nil,
            awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? = nil,
            gitRepo: CoreV1.GitRepoVolumeSource? = nil,
            secret: CoreV1.SecretVolumeSource? = nil,
            nfs: CoreV1.NFSVolumeSource? = nil,
            iscsi: CoreV1.ISCSIVolumeSource? = nil,
            glusterfs: CoreV1.GlusterfsVolumeSource? = nil,
            persistentVolumeClaim: CoreV1.PersistentVolumeClaimVolumeSource? = nil,
            rbd: CoreV1.RBDVolumeSource? = nil,
            flexVolume: CoreV1.FlexVolumeSource? = nil,
            cinder: CoreV1.CinderVolumeSource? = nil,
            cephfs: CoreV1.CephFSVolumeSource? = nil,
            flocker: CoreV1.FlockerVolumeSource? = nil,
            downwardAPI: CoreV1.DownwardAPIVolumeSource? = nil,
            fc: CoreV1.FCVolumeSource? = nil,
            azureFile: CoreV1.AzureFileVolumeSource? = nil,
            configMap: CoreV1.ConfigMapVolumeSource? = nil,
            vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? = nil,
            quobyte: CoreV1.QuobyteVolumeSource? = nil,
            azureDisk: CoreV1.AzureDiskVolumeSource? = nil,
            photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? = nil,
            projected: CoreV1.ProjectedVolumeSource? = nil,
            portworxVolume: CoreV1.PortworxVolumeSource? = nil,
            scaleIO: CoreV1.ScaleIOVolumeSource? = nil,
            storageos: CoreV1.StorageOSVolumeSource? = nil,
            csi: CoreV1.CSIVolumeSource? = nil,
            ephemeral: CoreV1.EphemeralVolumeSource? = nil,
            image: CoreV1.ImageVolumeSource? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.hostPath = hostPath
            self.emptyDir = emptyDir
            self.gcePersistentDisk = gcePersistentDisk
            self.awsElasticBlockStore = awsElasticBlockStore
            self.gitRepo = gitRepo
            self.secret = secret
            self.nfs = nfs
            self.iscsi = iscsi
            self.glusterfs = glusterfs
            self.persistentVolumeClaim = persistentVolumeClaim
            self.rbd = rbd
            self.flexVolume = flexVolume
            self.cinder = cinder
            self.cephfs = cephfs
            self.flocker = flocker
            self.downwardAPI = downwardAPI
            self.fc = fc
            self.azureFile = azureFile
            self.configMap = configMap
            self.vsphereVolume = vsphereVolume
            self.quobyte = quobyte
            self.azureDisk = azureDisk
            self.photonPersistentDisk = photonPersistentDisk
            self.projected = projected
            self.portworxVolume = portworxVolume
            self.scaleIO = scaleIO
            self.storageos = storageos
            self.csi = csi
            self.ephemeral = ephemeral
            self.image = image
        }
        /// A file or directory of the node.
        public var hostPath: CoreV1.HostPathVolumeSource? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A directory that is empty at first and goes with the pod.
        public var emptyDir: CoreV1.EmptyDirVolumeSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A disk of Google Compute Engine. Deprecated: use a CSI driver.
        public var gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A disk of Amazon's Elastic Block Store. Deprecated: use a CSI driver.
        public var awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A clone of a git repository. Deprecated.
        public var gitRepo: CoreV1.GitRepoVolumeSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Files made from a Secret.
        public var secret: CoreV1.SecretVolumeSource? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// A directory of an NFS server.
        public var nfs: CoreV1.NFSVolumeSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// A disk on iSCSI.
        public var iscsi: CoreV1.ISCSIVolumeSource? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// A volume of GlusterFS. Deprecated.
        public var glusterfs: CoreV1.GlusterfsVolumeSource? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The volume of a claim.
        public var persistentVolumeClaim: CoreV1.PersistentVolumeClaimVolumeSource? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// A block device of Ceph. Deprecated: use a CSI driver.
        public var rbd: CoreV1.RBDVolumeSource? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// A volume of a driver that is a program on the node. Deprecated: use a CSI driver.
        public var flexVolume: CoreV1.FlexVolumeSource? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// A disk of OpenStack Cinder. Deprecated: use a CSI driver.
        public var cinder: CoreV1.CinderVolumeSource? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// A directory of a Ceph file system. Deprecated: use a CSI driver.
        public var cephfs: CoreV1.CephFSVolumeSource? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// A volume of Flocker. Deprecated.
        public var flocker: CoreV1.FlockerVolumeSource? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// Files with facts about the pod.
        public var downwardAPI: CoreV1.DownwardAPIVolumeSource? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// A disk on Fibre Channel.
        public var fc: CoreV1.FCVolumeSource? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
        /// A file share of Azure. Deprecated: use a CSI driver.
        public var azureFile: CoreV1.AzureFileVolumeSource? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// Files made from a ConfigMap.
        public var configMap: CoreV1.ConfigMapVolumeSource? {
            get { self.underlying[optional: 19] }
            set { self.underlying[optional: 19] = newValue }
        }
        /// A disk of vSphere. Deprecated: use a CSI driver.
        public var vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// A volume of Quobyte. Deprecated.
        public var quobyte: CoreV1.QuobyteVolumeSource? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// A disk of Azure. Deprecated: use a CSI driver.
        public var azureDisk: CoreV1.AzureDiskVolumeSource? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// A disk of the Photon platform. Deprecated.
        public var photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? {
            get { self.underlying[optional: 23] }
            set { self.underlying[optional: 23] = newValue }
        }
        /// A volume of Portworx. Deprecated: use a CSI driver.
        public var portworxVolume: CoreV1.PortworxVolumeSource? {
            get { self.underlying[optional: 24] }
            set { self.underlying[optional: 24] = newValue }
        }
        /// A volume of ScaleIO. Deprecated.
        public var scaleIO: CoreV1.ScaleIOVolumeSource? {
            get { self.underlying[optional: 25] }
            set { self.underlying[optional: 25] = newValue }
        }
        /// Files from several sources in one directory.
        public var projected: CoreV1.ProjectedVolumeSource? {
            get { self.underlying[optional: 26] }
            set { self.underlying[optional: 26] = newValue }
        }
        /// A volume of StorageOS. Deprecated.
        public var storageos: CoreV1.StorageOSVolumeSource? {
            get { self.underlying[optional: 27] }
            set { self.underlying[optional: 27] = newValue }
        }
        /// A volume of a CSI driver.
        public var csi: CoreV1.CSIVolumeSource? {
            get { self.underlying[optional: 28] }
            set { self.underlying[optional: 28] = newValue }
        }
        /// A volume made from a claim that lives as long as the pod.
        public var ephemeral: CoreV1.EphemeralVolumeSource? {
            get { self.underlying[optional: 29] }
            set { self.underlying[optional: 29] = newValue }
        }
        /// The files of an image, read-only. Needs the feature ImageVolume.
        public var image: CoreV1.ImageVolumeSource? {
            get { self.underlying[optional: 30] }
            set { self.underlying[optional: 30] = newValue }
        }
    }

    /// The state of a mounted volume, by its type.
    ///
    /// k8s.io.api.core.v1.VolumeStatus
    public struct VolumeStatus: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 384) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            image: CoreV1.ImageVolumeStatus? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.image = image
        }
        /// Set for an image volume.
        public var image: CoreV1.ImageVolumeStatus? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A disk of vSphere.
    ///
    /// k8s.io.api.core.v1.VsphereVirtualDiskVolumeSource
    public struct VsphereVirtualDiskVolumeSource: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 385) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            volumePath: String = "",
            fsType: String = "",
            storagePolicyName: String = "",
            storagePolicyID: String = ""
        ) {
            self.init(underlying: Message(Self.schema))
            self.volumePath = volumePath
            self.fsType = fsType
            self.storagePolicyName = storagePolicyName
            self.storagePolicyID = storagePolicyID
        }
        /// The path of the disk.
        public var volumePath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        public var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The storage policy's name.
        public var storagePolicyName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The storage policy's identifier.
        public var storagePolicyID: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A wish with its weight.
    ///
    /// k8s.io.api.core.v1.WeightedPodAffinityTerm
    public struct WeightedPodAffinityTerm: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 386) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            weight: Int32 = 0,
            podAffinityTerm: CoreV1.PodAffinityTerm = .init()
        ) {
            self.init(underlying: Message(Self.schema))
            self.weight = weight
            self.podAffinityTerm = podAffinityTerm
        }
        /// How much the wish counts, 1 to 100.
        public var weight: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods to be near to, or away from.
        public var podAffinityTerm: CoreV1.PodAffinityTerm {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Settings for Windows.
    ///
    /// k8s.io.api.core.v1.WindowsSecurityContextOptions
    public struct WindowsSecurityContextOptions: APIValue, FieldValue {
        public static var schema: MessageSchema { MessageSchema(tableIndex: 387) }
        public var underlying: Message
        public init(underlying: Message) { self.underlying = underlying }
        /// Creates a value from its fields. Those that are left out stay unset.
        @_disfavoredOverload public init(
            gmsaCredentialSpecName: String? = nil,
            gmsaCredentialSpec: String? = nil,
            runAsUserName: String? = nil,
            hostProcess: Bool? = nil
        ) {
            self.init(underlying: Message(Self.schema))
            self.gmsaCredentialSpecName = gmsaCredentialSpecName
            self.gmsaCredentialSpec = gmsaCredentialSpec
            self.runAsUserName = runAsUserName
            self.hostProcess = hostProcess
        }
        /// The name of the credential specification to use.
        public var gmsaCredentialSpecName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The credential specification itself.
        public var gmsaCredentialSpec: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The user to run as. The image's user by default.
        public var runAsUserName: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Runs the container on the host itself. All containers of the pod must agree, and hostNetwork must be set.
        public var hostProcess: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

}
