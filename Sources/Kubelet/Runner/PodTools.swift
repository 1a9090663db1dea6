internal import Core
internal import KubernetesClient

/// The managers that set a pod up and tear it down. Only `Runner/` uses them as a whole.
struct PodTools: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    /// The device and CPU managers.
    var resources: ResourceManager?
    /// Nil without the feature gate DynamicResourceAllocation.
    var claims: ClaimManager?
    var csi: CSIMounter?
    /// Nil where the runtime makes pods' cgroups.
    var cgroups: PodCgroups?
    let users: UserNamespaces
    /// Rung to have the node's status reported at once.
    let news = Doorbell()
    let counters = KubeletCounters()
}
