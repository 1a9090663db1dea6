internal import HighAvailability
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision

/// The recovery from a lost quorum, which makes this control plane the only member of the store (`martlet recover`).
package struct QuorumRecovery {
    private let confirmation: Confirmation
    private let logger: Logger

    /// Takes the choices of the command line. Nothing is changed before `run`.
    package init(confirmation: Confirmation, logger: Logger) {
        self.confirmation = confirmation
        self.logger = logger
    }

    /// Says what will be lost, asks for confirmation, and restarts the node with a store of one member.
    /// - Throws: `BootstrapError` if the store has a quorum, is external, or has no other members.
    package func run(_ options: ClusterOptions) async throws {
        try await NodeOperation.run(.recovery, in: options.dataDirectory) { try await self.recover(options, as: $0) }
    }

    private func recover(_ options: ClusterOptions, as operation: NodeOperation) async throws {
        if let external = options.externalStore {
            throw BootstrapError(.badOption, "the store is \(external.name): recover it with etcd's own tools")
        }
        guard !options.isWorker else {
            throw BootstrapError(.badOption, "this machine is a worker: run this on a control plane")
        }
        let layout = ClusterLayout(options)
        let console = Console()
        let logger = self.logger
        let membership = try StoreMembership(options, logger: logger)
        let others = try membership.others(so: "the other control planes are not known")
        if operation.isResuming, await others.isEmpty ? true : membership.hasQuorum() {
            return console.line("Nothing is left to recover. If the node is stopped, run \(command: .up(.detach)).")
        }
        guard !others.isEmpty else {
            throw BootstrapError(
                .badOption,
                "this is the only control plane, with no quorum to lose: if it is stopped, run \(command: .up(.detach))"
            )
        }
        // Each of these questions waits for the machines that are off.
        async let strangers = membership.othersWithAnotherCA()
        async let successorCheck: Void = options.checkHasNoSuccessor(logger: logger)
        let hasQuorum = try await console.step("looking for a quorum") { await membership.hasQuorum() }
        let isSuperseded = if case .superseded? = StoreRecord(layout).failure(of: options) { true } else { false }
        guard !hasQuorum else {
            let advice =
                isSuperseded
                ? ". \(BootstrapError.joiningAdvice)" : ": `kubectl delete node` removes a lost control plane"
            throw BootstrapError(.badOption, "the store has a quorum, so nothing was changed\(advice)")
        }
        if let name = await strangers.first {
            throw BootstrapError(
                .badOption,
                "\(name) runs with a certificate that this control plane does not trust, so nothing was changed. If "
                    + "it was restored from a backup, run \(command: .stop()) here, and the line from "
                    + "\(command: .uploadCertificates) there. To go on with this control plane's data instead, "
                    + "stop \(name) first"
            )
        }
        try await successorCheck
        if isSuperseded {
            console.warning("this store was replaced by a newer one. All that was written to that one is lost.")
        }
        let names = others.map(\.name).sorted()
        console.line(
            """
            \(options.nodeName) becomes the store's only member. This loses:
              the members \(names.joined(separator: ", ")), which stand down until `martlet join` has added them anew
              all writes that they acknowledged while \(options.nodeName) was off, cut off or behind
            """
        )
        try self.confirmation.ask(console, ifDeclined: "nothing was changed")
        try await operation.begin("stop the node")
        try await ProcessLock.endHolder(path: layout.pidFile)
        try await operation.begin("start as the only member")
        try await BackgroundProcess(layout: layout, console: console).start(
            options.upArguments + ["--force-new-cluster"]
        )
        try layout.otherMembers.update([])
        console.line("To have their pods replaced now: kubectl delete node \(names.joined(separator: " "))")
    }
}
