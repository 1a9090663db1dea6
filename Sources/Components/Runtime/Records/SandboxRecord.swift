internal import Linux

/// The runtime's persistent record of a pod sandbox; one file each.
struct SandboxRecord: StoredRecord {
    var id: String
    /// The CRI configuration that the sandbox was created from.
    private var configuration: RecordedMessage<CRI.PodSandboxConfig>
    var runtimeHandler: String
    /// Nanoseconds since the Unix epoch.
    var createdAt: Int64
    /// False until all parts of the sandbox exist. An incomplete sandbox that is found after a crash is removed.
    var isComplete = false
    var isReady = false
    /// Nil on the host's network, and after the network was taken down.
    var network: NetworkResult?
    /// The parent cgroup of the sandbox's containers.
    var cgroupParent: String
    /// The cgroup directories that had to be created for `cgroupParent`. They are removed with the sandbox.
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

    /// The CRI configuration that the sandbox was created from.
    var config: CRI.PodSandboxConfig { self.configuration.content }

    /// The name of the systemd slice that is the sandbox's cgroup parent; nil with the cgroupfs driver.
    var slice: String? {
        self.cgroupParent.hasSuffix(".slice") ? self.cgroupParent.split(separator: "/").last.map(String.init) : nil
    }

    var indexedLabels: [String: String] { self.config.labels }

    /// The ID mappings of the sandbox's user namespace, validated at creation; nil if it uses the host's.
    var identities: IdentityMap? { (try? IdentityMap(self.namespaces)) ?? nil }

    /// The sandbox's namespace sharing options.
    var namespaces: CRI.NamespaceOption { self.config.linux.securityContext.namespaceOptions }
}
