internal import Core
internal import KubernetesClient

/// The managers that set a pod up and tear it down. Only `Runner/` uses them as a whole.
final class PodTools: Sendable {
    let context: KubeletContext
    let cluster: any PodCluster
    /// The device and CPU managers.
    let resources: ResourceManager?
    /// Nil without an API server.
    let claims: ClaimManager?
    let csi: CSIMounter?
    /// Nil where the runtime makes pods' cgroups.
    let cgroups: PodCgroups?
    /// Nil without the feature gate KubeletEnsureSecretPulledImages.
    let pulls: PullRecords?
    let credentials: NodeCredentials
    let users: UserNamespaces
    /// Serializes the work on each volume that no CSI driver manages.
    let volumeLock = KeyedLock()
    /// Lets one key of each type be made at a time, so that pods cannot fill all processors with making RSA keys.
    let keyLock = KeyedLock()
    let trustBundles = TrustBundles()
    /// Signalled to have the node's status reported at once.
    let statusWakeup = WakeupSignal()

    init(
        context: KubeletContext,
        cluster: any PodCluster,
        resources: ResourceManager? = nil,
        claims: ClaimManager? = nil,
        csi: CSIMounter? = nil,
        cgroups: PodCgroups? = nil,
        pulls: PullRecords? = nil,
        users: UserNamespaces
    ) {
        self.context = context
        self.cluster = cluster
        self.resources = resources
        self.claims = claims
        self.csi = csi
        self.cgroups = cgroups
        self.pulls = pulls
        self.credentials = NodeCredentials(context.configuration, clock: context.clock, logger: context.logger)
        self.users = users
    }
}
