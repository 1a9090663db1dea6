internal import Core
internal import FoundationEssentials
internal import Linux
internal import Logging
internal import Synchronization
internal import Transport

/// The load balancers that are to run, saved in a file, and the health of their nodes. State: `Mutex`.
final class BalancerTable: Sendable {
    /// A port of a load balancer.
    struct Frontend: Hashable, Sendable {
        let name: String
        let address: String
        let port: Int
    }

    private struct Traffic {
        var plans: [String: BalancerPlan]
        var unhealthy: [String: Set<String>] = [:]
        var turns: [String: Int] = [:]
    }

    private let path: String
    private let traffic: Mutex<Traffic>
    /// Held while the file is written, for which connections must not wait.
    private let writing = Mutex(())

    /// Reads the file. Without it nothing runs until the cloud controller manager's next calls.
    init(path: String, logger: Logger) {
        self.path = path
        var plans: [String: BalancerPlan] = [:]
        do {
            if Files.exists(path) { plans = try JSONDecoder().decode(type(of: plans), from: Data(Files.read(path))) }
        } catch {
            logger.error("failed to read load balancers", metadata: [LogKey.path: "\(path)", LogKey.error: "\(error)"])
        }
        self.traffic = Mutex(Traffic(plans: plans))
    }

    /// The load balancers by name.
    var plans: [String: BalancerPlan] { self.traffic.withLock { $0.plans } }

    /// Replaces a load balancer with what `plan` makes of all present ones; nil removes it. It is saved first, so that
    /// no address is given out twice.
    @discardableResult
    func set(_ name: String, to plan: ([String: BalancerPlan]) throws -> BalancerPlan?) throws -> BalancerPlan? {
        try self.writing.withLock { _ in
            var plans = self.plans
            let new = try plan(plans)
            guard new != plans[name] else { return new }
            plans[name] = new
            try Files.makeDirectories(Files.parent(self.path))
            try Files.replace(self.path, with: Array(try JSONEncoder().encode(plans)))
            self.traffic.withLock { traffic in
                traffic.plans = plans
                if new == nil { traffic.turns[name] = nil }
                if new?.healthPort == nil { traffic.unhealthy[name] = nil }
            }
            return new
        }
    }

    /// Replaces the nodes that have failed their health checks, by the load balancers' names.
    func set(unhealthy: [String: Set<String>]) { self.traffic.withLock { $0.unhealthy = unhealthy } }

    /// The node ports for a new connection, in the order in which to try them.
    func targets(of frontend: Frontend, for client: String) -> [TCPRelay.Target] {
        self.traffic.withLock { traffic in
            guard let plan = traffic.plans[frontend.name], let port = plan.ports[frontend.port] else { return [] }
            let turn = traffic.turns[frontend.name, default: 0]
            traffic.turns[frontend.name] = turn + 1
            return plan.nodes(for: client, turn: turn, unhealthy: traffic.unhealthy[frontend.name] ?? [])
                .map { TCPRelay.Target(host: $0, port: port) }
        }
    }
}
