/// One of the processes that run a node. Each is restarted by itself, so that a crash of one leaves the others working.
enum ProcessRole: String, Sendable, CaseIterable {
    /// The store and the API server, with the maintenance that needs the store's member.
    case api
    /// The controllers and the scheduler.
    case controllers
    /// The kubelet, the runtime, the proxies, DNS and ingress.
    case node

    /// The processes of a node with these options.
    static func all(for options: ClusterOptions) -> [ProcessRole] { options.isWorker ? [.node] : Self.allCases }

    /// The name that `ps` shows, of at most 15 bytes.
    var processName: String { self == .controllers ? "martlet-ctrl" : "martlet-\(self.rawValue)" }

    /// The process's `oom_score_adj`. The API server has that of Kubernetes' kubelet, which is below every pod's. The
    /// others outlast ordinary processes, too, unless they hold more than half of the machine's memory.
    var oomScore: Int { self == .api ? -999 : -500 }

    /// False for the controllers: a node can be ready while they fail, or wait for their lease.
    var isNeededForReadiness: Bool { self != .controllers }
}
