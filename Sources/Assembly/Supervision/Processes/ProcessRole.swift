/// One of the processes that run a node. Each is restarted by itself, so that a crash of one leaves the others working.
package enum ProcessRole: String, Sendable, CaseIterable {
    /// The store and the API server, with the maintenance that needs the store's member.
    case api
    /// The controllers and the scheduler.
    case controllers
    /// The kubelet, the runtime, the proxies, DNS and ingress.
    case node

    /// The name that `ps` shows, of at most 15 bytes.
    package var processName: String { self == .controllers ? "martlet-ctrl" : "martlet-\(self.rawValue)" }

    /// The name of its `HelperProcess`.
    package var helperName: String { self == .api ? "martlet-api-su" : "martlet-ctrl-su" }

    /// The user IDs to choose from; nil for a process that needs root. Neither systemd nor Debian gives these IDs out,
    /// and images do not use them, as they do those of system accounts.
    package var userIDs: ClosedRange<UInt32>? {
        switch self {
        case .api: 60_900...60_949
        case .controllers: 60_950...60_999
        case .node: nil
        }
    }

    /// The process's `oom_score_adj`. The API server has that of Kubernetes' kubelet, which is below every pod's. The
    /// others outlast ordinary processes, too, unless they hold more than half of the machine's memory.
    package var oomScore: Int { self == .api ? -999 : -500 }

    /// False for the controllers: a node can be ready while they fail, or wait for their lease.
    package var isNeededForReadiness: Bool { self != .controllers }
}
