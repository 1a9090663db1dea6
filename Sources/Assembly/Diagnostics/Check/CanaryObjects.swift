internal import Core
internal import KubernetesAPI

/// The objects that `martlet check` makes.
///
/// Their pods name an image that does not exist and is never pulled. The kubelet then mounts their volumes and gives
/// them a network, but starts no container: they need no registry, and nothing on the nodes.
enum CanaryObjects {
    /// The label of the namespaces, and the beginning of their names and of those of static pods.
    static let mark = "martlet-check"
    /// The age at which the objects of a check that was killed stop running, and are deleted by the next check.
    static let lifeSeconds: Int64 = 300
    static let volumeName = "volume"

    static func namespace(_ name: String) -> CoreV1.Namespace {
        CoreV1.Namespace {
            $0.metadata.name = name
            $0.metadata.labels = ["martlet.io/check": "true"]
        }
    }

    /// Returns a pod that meets the restricted Pod Security Standard, and runs on a node whatever its taints.
    static func pod(_ name: String, in namespace: String, on node: String) -> CoreV1.Pod {
        var container = CoreV1.Container()
        container.name = "none"
        container.image = "martlet.local/check:none"
        container.imagePullPolicy = .never
        container.securityContext = CoreV1.SecurityContext {
            $0.allowPrivilegeEscalation = false
            $0.runAsNonRoot = true
            $0.runAsUser = 65_534
            $0.capabilities = CoreV1.Capabilities { $0.drop = ["ALL"] }
            $0.seccompProfile = CoreV1.SeccompProfile { $0.type = .runtimeDefault }
        }
        var pod = CoreV1.Pod()
        pod.metadata.namespace = namespace
        pod.metadata.name = name
        pod.metadata.labels = [Self.mark: name]
        pod.spec.nodeName = node
        pod.spec.containers = [container]
        pod.spec.tolerations = [CoreV1.Toleration { $0.operator = .exists }]
        pod.spec.automountServiceAccountToken = false
        pod.spec.activeDeadlineSeconds = Self.lifeSeconds
        pod.spec.terminationGracePeriodSeconds = 1
        return pod
    }

    /// Returns a Service for the pod of this name, which never becomes ready.
    static func service(of pod: String, in namespace: String) -> CoreV1.Service {
        CoreV1.Service {
            $0.metadata.namespace = namespace
            $0.metadata.name = pod
            $0.spec.selector = [Self.mark: pod]
            $0.spec.publishNotReadyAddresses = true
            $0.spec.ports = [CoreV1.ServicePort { $0.port = Int32(NetworkChecks.port) }]
        }
    }

    /// Returns a claim, and a pod that mounts it.
    static func volume(in namespace: String, on node: String, className: String) -> (
        claim: CoreV1.PersistentVolumeClaim, pod: CoreV1.Pod
    ) {
        var claim = CoreV1.PersistentVolumeClaim()
        claim.metadata.namespace = namespace
        claim.metadata.name = Self.volumeName
        // The scheduler would set this, but it does not see a pod that names its node.
        claim.metadata.annotations = ["volume.kubernetes.io/selected-node": node]
        claim.spec.storageClassName = className
        claim.spec.accessModes = [.readWriteOnce]
        claim.spec.resources.requests = ["storage": Resource.Quantity(Quantity(1 << 20, format: .binarySI))]
        var volume = CoreV1.Volume()
        volume.name = Self.volumeName
        volume.volumeSource.persistentVolumeClaim = CoreV1.PersistentVolumeClaimVolumeSource {
            $0.claimName = Self.volumeName
        }
        var pod = Self.pod(Self.volumeName, in: namespace, on: node)
        pod.spec.volumes = [volume]
        pod.spec.containers[0].volumeMounts = [
            CoreV1.VolumeMount {
                $0.name = volume.name
                $0.mountPath = "/data"
            }
        ]
        return (claim, pod)
    }
}
