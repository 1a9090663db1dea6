internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

/// Reports for the pods of simulated nodes what a kubelet would if all went well: they become Ready, or succeed if
/// they belong to a Job, and go when they are deleted. It writes a status only once, so that a test can write another.
struct SimulatedKubelet: Controller {
    static let name = "simulated-kubelet"

    var watches: [Watch<ObjectKey>] {
        [
            .objects(CoreV1.Pod.self),
            // A pod may be bound to a node before that node is in the cache.
            Watch(CoreV1.Node.resource) { change, world in change.old == nil ? world[CoreV1.Pod.resource].keys : [] },
        ]
    }

    func reconcile(_ key: ObjectKey, _ world: borrowing World, now: Instant) -> Reconciliation {
        guard var pod = world.get(CoreV1.Pod.self, key),
            let node = world.get(CoreV1.Node.self, ObjectKey(name: pod.spec.nodeName)),
            node.metadata.labels[SimulatedNode.label] != nil
        else { return Reconciliation() }
        guard pod.metadata.deletionTimestamp == nil else {
            // With a grace period of zero, only its finalizers keep it.
            guard pod.metadata.deletionGracePeriodSeconds != 0 else { return Reconciliation() }
            return Reconciliation([.delete(pod, gracePeriodSeconds: 0)])
        }
        guard pod.status.phase == .pending, pod.status.startTime == nil else { return Reconciliation() }
        pod.status = Self.status(of: pod, on: node, at: MetaV1.Time(now))
        return Reconciliation([Write.updateStatus(pod).tolerating(.notFound)])
    }

    private static func status(of pod: CoreV1.Pod, on node: CoreV1.Node, at time: MetaV1.Time) -> CoreV1.PodStatus {
        let isDone = pod.metadata.controllerReference?.kind == "Job"
        var status = pod.status
        status.phase = isDone ? .succeeded : .running
        status.startTime = time
        status.hostIP = node.status.addresses.first { $0.type == .internalIP }?.address ?? ""
        status.podIP = pod.spec.hostNetwork ? status.hostIP : Self.address(of: pod)
        status.containerStatuses = pod.spec.containers.map { Self.status(of: $0, isDone: isDone, at: time) }
        status.initContainerStatuses = pod.spec.initContainers.map {
            Self.status(of: $0, isDone: isDone || !$0.isSidecar, at: time)
        }
        for type in [CoreV1.PodConditionType.initialized, .containersReady, .ready] {
            status.conditions.removeAll { $0.type == type }
            let condition = CoreV1.PodCondition {
                $0.type = type
                $0.status = isDone && type != .initialized ? .false : .true
                $0.lastTransitionTime = time
            }
            status.conditions.append(condition)
        }
        return status
    }

    private static func status(of container: CoreV1.Container, isDone: Bool, at time: MetaV1.Time)
        -> CoreV1.ContainerStatus
    {
        var status = CoreV1.ContainerStatus()
        status.name = container.name
        status.image = container.image
        status.ready = !isDone
        status.started = !isDone
        if isDone {
            status.state.terminated = CoreV1.ContainerStateTerminated {
                $0.reason = "Completed"
                $0.startedAt = time
                $0.finishedAt = time
            }
        } else {
            status.state.running = CoreV1.ContainerStateRunning { $0.startedAt = time }
        }
        return status
    }

    /// Returns an address in 10.128.0.0/9. Among its eight million, two pods of a test hardly ever get the same.
    private static func address(of pod: CoreV1.Pod) -> String {
        let hash = FNV1a.hash32(pod.metadata.uid.utf8)
        let octets = [10, 128 | (hash >> 16) % 128, (hash >> 8) % 256, hash % 256]
        return octets.map(String.init).joined(separator: ".")
    }
}
