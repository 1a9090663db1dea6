internal import Core
internal import Linux
internal import Logging
internal import RPC
internal import Transport

/// Makes this machine match a `BalancerTable`: holds the addresses, and runs a TCP proxy at each port.
///
/// All changes are made by the one task of `run()`, in passes.
struct BalancerHost: Sendable {
    /// The reasons why load balancers do not work, by name.
    private typealias Problems = [String: String]

    /// A running proxy.
    private struct Listener {
        /// The proxy's statuses. The stream finishes when the proxy ends.
        let statuses: AsyncStream<String?>
        let stop: AsyncStream<Void>.Continuation
    }

    private struct Held {
        var addresses: [String: (interface: String, floating: FloatingAddress)] = [:]
        var listeners: [BalancerTable.Frontend: Listener] = [:]
    }

    private static let passInterval = Duration.seconds(5)
    /// The address lifetime, after which the kernel removes the addresses of a provider that was killed.
    private static let lifetimeSeconds: UInt32 = 30

    private let table: BalancerTable
    private let clock: any WallClock
    private let logger: Logger
    /// Requests for a pass, each with the stream for its result.
    private let passes = AsyncStream.makeStream(of: AsyncStream<Problems>.Continuation.self)

    init(table: BalancerTable, clock: any WallClock, logger: Logger) {
        self.table = table
        self.clock = clock
        self.logger = logger
    }

    /// Returns once a load balancer matches the current table, or throws the reason why it does not.
    func apply(_ name: String) async throws {
        guard let problems = await self.pass() else { throw CancellationError() }
        if let problem = problems[name] { throw GRPCStatus(.unavailable, problem) }
    }

    /// Requests a pass and returns its problems; nil if cancelled.
    private func pass() async -> Problems? {
        let (result, answer) = AsyncStream.makeStream(of: Problems.self)
        guard case .enqueued = self.passes.continuation.yield(answer) else { return nil }
        return await result.first { _ in true }
    }

    /// Runs until cancelled, and then gives the addresses up.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.repeatPasses() }
            var held = Held()
            for await answer in self.passes.stream {
                let plans = self.table.plans
                await Self.stopListeners(in: &held, notOf: plans)
                var problems = Self.holdAddresses(of: plans, in: &held)
                for frontend in Self.frontends(of: plans)
                where held.listeners[frontend] == nil && problems[frontend.name] == nil {
                    let listener = self.listen(at: frontend, in: &group)
                    if case .some(.some(let problem)) = await listener.statuses.first(where: { _ in true }) {
                        problems[frontend.name] = problem
                    } else {
                        held.listeners[frontend] = listener
                    }
                }
                answer.yield(problems)
            }
            _ = Self.holdAddresses(of: [:], in: &held)
        }
    }

    /// Renews the addresses, and tries again what has failed.
    private func repeatPasses() async {
        var known: Problems = [:]
        while let problems = await self.pass() {
            for (name, problem) in problems where known[name] != problem {
                self.logger.error(
                    "load balancer is down",
                    metadata: [LogKey.name: "\(name)", LogKey.error: "\(problem)"]
                )
            }
            known = problems
            guard (try? await self.clock.tick(every: Self.passInterval)) != nil else { return }
        }
    }

    private static func frontends(of plans: [String: BalancerPlan]) -> [BalancerTable.Frontend] {
        plans.flatMap { name, plan in
            plan.ports.keys.sorted().map { BalancerTable.Frontend(name: name, address: plan.address, port: $0) }
        }
    }

    private static func stopListeners(in held: inout Held, notOf plans: [String: BalancerPlan]) async {
        let wanted = Set(Self.frontends(of: plans))
        for (frontend, listener) in held.listeners where !wanted.contains(frontend) {
            listener.stop.finish()
            for await _ in listener.statuses {}
            held.listeners[frontend] = nil
        }
    }

    private static func holdAddresses(of plans: [String: BalancerPlan], in held: inout Held) -> Problems {
        let interfaces = Dictionary(plans.values.map { ($0.address, $0.interface) }) { first, _ in first }
        for (address, former) in held.addresses where interfaces[address] != former.interface {
            // If this fails, the address expires at the end of its lifetime.
            try? former.floating.release()
            held.addresses[address] = nil
        }
        let links = plans.isEmpty ? nil : try? HostLinks()
        var problems: Problems = [:]
        for (name, plan) in plans {
            guard let link = links?.links[plan.interface], let address = IPAddress(plan.address) else {
                problems[name] = "this machine has no interface \(plan.interface) for \(plan.address)"
                continue
            }
            let floating = FloatingAddress(address, on: link)
            do {
                try floating.hold(seconds: Self.lifetimeSeconds)
                // Neighbours that miss the announcement ask by ARP.
                if held.addresses[plan.address] == nil { try? floating.announce() }
                held.addresses[plan.address] = (plan.interface, floating)
            } catch {
                problems[name] = "add \(plan.address) to \(plan.interface): \(error)"
            }
        }
        return problems
    }

    /// Starts a proxy. Its first status is nil once it listens, or the reason why it cannot.
    private func listen(at frontend: BalancerTable.Frontend, in group: inout DiscardingTaskGroup) -> Listener {
        let (statuses, tell) = AsyncStream.makeStream(of: String?.self)
        let (stopped, stop) = AsyncStream.makeStream(of: Void.self)
        let relay = TCPRelay(logger: self.logger) { [table] client in table.targets(of: frontend, for: client) }
        group.addTask {
            await race {
                for await _ in stopped {}
            } against: {
                do {
                    try await relay.run(host: frontend.address, port: frontend.port) { _ in tell.yield(nil) }
                } catch {
                    tell.yield("\(error)")
                }
            }
            tell.finish()
        }
        return Listener(statuses: statuses, stop: stop)
    }
}
