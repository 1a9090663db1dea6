/// A timed failure scenario, which runs only a few times.
enum StoreScenario: Hashable {
    /// Kills the leader of three members `rounds` times, and measures the time until writes succeed again.
    case failover(rounds: Int)
    /// Kills and restarts a server that holds `keys` keys, and measures the time until it serves.
    case restart(keys: Int, valueBytes: Int)
    /// Restores a snapshot of `keys` keys with each server's own tool, and measures the time until it serves.
    case restore(keys: Int, valueBytes: Int)

    var name: String {
        switch self {
        case .failover: "failover"
        case .restart: "restart"
        case .restore: "restore"
        }
    }

    var title: String {
        switch self {
        case .failover(let rounds): "failover, 3 members, leader killed \(rounds) times"
        case .restart(let keys, let valueBytes): "restart, \(keys) keys, \(valueBytes) B"
        case .restore(let keys, let valueBytes): "restore, \(keys) keys, \(valueBytes) B"
        }
    }

    var setup: StoreSetup {
        switch self {
        case .failover: .members
        case .restart, .restore: .single
        }
    }

    func run(_ cluster: StoreCluster) async throws -> [Reading] {
        switch self {
        case .failover(let rounds): try await FailoverBench(cluster: cluster).run(rounds: rounds)
        case .restart(let keys, let valueBytes):
            try await RestartBench(cluster: cluster, keys: keys, valueBytes: valueBytes).run()
        case .restore(let keys, let valueBytes):
            try await RestoreBench(cluster: cluster, keys: keys, valueBytes: valueBytes).run()
        }
    }
}
