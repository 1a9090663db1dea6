internal import KubernetesAPI
internal import Wire

/// The constant defaults of unset fields, by message type.
///
/// The rules that depend on more than the field itself are functions, in `ConditionalDefaults`.
struct DefaultTable {
    /// One message of each type, in which just the fields that have a default are set.
    private(set) var rows: [Message] = []

    init() {
        self.addPods()
        self.addVolumes()
        self.addStorage()
        self.addWorkloads()
        self.addNetworking()
        self.addExtensions()
        self.addPolicy()
    }

    private mutating func add<T: TypedMessage>(_ type: T.Type, _ setDefaults: (inout T) -> Void) {
        self.append(T(setDefaults).underlying)
    }

    @inline(never)
    private mutating func append(_ row: Message) { self.rows.append(row) }

    private mutating func addPods() {
        self.add(CoreV1.Container.self) {
            $0.terminationMessagePath = "/dev/termination-log"
            $0.terminationMessagePolicy = .file
        }
        self.add(CoreV1.ContainerPort.self) { $0.protocol = .tcp }
        self.add(CoreV1.EphemeralContainerCommon.self) {
            $0.terminationMessagePath = "/dev/termination-log"
            $0.terminationMessagePolicy = .file
        }
        self.add(CoreV1.GRPCAction.self) { $0.service = "" }
        self.add(CoreV1.HTTPGetAction.self) {
            $0.path = "/"
            $0.scheme = .http
        }
        self.add(CoreV1.FileKeySelector.self) { $0.optional = false }
        self.add(CoreV1.ObjectFieldSelector.self) { $0.apiVersion = "v1" }
        self.add(CoreV1.PodSpec.self) {
            $0.dnsPolicy = .clusterFirst
            $0.restartPolicy = .always
            $0.schedulerName = "default-scheduler"
            $0.securityContext = CoreV1.PodSecurityContext()
            $0.terminationGracePeriodSeconds = 30
        }
        self.add(CoreV1.Probe.self) {
            $0.failureThreshold = 3
            $0.periodSeconds = 10
            $0.successThreshold = 1
            $0.timeoutSeconds = 1
        }
    }

    private mutating func addVolumes() {
        self.add(CoreV1.AzureDiskVolumeSource.self) {
            $0.cachingMode = .readWrite
            $0.fsType = "ext4"
            $0.kind = .shared
            $0.readOnly = false
        }
        self.add(CoreV1.ConfigMapVolumeSource.self) { $0.defaultMode = 0o644 }
        self.add(CoreV1.DownwardAPIVolumeSource.self) { $0.defaultMode = 0o644 }
        self.add(CoreV1.HostPathVolumeSource.self) { $0.type = .unset }
        self.add(CoreV1.ISCSIPersistentVolumeSource.self) { $0.iscsiInterface = "default" }
        self.add(CoreV1.ISCSIVolumeSource.self) { $0.iscsiInterface = "default" }
        self.add(CoreV1.ProjectedVolumeSource.self) { $0.defaultMode = 0o644 }
        self.add(CoreV1.RBDPersistentVolumeSource.self) {
            $0.keyring = "/etc/ceph/keyring"
            $0.pool = "rbd"
            $0.user = "admin"
        }
        self.add(CoreV1.RBDVolumeSource.self) {
            $0.keyring = "/etc/ceph/keyring"
            $0.pool = "rbd"
            $0.user = "admin"
        }
        self.add(CoreV1.ScaleIOPersistentVolumeSource.self) {
            $0.fsType = "xfs"
            $0.storageMode = "ThinProvisioned"
        }
        self.add(CoreV1.ScaleIOVolumeSource.self) {
            $0.fsType = "xfs"
            $0.storageMode = "ThinProvisioned"
        }
        self.add(CoreV1.SecretVolumeSource.self) { $0.defaultMode = 0o644 }
        self.add(CoreV1.ServiceAccountTokenProjection.self) { $0.expirationSeconds = 3600 }
        self.add(CertificatesV1.PodCertificateRequestSpec.self) { $0.maxExpirationSeconds = 86_400 }
    }

    private mutating func addStorage() {
        self.add(CoreV1.PersistentVolumeSpec.self) {
            $0.persistentVolumeReclaimPolicy = .retain
            $0.volumeMode = .filesystem
        }
        self.add(CoreV1.PersistentVolumeStatus.self) { $0.phase = .pending }
        self.add(CoreV1.PersistentVolumeClaimStatus.self) { $0.phase = .pending }
        self.add(CoreV1.PersistentVolumeClaimSpec.self) { $0.volumeMode = .filesystem }
        self.add(StorageV1.CSIDriverSpec.self) {
            $0.attachRequired = true
            $0.fsGroupPolicy = .readWriteOnceWithFSType
            $0.podInfoOnMount = false
            $0.preventPodSchedulingIfMissing = false
            $0.requiresRepublish = false
            $0.seLinuxMount = false
            $0.storageCapacity = false
            $0.volumeLifecycleModes = [.persistent]
        }
        self.add(StorageV1.StorageClass.self) {
            $0.reclaimPolicy = .delete
            $0.volumeBindingMode = .immediate
        }
    }

