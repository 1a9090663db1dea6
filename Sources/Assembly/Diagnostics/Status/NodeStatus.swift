internal import ClusterPKI
internal import Core
internal import Documents
package import NodeConfiguration
package import NodeState
package import Reporting
internal import Supervision

/// The state of a node and its cluster, as `martlet status -o json` prints it. Times are seconds since the epoch.
package struct NodeStatus: Codable, Sendable {
    /// A Node of the cluster.
    struct Node: Codable, Sendable {
        var name: String
        var isReady: Bool
        var address = ""
        var version = ""
        /// The message of its Ready condition.
        var message = ""
        /// The other conditions that are true, such as DiskPressure.
        var pressures: [String] = []
        /// The last renewal of its Lease, by its own clock.
        var renewedAt: Int64?
    }

    /// The extent of the history of objects.
    struct History: Codable, Sendable {
        var begin: Int64
        var bytes: Int64
        var maxBytes: Int64
        var retentionSeconds: Int64

        init(_ extent: JSONValue) {
            self.begin = extent["oldest"]?["time"]?.string.flatMap(TimeText.decode(_:))?.seconds ?? 0
            self.retentionSeconds = extent["retentionSeconds"]?.integer ?? 0
            self.bytes = extent["bytes"]?.integer ?? 0
            self.maxBytes = extent["maxBytes"]?.integer ?? 0
        }
    }

    /// A pod as the runtime knows it.
    struct Pod: Codable, Sendable {
        var namespace: String
        var name: String
        /// The state of each container, by name.
        var containers: [String: String]
    }

    /// The node's name.
    package var name: String
    var role: String
    var address: String
    var version = ProgramVersion.text
    var time: Int64
    /// The PID of the supervisor; nil if the node is stopped.
    var process: Int32?
    /// True if a signal has stopped the supervisor; nil if the node is stopped.
    var isSupervisorStopped: Bool?
    var startedAt: Int64?
    var components: [ComponentHealth] = []
    /// The reason why the API does not serve; nil if it does.
    var apiFailure: String?
    /// The seconds by which this machine's clock is ahead of the API server's; on a control plane, of the others'.
    var clockSkewSeconds: Int64?
    /// True if a worker's API servers have a certificate from a CA that it does not know.
    var distrustsServer = false
    /// True if a worker's API server has no Node of its name.
    var isNodeDeleted = false
    /// The directory of the store, of the volumes or of all data, if its disk hangs.
    var hungDirectory: String?
    var store: [MemberReport] = []
    var storeQuotaBytes: Int64?
    /// Nil if the API does not serve. The retention is zero if the history is turned off.
    var history: History?
    /// Nil while the node is stopped, or its disk does not answer.
    var volumes: VolumeStatus?
    /// The dashboard's URL, if the API server serves it.
    var dashboard: String?
    /// The path of the built-in runtime's OCI runtime.
    var ociRuntime: String?
    var nodes: [Node] = []
    /// The workloads that sleep until a client connects, as `NAMESPACE/KIND/NAME`; nil if they are not known.
    var sleeping: [String]?
    var certificates: [CertificateValidity] = []
    /// True if the kubelet has requested its serving certificate, and has none so far. It does not listen until then.
    var awaitsServingCertificate = false
    /// The newest backup that the node knows.
    package var lastBackup: FileRecord?
    var backupIntervalSeconds: Int64?
    var lastCrash: FileRecord?
    /// The number of objects from each file of the manifests directory; nil if there are none.
    var manifests: [String: Int]?
    /// The ports of the host that lead to the nodes; nil except in a cluster of local nodes.
    package var publishedPorts: [PublicationRecord.Entry]?
    var host = HostFacts()
    /// The pods on this node. They are listed only while the API does not serve.
    var pods: [Pod]?
    /// Nil if the node is stopped.
    var stuckPods: [StuckPod]?
    /// Nil if the node is stopped, or their record is damaged.
    var loops: [LoopHealth]?
    /// The path of the loops' record, if it cannot be read.
    var damagedLoopRecord: String?
    /// The things that were tried; nil unless the API serves and the node is ready.
    var checks: [CheckResult]?
    /// The facts that the commands in remedies are made of.
    var remedies = Remedies()
    /// All that is wrong, each with its remedy.
    package var attention: [Finding] = []
}

extension NodeStatus {
    /// Makes a status that has only the node's name, role and address.
    init(_ options: ClusterOptions) {
        let now = SystemWallClock().now().secondsSinceEpoch
        self.init(name: options.nodeName, role: options.role.rawValue, address: options.nodeAddress, time: now)
    }

    /// Merges the statuses of the nodes on one host: that of the first which has an API gets the pods of all.
    /// - Parameter options: the node that stands for them if there is no status.
    package init(merging all: [NodeStatus], on host: HostFacts, of options: @autoclosure () -> ClusterOptions) {
        self = all.first { $0.process != nil && $0.apiFailure == nil } ?? all.first ?? NodeStatus(options())
        if self.pods != nil { self.pods = all.flatMap { $0.pods ?? [] } }
        if self.stuckPods != nil { self.stuckPods = all.flatMap { $0.stuckPods ?? [] } }
        self.lastCrash = all.compactMap(\.lastCrash).max { $0.time < $1.time }
        self.host.firewalls = host.firewalls
        self.host.httpProxy = host.httpProxy
    }
}
