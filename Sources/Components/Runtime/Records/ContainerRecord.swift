internal import Linux

/// The runtime's persistent record of a container; one file each.
struct ContainerRecord: StoredRecord {
    /// The index label that holds a container's sandbox ID. Its name is empty, so that no client's label collides.
    static let sandboxLabel = ""

    /// created → running → exited
    enum State: String, Codable {
        /// The container's files are being created. A container found in this state after a crash is removed.
        case creating
        case created, running, exited
    }

    var id: String
    var sandboxID: String
    /// The CRI configuration that the container was created from.
    private var configuration: RecordedMessage<CRI.ContainerConfig>
    /// The image's configuration digest, and the name it is reported by.
    var imageID: String
    var imageReference: String
    /// The unpacked layers that the container uses, which must not be removed.
    var layers: [String]
    var state: State = .creating
    /// Nanoseconds since the Unix epoch; 0: has not happened.
    var createdAt: Int64
    var startedAt: Int64 = 0
    var finishedAt: Int64 = 0
    var exitCode: Int32 = 0
    var reason = ""
    /// The exit message; for a created container, the reason why its start will fail.
    var message = ""
    /// The signal that asks the container to stop.
    var stopSignal: Int32
    /// The log file's path; empty: no log.
    var logPath: String
    /// The container's cgroup.
    var cgroup: String
    /// The user it runs as.
    var user: ProcessUser

    init(
        id: String,
        sandboxID: String,
        configuration: CRI.ContainerConfig,
        image: ImageRecord,
        createdAt: Int64,
        stopSignal: Int32,
        logPath: String,
        cgroup: String,
        user: ProcessUser
    ) {
        self.id = id
        self.sandboxID = sandboxID
        self.configuration = RecordedMessage(configuration)
        self.imageID = image.id.description
        self.imageReference = image.digests.first ?? image.id.description
        self.layers = image.layers
        self.createdAt = createdAt
        self.stopSignal = stopSignal
        self.logPath = logPath
        self.cgroup = cgroup
        self.user = user
    }

    /// The CRI configuration that the container was created from.
    var config: CRI.ContainerConfig {
        get { self.configuration.content }
        set { self.configuration.content = newValue }
    }

    var indexedLabels: [String: String] {
        var labels = self.config.labels
        labels[Self.sandboxLabel] = self.sandboxID
        return labels
    }
}

/// The user and group IDs of a process.
struct ProcessUser: Codable, Hashable, Sendable {
    var user: UInt32
    var group: UInt32
    /// The supplementary groups, including `group`.
    var additionalGroups: [UInt32]
    /// False if the image's `passwd` file lacks the user.
    var hasAccount: Bool
}
