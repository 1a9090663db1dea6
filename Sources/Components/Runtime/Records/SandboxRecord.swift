internal import Linux
internal import Wire

/// The runtime's persistent record of a pod sandbox; one file each.
struct SandboxRecord: StoredRecord {
    var id: String
    /// The CRI message it was made from.
    private var configuration: RecordedMessage<CRI.PodSandboxConfig>
    var runtimeHandler: String
    /// Nanoseconds since the Unix epoch.
    var createdAt: Int64
    /// Set before anything is made, cleared when all of it is there: what is found half-made after a crash is undone.
    var isComplete = false
    var isReady = false
    /// Nil on the host's network, and after the network was taken down.
    var network: NetworkResult?
    /// The group its containers go below.
    var cgroupParent: String
    /// The groups that had to be made for that; they are removed with the sandbox.
    var madeGroups: [String] = []

    init(
        id: String,
        configuration: CRI.PodSandboxConfig,
        runtimeHandler: String,
        createdAt: Int64,
        cgroupParent: String
    ) {
        self.id = id
        self.configuration = RecordedMessage(configuration)
        self.runtimeHandler = runtimeHandler
        self.createdAt = createdAt
        self.cgroupParent = cgroupParent
    }

    /// The CRI message it was made from.
    var config: CRI.PodSandboxConfig { self.configuration.content }

    var indexedLabels: [String: String] { self.config.labels }

    /// The ids of its user namespace; nil in the host's. What is recorded was checked before.
    var identities: IdentityMap? { (try? IdentityMap(self.namespaces)) ?? nil }

    /// The sandbox's namespace sharing options.
    var namespaces: CRI.NamespaceOption { self.config.linux.securityContext.namespaceOptions }
}
