internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// `mctl taint node NAME KEY=VALUE:EFFECT KEY-`.
struct TaintCommand: ChangingCommand {
    static let configuration = CommandConfiguration(
        commandName: "taint",
        abstract: "Add taints to nodes, or remove them."
    )

    @OptionGroup(title: "Connection") var global: GlobalOptions
    @OptionGroup var changes: ChangeOptions
    @OptionGroup var printing: PrintOptions
    @OptionGroup var selectors: SelectorOptions
    @Argument(help: "node NAME ..., then KEY[=VALUE]:EFFECT, or KEY[:EFFECT]- to remove it.") var arguments: [String]
    @Flag(help: "Allow taints to be replaced.") var overwrite = false

    func run(_ session: Session) async throws {
        let names = ObjectSelection.split(self.arguments).names.prefix { !$0.contains(":") }
        let changes = self.arguments.dropFirst(names.count)
        guard !changes.isEmpty else { throw CommandError("at least one taint update is required") }
        let added = try changes.filter { !$0.hasSuffix("-") }.map { try Self.taint($0, needsEffect: true) }
        let removed = try changes.filter { $0.hasSuffix("-") }.map {
            try Self.taint(String($0.dropLast()), needsEffect: false)
        }
        var writer = try self.writer(session, manager: "kubectl-taint")
        try await ObjectSelection(arguments: Array(names), selectors: self.selectors.values).forEach(session) { node in
            guard node.resource.objectPrefix == "node" else {
                throw CommandError("invalid resource type \(node.resource.kind), only node types are supported")
            }
            var taints = CoreV1.Node(viewing: node.json).spec.taints
            for taint in added + removed {
                let key = taint.key
                let others = taints.filter { $0.key != key || (!taint.effect.isEmpty && $0.effect != taint.effect) }
                let exists = others.count < taints.count
                if removed.contains(taint), !exists {
                    throw CommandError("taint \"\(key)\(taint.effect.isEmpty ? "" : ":")\(taint.effect)\" not found")
                }
                if added.contains(taint), exists, !self.overwrite {
                    throw CommandError(
                        "node \(node.name) already has \(key) taint(s) with same effect(s) and --overwrite is false"
                    )
                }
                taints = others
            }
            let result = try await writer.change(node) { json in
                json.edit(as: CoreV1.Node.self) { $0.spec.taints = added + taints }
            }
            try writer.report(
                result.object,
                self.overwrite || added.isEmpty == removed.isEmpty
                    ? "modified" : added.isEmpty ? "untainted" : "tainted"
            )
        }
    }

    private static func taint(_ text: String, needsEffect: Bool) throws -> CoreV1.Taint {
        let (pair, effect) = text.cut(at: ":")
        let (key, value) = pair.cut(at: "=")
        guard effect != nil || !needsEffect else {
            throw CommandError.usage("invalid taint spec: \(text)", of: "taint")
        }
        guard ["NoSchedule", "PreferNoSchedule", "NoExecute"].contains(effect ?? "NoSchedule") else {
            throw CommandError.usage("invalid taint effect: \(effect ?? ""), unsupported taint effect", of: "taint")
        }
        return CoreV1.Taint(key: key, value: value ?? "", effect: CoreV1.TaintEffect(rawValue: effect ?? ""))
    }
}
