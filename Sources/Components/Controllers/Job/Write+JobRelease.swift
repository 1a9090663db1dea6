internal import ControllerRuntime
internal import KubernetesAPI
internal import KubernetesClient

extension Write {
    /// Returns the write that removes the Job tracking finalizer from a pod.
    static func releaseFromJob(_ pod: CoreV1.Pod) -> Write {
        .removeFinalizer(JobLabels.finalizer, from: pod)
    }
}
