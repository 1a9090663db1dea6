internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The nodes that `cordon`, `uncordon` and `drain` work on.
struct NodeArguments: ParsableArguments {
    @Argument(help: "NODE ...") var names: [String] = []
    @Option(name: [.customShort("l"), .long], help: "A label selector, such as app=web.") var selector = ""
    @Option(help: "Change nothing, and only report.") var dryRun = DryRun.off

    /// Marks the nodes, and returns their names.
    @discardableResult
    func mark(unschedulable: Bool, for command: String, in session: Session) async throws -> [String] {
        let nodes = try await self.nodes(for: command, in: session)
        let patch: JSONValue = ["spec": ["unschedulable": unschedulable ? true : .null]]
        var writer = ObjectWriter(session: session, manager: "kubectl", dryRun: self.dryRun)
        for node in nodes {
            let isSo = node.spec.unschedulable == unschedulable
            let object = Manifest(node)
            if !isSo { _ = try await writer.send(.patch(.merge), object, patch: patch) }
            try writer.report(object, "\(isSo ? "already " : "")\(unschedulable ? "" : "un")cordoned")
        }
        return nodes.map(\.metadata.name)
    }

    private func nodes(for command: String, in session: Session) async throws -> [CoreV1.Node] {
        guard self.names.isEmpty != self.selector.isEmpty else {
            let both = "cannot specify both a node name and a --selector option"
            throw CommandError.usage(self.names.isEmpty ? "USAGE: \(command) NODE [flags]" : both, of: command)
        }
        guard self.selector.isEmpty else {
            return try await session.client.list(CoreV1.Node.self, ListOptions(labelSelector: self.selector)).items
        }
        var nodes: [CoreV1.Node] = []
        for name in self.names {
            let prefix = ["node/", "nodes/", "no/"].first(where: name.hasPrefix) ?? ""
            nodes.append(try await session.client.get(name: String(name.dropFirst(prefix.count))))
        }
        return nodes
    }
}

/// `mctl cordon NODE`.
struct CordonCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "cordon", abstract: "Keep new pods off nodes.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var nodes: NodeArguments

    func run(_ session: Session) async throws {
        try await self.nodes.mark(unschedulable: true, for: "cordon", in: session)
    }
}

/// `mctl uncordon NODE`.
struct UncordonCommand: SessionCommand {
    static let configuration = CommandConfiguration(commandName: "uncordon", abstract: "Let nodes take pods again.")

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var nodes: NodeArguments

    func run(_ session: Session) async throws {
        try await self.nodes.mark(unschedulable: false, for: "uncordon", in: session)
    }
}
