internal import KubernetesAPI

/// The resources of one container of a pod.
struct ContainerSize: Hashable, Sendable {
    /// The resources that the container's own spec names, and its status reports.
    let own: CoreV1.ResourceRequirements
    /// The resources of its cgroup, where the pod-level limits stand in for those that it lacks.
    let effective: CoreV1.ResourceRequirements

    init(_ container: CoreV1.Container, in spec: CoreV1.PodSpec) {
        var resources = container.resources
        self.own = resources
        for (name, limit) in spec.resources?.limits ?? [:] where resources.limit(of: name) == nil {
            resources.limits[name] = limit
        }
        self.effective = resources
    }
}
