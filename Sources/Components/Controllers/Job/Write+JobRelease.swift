internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

extension Write {
    /// Returns the write that removes the Job tracking finalizer from a pod.
    static func releaseFromJob(_ pod: CoreV1.Pod) -> Write {
        let rest = pod.metadata.finalizers.filter { $0 != JobLabels.finalizer }
        return .patchFinalizers(rest, of: pod.metadata, in: CoreV1.Pod.resource)
    }
}
