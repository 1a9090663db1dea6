internal import Core
internal import KubernetesAPI

/// An action that `PodMachine` requests. The runner performs it and, where noted, answers with a `PodInput`.
enum PodAction: Sendable, Equatable {
    /// Answered by `.observed`.
    case observe
    /// Makes the pod's directory, and finds the volumes that an earlier kubelet has mounted. Answered by
    /// `.volumesPrepared`.
    case prepareVolumes
    /// Mounts a volume, or brings it up to date. Answered by `.volumeMounted`.
    case mountVolume(PodVolume)
    /// Answered by `.volumesUnmounted`.
    case unmountVolumes
    /// Answered by `.sandboxStarted`.
    case runSandbox(attempt: UInt32)
    /// Answered by `.sandboxStopped`.
    case stopSandbox(id: String)
    /// Answered by `.imageInspected`.
    case inspectImage(container: String)
    /// Answered by `.imagePulled`.
    case pullImage(container: String)
    /// Creates and starts a container and runs its post-start hook. Answered by `.containerStarted`.
    case startContainer(StartRequest)
    /// Answered by `.preStopRan`.
    case runPreStop(id: String, name: String, timeout: Duration)
    /// Answered by `.containerStopped`.
    case stopContainer(id: String, name: String, grace: Duration)
    /// Answered by `.containersRemoved`.
    case removeContainers(ids: [String])
    /// Removes exited containers in this order, and keeps their logs. Answered by `.containersRemoved`.
    case resetContainers(ids: [String])
    /// Removes all containers and sandboxes. Answered by `.podRemovedFromRuntime`.
    case removeFromRuntime(containers: [String], sandboxes: [String])
    /// Answered by `.probed`.
    case probe(container: String, id: String, ProbeKind)
    /// Resize admission of the pod with the resources that it asks for. Answered by `.resizeAdmission`.
    case admitResize(CoreV1.Pod)
    /// Applies the pod's allocated resources to running containers and to the pod's cgroup. Answered by
    /// `.resourcesApplied`.
    case applyResources(ResizeRequest)
    /// Deletes the Pod with grace period 0, after its last status is written. Answered by `.objectDeleted`.
    case deleteObject
    case event(PodEvent)
    /// Answered by `.timer`.
    case wake(at: Instant)
}
