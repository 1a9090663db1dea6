internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension Write {
    /// Lets go of a pod that no job has to count any more.
    static func releaseFromJob(_ pod: CoreV1.Pod) -> Write {
        let rest = pod.metadata.finalizers.filter { $0 != JobLabels.finalizer }
        return .patchFinalizers(rest, of: pod.metadata, in: CoreV1.Pod.resource)
    }
}
