internal import KubernetesAPI
internal import Wire

extension CoreV1.Pod {
    /// A bound pod with only the fields that bear on other pods' decisions: most of a scheduler's memory is such pods.
    /// Its spec has the requests that it holds during a resize, so that the containers' statuses need not be kept.
    var trimmedIfBound: CoreV1.Pod {
        guard !self.spec.nodeName.isEmpty else { return self }
        let metadata = self.metadata
        let spec = PodResources.heldSpec(of: self)
        let status = self.status
        return CoreV1.Pod { pod in
            pod.metadata = MetaV1.ObjectMeta {
                $0.namespace = metadata.namespace
                $0.name = metadata.name
                $0.uid = metadata.uid
                $0.resourceVersion = metadata.resourceVersion
                $0.labels = metadata.labels
                $0.generation = metadata.generation
                $0.deletionTimestamp = metadata.deletionTimestamp
            }
            pod.spec = CoreV1.PodSpec {
                $0.nodeName = spec.nodeName
                $0.priority = spec.priority
                $0.affinity = spec.affinity
                $0.overhead = spec.overhead
                $0.resources = spec.resources
                $0.resourceClaims = spec.resourceClaims
                $0.initContainers = spec.initContainers.map(Self.trimmed)
                $0.containers = spec.containers.map(Self.trimmed)
                $0.volumes = spec.volumes.filter { volume in
                    let source = volume.volumeSource
                    return source.persistentVolumeClaim != nil || source.ephemeral != nil
                        || !PodDemand.disks(of: source).isEmpty
                }
            }
            pod.status = CoreV1.PodStatus {
                $0.phase = status.phase
                $0.startTime = status.startTime
                if PreemptionCondition.isSet(on: self) { $0.conditions = status.conditions }
            }
        }
    }

    private static func trimmed(_ container: CoreV1.Container) -> CoreV1.Container {
        CoreV1.Container {
            $0.name = container.name
            $0.restartPolicy = container.restartPolicy
            $0.resources.requests = container.resources.requests
            $0.ports = container.ports.filter { $0.hostPort > 0 }
        }
    }
}
