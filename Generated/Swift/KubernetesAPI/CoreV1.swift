// Made by protoc-gen-martlet from kubernetes/core/v1.proto. Do not edit.
package import Wire

/// The messages of k8s.io.api.core.v1.
@usableFromInline package enum CoreV1 {}

extension CoreV1 {
    /// The values of `AppArmorProfile.type`, `SeccompProfile.type`.
    @usableFromInline package struct ProfileType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var unconfined: Self { Self(rawValue: "Unconfined") }
        @inlinable package static var runtimeDefault: Self { Self(rawValue: "RuntimeDefault") }
        @inlinable package static var localhost: Self { Self(rawValue: "Localhost") }
    }

    /// The values of `AzureDiskVolumeSource.cachingMode`.
    @usableFromInline package struct AzureDataDiskCachingMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        @inlinable package static var readOnly: Self { Self(rawValue: "ReadOnly") }
        @inlinable package static var readWrite: Self { Self(rawValue: "ReadWrite") }
    }

    /// The values of `AzureDiskVolumeSource.kind`.
    @usableFromInline package struct AzureDataDiskKind: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var shared: Self { Self(rawValue: "Shared") }
        @inlinable package static var dedicated: Self { Self(rawValue: "Dedicated") }
        @inlinable package static var managed: Self { Self(rawValue: "Managed") }
    }

    /// The values of `ComponentCondition.type`.
    @usableFromInline package struct ComponentConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var healthy: Self { Self(rawValue: "Healthy") }
    }

    /// The values of `Container.imagePullPolicy`, `EphemeralContainerCommon.imagePullPolicy`,
    /// `ImageVolumeSource.pullPolicy`.
    @usableFromInline package struct PullPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var always: Self { Self(rawValue: "Always") }
        @inlinable package static var never: Self { Self(rawValue: "Never") }
        @inlinable package static var ifNotPresent: Self { Self(rawValue: "IfNotPresent") }
    }

    /// The values of `Container.terminationMessagePolicy`, `EphemeralContainerCommon.terminationMessagePolicy`.
    @usableFromInline package struct TerminationMessagePolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var file: Self { Self(rawValue: "File") }
        @inlinable package static var fallbackToLogsOnError: Self { Self(rawValue: "FallbackToLogsOnError") }
    }

    /// The values of `Container.restartPolicy`, `EphemeralContainerCommon.restartPolicy`, `PodSpec.restartPolicy`.
    @usableFromInline package struct RestartPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var always: Self { Self(rawValue: "Always") }
        @inlinable package static var never: Self { Self(rawValue: "Never") }
        @inlinable package static var onFailure: Self { Self(rawValue: "OnFailure") }
    }

    /// The values of `ContainerPort.protocol`, `EndpointPort.protocol`, `PortStatus.protocol`, `ServicePort.protocol`,
    /// `IngressPortStatus.protocol`, `NetworkPolicyPort.protocol`.
    @usableFromInline package struct PortProtocol: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var tcp: Self { Self(rawValue: "TCP") }
        @inlinable package static var udp: Self { Self(rawValue: "UDP") }
        @inlinable package static var sctp: Self { Self(rawValue: "SCTP") }
    }

    /// The values of `ContainerResizePolicy.resourceName`, `ResourceStatus.name`, `ContainerResourceMetricSource.name`,
    /// `ContainerResourceMetricStatus.name`, `ResourceMetricSource.name`, `ResourceMetricStatus.name`.
    @usableFromInline package struct ResourceName: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var cpu: Self { Self(rawValue: "cpu") }
        @inlinable package static var memory: Self { Self(rawValue: "memory") }
        @inlinable package static var storage: Self { Self(rawValue: "storage") }
        @inlinable package static var ephemeralStorage: Self { Self(rawValue: "ephemeral-storage") }
        @inlinable package static var pods: Self { Self(rawValue: "pods") }
        @inlinable package static var services: Self { Self(rawValue: "services") }
        @inlinable package static var replicationcontrollers: Self { Self(rawValue: "replicationcontrollers") }
        @inlinable package static var resourcequotas: Self { Self(rawValue: "resourcequotas") }
        @inlinable package static var secrets: Self { Self(rawValue: "secrets") }
        @inlinable package static var configmaps: Self { Self(rawValue: "configmaps") }
        @inlinable package static var persistentvolumeclaims: Self { Self(rawValue: "persistentvolumeclaims") }
        @inlinable package static var servicesNodeports: Self { Self(rawValue: "services.nodeports") }
        @inlinable package static var servicesLoadbalancers: Self { Self(rawValue: "services.loadbalancers") }
        @inlinable package static var requestsCpu: Self { Self(rawValue: "requests.cpu") }
        @inlinable package static var requestsMemory: Self { Self(rawValue: "requests.memory") }
        @inlinable package static var requestsStorage: Self { Self(rawValue: "requests.storage") }
        @inlinable package static var requestsEphemeralStorage: Self { Self(rawValue: "requests.ephemeral-storage") }
        @inlinable package static var limitsCpu: Self { Self(rawValue: "limits.cpu") }
        @inlinable package static var limitsMemory: Self { Self(rawValue: "limits.memory") }
        @inlinable package static var limitsEphemeralStorage: Self { Self(rawValue: "limits.ephemeral-storage") }
    }

    /// The values of `ContainerResizePolicy.restartPolicy`.
    @usableFromInline package struct ResourceResizeRestartPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var notRequired: Self { Self(rawValue: "NotRequired") }
        @inlinable package static var restartContainer: Self { Self(rawValue: "RestartContainer") }
    }

    /// The values of `ContainerRestartRule.action`.
    @usableFromInline package struct ContainerRestartRuleAction: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var restart: Self { Self(rawValue: "Restart") }
        @inlinable package static var restartAllContainers: Self { Self(rawValue: "RestartAllContainers") }
    }

    /// The values of `ContainerRestartRuleOnExitCodes.operator`, `PodFailurePolicyOnExitCodesRequirement.operator`.
    @usableFromInline package struct ExitCodesOperator: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var `in`: Self { Self(rawValue: "In") }
        @inlinable package static var notIn: Self { Self(rawValue: "NotIn") }
    }

    /// The values of `EmptyDirVolumeSource.medium`.
    @usableFromInline package struct StorageMedium: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var memory: Self { Self(rawValue: "Memory") }
        @inlinable package static var hugePages: Self { Self(rawValue: "HugePages") }
        @inlinable package static var hugePagesPrefix: Self { Self(rawValue: "HugePages-") }
    }

    /// The values of `HTTPGetAction.scheme`.
    @usableFromInline package struct URIScheme: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var http: Self { Self(rawValue: "HTTP") }
        @inlinable package static var https: Self { Self(rawValue: "HTTPS") }
    }

    /// The values of `HostPathVolumeSource.type`.
    @usableFromInline package struct HostPathType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var directoryOrCreate: Self { Self(rawValue: "DirectoryOrCreate") }
        @inlinable package static var directory: Self { Self(rawValue: "Directory") }
        @inlinable package static var fileOrCreate: Self { Self(rawValue: "FileOrCreate") }
        @inlinable package static var file: Self { Self(rawValue: "File") }
        @inlinable package static var socket: Self { Self(rawValue: "Socket") }
        @inlinable package static var charDevice: Self { Self(rawValue: "CharDevice") }
        @inlinable package static var blockDevice: Self { Self(rawValue: "BlockDevice") }
    }

    /// The values of `LimitRangeItem.type`.
    @usableFromInline package struct LimitType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pod: Self { Self(rawValue: "Pod") }
        @inlinable package static var container: Self { Self(rawValue: "Container") }
        @inlinable package static var persistentVolumeClaim: Self { Self(rawValue: "PersistentVolumeClaim") }
    }

    /// The values of `LoadBalancerIngress.ipMode`.
    @usableFromInline package struct LoadBalancerIPMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var vip: Self { Self(rawValue: "VIP") }
        @inlinable package static var proxy: Self { Self(rawValue: "Proxy") }
    }

    /// The values of `ModifyVolumeStatus.status`.
    @usableFromInline package struct PersistentVolumeClaimModifyVolumeStatus: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pending: Self { Self(rawValue: "Pending") }
        @inlinable package static var inProgress: Self { Self(rawValue: "InProgress") }
        @inlinable package static var infeasible: Self { Self(rawValue: "Infeasible") }
    }

    /// The values of `NamespaceCondition.type`.
    @usableFromInline package struct NamespaceConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var namespaceDeletionDiscoveryFailure: Self { Self(rawValue: "NamespaceDeletionDiscoveryFailure") }
        @inlinable package static var namespaceDeletionContentFailure: Self { Self(rawValue: "NamespaceDeletionContentFailure") }
        @inlinable package static var namespaceDeletionGroupVersionParsingFailure: Self { Self(rawValue: "NamespaceDeletionGroupVersionParsingFailure") }
        @inlinable package static var namespaceContentRemaining: Self { Self(rawValue: "NamespaceContentRemaining") }
        @inlinable package static var namespaceFinalizersRemaining: Self { Self(rawValue: "NamespaceFinalizersRemaining") }
    }

    /// The values of `NamespaceSpec.finalizers`.
    @usableFromInline package struct FinalizerName: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var kubernetes: Self { Self(rawValue: "kubernetes") }
    }

    /// The values of `NamespaceStatus.phase`.
    @usableFromInline package struct NamespacePhase: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var active: Self { Self(rawValue: "Active") }
        @inlinable package static var terminating: Self { Self(rawValue: "Terminating") }
    }

    /// The values of `NodeAddress.type`.
    @usableFromInline package struct NodeAddressType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var hostname: Self { Self(rawValue: "Hostname") }
        @inlinable package static var internalIP: Self { Self(rawValue: "InternalIP") }
        @inlinable package static var externalIP: Self { Self(rawValue: "ExternalIP") }
        @inlinable package static var internalDNS: Self { Self(rawValue: "InternalDNS") }
        @inlinable package static var externalDNS: Self { Self(rawValue: "ExternalDNS") }
    }

    /// The values of `NodeCondition.type`.
    @usableFromInline package struct NodeConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var ready: Self { Self(rawValue: "Ready") }
        @inlinable package static var memoryPressure: Self { Self(rawValue: "MemoryPressure") }
        @inlinable package static var diskPressure: Self { Self(rawValue: "DiskPressure") }
        @inlinable package static var pidPressure: Self { Self(rawValue: "PIDPressure") }
        @inlinable package static var networkUnavailable: Self { Self(rawValue: "NetworkUnavailable") }
    }

    /// The values of `NodeSelectorRequirement.operator`.
    @usableFromInline package struct NodeSelectorOperator: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var `in`: Self { Self(rawValue: "In") }
        @inlinable package static var notIn: Self { Self(rawValue: "NotIn") }
        @inlinable package static var exists: Self { Self(rawValue: "Exists") }
        @inlinable package static var doesNotExist: Self { Self(rawValue: "DoesNotExist") }
        @inlinable package static var gt: Self { Self(rawValue: "Gt") }
        @inlinable package static var lt: Self { Self(rawValue: "Lt") }
    }

    /// The values of `NodeStatus.phase`.
    @usableFromInline package struct NodePhase: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pending: Self { Self(rawValue: "Pending") }
        @inlinable package static var running: Self { Self(rawValue: "Running") }
        @inlinable package static var terminated: Self { Self(rawValue: "Terminated") }
    }

    /// The values of `PersistentVolumeClaimCondition.type`.
    @usableFromInline package struct PersistentVolumeClaimConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var resizing: Self { Self(rawValue: "Resizing") }
        @inlinable package static var fileSystemResizePending: Self { Self(rawValue: "FileSystemResizePending") }
        @inlinable package static var controllerResizeError: Self { Self(rawValue: "ControllerResizeError") }
        @inlinable package static var nodeResizeError: Self { Self(rawValue: "NodeResizeError") }
        @inlinable package static var modifyVolumeError: Self { Self(rawValue: "ModifyVolumeError") }
        @inlinable package static var modifyingVolume: Self { Self(rawValue: "ModifyingVolume") }
        @inlinable package static var unused: Self { Self(rawValue: "Unused") }
    }

    /// The values of `PersistentVolumeClaimSpec.accessModes`, `PersistentVolumeClaimStatus.accessModes`,
    /// `PersistentVolumeSpec.accessModes`.
    @usableFromInline package struct PersistentVolumeAccessMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var readWriteOnce: Self { Self(rawValue: "ReadWriteOnce") }
        @inlinable package static var readOnlyMany: Self { Self(rawValue: "ReadOnlyMany") }
        @inlinable package static var readWriteMany: Self { Self(rawValue: "ReadWriteMany") }
        @inlinable package static var readWriteOncePod: Self { Self(rawValue: "ReadWriteOncePod") }
    }

    /// The values of `PersistentVolumeClaimSpec.volumeMode`, `PersistentVolumeSpec.volumeMode`.
    @usableFromInline package struct PersistentVolumeMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var block: Self { Self(rawValue: "Block") }
        @inlinable package static var filesystem: Self { Self(rawValue: "Filesystem") }
    }

    /// The values of `PersistentVolumeClaimStatus.phase`.
    @usableFromInline package struct PersistentVolumeClaimPhase: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pending: Self { Self(rawValue: "Pending") }
        @inlinable package static var bound: Self { Self(rawValue: "Bound") }
        @inlinable package static var lost: Self { Self(rawValue: "Lost") }
    }

    /// The values of `PersistentVolumeSpec.persistentVolumeReclaimPolicy`, `StorageClass.reclaimPolicy`.
    @usableFromInline package struct PersistentVolumeReclaimPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var recycle: Self { Self(rawValue: "Recycle") }
        @inlinable package static var delete: Self { Self(rawValue: "Delete") }
        @inlinable package static var retain: Self { Self(rawValue: "Retain") }
    }

    /// The values of `PersistentVolumeStatus.phase`.
    @usableFromInline package struct PersistentVolumePhase: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pending: Self { Self(rawValue: "Pending") }
        @inlinable package static var available: Self { Self(rawValue: "Available") }
        @inlinable package static var bound: Self { Self(rawValue: "Bound") }
        @inlinable package static var released: Self { Self(rawValue: "Released") }
        @inlinable package static var failed: Self { Self(rawValue: "Failed") }
    }

    /// The values of `PodCondition.type`, `PodReadinessGate.conditionType`,
    /// `PodFailurePolicyOnPodConditionsPattern.type`.
    @usableFromInline package struct PodConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var containersReady: Self { Self(rawValue: "ContainersReady") }
        @inlinable package static var initialized: Self { Self(rawValue: "Initialized") }
        @inlinable package static var ready: Self { Self(rawValue: "Ready") }
        @inlinable package static var podScheduled: Self { Self(rawValue: "PodScheduled") }
        @inlinable package static var disruptionTarget: Self { Self(rawValue: "DisruptionTarget") }
        @inlinable package static var podReadyToStartContainers: Self { Self(rawValue: "PodReadyToStartContainers") }
        @inlinable package static var podResizePending: Self { Self(rawValue: "PodResizePending") }
        @inlinable package static var podResizeInProgress: Self { Self(rawValue: "PodResizeInProgress") }
        @inlinable package static var allContainersRestarting: Self { Self(rawValue: "AllContainersRestarting") }
    }

    /// The values of `PodOS.name`.
    @usableFromInline package struct OSName: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var linux: Self { Self(rawValue: "linux") }
        @inlinable package static var windows: Self { Self(rawValue: "windows") }
    }

    /// The values of `PodSecurityContext.fsGroupChangePolicy`.
    @usableFromInline package struct PodFSGroupChangePolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var onRootMismatch: Self { Self(rawValue: "OnRootMismatch") }
        @inlinable package static var always: Self { Self(rawValue: "Always") }
    }

    /// The values of `PodSecurityContext.supplementalGroupsPolicy`.
    @usableFromInline package struct SupplementalGroupsPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var merge: Self { Self(rawValue: "Merge") }
        @inlinable package static var strict: Self { Self(rawValue: "Strict") }
    }

    /// The values of `PodSecurityContext.seLinuxChangePolicy`.
    @usableFromInline package struct PodSELinuxChangePolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var recursive: Self { Self(rawValue: "Recursive") }
        @inlinable package static var mountOption: Self { Self(rawValue: "MountOption") }
    }

    /// The values of `PodSpec.dnsPolicy`.
    @usableFromInline package struct DNSPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var clusterFirstWithHostNet: Self { Self(rawValue: "ClusterFirstWithHostNet") }
        @inlinable package static var clusterFirst: Self { Self(rawValue: "ClusterFirst") }
        @inlinable package static var `default`: Self { Self(rawValue: "Default") }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
    }

    /// The values of `PodSpec.preemptionPolicy`, `PriorityClass.preemptionPolicy`.
    @usableFromInline package struct PreemptionPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var preemptLowerPriority: Self { Self(rawValue: "PreemptLowerPriority") }
        @inlinable package static var never: Self { Self(rawValue: "Never") }
    }

    /// The values of `PodStatus.phase`.
    @usableFromInline package struct PodPhase: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var pending: Self { Self(rawValue: "Pending") }
        @inlinable package static var running: Self { Self(rawValue: "Running") }
        @inlinable package static var succeeded: Self { Self(rawValue: "Succeeded") }
        @inlinable package static var failed: Self { Self(rawValue: "Failed") }
        @inlinable package static var unknown: Self { Self(rawValue: "Unknown") }
    }

    /// The values of `PodStatus.qosClass`.
    @usableFromInline package struct PodQOSClass: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var guaranteed: Self { Self(rawValue: "Guaranteed") }
        @inlinable package static var burstable: Self { Self(rawValue: "Burstable") }
        @inlinable package static var bestEffort: Self { Self(rawValue: "BestEffort") }
    }

    /// The values of `PodStatus.resize`.
    @usableFromInline package struct PodResizeStatus: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var inProgress: Self { Self(rawValue: "InProgress") }
        @inlinable package static var deferred: Self { Self(rawValue: "Deferred") }
        @inlinable package static var infeasible: Self { Self(rawValue: "Infeasible") }
    }

    /// The values of `ReplicationControllerCondition.type`, `ReplicaSetCondition.type`.
    @usableFromInline package struct ReplicationControllerConditionType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var replicaFailure: Self { Self(rawValue: "ReplicaFailure") }
    }

    /// The values of `ResourceHealth.health`.
    @usableFromInline package struct ResourceHealthStatus: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var healthy: Self { Self(rawValue: "Healthy") }
        @inlinable package static var unhealthy: Self { Self(rawValue: "Unhealthy") }
        @inlinable package static var unknown: Self { Self(rawValue: "Unknown") }
    }

    /// The values of `ResourceQuotaSpec.scopes`, `ScopedResourceSelectorRequirement.scopeName`.
    @usableFromInline package struct ResourceQuotaScope: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var terminating: Self { Self(rawValue: "Terminating") }
        @inlinable package static var notTerminating: Self { Self(rawValue: "NotTerminating") }
        @inlinable package static var bestEffort: Self { Self(rawValue: "BestEffort") }
        @inlinable package static var notBestEffort: Self { Self(rawValue: "NotBestEffort") }
        @inlinable package static var priorityClass: Self { Self(rawValue: "PriorityClass") }
        @inlinable package static var crossNamespacePodAffinity: Self { Self(rawValue: "CrossNamespacePodAffinity") }
        @inlinable package static var volumeAttributesClass: Self { Self(rawValue: "VolumeAttributesClass") }
    }

    /// The values of `Secret.type`.
    @usableFromInline package struct SecretType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var opaque: Self { Self(rawValue: "Opaque") }
        @inlinable package static var serviceAccountToken: Self { Self(rawValue: "kubernetes.io/service-account-token") }
        @inlinable package static var dockercfg: Self { Self(rawValue: "kubernetes.io/dockercfg") }
        @inlinable package static var dockerconfigjson: Self { Self(rawValue: "kubernetes.io/dockerconfigjson") }
        @inlinable package static var basicAuth: Self { Self(rawValue: "kubernetes.io/basic-auth") }
        @inlinable package static var sshAuth: Self { Self(rawValue: "kubernetes.io/ssh-auth") }
        @inlinable package static var tls: Self { Self(rawValue: "kubernetes.io/tls") }
        @inlinable package static var bootstrapToken: Self { Self(rawValue: "bootstrap.kubernetes.io/token") }
    }

    /// The values of `SecurityContext.procMount`.
    @usableFromInline package struct ProcMountType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var `default`: Self { Self(rawValue: "Default") }
        @inlinable package static var unmasked: Self { Self(rawValue: "Unmasked") }
    }

    /// The values of `ServiceSpec.type`.
    @usableFromInline package struct ServiceType: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var clusterIP: Self { Self(rawValue: "ClusterIP") }
        @inlinable package static var nodePort: Self { Self(rawValue: "NodePort") }
        @inlinable package static var loadBalancer: Self { Self(rawValue: "LoadBalancer") }
        @inlinable package static var externalName: Self { Self(rawValue: "ExternalName") }
    }

    /// The values of `ServiceSpec.sessionAffinity`.
    @usableFromInline package struct ServiceAffinity: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var clientIP: Self { Self(rawValue: "ClientIP") }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
    }

    /// The values of `ServiceSpec.externalTrafficPolicy`, `ServiceSpec.internalTrafficPolicy`.
    @usableFromInline package struct ServiceTrafficPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var cluster: Self { Self(rawValue: "Cluster") }
        @inlinable package static var local: Self { Self(rawValue: "Local") }
    }

    /// The values of `ServiceSpec.ipFamilyPolicy`.
    @usableFromInline package struct IPFamilyPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var singleStack: Self { Self(rawValue: "SingleStack") }
        @inlinable package static var preferDualStack: Self { Self(rawValue: "PreferDualStack") }
        @inlinable package static var requireDualStack: Self { Self(rawValue: "RequireDualStack") }
    }

    /// The values of `ServiceSpec.ipFamilies`.
    @usableFromInline package struct IPFamily: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var ipv4: Self { Self(rawValue: "IPv4") }
        @inlinable package static var ipv6: Self { Self(rawValue: "IPv6") }
    }

    /// The values of `Taint.effect`, `Toleration.effect`.
    @usableFromInline package struct TaintEffect: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var noSchedule: Self { Self(rawValue: "NoSchedule") }
        @inlinable package static var preferNoSchedule: Self { Self(rawValue: "PreferNoSchedule") }
        @inlinable package static var noExecute: Self { Self(rawValue: "NoExecute") }
    }

    /// The values of `Toleration.operator`.
    @usableFromInline package struct TolerationOperator: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var exists: Self { Self(rawValue: "Exists") }
        @inlinable package static var equal: Self { Self(rawValue: "Equal") }
        @inlinable package static var lt: Self { Self(rawValue: "Lt") }
        @inlinable package static var gt: Self { Self(rawValue: "Gt") }
    }

    /// The values of `TopologySpreadConstraint.whenUnsatisfiable`.
    @usableFromInline package struct UnsatisfiableConstraintAction: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var doNotSchedule: Self { Self(rawValue: "DoNotSchedule") }
        @inlinable package static var scheduleAnyway: Self { Self(rawValue: "ScheduleAnyway") }
    }

    /// The values of `TopologySpreadConstraint.nodeAffinityPolicy`, `TopologySpreadConstraint.nodeTaintsPolicy`.
    @usableFromInline package struct NodeInclusionPolicy: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var ignore: Self { Self(rawValue: "Ignore") }
        @inlinable package static var honor: Self { Self(rawValue: "Honor") }
    }

    /// The values of `VolumeMount.mountPropagation`.
    @usableFromInline package struct MountPropagationMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var noneValue: Self { Self(rawValue: "None") }
        @inlinable package static var hostToContainer: Self { Self(rawValue: "HostToContainer") }
        @inlinable package static var bidirectional: Self { Self(rawValue: "Bidirectional") }
    }

    /// The values of `VolumeMount.recursiveReadOnly`, `VolumeMountStatus.recursiveReadOnly`.
    @usableFromInline package struct RecursiveReadOnlyMode: OpenEnum {
        @usableFromInline package let rawValue: String
        @inlinable package init(rawValue: String) { self.rawValue = rawValue }
        @inlinable package static var disabled: Self { Self(rawValue: "Disabled") }
        @inlinable package static var ifPossible: Self { Self(rawValue: "IfPossible") }
        @inlinable package static var enabled: Self { Self(rawValue: "Enabled") }
    }

    /// A disk of Amazon's Elastic Block Store. It must exist, in the zone of the node.
    ///
    /// k8s.io.api.core.v1.AWSElasticBlockStoreVolumeSource
    package struct AWSElasticBlockStoreVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 707) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier of the disk.
        package var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the partition to mount; 0 or unset for the whole disk.
        package var partition: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// Wishes and demands on where a pod is placed.
    ///
    /// k8s.io.api.core.v1.Affinity
    package struct Affinity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 708) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// By the node's own labels.
        package var nodeAffinity: CoreV1.NodeAffinity? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Near certain other pods.
        package var podAffinity: CoreV1.PodAffinity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Away from certain other pods.
        package var podAntiAffinity: CoreV1.PodAntiAffinity? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// The AppArmor profile of a pod or container.
    ///
    /// k8s.io.api.core.v1.AppArmorProfile
    package struct AppArmorProfile: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 709) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// RuntimeDefault is the runtime's own profile, Localhost one loaded on the node, Unconfined none.
        package var type: CoreV1.ProfileType {
            get { CoreV1.ProfileType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The name of the profile on the node. Needed with type Localhost, and forbidden otherwise.
        package var localhostProfile: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume that is attached to a node.
    ///
    /// k8s.io.api.core.v1.AttachedVolume
    package struct AttachedVolume: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 710) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The volume's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The path of its device on the node.
        package var devicePath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// k8s.io.api.core.v1.AvoidPods
    package struct AvoidPods: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 711) }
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
    package struct AzureDiskVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 712) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the disk.
        package var diskName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The address of the disk in the blob store or of the managed disk.
        package var diskURI: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How the host caches: None, ReadOnly or ReadWrite, the default.
        package var cachingMode: CoreV1.AzureDataDiskCachingMode? {
            get { self.underlying[optional: 3].map(CoreV1.AzureDataDiskCachingMode.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Shared (several disks in a storage account, the default), Dedicated (one) or Managed.
        package var kind: CoreV1.AzureDataDiskKind? {
            get { self.underlying[optional: 6].map(CoreV1.AzureDataDiskKind.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
    }

    /// A file share of Azure.
    ///
    /// k8s.io.api.core.v1.AzureFilePersistentVolumeSource
    package struct AzureFilePersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 713) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Secret with the account's name and key.
        package var secretName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the share.
        package var shareName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The namespace of the Secret; that of the claim when not set.
        package var secretNamespace: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A file share of Azure.
    ///
    /// k8s.io.api.core.v1.AzureFileVolumeSource
    package struct AzureFileVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 714) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Secret with the account's name and key.
        package var secretName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the share.
        package var shareName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Assigns a pod to a node. Schedulers create it as the subresource binding of the pod.
    ///
    /// k8s.io.api.core.v1.Binding
    package struct Binding: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 715) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The node.
        package var target: CoreV1.ObjectReference {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A volume that a CSI driver manages.
    ///
    /// k8s.io.api.core.v1.CSIPersistentVolumeSource
    package struct CSIPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 716) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the driver.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The driver's own identifier of the volume.
        package var volumeHandle: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Further properties of the volume, for the driver.
        package var volumeAttributes: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// The Secret for attaching and detaching the volume.
        package var controllerPublishSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The Secret for preparing the volume on a node.
        package var nodeStageSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The Secret for mounting the volume into a pod.
        package var nodePublishSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The Secret for enlarging the volume.
        package var controllerExpandSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The Secret for enlarging the volume's file system on the node.
        package var nodeExpandSecretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
    }

    /// A volume that a CSI driver makes for this pod alone.
    ///
    /// k8s.io.api.core.v1.CSIVolumeSource
    package struct CSIVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 717) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the driver.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The file system of the volume. When not set, the driver chooses.
        package var fsType: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Further properties of the volume, for the driver.
        package var volumeAttributes: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        /// The Secret for mounting the volume into the pod.
        package var nodePublishSecretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Changes to the Linux capabilities that the runtime gives to a container.
    ///
    /// k8s.io.api.core.v1.Capabilities
    package struct Capabilities: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 718) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Capabilities to give beyond the runtime's, without CAP_: NET_ADMIN. ALL stands for every one.
        package var add: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Capabilities to take away. ALL stands for every one.
        package var drop: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A directory of a Ceph file system.
    ///
    /// k8s.io.api.core.v1.CephFSPersistentVolumeSource
    package struct CephFSPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 719) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The addresses of Ceph's monitors.
        package var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The directory to mount; / by default.
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The user's name; admin by default.
        package var user: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/user.secret by default. secretRef goes before it.
        package var secretFile: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A directory of a Ceph file system.
    ///
    /// k8s.io.api.core.v1.CephFSVolumeSource
    package struct CephFSVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 720) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The addresses of Ceph's monitors.
        package var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The directory to mount; / by default.
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The user's name; admin by default.
        package var user: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/user.secret by default. secretRef goes before it.
        package var secretFile: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A disk of OpenStack Cinder.
    ///
    /// k8s.io.api.core.v1.CinderPersistentVolumeSource
    package struct CinderPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 721) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier of the disk.
        package var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A disk of OpenStack Cinder.
    ///
    /// k8s.io.api.core.v1.CinderVolumeSource
    package struct CinderVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 722) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier of the disk.
        package var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// How long a client stays with the same pod.
    ///
    /// k8s.io.api.core.v1.ClientIPConfig
    package struct ClientIPConfig: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 723) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Seconds after which the choice is forgotten: 1 to 86400, 10800 by default.
        package var timeoutSeconds: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Puts the certificates of ClusterTrustBundle objects into a file.
    ///
    /// k8s.io.api.core.v1.ClusterTrustBundleProjection
    package struct ClusterTrustBundleProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 724) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One bundle by its name. Not along with signerName and labelSelector.
        package var name: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// All bundles of this signer that labelSelector selects.
        package var signerName: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Which of the signer's bundles are meant. None are when it is not set, all when it is empty.
        package var labelSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The file, relative to the volume.
        package var path: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// How one check of a component went.
    ///
    /// k8s.io.api.core.v1.ComponentCondition
    package struct ComponentCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 725) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The condition: Healthy.
        package var type: CoreV1.ComponentConditionType {
            get { CoreV1.ComponentConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// An error code, when the check itself failed.
        package var error: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// The health of a part of the control plane. Deprecated since v1.19; ask the parts themselves.
    ///
    /// k8s.io.api.core.v1.ComponentStatus
    package struct ComponentStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 726) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How the checks went.
        package var conditions: [CoreV1.ComponentCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of ComponentStatus objects.
    ///
    /// k8s.io.api.core.v1.ComponentStatusList
    package struct ComponentStatusList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 727) }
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
    package struct ConfigMap: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 728) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entries whose values are UTF-8 text. Keys are made of letters, digits, -, _ and . only.
        package var data: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The entries whose values are bytes, in base64. No key may also be in data.
        package var binaryData: [String: [UInt8]] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// true forbids any later change of the entries, and of this field. false by default.
        package var immutable: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Takes every entry of a ConfigMap as an environment variable.
    ///
    /// k8s.io.api.core.v1.ConfigMapEnvSource
    package struct ConfigMapEnvSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 729) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One entry of a ConfigMap in the pod's namespace.
    ///
    /// k8s.io.api.core.v1.ConfigMapKeySelector
    package struct ConfigMapKeySelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 730) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entry's key.
        package var key: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A list of ConfigMap objects.
    ///
    /// k8s.io.api.core.v1.ConfigMapList
    package struct ConfigMapList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 731) }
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
    package struct ConfigMapNodeConfigSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 732) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        package var namespace: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        package var name: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        package var uid: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        package var resourceVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Identifies the ConfigMap or the entry in it. No longer used.
        package var kubeletConfigKey: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// Puts entries of a ConfigMap as files into a projected volume.
    ///
    /// k8s.io.api.core.v1.ConfigMapProjection
    package struct ConfigMapProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 733) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        package var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Files made from the entries of a ConfigMap.
    ///
    /// k8s.io.api.core.v1.ConfigMapVolumeSource
    package struct ConfigMapVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 734) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        package var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        package var defaultMode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// One program to run in a pod, with its image and surroundings.
    ///
    /// k8s.io.api.core.v1.Container
    package struct Container: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 735) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container's name, unique within the pod. A DNS label. It cannot be changed.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The image to run. A name without a registry means one on Docker Hub, and without tag or digest, the tag
        /// latest.
        package var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The program to run, in place of the image's ENTRYPOINT. It is run without a shell. $(NAME) is replaced by
        /// the variable's value; $$ stands for $.
        package var command: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The program's arguments, in place of the image's CMD. $(NAME) is replaced by the variable's value; $$ stands
        /// for $.
        package var args: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The directory to start in. The image's own when not set.
        package var workingDir: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The ports that the container listens on. A port not named here can be reached all the same.
        package var ports: [CoreV1.ContainerPort] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Environment variables. They go before those of envFrom.
        package var env: [CoreV1.EnvVar] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// How much of CPU, memory and others the container asks for, and may use at most.
        package var resources: CoreV1.ResourceRequirements {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Where the pod's volumes stand in the container's file system.
        package var volumeMounts: [CoreV1.VolumeMount] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Checks that the container is alive. When it fails, the container is restarted.
        package var livenessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Checks that the container can serve. While it fails, Services send nothing to the pod.
        package var readinessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// What to do after the container's start and before its end.
        package var lifecycle: CoreV1.Lifecycle? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// The file in which the container may leave a last message for its status, up to 4096 bytes.
        /// /dev/termination-log by default.
        package var terminationMessagePath: String {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        package var imagePullPolicy: CoreV1.PullPolicy {
            get { CoreV1.PullPolicy(rawValue: self.underlying[14]) }
            set { self.underlying[14] = newValue.rawValue }
        }
        /// Rights and limits of the container. They go before the pod's own.
        package var securityContext: CoreV1.SecurityContext? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// Keeps the standard input open, so that one can attach to it. false by default.
        package var stdin: Bool {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Closes the standard input when the first client that attached to it leaves. false by default.
        package var stdinOnce: Bool {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// Gives the container a terminal. Needs stdin. false by default.
        package var tty: Bool {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        /// ConfigMaps and Secrets whose entries become environment variables. Of equal names, the later one counts.
        package var envFrom: [CoreV1.EnvFromSource] {
            get { self.underlying[list: 19] }
            set { self.underlying[list: 19] = newValue }
        }
        /// File, the default, takes the last message from the file. FallbackToLogsOnError takes the end of the log when
        /// the file is empty and the container failed.
        package var terminationMessagePolicy: CoreV1.TerminationMessagePolicy {
            get { CoreV1.TerminationMessagePolicy(rawValue: self.underlying[20]) }
            set { self.underlying[20] = newValue.rawValue }
        }
        /// Where the pod's block volumes stand as devices.
        package var volumeDevices: [CoreV1.VolumeDevice] {
            get { self.underlying[list: 21] }
            set { self.underlying[list: 21] = newValue }
        }
        /// Checks that the container has started. Until it succeeds, the other probes wait; when it fails for good, the
        /// container is restarted.
        package var startupProbe: CoreV1.Probe? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// What a change of a resource means for the running container.
        package var resizePolicy: [CoreV1.ContainerResizePolicy] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// Only for init containers, and only Always: the container starts before the others and keeps running beside
        /// them (a sidecar).
        package var restartPolicy: CoreV1.RestartPolicy? {
            get { self.underlying[optional: 24].map(CoreV1.RestartPolicy.init(rawValue:)) }
            set { self.underlying[optional: 24] = newValue?.rawValue }
        }
        /// Up to 20 rules for when the container exits. The first that matches decides, and otherwise the container's
        /// `restartPolicy`, which must be set.
        package var restartPolicyRules: [CoreV1.ContainerRestartRule] {
            get { self.underlying[list: 25] }
            set { self.underlying[list: 25] = newValue }
        }
    }

    /// Links a container's extended resource to a request of a ResourceClaim.
    ///
    /// k8s.io.api.core.v1.ContainerExtendedResourceRequest
    package struct ContainerExtendedResourceRequest: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 736) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container that asks for the resource.
        package var containerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The extended resource.
        package var resourceName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The request in the claim that provides it.
        package var requestName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An image that a node holds.
    ///
    /// k8s.io.api.core.v1.ContainerImage
    package struct ContainerImage: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 737) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The names of the image, by tag and by digest.
        package var names: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Its size in bytes.
        package var sizeBytes: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A port that a container listens on.
    ///
    /// k8s.io.api.core.v1.ContainerPort
    package struct ContainerPort: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 738) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A name that Services can use for the port. At most 15 characters, unique within the pod.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A port of the node that leads to this one. With hostNetwork it must equal containerPort. Most pods need
        /// none.
        package var hostPort: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the port, 1 to 65535.
        package var containerPort: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// The address of the node on which hostPort is open. All by default.
        package var hostIP: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// What a change of one resource means for the running container.
    ///
    /// k8s.io.api.core.v1.ContainerResizePolicy
    package struct ContainerResizePolicy: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 739) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource: cpu or memory.
        package var resourceName: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// NotRequired, the default, changes the limits under way. RestartContainer restarts it.
        package var restartPolicy: CoreV1.ResourceResizeRestartPolicy {
            get { CoreV1.ResourceResizeRestartPolicy(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// A reaction to certain exit codes of a container.
    ///
    /// k8s.io.api.core.v1.ContainerRestartRule
    package struct ContainerRestartRule: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 740) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Restart starts this container again, and RestartAllContainers the whole pod, from its first init container.
        package var action: CoreV1.ContainerRestartRuleAction {
            get { CoreV1.ContainerRestartRuleAction(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The exit codes that the rule applies to.
        package var exitCodes: CoreV1.ContainerRestartRuleOnExitCodes? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A condition on a container's exit code.
    ///
    /// k8s.io.api.core.v1.ContainerRestartRuleOnExitCodes
    package struct ContainerRestartRuleOnExitCodes: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 741) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether the exit code must be among the values (In) or not (NotIn).
        package var `operator`: CoreV1.ExitCodesOperator {
            get { CoreV1.ExitCodesOperator(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Up to 255 exit codes.
        package var values: [Int32] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What a container is doing. At most one of the members is set; waiting is meant when none is.
    ///
    /// k8s.io.api.core.v1.ContainerState
    package struct ContainerState: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 742) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container is not running yet, or not any more.
        package var waiting: CoreV1.ContainerStateWaiting? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The container is running.
        package var running: CoreV1.ContainerStateRunning? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The container has ended.
        package var terminated: CoreV1.ContainerStateTerminated? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A running container.
    ///
    /// k8s.io.api.core.v1.ContainerStateRunning
    package struct ContainerStateRunning: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 743) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// When it was started.
        package var startedAt: MetaV1.Time {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A container that has ended.
    ///
    /// k8s.io.api.core.v1.ContainerStateTerminated
    package struct ContainerStateTerminated: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 744) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The status that its process exited with.
        package var exitCode: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The signal that ended it, where one did.
        package var signal: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// One word on why it ended, such as Completed, Error or OOMKilled.
        package var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The last message that the container left.
        package var message: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// When it was started.
        package var startedAt: MetaV1.Time {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// When it ended.
        package var finishedAt: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Its identifier, as TYPE://ID.
        package var containerID: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// A container that is about to start.
    ///
    /// k8s.io.api.core.v1.ContainerStateWaiting
    package struct ContainerStateWaiting: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 745) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// One word on what it waits for, such as ContainerCreating or ImagePullBackOff.
        package var reason: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The details, for people.
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// What a node reports about a container.
    ///
    /// k8s.io.api.core.v1.ContainerStatus
    package struct ContainerStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 746) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What it is doing now.
        package var state: CoreV1.ContainerState {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How it ended last time.
        package var lastState: CoreV1.ContainerState {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether its readiness probe succeeds. Without one, whether it has started.
        package var ready: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many times it was restarted.
        package var restartCount: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The image that it runs. It may be another name for the image asked for.
        package var image: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The identifier of the image.
        package var imageID: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// Its identifier, as TYPE://ID.
        package var containerID: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Whether its startup probe has succeeded and the hook postStart is done.
        package var started: Bool? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The requests that the node has granted.
        package var allocatedResources: [String: Resource.Quantity] {
            get { self.underlying[map: 10] }
            set { self.underlying[map: 10] = newValue }
        }
        /// The requests and limits in force.
        package var resources: CoreV1.ResourceRequirements? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The volumes in its file system.
        package var volumeMounts: [CoreV1.VolumeMountStatus] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
        /// The user that its first process runs as.
        package var user: CoreV1.ContainerUser? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The health of devices given to it.
        package var allocatedResourcesStatus: [CoreV1.ResourceStatus] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
        /// The signal that will stop the container.
        package var stopSignal: String? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
    }

    /// The user that a container's first process runs as.
    ///
    /// k8s.io.api.core.v1.ContainerUser
    package struct ContainerUser: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 747) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The user on Linux.
        package var linux: CoreV1.LinuxContainerUser? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A port that a service of the node listens on.
    ///
    /// k8s.io.api.core.v1.DaemonEndpoint
    package struct DaemonEndpoint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 748) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The number of the port.
        package var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Puts facts about the pod as files into a projected volume.
    ///
    /// k8s.io.api.core.v1.DownwardAPIProjection
    package struct DownwardAPIProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 749) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The files.
        package var items: [CoreV1.DownwardAPIVolumeFile] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A file with a fact about the pod.
    ///
    /// k8s.io.api.core.v1.DownwardAPIVolumeFile
    package struct DownwardAPIVolumeFile: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 750) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The file, relative to the volume. No part of it may be "..".
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A field of the pod: its name, namespace, uid, labels or annotations.
        package var fieldRef: CoreV1.ObjectFieldSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A request or limit of a container.
        package var resourceFieldRef: CoreV1.ResourceFieldSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The permission bits of the file, 0 to 0777. defaultMode applies when not set.
        package var mode: Int32? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Files with facts about the pod.
    ///
    /// k8s.io.api.core.v1.DownwardAPIVolumeSource
    package struct DownwardAPIVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 751) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The files.
        package var items: [CoreV1.DownwardAPIVolumeFile] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        package var defaultMode: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A directory that is empty at first and goes with the pod.
    ///
    /// k8s.io.api.core.v1.EmptyDirVolumeSource
    package struct EmptyDirVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 752) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Where the files are kept. Memory keeps them in a tmpfs, which counts as memory used. By default they are on
        /// the node's disk.
        package var medium: CoreV1.StorageMedium {
            get { CoreV1.StorageMedium(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// How much it may hold. Beyond that the pod is evicted. No limit by default.
        package var sizeLimit: Resource.Quantity? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One address that a Service leads to.
    ///
    /// k8s.io.api.core.v1.EndpointAddress
    package struct EndpointAddress: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 753) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address. Not a loopback, link-local or multicast one.
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object behind the address, mostly a pod.
        package var targetRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The name of the endpoint in DNS.
        package var hostname: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The node that the endpoint is on.
        package var nodeName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// One port that a Service leads to.
    ///
    /// k8s.io.api.core.v1.EndpointPort
    package struct EndpointPort: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 754) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port's name. It must be that of the Service's port; may be empty if there is just one.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The number of the port.
        package var port: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The protocol spoken on the port, such as kubernetes.io/h2c.
        package var appProtocol: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Addresses with the same ports. Each address goes with each port.
    ///
    /// k8s.io.api.core.v1.EndpointSubset
    package struct EndpointSubset: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 755) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Addresses that are ready.
        package var addresses: [CoreV1.EndpointAddress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Addresses that are not ready, because they start, end or fail their probe.
        package var notReadyAddresses: [CoreV1.EndpointAddress] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The ports of the addresses.
        package var ports: [CoreV1.EndpointPort] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// The addresses that a Service leads to. EndpointSlices hold the same in parts.
    ///
    /// k8s.io.api.core.v1.Endpoints
    package struct Endpoints: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 756) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The addresses, grouped by their ports.
        package var subsets: [CoreV1.EndpointSubset] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A list of Endpoints objects.
    ///
    /// k8s.io.api.core.v1.EndpointsList
    package struct EndpointsList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 757) }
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
    package struct EnvFromSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 758) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Text to put before each key.
        package var prefix: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A ConfigMap.
        package var configMapRef: CoreV1.ConfigMapEnvSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A Secret.
        package var secretRef: CoreV1.SecretEnvSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// One environment variable.
    ///
    /// k8s.io.api.core.v1.EnvVar
    package struct EnvVar: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 759) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The variable's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value. $(NAME) is replaced by an earlier variable's value; $$ stands for $. Empty by default.
        package var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where to take the value from. Not along with value.
        package var valueFrom: CoreV1.EnvVarSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// Where a variable's value comes from. Just one member is set.
    ///
    /// k8s.io.api.core.v1.EnvVarSource
    package struct EnvVarSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 760) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A field of the pod, such as metadata.name, spec.nodeName or status.podIP.
        package var fieldRef: CoreV1.ObjectFieldSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A request or limit of a container.
        package var resourceFieldRef: CoreV1.ResourceFieldSelector? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// An entry of a ConfigMap.
        package var configMapKeyRef: CoreV1.ConfigMapKeySelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// An entry of a Secret.
        package var secretKeyRef: CoreV1.SecretKeySelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A variable from a file in an emptyDir volume, read when the container starts.
        package var fileKeyRef: CoreV1.FileKeySelector? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A container added to a running pod, to look into it. It is never restarted, and cannot be removed.
    ///
    /// k8s.io.api.core.v1.EphemeralContainer
    package struct EphemeralContainer: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 761) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var ephemeralContainerCommon: CoreV1.EphemeralContainerCommon {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The container whose processes this one shall see. The pod's own setting applies when not set.
        package var targetContainerName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// What an ephemeral container has in common with other containers.
    ///
    /// k8s.io.api.core.v1.EphemeralContainerCommon
    package struct EphemeralContainerCommon: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 762) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container's name, unique within the pod. A DNS label. It cannot be changed.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The image to run. A name without a registry means one on Docker Hub, and without tag or digest, the tag
        /// latest.
        package var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The program to run, in place of the image's ENTRYPOINT. It is run without a shell. $(NAME) is replaced by
        /// the variable's value; $$ stands for $.
        package var command: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// The program's arguments, in place of the image's CMD. $(NAME) is replaced by the variable's value; $$ stands
        /// for $.
        package var args: [String] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The directory to start in. The image's own when not set.
        package var workingDir: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var ports: [CoreV1.ContainerPort] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
        /// Environment variables. They go before those of envFrom.
        package var env: [CoreV1.EnvVar] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var resources: CoreV1.ResourceRequirements {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Where the pod's volumes stand in the container's file system.
        package var volumeMounts: [CoreV1.VolumeMount] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var livenessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var readinessProbe: CoreV1.Probe? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var lifecycle: CoreV1.Lifecycle? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// The file in which the container may leave a last message for its status, up to 4096 bytes.
        /// /dev/termination-log by default.
        package var terminationMessagePath: String {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        package var imagePullPolicy: CoreV1.PullPolicy {
            get { CoreV1.PullPolicy(rawValue: self.underlying[14]) }
            set { self.underlying[14] = newValue.rawValue }
        }
        /// Rights and limits of the container. They go before the pod's own.
        package var securityContext: CoreV1.SecurityContext? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// Keeps the standard input open, so that one can attach to it. false by default.
        package var stdin: Bool {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Closes the standard input when the first client that attached to it leaves. false by default.
        package var stdinOnce: Bool {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// Gives the container a terminal. Needs stdin. false by default.
        package var tty: Bool {
            get { self.underlying[18] }
            set { self.underlying[18] = newValue }
        }
        /// ConfigMaps and Secrets whose entries become environment variables. Of equal names, the later one counts.
        package var envFrom: [CoreV1.EnvFromSource] {
            get { self.underlying[list: 19] }
            set { self.underlying[list: 19] = newValue }
        }
        /// File, the default, takes the last message from the file. FallbackToLogsOnError takes the end of the log when
        /// the file is empty and the container failed.
        package var terminationMessagePolicy: CoreV1.TerminationMessagePolicy {
            get { CoreV1.TerminationMessagePolicy(rawValue: self.underlying[20]) }
            set { self.underlying[20] = newValue.rawValue }
        }
        /// Where the pod's block volumes stand as devices.
        package var volumeDevices: [CoreV1.VolumeDevice] {
            get { self.underlying[list: 21] }
            set { self.underlying[list: 21] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var startupProbe: CoreV1.Probe? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var resizePolicy: [CoreV1.ContainerResizePolicy] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// Not allowed for ephemeral containers.
        package var restartPolicy: CoreV1.RestartPolicy? {
            get { self.underlying[optional: 24].map(CoreV1.RestartPolicy.init(rawValue:)) }
            set { self.underlying[optional: 24] = newValue?.rawValue }
        }
        /// Not allowed for ephemeral containers.
        package var restartPolicyRules: [CoreV1.ContainerRestartRule] {
            get { self.underlying[list: 25] }
            set { self.underlying[list: 25] = newValue }
        }
    }

    /// A volume made from a claim that lives as long as the pod.
    ///
    /// k8s.io.api.core.v1.EphemeralVolumeSource
    package struct EphemeralVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 763) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the claim is made from. It is named POD-VOLUME.
        package var volumeClaimTemplate: CoreV1.PersistentVolumeClaimTemplate? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Something that happened to an object. Events are kept for a short time only, and may be lost.
    ///
    /// k8s.io.api.core.v1.Event
    package struct Event: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 764) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object.
        package var involvedObject: CoreV1.ObjectReference {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What happened, in one word, for programs.
        package var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// What happened, for people.
        package var message: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Who reports it.
        package var source: CoreV1.EventSource {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// When it happened first.
        package var firstTimestamp: MetaV1.Time {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// When it happened last.
        package var lastTimestamp: MetaV1.Time {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// How many times it happened.
        package var count: Int32 {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Normal or Warning.
        package var type: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// When it was seen first.
        package var eventTime: MetaV1.MicroTime {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// How often it has happened, while it goes on.
        package var series: CoreV1.EventSeries? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// What was done or failed.
        package var action: String {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Another object that takes part.
        package var related: CoreV1.ObjectReference? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The program that reports it, such as kubelet.
        package var reportingComponent: String {
            get { self.underlying[14] }
            set { self.underlying[14] = newValue }
        }
        /// Which of the programs, such as the node's name.
        package var reportingInstance: String {
            get { self.underlying[15] }
            set { self.underlying[15] = newValue }
        }
    }

    /// A list of Event objects.
    ///
    /// k8s.io.api.core.v1.EventList
    package struct EventList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 765) }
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
    package struct EventSeries: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 766) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many times it has happened.
        package var count: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When it was seen last.
        package var lastObservedTime: MetaV1.MicroTime {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Who reports an event.
    ///
    /// k8s.io.api.core.v1.EventSource
    package struct EventSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 767) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The program.
        package var component: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The node that the program runs on.
        package var host: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A command to run in the container. It succeeds with exit status 0.
    ///
    /// k8s.io.api.core.v1.ExecAction
    package struct ExecAction: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 768) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The program and its arguments. It is run without a shell.
        package var command: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A disk on Fibre Channel.
    ///
    /// k8s.io.api.core.v1.FCVolumeSource
    package struct FCVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 769) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The world wide names of the targets. Together with lun.
        package var targetWWNs: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The number of the unit at the target.
        package var lun: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// World wide identifiers of the volume, in place of targetWWNs and lun.
        package var wwids: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// A variable in a file of `NAME='value'` lines.
    ///
    /// k8s.io.api.core.v1.FileKeySelector
    package struct FileKeySelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 770) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The emptyDir volume that has the file.
        package var volumeName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file's path inside the volume, without `..`.
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The variable's name in the file.
        package var key: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Lets the container start without the variable if it is not found.
        package var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A volume of a driver that is a program on the node. Superseded by CSI.
    ///
    /// k8s.io.api.core.v1.FlexPersistentVolumeSource
    package struct FlexPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 771) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the driver.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Further options for the driver.
        package var options: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
    }

    /// A volume of a driver that is a program on the node. Superseded by CSI.
    ///
    /// k8s.io.api.core.v1.FlexVolumeSource
    package struct FlexVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 772) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the driver.
        package var driver: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Further options for the driver.
        package var options: [String: String] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
    }

    /// A volume of Flocker, which is no longer maintained.
    ///
    /// k8s.io.api.core.v1.FlockerVolumeSource
    package struct FlockerVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 773) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the data set. Superseded by datasetUUID.
        package var datasetName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The identifier of the data set.
        package var datasetUUID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A disk of Google Compute Engine. It must exist, in the zone of the node.
    ///
    /// k8s.io.api.core.v1.GCEPersistentDiskVolumeSource
    package struct GCEPersistentDiskVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 774) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the disk.
        package var pdName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the partition to mount; 0 or unset for the whole disk.
        package var partition: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A question to the gRPC health service.
    ///
    /// k8s.io.api.core.v1.GRPCAction
    package struct GRPCAction: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 775) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port to ask at, 1 to 65535.
        package var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The service to ask about. Empty, the default, is the server as a whole.
        package var service: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A directory with a clone of a git repository. Deprecated: clone it in an init container.
    ///
    /// k8s.io.api.core.v1.GitRepoVolumeSource
    package struct GitRepoVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 776) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address of the repository.
        package var repository: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The commit to check out.
        package var revision: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The directory to clone into; . is the volume itself.
        package var directory: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A volume of GlusterFS.
    ///
    /// k8s.io.api.core.v1.GlusterfsPersistentVolumeSource
    package struct GlusterfsPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 777) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Endpoints object with the servers' addresses.
        package var endpoints: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the volume.
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The namespace of the endpoints; that of the claim when not set.
        package var endpointsNamespace: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A volume of GlusterFS.
    ///
    /// k8s.io.api.core.v1.GlusterfsVolumeSource
    package struct GlusterfsVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 778) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Endpoints object with the servers' addresses.
        package var endpoints: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the volume.
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A GET request. It succeeds with a status from 200 to 399.
    ///
    /// k8s.io.api.core.v1.HTTPGetAction
    package struct HTTPGetAction: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 779) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path to ask for; / by default.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The port to ask at: a number, or the name of a port of the container.
        package var port: IntStr.IntOrString {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The host to ask; the pod's own address by default. To set the header Host, use httpHeaders.
        package var host: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// HTTP, the default, or HTTPS. The certificate is not verified.
        package var scheme: CoreV1.URIScheme {
            get { CoreV1.URIScheme(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// Further headers of the request.
        package var httpHeaders: [CoreV1.HTTPHeader] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
    }

    /// One header of a request.
    ///
    /// k8s.io.api.core.v1.HTTPHeader
    package struct HTTPHeader: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 780) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The header's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The header's value.
        package var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A line of the pod's /etc/hosts.
    ///
    /// k8s.io.api.core.v1.HostAlias
    package struct HostAlias: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 781) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address.
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The names for it.
        package var hostnames: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// One address of a node.
    ///
    /// k8s.io.api.core.v1.HostIP
    package struct HostIP: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 782) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address.
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A file or directory of the node. It gives the pod a way to the node, so most clusters forbid it.
    ///
    /// k8s.io.api.core.v1.HostPathVolumeSource
    package struct HostPathVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 783) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path on the node. A symbolic link is followed.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What must be there: Directory, File, Socket, CharDevice or BlockDevice; DirectoryOrCreate and FileOrCreate
        /// make it. Nothing is checked by default.
        package var type: CoreV1.HostPathType? {
            get { self.underlying[optional: 2].map(CoreV1.HostPathType.init(rawValue:)) }
            set { self.underlying[optional: 2] = newValue?.rawValue }
        }
    }

    /// A disk on iSCSI.
    ///
    /// k8s.io.api.core.v1.ISCSIPersistentVolumeSource
    package struct ISCSIPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 784) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address of the target, with the port unless that is 860 or 3260.
        package var targetPortal: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The qualified name of the target.
        package var iqn: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the unit at the target.
        package var lun: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The interface that the initiator uses; default by default.
        package var iscsiInterface: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Further addresses of the target.
        package var portals: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Whether discovery is authenticated by CHAP.
        package var chapAuthDiscovery: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Whether the session is authenticated by CHAP.
        package var chapAuthSession: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The initiator's own name, in place of the node's.
        package var initiatorName: String? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// A disk on iSCSI.
    ///
    /// k8s.io.api.core.v1.ISCSIVolumeSource
    package struct ISCSIVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 785) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address of the target, with the port unless that is 860 or 3260.
        package var targetPortal: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The qualified name of the target.
        package var iqn: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The number of the unit at the target.
        package var lun: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The interface that the initiator uses; default by default.
        package var iscsiInterface: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Further addresses of the target.
        package var portals: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Whether discovery is authenticated by CHAP.
        package var chapAuthDiscovery: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Whether the session is authenticated by CHAP.
        package var chapAuthSession: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The initiator's own name, in place of the node's.
        package var initiatorName: String? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// The files of an image, read-only.
    ///
    /// k8s.io.api.core.v1.ImageVolumeSource
    package struct ImageVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 786) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The image, named as for containers.
        package var reference: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// When to ask the registry: Always, IfNotPresent or Never. Always by default for the tag latest, IfNotPresent
        /// for all others.
        package var pullPolicy: CoreV1.PullPolicy {
            get { CoreV1.PullPolicy(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// The state of an image volume.
    ///
    /// k8s.io.api.core.v1.ImageVolumeStatus
    package struct ImageVolumeStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 787) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The mounted image, with its digest.
        package var imageRef: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// Puts one entry into a file.
    ///
    /// k8s.io.api.core.v1.KeyToPath
    package struct KeyToPath: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 788) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The entry's key.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file, relative to the volume. No part of it may be "..".
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The permission bits of the file, 0 to 0777. defaultMode applies when not set.
        package var mode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// What to do at a container's start and end.
    ///
    /// k8s.io.api.core.v1.Lifecycle
    package struct Lifecycle: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 789) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Done right after the start, alongside the program. When it fails, the container is ended.
        package var postStart: CoreV1.LifecycleHandler? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Done before the container is told to end. The time it takes counts towards the pod's grace period.
        package var preStop: CoreV1.LifecycleHandler? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The signal that stops the container, instead of its image's. It needs `spec.os.name`.
        package var stopSignal: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// One thing to do. Just one member is set.
    ///
    /// k8s.io.api.core.v1.LifecycleHandler
    package struct LifecycleHandler: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 790) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Run a command in the container.
        package var exec: CoreV1.ExecAction? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Send an HTTP request.
        package var httpGet: CoreV1.HTTPGetAction? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Not supported for hooks; kept for old objects.
        package var tcpSocket: CoreV1.TCPSocketAction? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Wait.
        package var sleep: CoreV1.SleepAction? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Limits and defaults for the resources of single objects in a namespace.
    ///
    /// k8s.io.api.core.v1.LimitRange
    package struct LimitRange: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 791) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The limits.
        package var spec: CoreV1.LimitRangeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Limits for one kind of thing.
    ///
    /// k8s.io.api.core.v1.LimitRangeItem
    package struct LimitRangeItem: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 792) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What is limited: Pod, Container or PersistentVolumeClaim.
        package var type: CoreV1.LimitType {
            get { CoreV1.LimitType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The most that may be asked for, by resource.
        package var max: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The least that must be asked for, by resource.
        package var min: [String: Resource.Quantity] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// The limits that containers without any get, by resource.
        package var `default`: [String: Resource.Quantity] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        /// The requests that containers without any get, by resource.
        package var defaultRequest: [String: Resource.Quantity] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// How many times larger than the request a limit may be, by resource.
        package var maxLimitRequestRatio: [String: Resource.Quantity] {
            get { self.underlying[map: 6] }
            set { self.underlying[map: 6] = newValue }
        }
    }

    /// A list of LimitRange objects.
    ///
    /// k8s.io.api.core.v1.LimitRangeList
    package struct LimitRangeList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 793) }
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
    package struct LimitRangeSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 794) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The limits, by kind of thing.
        package var limits: [CoreV1.LimitRangeItem] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A user on Linux.
    ///
    /// k8s.io.api.core.v1.LinuxContainerUser
    package struct LinuxContainerUser: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 795) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The user's number.
        package var uid: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The number of the first group.
        package var gid: Int64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The numbers of all further groups.
        package var supplementalGroups: [Int64] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// k8s.io.api.core.v1.List
    package struct List: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 796) }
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
    package struct LoadBalancerIngress: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 797) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address, where the load balancer has one.
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name, where the load balancer has one.
        package var hostname: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// VIP when packets arrive with the balancer's address, Proxy when with a node's or pod's.
        package var ipMode: CoreV1.LoadBalancerIPMode? {
            get { self.underlying[optional: 3].map(CoreV1.LoadBalancerIPMode.init(rawValue:)) }
            set { self.underlying[optional: 3] = newValue?.rawValue }
        }
        /// The ports that are open, and any errors.
        package var ports: [CoreV1.PortStatus] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
    }

    /// The state of a load balancer.
    ///
    /// k8s.io.api.core.v1.LoadBalancerStatus
    package struct LoadBalancerStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 798) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ways to it.
        package var ingress: [CoreV1.LoadBalancerIngress] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// Names an object in the same namespace.
    ///
    /// k8s.io.api.core.v1.LocalObjectReference
    package struct LocalObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 799) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A disk, partition or directory of one node. Needs nodeAffinity.
    ///
    /// k8s.io.api.core.v1.LocalVolumeSource
    package struct LocalVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 800) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path on the node.
        package var path: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system to make when path is an unformatted device. Found out by default.
        package var fsType: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How a change of the volume's attributes goes.
    ///
    /// k8s.io.api.core.v1.ModifyVolumeStatus
    package struct ModifyVolumeStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 801) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The class to change to.
        package var targetVolumeAttributesClassName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pending, InProgress or Infeasible.
        package var status: CoreV1.PersistentVolumeClaimModifyVolumeStatus {
            get { CoreV1.PersistentVolumeClaimModifyVolumeStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
    }

    /// A directory of an NFS server.
    ///
    /// k8s.io.api.core.v1.NFSVolumeSource
    package struct NFSVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 802) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name or address of the server.
        package var server: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The directory that the server exports.
        package var path: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A scope for names. Deleting it deletes everything in it.
    ///
    /// k8s.io.api.core.v1.Namespace
    package struct Namespace: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 803) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What holds the namespace.
        package var spec: CoreV1.NamespaceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the namespace is in use or ending.
        package var status: CoreV1.NamespaceStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a Namespace.
    ///
    /// k8s.io.api.core.v1.NamespaceCondition
    package struct NamespaceCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 804) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: CoreV1.NamespaceConditionType {
            get { CoreV1.NamespaceConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of Namespace objects.
    ///
    /// k8s.io.api.core.v1.NamespaceList
    package struct NamespaceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 805) }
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
    package struct NamespaceSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 806) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Who must be done before the namespace may go.
        package var finalizers: [CoreV1.FinalizerName] {
            get { self.underlying[list: 1].map(CoreV1.FinalizerName.init(rawValue:)) }
            set { self.underlying[list: 1] = newValue.map { $0.rawValue } }
        }
    }

    /// The state of a namespace.
    ///
    /// k8s.io.api.core.v1.NamespaceStatus
    package struct NamespaceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 807) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Active, or Terminating while it is being emptied.
        package var phase: CoreV1.NamespacePhase {
            get { CoreV1.NamespacePhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [CoreV1.NamespaceCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A machine that pods run on.
    ///
    /// k8s.io.api.core.v1.Node
    package struct Node: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 808) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What is wanted of the node.
        package var spec: CoreV1.NodeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// What the node has, and how it is.
        package var status: CoreV1.NodeStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An address of a node.
    ///
    /// k8s.io.api.core.v1.NodeAddress
    package struct NodeAddress: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 809) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS.
        package var type: CoreV1.NodeAddressType {
            get { CoreV1.NodeAddressType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The address or name.
        package var address: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Wishes and demands on a node's labels.
    ///
    /// k8s.io.api.core.v1.NodeAffinity
    package struct NodeAffinity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 810) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What must hold when the pod is placed. Later changes to the node do not evict the pod.
        package var requiredDuringSchedulingIgnoredDuringExecution: CoreV1.NodeSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// What should hold. The node with the largest sum of weights is favoured.
        package var preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.PreferredSchedulingTerm] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// The node's own resources that one ResourceClaim takes.
    ///
    /// k8s.io.api.core.v1.NodeAllocatableResourceClaimStatus
    package struct NodeAllocatableResourceClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 811) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the claim.
        package var resourceClaimName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The containers that use the claim.
        package var containers: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The amounts, by resource.
        package var resources: [String: Resource.Quantity] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
    }

    /// One observation about the state of a Node.
    ///
    /// k8s.io.api.core.v1.NodeCondition
    package struct NodeCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 812) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: CoreV1.NodeConditionType {
            get { CoreV1.NodeConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last reported.
        package var lastHeartbeatTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// The kubelet's configuration from a ConfigMap. No longer used.
    ///
    /// k8s.io.api.core.v1.NodeConfigSource
    package struct NodeConfigSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 813) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// No longer used.
        package var configMap: CoreV1.ConfigMapNodeConfigSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// The kubelet's configuration from a ConfigMap. No longer used.
    ///
    /// k8s.io.api.core.v1.NodeConfigStatus
    package struct NodeConfigStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 814) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// No longer used.
        package var assigned: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// No longer used.
        package var active: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// No longer used.
        package var lastKnownGood: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// No longer used.
        package var error: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// The ports of the node's own services.
    ///
    /// k8s.io.api.core.v1.NodeDaemonEndpoints
    package struct NodeDaemonEndpoints: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 815) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port of the kubelet.
        package var kubeletEndpoint: CoreV1.DaemonEndpoint {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// What the node's container runtime can do, whatever the handler.
    ///
    /// k8s.io.api.core.v1.NodeFeatures
    package struct NodeFeatures: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 816) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether it knows the pod's supplementalGroupsPolicy.
        package var supplementalGroupsPolicy: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A list of Node objects.
    ///
    /// k8s.io.api.core.v1.NodeList
    package struct NodeList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 817) }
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

    /// What a request that is passed on to a node is told.
    ///
    /// k8s.io.api.core.v1.NodeProxyOptions
    package struct NodeProxyOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 818) }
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
    package struct NodeRuntimeHandler: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 819) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The handler's name; empty for the default one.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the handler can do.
        package var features: CoreV1.NodeRuntimeHandlerFeatures? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// What a runtime handler can do.
    ///
    /// k8s.io.api.core.v1.NodeRuntimeHandlerFeatures
    package struct NodeRuntimeHandlerFeatures: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 820) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Whether it can mount trees read-only as a whole.
        package var recursiveReadOnlyMounts: Bool? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Whether it can give pods users of their own.
        package var userNamespaces: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A question to nodes. One of the terms must hold.
    ///
    /// k8s.io.api.core.v1.NodeSelector
    package struct NodeSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 821) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The terms.
        package var nodeSelectorTerms: [CoreV1.NodeSelectorTerm] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A condition that a label or field of a node has to meet.
    ///
    /// k8s.io.api.core.v1.NodeSelectorRequirement
    package struct NodeSelectorRequirement: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 822) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The label's key, or the field's name.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// In, NotIn, Exists, DoesNotExist, Gt or Lt.
        package var `operator`: CoreV1.NodeSelectorOperator {
            get { CoreV1.NodeSelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with: none for Exists and DoesNotExist, one integer for Gt and Lt.
        package var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Requirements that must all hold. An empty term selects nothing.
    ///
    /// k8s.io.api.core.v1.NodeSelectorTerm
    package struct NodeSelectorTerm: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 823) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Requirements on labels.
        package var matchExpressions: [CoreV1.NodeSelectorRequirement] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Requirements on fields. The only one is metadata.name.
        package var matchFields: [CoreV1.NodeSelectorRequirement] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// What is wanted of a node.
    ///
    /// k8s.io.api.core.v1.NodeSpec
    package struct NodeSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 824) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The network that the node's pods get addresses from.
        package var podCIDR: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// No longer used.
        package var externalID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The identifier of the machine at its cloud provider, as PROVIDER://ID.
        package var providerID: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether new pods are kept off the node, as after kubectl cordon.
        package var unschedulable: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// What keeps pods off that do not tolerate it.
        package var taints: [CoreV1.Taint] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// No longer used.
        package var configSource: CoreV1.NodeConfigSource? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// The same for each IP family, at most one each; the first equals podCIDR.
        package var podCIDRs: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
    }

    /// What a node has, and how it is.
    ///
    /// k8s.io.api.core.v1.NodeStatus
    package struct NodeStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 825) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The node's resources in all.
        package var capacity: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// What of them pods may use.
        package var allocatable: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// No longer set.
        package var phase: CoreV1.NodePhase {
            get { CoreV1.NodePhase(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [CoreV1.NodeCondition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The addresses of the node.
        package var addresses: [CoreV1.NodeAddress] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// The ports of the node's own services.
        package var daemonEndpoints: CoreV1.NodeDaemonEndpoints {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The machine's identifiers and the versions of its software.
        package var nodeInfo: CoreV1.NodeSystemInfo {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The images that the node holds.
        package var images: [CoreV1.ContainerImage] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Volumes that are mounted, and must not be detached.
        package var volumesInUse: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// Volumes that are attached.
        package var volumesAttached: [CoreV1.AttachedVolume] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// No longer used.
        package var config: CoreV1.NodeConfigStatus? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The handlers of the container runtime.
        package var runtimeHandlers: [CoreV1.NodeRuntimeHandler] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
        /// What the container runtime can do.
        package var features: CoreV1.NodeFeatures? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// The sorted names of the recent features that the kubelet supports.
        package var declaredFeatures: [String] {
            get { self.underlying[list: 14] }
            set { self.underlying[list: 14] = newValue }
        }
    }

    /// The swap space of a node.
    ///
    /// k8s.io.api.core.v1.NodeSwapStatus
    package struct NodeSwapStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 826) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Its size in bytes.
        package var capacity: Int64? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A machine's identifiers and the versions of its software.
    ///
    /// k8s.io.api.core.v1.NodeSystemInfo
    package struct NodeSystemInfo: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 827) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The machine's identifier from /etc/machine-id.
        package var machineID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The identifier that the machine's firmware gives.
        package var systemUUID: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// An identifier that changes with each boot.
        package var bootID: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The version of the kernel.
        package var kernelVersion: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The name of the operating system.
        package var osImage: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The container runtime and its version, as NAME://VERSION.
        package var containerRuntimeVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The version of the kubelet.
        package var kubeletVersion: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// No longer meaningful.
        package var kubeProxyVersion: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// linux or windows.
        package var operatingSystem: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// The processor's architecture, such as amd64 or arm64.
        package var architecture: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// The node's swap space.
        package var swap: CoreV1.NodeSwapStatus? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
    }

    /// A field of an object.
    ///
    /// k8s.io.api.core.v1.ObjectFieldSelector
    package struct ObjectFieldSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 828) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The version in which the field is named; v1 by default.
        package var apiVersion: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The field, such as metadata.name or metadata.labels['app'].
        package var fieldPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Names an object anywhere.
    ///
    /// k8s.io.api.core.v1.ObjectReference
    package struct ObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 829) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's kind.
        package var kind: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The object's namespace.
        package var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The object's identifier.
        package var uid: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The object's group and version.
        package var apiVersion: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The version of the object that is meant.
        package var resourceVersion: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The part of the object that is meant, such as spec.containers{web}.
        package var fieldPath: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// A volume of the cluster, made by hand or by a provisioner, that one claim can have.
    ///
    /// k8s.io.api.core.v1.PersistentVolume
    package struct PersistentVolume: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 830) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What the volume is, and how it may be used.
        package var spec: CoreV1.PersistentVolumeSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether the volume is free, bound, released or broken.
        package var status: CoreV1.PersistentVolumeStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A demand for storage. A volume that meets it is bound to it, or made for it.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaim
    package struct PersistentVolumeClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 831) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What storage is wanted.
        package var spec: CoreV1.PersistentVolumeClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Which storage there is.
        package var status: CoreV1.PersistentVolumeClaimStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a PersistentVolumeClaim.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimCondition
    package struct PersistentVolumeClaimCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 832) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: CoreV1.PersistentVolumeClaimConditionType {
            get { CoreV1.PersistentVolumeClaimConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last checked.
        package var lastProbeTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A list of PersistentVolumeClaim objects.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimList
    package struct PersistentVolumeClaimList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 833) }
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
    package struct PersistentVolumeClaimSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 834) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How the volume is mounted: ReadWriteOnce (by one node), ReadOnlyMany, ReadWriteMany or ReadWriteOncePod (by
        /// one pod).
        package var accessModes: [CoreV1.PersistentVolumeAccessMode] {
            get { self.underlying[list: 1].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[list: 1] = newValue.map { $0.rawValue } }
        }
        /// How much storage, as requests.storage. It can be raised later where the class allows that.
        package var resources: CoreV1.VolumeResourceRequirements {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The volume that is bound. Set by hand only to demand a certain one.
        package var volumeName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Which volumes may be bound, by their labels.
        package var selector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// The class of the volume. The default class when not set; the empty text demands a volume without one.
        package var storageClassName: String? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Filesystem, the default, or Block for a bare device.
        package var volumeMode: CoreV1.PersistentVolumeMode? {
            get { self.underlying[optional: 6].map(CoreV1.PersistentVolumeMode.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// What the volume is filled from: a VolumeSnapshot or a claim of the same namespace.
        package var dataSource: CoreV1.TypedLocalObjectReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// What the volume is filled from: any kind that a populator knows. It goes before dataSource.
        package var dataSourceRef: CoreV1.TypedObjectReference? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// The class of attributes, such as speed, that the driver shall give the volume. It can be changed.
        package var volumeAttributesClassName: String? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// Which storage a claim has.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimStatus
    package struct PersistentVolumeClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 835) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pending, Bound, or Lost when the volume is gone.
        package var phase: CoreV1.PersistentVolumeClaimPhase {
            get { CoreV1.PersistentVolumeClaimPhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// How the volume can be mounted.
        package var accessModes: [CoreV1.PersistentVolumeAccessMode] {
            get { self.underlying[list: 2].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[list: 2] = newValue.map { $0.rawValue } }
        }
        /// How large the volume is.
        package var capacity: [String: Resource.Quantity] {
            get { self.underlying[map: 3] }
            set { self.underlying[map: 3] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [CoreV1.PersistentVolumeClaimCondition] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// How much was asked for last, while the volume is enlarged.
        package var allocatedResources: [String: Resource.Quantity] {
            get { self.underlying[map: 5] }
            set { self.underlying[map: 5] = newValue }
        }
        /// How the enlarging goes, by resource.
        package var allocatedResourceStatuses: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        /// The class of attributes that the volume has now.
        package var currentVolumeAttributesClassName: String? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// How a change of the attributes goes.
        package var modifyVolumeStatus: CoreV1.ModifyVolumeStatus? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
    }

    /// What claims are made from.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimTemplate
    package struct PersistentVolumeClaimTemplate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 836) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Labels and annotations of the claims.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What storage the claims want.
        package var spec: CoreV1.PersistentVolumeClaimSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// The volume of a claim.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeClaimVolumeSource
    package struct PersistentVolumeClaimVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 837) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The claim, in the pod's namespace.
        package var claimName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Mounts it read-only everywhere in the pod. false by default.
        package var readOnly: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of PersistentVolume objects.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeList
    package struct PersistentVolumeList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 838) }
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
    package struct PersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 839) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A disk of Google Compute Engine. Deprecated: use a CSI driver.
        package var gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A disk of Amazon's Elastic Block Store. Deprecated: use a CSI driver.
        package var awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A file or directory of the node.
        package var hostPath: CoreV1.HostPathVolumeSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A volume of GlusterFS. Deprecated.
        package var glusterfs: CoreV1.GlusterfsPersistentVolumeSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A directory of an NFS server.
        package var nfs: CoreV1.NFSVolumeSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// A block device of Ceph. Deprecated: use a CSI driver.
        package var rbd: CoreV1.RBDPersistentVolumeSource? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// A disk on iSCSI.
        package var iscsi: CoreV1.ISCSIPersistentVolumeSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// A disk of OpenStack Cinder. Deprecated: use a CSI driver.
        package var cinder: CoreV1.CinderPersistentVolumeSource? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// A directory of a Ceph file system. Deprecated: use a CSI driver.
        package var cephfs: CoreV1.CephFSPersistentVolumeSource? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// A disk on Fibre Channel.
        package var fc: CoreV1.FCVolumeSource? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// A volume of Flocker. Deprecated.
        package var flocker: CoreV1.FlockerVolumeSource? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// A volume of a driver that is a program on the node. Deprecated: use a CSI driver.
        package var flexVolume: CoreV1.FlexPersistentVolumeSource? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// A file share of Azure. Deprecated: use a CSI driver.
        package var azureFile: CoreV1.AzureFilePersistentVolumeSource? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// A disk of vSphere. Deprecated: use a CSI driver.
        package var vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// A volume of Quobyte. Deprecated.
        package var quobyte: CoreV1.QuobyteVolumeSource? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// A disk of Azure. Deprecated: use a CSI driver.
        package var azureDisk: CoreV1.AzureDiskVolumeSource? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// A disk of the Photon platform. Deprecated.
        package var photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
        /// A volume of Portworx. Deprecated: use a CSI driver.
        package var portworxVolume: CoreV1.PortworxVolumeSource? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// A volume of ScaleIO. Deprecated.
        package var scaleIO: CoreV1.ScaleIOPersistentVolumeSource? {
            get { self.underlying[optional: 19] }
            set { self.underlying[optional: 19] = newValue }
        }
        /// A disk, partition or directory of one node.
        package var local: CoreV1.LocalVolumeSource? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// A volume of StorageOS. Deprecated.
        package var storageos: CoreV1.StorageOSPersistentVolumeSource? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// A volume of a CSI driver.
        package var csi: CoreV1.CSIPersistentVolumeSource? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
    }

    /// What a volume is, and how it may be used.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeSpec
    package struct PersistentVolumeSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 840) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How large the volume is.
        package var capacity: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Where the volume comes from.
        package var persistentVolumeSource: CoreV1.PersistentVolumeSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How the volume can be mounted: ReadWriteOnce, ReadOnlyMany, ReadWriteMany or ReadWriteOncePod.
        package var accessModes: [CoreV1.PersistentVolumeAccessMode] {
            get { self.underlying[list: 3].map(CoreV1.PersistentVolumeAccessMode.init(rawValue:)) }
            set { self.underlying[list: 3] = newValue.map { $0.rawValue } }
        }
        /// The claim that has the volume, or that alone may get it.
        package var claimRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// What happens when the claim is deleted: Retain keeps the volume, Delete deletes it. Recycle is deprecated.
        /// Retain by default; Delete for volumes made by a provisioner.
        package var persistentVolumeReclaimPolicy: CoreV1.PersistentVolumeReclaimPolicy {
            get { CoreV1.PersistentVolumeReclaimPolicy(rawValue: self.underlying[5]) }
            set { self.underlying[5] = newValue.rawValue }
        }
        /// The class that the volume belongs to. Empty for none.
        package var storageClassName: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Options for mount. They are not checked.
        package var mountOptions: [String] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Filesystem, the default, or Block for a bare device.
        package var volumeMode: CoreV1.PersistentVolumeMode? {
            get { self.underlying[optional: 8].map(CoreV1.PersistentVolumeMode.init(rawValue:)) }
            set { self.underlying[optional: 8] = newValue?.rawValue }
        }
        /// The nodes that can reach the volume. Pods that use it are placed on them.
        package var nodeAffinity: CoreV1.VolumeNodeAffinity? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The class of attributes that the driver has given the volume.
        package var volumeAttributesClassName: String? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
    }

    /// The state of a volume.
    ///
    /// k8s.io.api.core.v1.PersistentVolumeStatus
    package struct PersistentVolumeStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 841) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pending, Available, Bound, Released (its claim is gone) or Failed.
        package var phase: CoreV1.PersistentVolumePhase {
            get { CoreV1.PersistentVolumePhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Why the volume is in this state, for people.
        package var message: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Why the volume is in this state, in one word.
        package var reason: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When phase last changed.
        package var lastPhaseTransitionTime: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A disk of the Photon platform.
    ///
    /// k8s.io.api.core.v1.PhotonPersistentDiskVolumeSource
    package struct PhotonPersistentDiskVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 842) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier of the disk.
        package var pdID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// One or more containers that run together on a node, with one network address and common volumes.
    ///
    /// k8s.io.api.core.v1.Pod
    package struct Pod: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 843) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The containers that are wanted, and what they need.
        package var spec: CoreV1.PodSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How the pod and its containers are.
        package var status: CoreV1.PodStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Wishes and demands to be near other pods.
    ///
    /// k8s.io.api.core.v1.PodAffinity
    package struct PodAffinity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 844) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What must hold when the pod is placed. Later changes do not evict the pod.
        package var requiredDuringSchedulingIgnoredDuringExecution: [CoreV1.PodAffinityTerm] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// What should hold. The node with the largest sum of weights is favoured.
        package var preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.WeightedPodAffinityTerm] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Other pods, and how near counts as near.
    ///
    /// k8s.io.api.core.v1.PodAffinityTerm
    package struct PodAffinityTerm: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 845) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The other pods, by their labels. None when not set.
        package var labelSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The namespaces to look in. The pod's own when this and namespaceSelector are not set.
        package var namespaces: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The label of nodes that tells places apart: nodes with the same value are one place. Must not be empty.
        package var topologyKey: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Further namespaces to look in, by their labels. An empty selector means all.
        package var namespaceSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Labels of which the other pods must have the same value as this one.
        package var matchLabelKeys: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// Labels of which the other pods must have another value than this one.
        package var mismatchLabelKeys: [String] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// Wishes and demands to be away from other pods.
    ///
    /// k8s.io.api.core.v1.PodAntiAffinity
    package struct PodAntiAffinity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 846) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What must not be near when the pod is placed. Later changes do not evict the pod.
        package var requiredDuringSchedulingIgnoredDuringExecution: [CoreV1.PodAffinityTerm] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// What should not be near. The node with the smallest sum of weights is favoured.
        package var preferredDuringSchedulingIgnoredDuringExecution: [CoreV1.WeightedPodAffinityTerm] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// How a client is connected to a running container.
    ///
    /// k8s.io.api.core.v1.PodAttachOptions
    package struct PodAttachOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 847) }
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
    package struct PodCertificateProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 848) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The signer that is asked for the certificate.
        package var signerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The algorithm and size of the key, such as ECDSAP256.
        package var keyType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The longest validity that the certificate may have.
        package var maxExpirationSeconds: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The path of one PEM file with both the key and the certificate chain.
        package var credentialBundlePath: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The path of a file with only the key.
        package var keyPath: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The path of a file with only the certificate chain.
        package var certificateChainPath: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Values that are passed to the signer unchecked.
        package var userAnnotations: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
    }

    /// One observation about the state of a Pod.
    ///
    /// k8s.io.api.core.v1.PodCondition
    package struct PodCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 849) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: CoreV1.PodConditionType {
            get { CoreV1.PodConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When the condition was last checked.
        package var lastProbeTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The generation of the pod that this condition describes.
        package var observedGeneration: Int64 {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
    }

    /// Changes to the pod's resolver.
    ///
    /// k8s.io.api.core.v1.PodDNSConfig
    package struct PodDNSConfig: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 850) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Servers to ask, after those that dnsPolicy gives. At most 3 in all.
        package var nameservers: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Domains to look names up in, after those that dnsPolicy gives.
        package var searches: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Options of the resolver. They replace those of the same name.
        package var options: [CoreV1.PodDNSConfigOption] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// An option of the resolver, as in resolv.conf.
    ///
    /// k8s.io.api.core.v1.PodDNSConfigOption
    package struct PodDNSConfigOption: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 851) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The option's name, such as ndots.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The option's value, where it has one.
        package var value: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// How a command is run in a container.
    ///
    /// k8s.io.api.core.v1.PodExecOptions
    package struct PodExecOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 852) }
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
    package struct PodExtendedResourceClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 853) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The claim's request for each container and resource.
        package var requestMappings: [CoreV1.ContainerExtendedResourceRequest] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The name of the claim, in the pod's namespace.
        package var resourceClaimName: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// One address of a pod.
    ///
    /// k8s.io.api.core.v1.PodIP
    package struct PodIP: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 854) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address.
        package var ip: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A list of Pod objects.
    ///
    /// k8s.io.api.core.v1.PodList
    package struct PodList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 855) }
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
    package struct PodLogOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 856) }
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
    package struct PodOS: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 857) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// linux or windows.
        package var name: CoreV1.OSName {
            get { CoreV1.OSName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// Which ports of a pod are forwarded.
    ///
    /// k8s.io.api.core.v1.PodPortForwardOptions
    package struct PodPortForwardOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 858) }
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
    package struct PodProxyOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 859) }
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
    package struct PodReadinessGate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 860) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The type of the condition, which somebody outside the pod sets to True.
        package var conditionType: CoreV1.PodConditionType {
            get { CoreV1.PodConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
    }

    /// A claim to devices, for the pod's containers to use.
    ///
    /// k8s.io.api.core.v1.PodResourceClaim
    package struct PodResourceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 861) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A name for it within the pod. A DNS label.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// A ResourceClaim in the pod's namespace.
        package var resourceClaimName: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A ResourceClaimTemplate from which the pod gets a claim of its own.
        package var resourceClaimTemplateName: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// The claim that was made for a pod.
    ///
    /// k8s.io.api.core.v1.PodResourceClaimStatus
    package struct PodResourceClaimStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 862) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Its name within the pod.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the ResourceClaim. Not set when none was needed.
        package var resourceClaimName: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Something that holds a pod back from being placed.
    ///
    /// k8s.io.api.core.v1.PodSchedulingGate
    package struct PodSchedulingGate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 863) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Its name. Who set it takes it off.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A reference to a group of pods that are scheduled together.
    ///
    /// k8s.io.api.core.v1.PodSchedulingGroup
    package struct PodSchedulingGroup: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 864) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of a PodGroup in the pod's namespace.
        package var podGroupName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// Rights and limits for all containers of a pod. A container's own go before them.
    ///
    /// k8s.io.api.core.v1.PodSecurityContext
    package struct PodSecurityContext: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 865) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The SELinux label of all containers. The runtime chooses one when not set.
        package var seLinuxOptions: CoreV1.SELinuxOptions? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The number of the user that containers run as. The image's user by default.
        package var runAsUser: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Refuses to start a container that would run as user 0. false by default.
        package var runAsNonRoot: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Numbers of further groups for the first process of each container.
        package var supplementalGroups: [Int64] {
            get { self.underlying[list: 4] }
            set { self.underlying[list: 4] = newValue }
        }
        /// The number of a group that owns the files of volumes that support it, and that all processes are members of.
        package var fsGroup: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// The number of the first group that containers run with. The runtime's choice by default.
        package var runAsGroup: Int64? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Settings of the kernel for the pod's namespaces.
        package var sysctls: [CoreV1.Sysctl] {
            get { self.underlying[list: 7] }
            set { self.underlying[list: 7] = newValue }
        }
        /// Settings for Windows.
        package var windowsOptions: CoreV1.WindowsSecurityContextOptions? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Always, the default, sets the owner of every file at each mount. OnRootMismatch does so only when the
        /// volume's root differs.
        package var fsGroupChangePolicy: CoreV1.PodFSGroupChangePolicy? {
            get { self.underlying[optional: 9].map(CoreV1.PodFSGroupChangePolicy.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Which system calls containers may use.
        package var seccompProfile: CoreV1.SeccompProfile? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// The AppArmor profile of the containers.
        package var appArmorProfile: CoreV1.AppArmorProfile? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// Merge, the default, adds the groups of the image's user. Strict does not.
        package var supplementalGroupsPolicy: CoreV1.SupplementalGroupsPolicy? {
            get { self.underlying[optional: 12].map(CoreV1.SupplementalGroupsPolicy.init(rawValue:)) }
            set { self.underlying[optional: 12] = newValue?.rawValue }
        }
        /// How volumes get the SELinux label: MountOption, or Recursive for file after file.
        package var seLinuxChangePolicy: CoreV1.PodSELinuxChangePolicy? {
            get { self.underlying[optional: 13].map(CoreV1.PodSELinuxChangePolicy.init(rawValue:)) }
            set { self.underlying[optional: 13] = newValue?.rawValue }
        }
    }

    /// k8s.io.api.core.v1.PodSignature
    package struct PodSignature: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 866) }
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
    package struct PodSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 867) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The volumes that containers can mount.
        package var volumes: [CoreV1.Volume] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The containers that run side by side. At least one.
        package var containers: [CoreV1.Container] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// When containers that ended start again: Always, the default, OnFailure or Never.
        package var restartPolicy: CoreV1.RestartPolicy {
            get { CoreV1.RestartPolicy(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// How many seconds containers have from the signal to end until they are killed. 30 by default; 0 kills at
        /// once.
        package var terminationGracePeriodSeconds: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How many seconds the pod may run in all. After that it has failed. No limit by default.
        package var activeDeadlineSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// ClusterFirst, the default, asks the cluster's DNS; ClusterFirstWithHostNet does so with hostNetwork too;
        /// Default has the node's settings; None only those of dnsConfig.
        package var dnsPolicy: CoreV1.DNSPolicy {
            get { CoreV1.DNSPolicy(rawValue: self.underlying[6]) }
            set { self.underlying[6] = newValue.rawValue }
        }
        /// Labels that the node must have.
        package var nodeSelector: [String: String] {
            get { self.underlying[map: 7] }
            set { self.underlying[map: 7] = newValue }
        }
        /// The ServiceAccount whose rights the pod has; default by default.
        package var serviceAccountName: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Superseded by serviceAccountName, which it equals.
        package var serviceAccount: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// The node that the pod is on. Set by the scheduler; setting it by hand passes the scheduler by.
        package var nodeName: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// Uses the node's network instead of one of its own. false by default.
        package var hostNetwork: Bool {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// Shows the pod the processes of the node. false by default.
        package var hostPID: Bool {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Shares the node's System V IPC and POSIX queues. false by default.
        package var hostIPC: Bool {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// Rights and limits for all containers.
        package var securityContext: CoreV1.PodSecurityContext? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// Secrets with credentials for the images' registries, in the pod's namespace.
        package var imagePullSecrets: [CoreV1.LocalObjectReference] {
            get { self.underlying[list: 15] }
            set { self.underlying[list: 15] = newValue }
        }
        /// The name of the pod for itself. The pod's own name when not set.
        package var hostname: String {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        /// Gives the pod the DNS name HOSTNAME.SUBDOMAIN.NAMESPACE.svc, when there is a headless Service of that name.
        package var subdomain: String {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// Wishes and demands on where the pod is placed.
        package var affinity: CoreV1.Affinity? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// The scheduler that places the pod; default-scheduler by default.
        package var schedulerName: String {
            get { self.underlying[19] }
            set { self.underlying[19] = newValue }
        }
        /// Containers that run before the others, one after the other. Each must succeed, except sidecars, which stay
        /// running.
        package var initContainers: [CoreV1.Container] {
            get { self.underlying[list: 20] }
            set { self.underlying[list: 20] = newValue }
        }
        /// Whether containers get the token of the ServiceAccount. What the ServiceAccount says when not set, which is
        /// true by default.
        package var automountServiceAccountToken: Bool? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// Taints of nodes that do not keep the pod off.
        package var tolerations: [CoreV1.Toleration] {
            get { self.underlying[list: 22] }
            set { self.underlying[list: 22] = newValue }
        }
        /// Lines for the /etc/hosts of the pod.
        package var hostAliases: [CoreV1.HostAlias] {
            get { self.underlying[list: 23] }
            set { self.underlying[list: 23] = newValue }
        }
        /// The PriorityClass of the pod. The default one, if any, when not set.
        package var priorityClassName: String {
            get { self.underlying[24] }
            set { self.underlying[24] = newValue }
        }
        /// The pod's priority. Set from the class; the higher, the sooner.
        package var priority: Int32? {
            get { self.underlying[optional: 25] }
            set { self.underlying[optional: 25] = newValue }
        }
        /// Changes to the settings that dnsPolicy gives.
        package var dnsConfig: CoreV1.PodDNSConfig? {
            get { self.underlying[optional: 26] }
            set { self.underlying[optional: 26] = newValue }
        }
        /// Lets the containers see each other's processes. Not along with hostPID. false by default.
        package var shareProcessNamespace: Bool? {
            get { self.underlying[optional: 27] }
            set { self.underlying[optional: 27] = newValue }
        }
        /// Further conditions for the pod to be ready.
        package var readinessGates: [CoreV1.PodReadinessGate] {
            get { self.underlying[list: 28] }
            set { self.underlying[list: 28] = newValue }
        }
        /// The RuntimeClass that the pod runs with. The node's default runtime when not set.
        package var runtimeClassName: String? {
            get { self.underlying[optional: 29] }
            set { self.underlying[optional: 29] = newValue }
        }
        /// Whether containers get environment variables with the addresses of Services. true by default.
        package var enableServiceLinks: Bool? {
            get { self.underlying[optional: 30] }
            set { self.underlying[optional: 30] = newValue }
        }
        /// PreemptLowerPriority, the default, lets the pod displace pods of lower priority. Never does not.
        package var preemptionPolicy: CoreV1.PreemptionPolicy? {
            get { self.underlying[optional: 31].map(CoreV1.PreemptionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 31] = newValue?.rawValue }
        }
        /// Resources that the pod itself needs beside its containers. Set from the RuntimeClass.
        package var overhead: [String: Resource.Quantity] {
            get { self.underlying[map: 32] }
            set { self.underlying[map: 32] = newValue }
        }
        /// How the pod and its like are spread over nodes and zones.
        package var topologySpreadConstraints: [CoreV1.TopologySpreadConstraint] {
            get { self.underlying[list: 33] }
            set { self.underlying[list: 33] = newValue }
        }
        /// Containers added to the running pod, to look into it. Only through the subresource ephemeralcontainers.
        package var ephemeralContainers: [CoreV1.EphemeralContainer] {
            get { self.underlying[list: 34] }
            set { self.underlying[list: 34] = newValue }
        }
        /// Makes the full DNS name the pod's hostname. false by default.
        package var setHostnameAsFQDN: Bool? {
            get { self.underlying[optional: 35] }
            set { self.underlying[optional: 35] = newValue }
        }
        /// The operating system of the pod.
        package var os: CoreV1.PodOS? {
            get { self.underlying[optional: 36] }
            set { self.underlying[optional: 36] = newValue }
        }
        /// Whether the pod's users are those of the node. true by default; false gives it a user namespace of its own.
        package var hostUsers: Bool? {
            get { self.underlying[optional: 37] }
            set { self.underlying[optional: 37] = newValue }
        }
        /// What holds the pod back from being placed. Gates can only be taken off.
        package var schedulingGates: [CoreV1.PodSchedulingGate] {
            get { self.underlying[list: 38] }
            set { self.underlying[list: 38] = newValue }
        }
        /// Devices that containers can use.
        package var resourceClaims: [CoreV1.PodResourceClaim] {
            get { self.underlying[list: 39] }
            set { self.underlying[list: 39] = newValue }
        }
        /// Requests and limits of the pod as a whole. Needs the feature PodLevelResources.
        package var resources: CoreV1.ResourceRequirements? {
            get { self.underlying[optional: 40] }
            set { self.underlying[optional: 40] = newValue }
        }
        /// The host name that the containers see, of at most 64 bytes. It does not change the pod's DNS records, and
        /// excludes `hostNetwork` and `setHostnameAsFQDN`.
        package var hostnameOverride: String? {
            get { self.underlying[optional: 41] }
            set { self.underlying[optional: 41] = newValue }
        }
        /// The group of pods with which this one is scheduled.
        package var schedulingGroup: CoreV1.PodSchedulingGroup? {
            get { self.underlying[optional: 43] }
            set { self.underlying[optional: 43] = newValue }
        }
    }

    /// How a pod and its containers are.
    ///
    /// k8s.io.api.core.v1.PodStatus
    package struct PodStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 868) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pending, Running, Succeeded (all containers ended well), Failed or Unknown.
        package var phase: CoreV1.PodPhase {
            get { CoreV1.PodPhase(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [CoreV1.PodCondition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Why the pod is in this state, for people.
        package var message: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Why the pod is in this state, in one word, such as Evicted.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The address of the node. Not set before the pod is placed.
        package var hostIP: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The address of the pod. Not set before it has one.
        package var podIP: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// When the node took the pod on.
        package var startTime: MetaV1.Time? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// How each container is.
        package var containerStatuses: [CoreV1.ContainerStatus] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
        /// Guaranteed, Burstable or BestEffort: who is evicted last when memory runs out. It follows from requests and
        /// limits.
        package var qosClass: CoreV1.PodQOSClass {
            get { CoreV1.PodQOSClass(rawValue: self.underlying[9]) }
            set { self.underlying[9] = newValue.rawValue }
        }
        /// How each init container is.
        package var initContainerStatuses: [CoreV1.ContainerStatus] {
            get { self.underlying[list: 10] }
            set { self.underlying[list: 10] = newValue }
        }
        /// The node on which room is being made for the pod. It may end up elsewhere.
        package var nominatedNodeName: String {
            get { self.underlying[11] }
            set { self.underlying[11] = newValue }
        }
        /// The addresses of the pod, one of each IP family at most; the first equals podIP.
        package var podIPs: [CoreV1.PodIP] {
            get { self.underlying[list: 12] }
            set { self.underlying[list: 12] = newValue }
        }
        /// How each ephemeral container is.
        package var ephemeralContainerStatuses: [CoreV1.ContainerStatus] {
            get { self.underlying[list: 13] }
            set { self.underlying[list: 13] = newValue }
        }
        /// How a change of resources goes: Proposed, InProgress, Deferred or Infeasible.
        package var resize: CoreV1.PodResizeStatus {
            get { CoreV1.PodResizeStatus(rawValue: self.underlying[14]) }
            set { self.underlying[14] = newValue.rawValue }
        }
        /// The claims that were made for the pod.
        package var resourceClaimStatuses: [CoreV1.PodResourceClaimStatus] {
            get { self.underlying[list: 15] }
            set { self.underlying[list: 15] = newValue }
        }
        /// The addresses of the node, one of each IP family at most.
        package var hostIPs: [CoreV1.HostIP] {
            get { self.underlying[list: 16] }
            set { self.underlying[list: 16] = newValue }
        }
        /// The generation of the pod that this status describes.
        package var observedGeneration: Int64 {
            get { self.underlying[17] }
            set { self.underlying[17] = newValue }
        }
        /// The ResourceClaim that the scheduler made for extended resources that DRA provides.
        package var extendedResourceClaimStatus: CoreV1.PodExtendedResourceClaimStatus? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// The requests that the node has set aside for the whole pod.
        package var allocatedResources: [String: Resource.Quantity] {
            get { self.underlying[map: 19] }
            set { self.underlying[map: 19] = newValue }
        }
        /// The requests and limits that are in force for the whole pod.
        package var resources: CoreV1.ResourceRequirements? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// The node's own resources, such as CPU, that the pod got through ResourceClaims.
        package var nodeAllocatableResourceClaimStatuses: [CoreV1.NodeAllocatableResourceClaimStatus] {
            get { self.underlying[list: 21] }
            set { self.underlying[list: 21] = newValue }
        }
    }

    /// k8s.io.api.core.v1.PodStatusResult
    package struct PodStatusResult: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 869) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The state that was last observed. It is written by controllers; users only read it.
        package var status: CoreV1.PodStatus {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A description of pods, stored for later use.
    ///
    /// k8s.io.api.core.v1.PodTemplate
    package struct PodTemplate: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 870) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// What pods are made from.
        package var template: CoreV1.PodTemplateSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A list of PodTemplate objects.
    ///
    /// k8s.io.api.core.v1.PodTemplateList
    package struct PodTemplateList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 871) }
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
    package struct PodTemplateSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 872) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Labels and annotations of the pods.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The containers of the pods, and what they need.
        package var spec: CoreV1.PodSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// How one port of a load balancer is.
    ///
    /// k8s.io.api.core.v1.PortStatus
    package struct PortStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 873) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The number of the port.
        package var port: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// One word in CamelCase, or DOMAIN/Word, when the port could not be opened.
        package var error: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A volume of Portworx.
    ///
    /// k8s.io.api.core.v1.PortworxVolumeSource
    package struct PortworxVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 874) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier of the volume.
        package var volumeID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// k8s.io.api.core.v1.Preconditions
    package struct Preconditions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 875) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var uid: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// k8s.io.api.core.v1.PreferAvoidPodsEntry
    package struct PreferAvoidPodsEntry: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 876) }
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
    package struct PreferredSchedulingTerm: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 877) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How much the wish counts, 1 to 100.
        package var weight: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The nodes that are wished for.
        package var preference: CoreV1.NodeSelectorTerm {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A check that is repeated while a container runs.
    ///
    /// k8s.io.api.core.v1.Probe
    package struct Probe: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 878) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The check. Just one member is set.
        package var handler: CoreV1.ProbeHandler {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Seconds from the container's start to the first check. 0 by default.
        package var initialDelaySeconds: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Seconds after which a check counts as failed. 1 by default, and at least.
        package var timeoutSeconds: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Seconds between checks. 10 by default; at least 1.
        package var periodSeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How many checks in a row must succeed after a failure. 1 by default, and always for liveness and startup.
        package var successThreshold: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// How many checks in a row must fail before it counts. 3 by default; at least 1.
        package var failureThreshold: Int32 {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Seconds that the container has to end when the check fails. The pod's own when not set. Not for readiness.
        package var terminationGracePeriodSeconds: Int64? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
    }

    /// A check. Just one member is set.
    ///
    /// k8s.io.api.core.v1.ProbeHandler
    package struct ProbeHandler: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 879) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Run a command in the container. It succeeds with exit status 0.
        package var exec: CoreV1.ExecAction? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Send an HTTP request. It succeeds with a status from 200 to 399.
        package var httpGet: CoreV1.HTTPGetAction? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Open a connection. It succeeds when the port accepts it.
        package var tcpSocket: CoreV1.TCPSocketAction? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Ask the gRPC health service.
        package var grpc: CoreV1.GRPCAction? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Files from several sources in one directory.
    ///
    /// k8s.io.api.core.v1.ProjectedVolumeSource
    package struct ProjectedVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 880) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The sources. No two may write to the same path.
        package var sources: [CoreV1.VolumeProjection] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        package var defaultMode: Int32? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// A volume of Quobyte.
    ///
    /// k8s.io.api.core.v1.QuobyteVolumeSource
    package struct QuobyteVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 881) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The addresses of the registry, as HOST:PORT, parted by commas.
        package var registry: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the volume.
        package var volume: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The user to mount it as; the owner of the mount by default.
        package var user: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The group to mount it as; none by default.
        package var group: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The tenant that the volume belongs to.
        package var tenant: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
    }

    /// A block device of Ceph.
    ///
    /// k8s.io.api.core.v1.RBDPersistentVolumeSource
    package struct RBDPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 882) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The addresses of Ceph's monitors.
        package var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The name of the device.
        package var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The pool that it is in; rbd by default.
        package var pool: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The user's name; admin by default.
        package var user: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/keyring by default. secretRef goes before it.
        package var keyring: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// A block device of Ceph.
    ///
    /// k8s.io.api.core.v1.RBDVolumeSource
    package struct RBDVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 883) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The addresses of Ceph's monitors.
        package var monitors: [String] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// The name of the device.
        package var image: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The pool that it is in; rbd by default.
        package var pool: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The user's name; admin by default.
        package var user: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The path of the user's key ring on the node; /etc/ceph/keyring by default. secretRef goes before it.
        package var keyring: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
    }

    /// k8s.io.api.core.v1.RangeAllocation
    package struct RangeAllocation: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 884) }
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
    package struct ReplicationController: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 885) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many pods of which template are wanted.
        package var spec: CoreV1.ReplicationControllerSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// How many pods there are.
        package var status: CoreV1.ReplicationControllerStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// One observation about the state of a ReplicationController.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerCondition
    package struct ReplicationControllerCondition: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 886) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the condition is about. There is at most one condition of each type.
        package var type: CoreV1.ReplicationControllerConditionType {
            get { CoreV1.ReplicationControllerConditionType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// Whether the condition holds: True, False or Unknown.
        package var status: MetaV1.ConditionStatus {
            get { MetaV1.ConditionStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// When status last changed.
        package var lastTransitionTime: MetaV1.Time {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// One word in CamelCase, for programs, on why the condition has its status.
        package var reason: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// A sentence, for people, on why the condition has its status.
        package var message: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
    }

    /// A list of ReplicationController objects.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerList
    package struct ReplicationControllerList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 887) }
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
    package struct ReplicationControllerSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 888) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many pods are wanted. 1 by default.
        package var replicas: Int32? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Labels of the pods that belong to it. The template's labels when not set.
        package var selector: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What new pods are made from.
        package var template: CoreV1.PodTemplateSpec? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// How many seconds a new pod must be ready, with no container crashing, before it counts as available. 0, the
        /// default, means as soon as it is ready.
        package var minReadySeconds: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// How far a ReplicationController has got.
    ///
    /// k8s.io.api.core.v1.ReplicationControllerStatus
    package struct ReplicationControllerStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 889) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Pods that the selector matches.
        package var replicas: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Pods that have every label of the template.
        package var fullyLabeledReplicas: Int32 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The latest metadata.generation that the controller has acted on.
        package var observedGeneration: Int64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Pods that are ready.
        package var readyReplicas: Int32 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// Pods that have been ready for minReadySeconds.
        package var availableReplicas: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [CoreV1.ReplicationControllerCondition] {
            get { self.underlying[list: 6] }
            set { self.underlying[list: 6] = newValue }
        }
    }

    /// A claim of the pod that a container uses.
    ///
    /// k8s.io.api.core.v1.ResourceClaim
    package struct ResourceClaim: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 890) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The claim's name in the pod's resourceClaims.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The part of the claim that is meant. All of it when not set.
        package var request: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A request or limit of a container.
    ///
    /// k8s.io.api.core.v1.ResourceFieldSelector
    package struct ResourceFieldSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 891) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The container. In a volume it must be set; for a variable it is the container itself by default.
        package var containerName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The value, such as limits.cpu or requests.memory.
        package var resource: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The unit in which the value is given; 1 by default. The result is rounded up.
        package var divisor: Resource.Quantity {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// The health of one device.
    ///
    /// k8s.io.api.core.v1.ResourceHealth
    package struct ResourceHealth: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 892) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The identifier of the device.
        package var resourceID: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Healthy, Unhealthy or Unknown.
        package var health: CoreV1.ResourceHealthStatus {
            get { CoreV1.ResourceHealthStatus(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The driver's explanation of the health.
        package var message: String? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// A limit on what a namespace may use in all.
    ///
    /// k8s.io.api.core.v1.ResourceQuota
    package struct ResourceQuota: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 893) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The limits.
        package var spec: CoreV1.ResourceQuotaSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The limits in force, and how much is used.
        package var status: CoreV1.ResourceQuotaStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of ResourceQuota objects.
    ///
    /// k8s.io.api.core.v1.ResourceQuotaList
    package struct ResourceQuotaList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 894) }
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
    package struct ResourceQuotaSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 895) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The limits, by resource or by number of objects, such as requests.cpu or count/deployments.apps.
        package var hard: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// Counts only what each of these matches: Terminating, NotTerminating, BestEffort, NotBestEffort,
        /// PriorityClass or CrossNamespacePodAffinity.
        package var scopes: [CoreV1.ResourceQuotaScope] {
            get { self.underlying[list: 2].map(CoreV1.ResourceQuotaScope.init(rawValue:)) }
            set { self.underlying[list: 2] = newValue.map { $0.rawValue } }
        }
        /// Counts only what this selects.
        package var scopeSelector: CoreV1.ScopeSelector? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// What a namespace uses.
    ///
    /// k8s.io.api.core.v1.ResourceQuotaStatus
    package struct ResourceQuotaStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 896) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The limits in force.
        package var hard: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// How much of each is used.
        package var used: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// Resources of a container.
    ///
    /// k8s.io.api.core.v1.ResourceRequirements
    package struct ResourceRequirements: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 897) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The most that the container may use, by resource. Beyond it, CPU is throttled, and for memory a process is
        /// killed.
        package var limits: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// What is set aside for the container, by resource. The limit when not set, and 0 when there is none.
        package var requests: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// Claims of the pod that the container uses. Needs the feature DynamicResourceAllocation.
        package var claims: [CoreV1.ResourceClaim] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// The health of devices that a container has.
    ///
    /// k8s.io.api.core.v1.ResourceStatus
    package struct ResourceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 898) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The resource or claim.
        package var name: CoreV1.ResourceName {
            get { CoreV1.ResourceName(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The devices.
        package var resources: [CoreV1.ResourceHealth] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// A label of SELinux.
    ///
    /// k8s.io.api.core.v1.SELinuxOptions
    package struct SELinuxOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 899) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// This part of the label.
        package var user: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// This part of the label.
        package var role: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// This part of the label.
        package var type: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// This part of the label.
        package var level: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A volume of ScaleIO.
    ///
    /// k8s.io.api.core.v1.ScaleIOPersistentVolumeSource
    package struct ScaleIOPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 900) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address of the gateway.
        package var gateway: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the storage system.
        package var system: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.SecretReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Whether the gateway is reached over TLS. false by default.
        package var sslEnabled: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The name of the protection domain.
        package var protectionDomain: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The pool in the domain.
        package var storagePool: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// ThickProvisioned or ThinProvisioned, the default.
        package var storageMode: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The name of the volume.
        package var volumeName: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The file system of the volume; xfs by default.
        package var fsType: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// A volume of ScaleIO.
    ///
    /// k8s.io.api.core.v1.ScaleIOVolumeSource
    package struct ScaleIOVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 901) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The address of the gateway.
        package var gateway: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The name of the storage system.
        package var system: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Whether the gateway is reached over TLS. false by default.
        package var sslEnabled: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The name of the protection domain.
        package var protectionDomain: String {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The pool in the domain.
        package var storagePool: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// ThickProvisioned or ThinProvisioned, the default.
        package var storageMode: String {
            get { self.underlying[7] }
            set { self.underlying[7] = newValue }
        }
        /// The name of the volume.
        package var volumeName: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// The file system of the volume; xfs by default.
        package var fsType: String {
            get { self.underlying[9] }
            set { self.underlying[9] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
    }

    /// A question to what a quota counts. Every requirement must hold.
    ///
    /// k8s.io.api.core.v1.ScopeSelector
    package struct ScopeSelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 902) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The requirements.
        package var matchExpressions: [CoreV1.ScopedResourceSelectorRequirement] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// A requirement on a scope.
    ///
    /// k8s.io.api.core.v1.ScopedResourceSelectorRequirement
    package struct ScopedResourceSelectorRequirement: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 903) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The scope.
        package var scopeName: CoreV1.ResourceQuotaScope {
            get { CoreV1.ResourceQuotaScope(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// In, NotIn, Exists or DoesNotExist. Only the scope PriorityClass has values.
        package var `operator`: MetaV1.SelectorOperator {
            get { MetaV1.SelectorOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The values to compare with. Needed by In and NotIn; must be empty for Exists and DoesNotExist.
        package var values: [String] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
    }

    /// Which system calls a container may use.
    ///
    /// k8s.io.api.core.v1.SeccompProfile
    package struct SeccompProfile: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 904) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// RuntimeDefault is the runtime's own profile, Localhost a file of the node, Unconfined no limit.
        package var type: CoreV1.ProfileType {
            get { CoreV1.ProfileType(rawValue: self.underlying[1]) }
            set { self.underlying[1] = newValue.rawValue }
        }
        /// The file, relative to the kubelet's directory for profiles. Needed with type Localhost, and forbidden
        /// otherwise.
        package var localhostProfile: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// Confidential data for pods to read. At most 1 MiB in all.
    ///
    /// k8s.io.api.core.v1.Secret
    package struct Secret: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 905) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entries, in base64. Keys are made of letters, digits, -, _ and . only.
        package var data: [String: [UInt8]] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// What the Secret holds, such as kubernetes.io/tls, which demands certain keys. Opaque by default. It cannot
        /// be changed.
        package var type: CoreV1.SecretType {
            get { CoreV1.SecretType(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// Entries as plain text, for writing only: the server puts them into data, in place of those of the same key.
        package var stringData: [String: String] {
            get { self.underlying[map: 4] }
            set { self.underlying[map: 4] = newValue }
        }
        /// true forbids any later change of the entries, and of this field. false by default.
        package var immutable: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// Takes every entry of a Secret as an environment variable.
    ///
    /// k8s.io.api.core.v1.SecretEnvSource
    package struct SecretEnvSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 906) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
    }

    /// One entry of a Secret in the pod's namespace.
    ///
    /// k8s.io.api.core.v1.SecretKeySelector
    package struct SecretKeySelector: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 907) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The entry's key.
        package var key: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
    }

    /// A list of Secret objects.
    ///
    /// k8s.io.api.core.v1.SecretList
    package struct SecretList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 908) }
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
    package struct SecretProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 909) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Which object of the pod's namespace is meant.
        package var localObjectReference: CoreV1.LocalObjectReference {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        package var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Names a Secret anywhere.
    ///
    /// k8s.io.api.core.v1.SecretReference
    package struct SecretReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 910) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Secret's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The Secret's namespace.
        package var namespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Files made from the entries of a Secret. They are kept in memory.
    ///
    /// k8s.io.api.core.v1.SecretVolumeSource
    package struct SecretVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 911) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The Secret, in the pod's namespace.
        package var secretName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which entries become files, and at which paths. All, under their keys, when not set.
        package var items: [CoreV1.KeyToPath] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// The permission bits of the files, 0 to 0777; 0644 by default. JSON has no octal numbers: there, write it in
        /// decimal.
        package var defaultMode: Int32? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Lets the pod start although the named object or key does not exist. false by default.
        package var optional: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Rights and limits of a container. They go before the pod's own.
    ///
    /// k8s.io.api.core.v1.SecurityContext
    package struct SecurityContext: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 912) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Changes to the Linux capabilities that the runtime gives.
        package var capabilities: CoreV1.Capabilities? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Gives the container nearly all rights of root on the node. false by default.
        package var privileged: Bool? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The SELinux label of the container.
        package var seLinuxOptions: CoreV1.SELinuxOptions? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// The number of the user to run as. The image's user by default.
        package var runAsUser: Int64? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Refuses to start the container if it would run as user 0.
        package var runAsNonRoot: Bool? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Forbids writing to the container's root file system. false by default.
        package var readOnlyRootFilesystem: Bool? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// Whether a process can get more rights than its parent, as through setuid. Always so when privileged or with
        /// CAP_SYS_ADMIN.
        package var allowPrivilegeEscalation: Bool? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// The number of the first group. The runtime's choice by default.
        package var runAsGroup: Int64? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// Default hides parts of /proc; Unmasked shows all and needs hostUsers: false.
        package var procMount: CoreV1.ProcMountType? {
            get { self.underlying[optional: 9].map(CoreV1.ProcMountType.init(rawValue:)) }
            set { self.underlying[optional: 9] = newValue?.rawValue }
        }
        /// Settings for Windows.
        package var windowsOptions: CoreV1.WindowsSecurityContextOptions? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// Which system calls the container may use.
        package var seccompProfile: CoreV1.SeccompProfile? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// The AppArmor profile of the container.
        package var appArmorProfile: CoreV1.AppArmorProfile? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
    }

    /// k8s.io.api.core.v1.SerializedReference
    package struct SerializedReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 913) }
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
    package struct Service: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 914) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Which pods the Service leads to, and how it is reached.
        package var spec: CoreV1.ServiceSpec {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The state of the load balancer, where there is one.
        package var status: CoreV1.ServiceStatus {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// An identity for pods.
    ///
    /// k8s.io.api.core.v1.ServiceAccount
    package struct ServiceAccount: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 915) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's name, namespace, labels, annotations and what the server keeps about it.
        package var metadata: MetaV1.ObjectMeta {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Secrets that pods of the account may use. Only kept for older clusters; tokens are asked for through the
        /// subresource token.
        package var secrets: [CoreV1.ObjectReference] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
        /// Secrets with credentials for registries. They are added to pods of the account that name none.
        package var imagePullSecrets: [CoreV1.LocalObjectReference] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        /// Whether pods of the account get its token. true by default; the pod can say otherwise.
        package var automountServiceAccountToken: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A list of ServiceAccount objects.
    ///
    /// k8s.io.api.core.v1.ServiceAccountList
    package struct ServiceAccountList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 916) }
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
    package struct ServiceAccountTokenProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 917) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Who the token is for. The API server by default.
        package var audience: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// How many seconds the token is valid. It is replaced in time. 3600 by default; at least 600.
        package var expirationSeconds: Int64? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The file, relative to the volume.
        package var path: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// A list of Service objects.
    ///
    /// k8s.io.api.core.v1.ServiceList
    package struct ServiceList: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 918) }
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
    package struct ServicePort: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 919) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port's name, unique within the Service. It can be left out when there is just one.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// TCP, the default, UDP or SCTP.
        package var `protocol`: CoreV1.PortProtocol {
            get { CoreV1.PortProtocol(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The number of the port on the Service's address.
        package var port: Int32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The port of the pods: a number, or the name of a port of the containers. The same as port by default.
        package var targetPort: IntStr.IntOrString {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The port of every node that leads here, with type NodePort or LoadBalancer. Chosen from 30000 to 32767 when
        /// not set.
        package var nodePort: Int32 {
            get { self.underlying[5] }
            set { self.underlying[5] = newValue }
        }
        /// The protocol spoken on the port, such as kubernetes.io/h2c.
        package var appProtocol: String? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// What a request that is passed on to a service is told.
    ///
    /// k8s.io.api.core.v1.ServiceProxyOptions
    package struct ServiceProxyOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 920) }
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
    package struct ServiceSpec: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 921) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The ports of the Service.
        package var ports: [CoreV1.ServicePort] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
        /// Labels of the pods. When not set, somebody else writes the endpoints.
        package var selector: [String: String] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
        /// The address inside the cluster. Chosen when not set; None makes the Service headless: DNS then gives the
        /// pods' own addresses.
        package var clusterIP: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// ClusterIP, the default, has an address inside the cluster; NodePort a port on every node too; LoadBalancer
        /// also one from outside; ExternalName is just a DNS alias.
        package var type: CoreV1.ServiceType {
            get { CoreV1.ServiceType(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// Further addresses for which nodes accept traffic. Bringing it there is up to you.
        package var externalIPs: [String] {
            get { self.underlying[list: 5] }
            set { self.underlying[list: 5] = newValue }
        }
        /// ClientIP sends a client to the same pod each time; None, the default, does not.
        package var sessionAffinity: CoreV1.ServiceAffinity {
            get { CoreV1.ServiceAffinity(rawValue: self.underlying[7]) }
            set { self.underlying[7] = newValue.rawValue }
        }
        /// The address wished from the load balancer. Deprecated.
        package var loadBalancerIP: String {
            get { self.underlying[8] }
            set { self.underlying[8] = newValue }
        }
        /// Networks, in CIDR form, whose clients the load balancer lets in. All by default.
        package var loadBalancerSourceRanges: [String] {
            get { self.underlying[list: 9] }
            set { self.underlying[list: 9] = newValue }
        }
        /// The DNS name that an ExternalName Service stands for.
        package var externalName: String {
            get { self.underlying[10] }
            set { self.underlying[10] = newValue }
        }
        /// Cluster, the default, spreads traffic from outside over all pods. Local keeps it on the node, and so keeps
        /// the client's address.
        package var externalTrafficPolicy: CoreV1.ServiceTrafficPolicy {
            get { CoreV1.ServiceTrafficPolicy(rawValue: self.underlying[11]) }
            set { self.underlying[11] = newValue.rawValue }
        }
        /// The port at which nodes say whether they have pods of the Service. Only for a LoadBalancer with
        /// externalTrafficPolicy Local.
        package var healthCheckNodePort: Int32 {
            get { self.underlying[12] }
            set { self.underlying[12] = newValue }
        }
        /// Leads to pods that are not ready too. false by default.
        package var publishNotReadyAddresses: Bool {
            get { self.underlying[13] }
            set { self.underlying[13] = newValue }
        }
        /// How long a client stays with the same pod.
        package var sessionAffinityConfig: CoreV1.SessionAffinityConfig? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// SingleStack, the default, PreferDualStack or RequireDualStack.
        package var ipFamilyPolicy: CoreV1.IPFamilyPolicy? {
            get { self.underlying[optional: 17].map(CoreV1.IPFamilyPolicy.init(rawValue:)) }
            set { self.underlying[optional: 17] = newValue?.rawValue }
        }
        /// The addresses inside the cluster, one of each IP family at most; the first equals clusterIP.
        package var clusterIPs: [String] {
            get { self.underlying[list: 18] }
            set { self.underlying[list: 18] = newValue }
        }
        /// The IP families of the Service, IPv4 and IPv6. The first is that of clusterIP. Chosen when not set.
        package var ipFamilies: [CoreV1.IPFamily] {
            get { self.underlying[list: 19].map(CoreV1.IPFamily.init(rawValue:)) }
            set { self.underlying[list: 19] = newValue.map { $0.rawValue } }
        }
        /// Whether a LoadBalancer gets node ports. true by default.
        package var allocateLoadBalancerNodePorts: Bool? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// Which implementation of load balancers is in charge. The default one when not set. It cannot be changed.
        package var loadBalancerClass: String? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// Cluster, the default, spreads traffic from inside over all pods. Local keeps it on the node.
        package var internalTrafficPolicy: CoreV1.ServiceTrafficPolicy? {
            get { self.underlying[optional: 22].map(CoreV1.ServiceTrafficPolicy.init(rawValue:)) }
            set { self.underlying[optional: 22] = newValue?.rawValue }
        }
        /// A wish on which endpoints to take: PreferClose takes those in the same zone.
        package var trafficDistribution: String? {
            get { self.underlying[optional: 23] }
            set { self.underlying[optional: 23] = newValue }
        }
    }

    /// The state of a Service.
    ///
    /// k8s.io.api.core.v1.ServiceStatus
    package struct ServiceStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 922) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The state of the load balancer.
        package var loadBalancer: CoreV1.LoadBalancerStatus {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The latest observations of the object's state, one of each type.
        package var conditions: [MetaV1.Condition] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// How a client stays with the same pod.
    ///
    /// k8s.io.api.core.v1.SessionAffinityConfig
    package struct SessionAffinityConfig: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 923) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// For the affinity ClientIP.
        package var clientIP: CoreV1.ClientIPConfig? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A wait.
    ///
    /// k8s.io.api.core.v1.SleepAction
    package struct SleepAction: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 924) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How many seconds.
        package var seconds: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// A volume of StorageOS.
    ///
    /// k8s.io.api.core.v1.StorageOSPersistentVolumeSource
    package struct StorageOSPersistentVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 925) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the volume.
        package var volumeName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume's namespace in StorageOS.
        package var volumeNamespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.ObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A volume of StorageOS.
    ///
    /// k8s.io.api.core.v1.StorageOSVolumeSource
    package struct StorageOSVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 926) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the volume.
        package var volumeName: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The volume's namespace in StorageOS.
        package var volumeNamespace: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// The Secret that holds the credentials.
        package var secretRef: CoreV1.LocalObjectReference? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A setting of the kernel.
    ///
    /// k8s.io.api.core.v1.Sysctl
    package struct Sysctl: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 927) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The setting's name, such as net.ipv4.ip_local_port_range.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The setting's value.
        package var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A connection to open.
    ///
    /// k8s.io.api.core.v1.TCPSocketAction
    package struct TCPSocketAction: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 928) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The port: a number, or the name of a port of the container.
        package var port: IntStr.IntOrString {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The host to connect to; the pod's own address by default.
        package var host: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Keeps pods off a node that do not tolerate it.
    ///
    /// k8s.io.api.core.v1.Taint
    package struct Taint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 929) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The taint's key.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The taint's value.
        package var value: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// NoSchedule keeps new pods off, PreferNoSchedule tries to, NoExecute evicts running ones as well.
        package var effect: CoreV1.TaintEffect {
            get { CoreV1.TaintEffect(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// When a NoExecute taint was set.
        package var timeAdded: MetaV1.Time? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// Lets a pod onto nodes with a taint.
    ///
    /// k8s.io.api.core.v1.Toleration
    package struct Toleration: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 930) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The taint's key. Empty, with operator Exists, tolerates every taint.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Equal, the default, compares the value; Exists does not.
        package var `operator`: CoreV1.TolerationOperator {
            get { CoreV1.TolerationOperator(rawValue: self.underlying[2]) }
            set { self.underlying[2] = newValue.rawValue }
        }
        /// The taint's value. Must be empty with operator Exists.
        package var value: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The taint's effect. Any when empty.
        package var effect: CoreV1.TaintEffect {
            get { CoreV1.TaintEffect(rawValue: self.underlying[4]) }
            set { self.underlying[4] = newValue.rawValue }
        }
        /// How many seconds a NoExecute taint is tolerated. Forever when not set; 0 or less evicts at once.
        package var tolerationSeconds: Int64? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// A condition that a label has to meet.
    ///
    /// k8s.io.api.core.v1.TopologySelectorLabelRequirement
    package struct TopologySelectorLabelRequirement: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 931) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The label's key.
        package var key: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Values of which the label must have one.
        package var values: [String] {
            get { self.underlying[list: 2] }
            set { self.underlying[list: 2] = newValue }
        }
    }

    /// Requirements that must all hold.
    ///
    /// k8s.io.api.core.v1.TopologySelectorTerm
    package struct TopologySelectorTerm: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 932) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The requirements.
        package var matchLabelExpressions: [CoreV1.TopologySelectorLabelRequirement] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// How pods are spread over places.
    ///
    /// k8s.io.api.core.v1.TopologySpreadConstraint
    package struct TopologySpreadConstraint: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 933) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// By how many pods places may differ. At least 1.
        package var maxSkew: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The label of nodes that tells places apart: nodes with the same value are one place.
        package var topologyKey: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// DoNotSchedule keeps the pod waiting; ScheduleAnyway only favours better places.
        package var whenUnsatisfiable: CoreV1.UnsatisfiableConstraintAction {
            get { CoreV1.UnsatisfiableConstraintAction(rawValue: self.underlying[3]) }
            set { self.underlying[3] = newValue.rawValue }
        }
        /// The pods to count.
        package var labelSelector: MetaV1.LabelSelector? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// How many places there must be at least, or else the fewest pods of a place count as 0. Only with
        /// DoNotSchedule. 1 by default.
        package var minDomains: Int32? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Whether nodes that the pod's node affinity excludes are left out: Honor, the default, or Ignore.
        package var nodeAffinityPolicy: CoreV1.NodeInclusionPolicy? {
            get { self.underlying[optional: 6].map(CoreV1.NodeInclusionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 6] = newValue?.rawValue }
        }
        /// Whether nodes whose taints the pod does not tolerate are left out: Honor, or Ignore, the default.
        package var nodeTaintsPolicy: CoreV1.NodeInclusionPolicy? {
            get { self.underlying[optional: 7].map(CoreV1.NodeInclusionPolicy.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
        /// Labels of which counted pods must have the same value as this one, such as pod-template-hash.
        package var matchLabelKeys: [String] {
            get { self.underlying[list: 8] }
            set { self.underlying[list: 8] = newValue }
        }
    }

    /// Names an object of any kind.
    ///
    /// k8s.io.api.core.v1.TypedLocalObjectReference
    package struct TypedLocalObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 934) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's group. The core group when not set.
        package var apiGroup: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The object's kind.
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// Names an object of any kind.
    ///
    /// k8s.io.api.core.v1.TypedObjectReference
    package struct TypedObjectReference: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 935) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The object's group. The core group when not set.
        package var apiGroup: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The object's kind.
        package var kind: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The object's name.
        package var name: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The object's namespace; the same one when not set.
        package var namespace: String? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

    /// A volume of a pod.
    ///
    /// k8s.io.api.core.v1.Volume
    package struct Volume: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 936) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The volume's name, unique within the pod. A DNS label.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the volume comes from. An empty directory when not set.
        package var volumeSource: CoreV1.VolumeSource {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A block volume as a device.
    ///
    /// k8s.io.api.core.v1.VolumeDevice
    package struct VolumeDevice: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 937) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The claim's volume in the pod.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The path of the device in the container.
        package var devicePath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// A volume in a container's file system.
    ///
    /// k8s.io.api.core.v1.VolumeMount
    package struct VolumeMount: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 938) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The volume's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Forbids writing to the volume. false by default.
        package var readOnly: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Where the volume stands. Must not contain a colon.
        package var mountPath: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The path within the volume that stands there. Its root by default.
        package var subPath: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        /// How mounts made later are passed on: None, the default, HostToContainer or Bidirectional, which needs a
        /// privileged container.
        package var mountPropagation: CoreV1.MountPropagationMode? {
            get { self.underlying[optional: 5].map(CoreV1.MountPropagationMode.init(rawValue:)) }
            set { self.underlying[optional: 5] = newValue?.rawValue }
        }
        /// The same as subPath, with $(NAME) replaced by the variable's value. Not along with subPath.
        package var subPathExpr: String {
            get { self.underlying[6] }
            set { self.underlying[6] = newValue }
        }
        /// Makes mounts below read-only too: Disabled, the default, IfPossible or Enabled. Needs readOnly.
        package var recursiveReadOnly: CoreV1.RecursiveReadOnlyMode? {
            get { self.underlying[optional: 7].map(CoreV1.RecursiveReadOnlyMode.init(rawValue:)) }
            set { self.underlying[optional: 7] = newValue?.rawValue }
        }
    }

    /// A volume in a running container.
    ///
    /// k8s.io.api.core.v1.VolumeMountStatus
    package struct VolumeMountStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 939) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The volume's name.
        package var name: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Where the volume stands.
        package var mountPath: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// Whether writing is forbidden.
        package var readOnly: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// Whether mounts below are read-only too.
        package var recursiveReadOnly: CoreV1.RecursiveReadOnlyMode? {
            get { self.underlying[optional: 4].map(CoreV1.RecursiveReadOnlyMode.init(rawValue:)) }
            set { self.underlying[optional: 4] = newValue?.rawValue }
        }
        /// Details that depend on the type of the volume.
        package var volumeStatus: CoreV1.VolumeStatus? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
    }

    /// The nodes that can reach a volume.
    ///
    /// k8s.io.api.core.v1.VolumeNodeAffinity
    package struct VolumeNodeAffinity: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 940) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// What the node's labels must be.
        package var required: CoreV1.NodeSelector? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// One source of a projected volume. Just one member is set.
    ///
    /// k8s.io.api.core.v1.VolumeProjection
    package struct VolumeProjection: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 941) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Entries of a Secret.
        package var secret: CoreV1.SecretProjection? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// Facts about the pod.
        package var downwardAPI: CoreV1.DownwardAPIProjection? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// Entries of a ConfigMap.
        package var configMap: CoreV1.ConfigMapProjection? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A token of the pod's ServiceAccount.
        package var serviceAccountToken: CoreV1.ServiceAccountTokenProjection? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// Certificates of ClusterTrustBundle objects.
        package var clusterTrustBundle: CoreV1.ClusterTrustBundleProjection? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// A private key and a certificate for the pod, which the kubelet renews.
        package var podCertificate: CoreV1.PodCertificateProjection? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
    }

    /// How much storage a claim wants.
    ///
    /// k8s.io.api.core.v1.VolumeResourceRequirements
    package struct VolumeResourceRequirements: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 942) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The most that the volume may hold, by resource.
        package var limits: [String: Resource.Quantity] {
            get { self.underlying[map: 1] }
            set { self.underlying[map: 1] = newValue }
        }
        /// The least that the volume must hold, by resource.
        package var requests: [String: Resource.Quantity] {
            get { self.underlying[map: 2] }
            set { self.underlying[map: 2] = newValue }
        }
    }

    /// Where a volume comes from. Just one member is set.
    ///
    /// k8s.io.api.core.v1.VolumeSource
    package struct VolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 943) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// A file or directory of the node.
        package var hostPath: CoreV1.HostPathVolumeSource? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// A directory that is empty at first and goes with the pod.
        package var emptyDir: CoreV1.EmptyDirVolumeSource? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// A disk of Google Compute Engine. Deprecated: use a CSI driver.
        package var gcePersistentDisk: CoreV1.GCEPersistentDiskVolumeSource? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// A disk of Amazon's Elastic Block Store. Deprecated: use a CSI driver.
        package var awsElasticBlockStore: CoreV1.AWSElasticBlockStoreVolumeSource? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        /// A clone of a git repository. Deprecated.
        package var gitRepo: CoreV1.GitRepoVolumeSource? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        /// Files made from a Secret.
        package var secret: CoreV1.SecretVolumeSource? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        /// A directory of an NFS server.
        package var nfs: CoreV1.NFSVolumeSource? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        /// A disk on iSCSI.
        package var iscsi: CoreV1.ISCSIVolumeSource? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        /// A volume of GlusterFS. Deprecated.
        package var glusterfs: CoreV1.GlusterfsVolumeSource? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        /// The volume of a claim.
        package var persistentVolumeClaim: CoreV1.PersistentVolumeClaimVolumeSource? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        /// A block device of Ceph. Deprecated: use a CSI driver.
        package var rbd: CoreV1.RBDVolumeSource? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        /// A volume of a driver that is a program on the node. Deprecated: use a CSI driver.
        package var flexVolume: CoreV1.FlexVolumeSource? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        /// A disk of OpenStack Cinder. Deprecated: use a CSI driver.
        package var cinder: CoreV1.CinderVolumeSource? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        /// A directory of a Ceph file system. Deprecated: use a CSI driver.
        package var cephfs: CoreV1.CephFSVolumeSource? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        /// A volume of Flocker. Deprecated.
        package var flocker: CoreV1.FlockerVolumeSource? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
        /// Files with facts about the pod.
        package var downwardAPI: CoreV1.DownwardAPIVolumeSource? {
            get { self.underlying[optional: 16] }
            set { self.underlying[optional: 16] = newValue }
        }
        /// A disk on Fibre Channel.
        package var fc: CoreV1.FCVolumeSource? {
            get { self.underlying[optional: 17] }
            set { self.underlying[optional: 17] = newValue }
        }
        /// A file share of Azure. Deprecated: use a CSI driver.
        package var azureFile: CoreV1.AzureFileVolumeSource? {
            get { self.underlying[optional: 18] }
            set { self.underlying[optional: 18] = newValue }
        }
        /// Files made from a ConfigMap.
        package var configMap: CoreV1.ConfigMapVolumeSource? {
            get { self.underlying[optional: 19] }
            set { self.underlying[optional: 19] = newValue }
        }
        /// A disk of vSphere. Deprecated: use a CSI driver.
        package var vsphereVolume: CoreV1.VsphereVirtualDiskVolumeSource? {
            get { self.underlying[optional: 20] }
            set { self.underlying[optional: 20] = newValue }
        }
        /// A volume of Quobyte. Deprecated.
        package var quobyte: CoreV1.QuobyteVolumeSource? {
            get { self.underlying[optional: 21] }
            set { self.underlying[optional: 21] = newValue }
        }
        /// A disk of Azure. Deprecated: use a CSI driver.
        package var azureDisk: CoreV1.AzureDiskVolumeSource? {
            get { self.underlying[optional: 22] }
            set { self.underlying[optional: 22] = newValue }
        }
        /// A disk of the Photon platform. Deprecated.
        package var photonPersistentDisk: CoreV1.PhotonPersistentDiskVolumeSource? {
            get { self.underlying[optional: 23] }
            set { self.underlying[optional: 23] = newValue }
        }
        /// A volume of Portworx. Deprecated: use a CSI driver.
        package var portworxVolume: CoreV1.PortworxVolumeSource? {
            get { self.underlying[optional: 24] }
            set { self.underlying[optional: 24] = newValue }
        }
        /// A volume of ScaleIO. Deprecated.
        package var scaleIO: CoreV1.ScaleIOVolumeSource? {
            get { self.underlying[optional: 25] }
            set { self.underlying[optional: 25] = newValue }
        }
        /// Files from several sources in one directory.
        package var projected: CoreV1.ProjectedVolumeSource? {
            get { self.underlying[optional: 26] }
            set { self.underlying[optional: 26] = newValue }
        }
        /// A volume of StorageOS. Deprecated.
        package var storageos: CoreV1.StorageOSVolumeSource? {
            get { self.underlying[optional: 27] }
            set { self.underlying[optional: 27] = newValue }
        }
        /// A volume of a CSI driver.
        package var csi: CoreV1.CSIVolumeSource? {
            get { self.underlying[optional: 28] }
            set { self.underlying[optional: 28] = newValue }
        }
        /// A volume made from a claim that lives as long as the pod.
        package var ephemeral: CoreV1.EphemeralVolumeSource? {
            get { self.underlying[optional: 29] }
            set { self.underlying[optional: 29] = newValue }
        }
        /// The files of an image, read-only. Needs the feature ImageVolume.
        package var image: CoreV1.ImageVolumeSource? {
            get { self.underlying[optional: 30] }
            set { self.underlying[optional: 30] = newValue }
        }
    }

    /// The state of a mounted volume, by its type.
    ///
    /// k8s.io.api.core.v1.VolumeStatus
    package struct VolumeStatus: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 944) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Set for an image volume.
        package var image: CoreV1.ImageVolumeStatus? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
    }

    /// A disk of vSphere.
    ///
    /// k8s.io.api.core.v1.VsphereVirtualDiskVolumeSource
    package struct VsphereVirtualDiskVolumeSource: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 945) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The path of the disk.
        package var volumePath: String {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The file system of the volume, such as ext4 or xfs. It must be one that the node's system knows; ext4 when
        /// not set.
        package var fsType: String {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// The storage policy's name.
        package var storagePolicyName: String {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The storage policy's identifier.
        package var storagePolicyID: String {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// A wish with its weight.
    ///
    /// k8s.io.api.core.v1.WeightedPodAffinityTerm
    package struct WeightedPodAffinityTerm: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 946) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// How much the wish counts, 1 to 100.
        package var weight: Int32 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// The pods to be near to, or away from.
        package var podAffinityTerm: CoreV1.PodAffinityTerm {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// Settings for Windows.
    ///
    /// k8s.io.api.core.v1.WindowsSecurityContextOptions
    package struct WindowsSecurityContextOptions: TypedMessage {
        package static var schema: MessageSchema { MessageSchema(tableIndex: 947) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// The name of the credential specification to use.
        package var gmsaCredentialSpecName: String? {
            get { self.underlying[optional: 1] }
            set { self.underlying[optional: 1] = newValue }
        }
        /// The credential specification itself.
        package var gmsaCredentialSpec: String? {
            get { self.underlying[optional: 2] }
            set { self.underlying[optional: 2] = newValue }
        }
        /// The user to run as. The image's user by default.
        package var runAsUserName: String? {
            get { self.underlying[optional: 3] }
            set { self.underlying[optional: 3] = newValue }
        }
        /// Runs the container on the host itself. All containers of the pod must agree, and hostNetwork must be set.
        package var hostProcess: Bool? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
    }

}