    private mutating func addWorkloads() {
        self.add(AppsV1.DaemonSetSpec.self) { $0.revisionHistoryLimit = 10 }
        self.add(AppsV1.DeploymentSpec.self) {
            $0.progressDeadlineSeconds = 600
            $0.replicas = 1
            $0.revisionHistoryLimit = 10
        }
        self.add(AppsV1.ReplicaSetSpec.self) { $0.replicas = 1 }
        self.add(AppsV1.StatefulSetSpec.self) {
            $0.podManagementPolicy = .orderedReady
            $0.replicas = 1
            $0.revisionHistoryLimit = 10
            $0.persistentVolumeClaimRetentionPolicy = AppsV1.StatefulSetPersistentVolumeClaimRetentionPolicy()
        }
        self.add(AppsV1.StatefulSetPersistentVolumeClaimRetentionPolicy.self) {
            $0.whenDeleted = .retain
            $0.whenScaled = .retain
        }
        self.add(AutoscalingV1.HorizontalPodAutoscalerSpec.self) { $0.minReplicas = 1 }
        self.add(AutoscalingV2.HorizontalPodAutoscalerSpec.self) { $0.minReplicas = 1 }
        self.add(BatchV1.CronJobSpec.self) {
            $0.concurrencyPolicy = .allow
            $0.failedJobsHistoryLimit = 1
            $0.successfulJobsHistoryLimit = 3
            $0.suspend = false
        }
        self.add(BatchV1.PodFailurePolicyOnPodConditionsPattern.self) { $0.status = .true }
        self.add(CoreV1.ReplicationControllerSpec.self) { $0.replicas = 1 }
    }

    private mutating func addNetworking() {
        self.add(CoreV1.EndpointPort.self) { $0.protocol = .tcp }
        self.add(CoreV1.ServicePort.self) { $0.protocol = .tcp }
        self.add(CoreV1.ServiceSpec.self) {
            $0.sessionAffinity = .noneValue
            $0.type = .clusterIP
        }
        self.add(DiscoveryV1.EndpointPort.self) {
            $0.name = ""
            $0.protocol = .tcp
        }
        self.add(NetworkingV1.IngressClassParametersReference.self) { $0.scope = "Cluster" }
        self.add(NetworkingV1.NetworkPolicyPort.self) { $0.protocol = .tcp }
    }

    private mutating func addExtensions() {
        self.add(AdmissionRegistrationV1.MatchResources.self) {
            $0.matchPolicy = .equivalent
            $0.namespaceSelector = MetaV1.LabelSelector()
            $0.objectSelector = MetaV1.LabelSelector()
        }
        self.add(AdmissionRegistrationV1.MutatingWebhook.self) {
            $0.failurePolicy = .fail
            $0.matchPolicy = .equivalent
            $0.namespaceSelector = MetaV1.LabelSelector()
            $0.objectSelector = MetaV1.LabelSelector()
            $0.reinvocationPolicy = .never
            $0.timeoutSeconds = 10
        }
        self.add(AdmissionRegistrationV1.Rule.self) { $0.scope = .all }
        self.add(AdmissionRegistrationV1.ServiceReference.self) { $0.port = 443 }
        self.add(AdmissionRegistrationV1.MutatingAdmissionPolicySpec.self) { $0.failurePolicy = .fail }
        self.add(AdmissionRegistrationV1.ValidatingAdmissionPolicySpec.self) { $0.failurePolicy = .fail }
        self.add(AdmissionRegistrationV1.ValidatingWebhook.self) {
            $0.failurePolicy = .fail
            $0.matchPolicy = .equivalent
            $0.namespaceSelector = MetaV1.LabelSelector()
            $0.objectSelector = MetaV1.LabelSelector()
            $0.timeoutSeconds = 10
        }
        self.add(APIExtensionsV1.ServiceReference.self) { $0.port = 443 }
        self.add(APIRegistrationV1.ServiceReference.self) { $0.port = 443 }
    }

    private mutating func addPolicy() {
        self.add(AuthenticationV1.TokenRequestSpec.self) { $0.expirationSeconds = 3600 }
        self.add(CoreV1.NamespaceStatus.self) { $0.phase = .active }
        self.add(CoreV1.Secret.self) { $0.type = .opaque }
        self.add(FlowControlV1.ExemptPriorityLevelConfiguration.self) {
            $0.lendablePercent = 0
            $0.nominalConcurrencyShares = 0
        }
        self.add(FlowControlV1.FlowSchemaSpec.self) { $0.matchingPrecedence = 1000 }
        self.add(FlowControlV1.LimitedPriorityLevelConfiguration.self) {
            $0.lendablePercent = 0
            $0.nominalConcurrencyShares = 30
        }
        self.add(FlowControlV1.QueuingConfiguration.self) {
            $0.handSize = 8
            $0.queueLengthLimit = 50
            $0.queues = 64
        }
        self.add(RBACV1.RoleRef.self) { $0.apiGroup = "rbac.authorization.k8s.io" }
        self.add(SchedulingV1.PriorityClass.self) { $0.preemptionPolicy = .preemptLowerPriority }
    }
}
