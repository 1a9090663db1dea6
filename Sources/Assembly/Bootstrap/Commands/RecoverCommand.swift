internal import ArgumentParser
internal import Store
internal import Wire

/// `martlet recover`: the way back from a lost quorum.
struct RecoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Go on with this control plane alone, after the store has lost its quorum for good.",
        discussion: "Says what is lost, and asks where there is a terminal. Refused while the store has a quorum."
    )

    @OptionGroup var node: InstalledNode
    @OptionGroup var confirmation: ConfirmationFlag
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        let options = try self.node.options()
        if let external = options.externalStore {
            throw BootstrapError(.badOption, "the store is \(external.name): recover it with etcd's own tools")
        }
        let (layout, console) = (ClusterLayout(options), Console())
        let membership = try StoreMembership(options, logger: self.logging.logger())
        let others = membership.others
        guard !others.isEmpty else {
            throw BootstrapError(
                .badOption,
                "this is the only control plane, with no quorum to lose: if it is stopped, run `martlet up --detach`"
            )
        }
        let hasQuorum = try await console.step("looking for a quorum") {
            await membership.healthyCount(of: [options.storeClientURL] + others.map(\.url)) > 0
        }
        guard !hasQuorum else {
            throw BootstrapError(
                .badOption,
                "the store has a quorum, so nothing was changed: `kubectl delete node` removes a lost control plane"
            )
        }
        if let name = await membership.othersWithAnotherCA().first {
            throw BootstrapError(
                .badOption,
                "\(name) runs with a certificate that this control plane does not trust, so nothing was changed. If "
                    + "it was restored from a backup, run `martlet stop` here, and the line from `martlet certs "
                    + "upload` there. To go on with this control plane's data instead, stop \(name) first"
            )
        }
        let names = others.map(\.name).sorted()
        console.line(
            """
            \(options.nodeName) becomes the store's only member. This loses:
              the members \(names.joined(separator: ", ")), which must stay off until `martlet join` has added them anew
              all writes that they acknowledged while \(options.nodeName) was off, cut off or behind
            """
        )
        try self.confirmation.ask(console, refusal: "nothing was changed")
        try await ProcessLock.endHolder(path: layout.pidFile)
        try await BackgroundProcess(layout: layout, console: console).start(
            options.upArguments + ["--force-new-cluster"]
        )
        try layout.otherMembers.write([])
        console.line("To have their pods replaced now: kubectl delete node \(names.joined(separator: " "))")
    }
}
