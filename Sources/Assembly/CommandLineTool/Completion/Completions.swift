internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import History
internal import KubernetesClient

/// The words that can continue a command line: commands, flags, resource types, and names from the cluster.
struct Completions {
    /// The hidden command with which the completion scripts ask.
    static let request = "__complete"
    /// The commands whose first argument is a name without a type.
    private static let impliedTypes: TextMap = [
        "attach": "pods", "debug": "pods", "exec": "pods", "logs": "pods", "port-forward": "pods", "top pod": "pods",
        "cordon": "nodes", "drain": "nodes", "uncordon": "nodes", "top node": "nodes", "certificate approve": "csr",
        "certificate deny": "csr",
    ]
    private static let typedCommands: TextSet = [
        "annotate", "autoscale", "delete", "describe", "edit", "explain", "expose", "get", "history", "label", "patch",
        "rollout", "scale", "set", "taint", "tree", "undo", "wait", "why",
    ]

    private let invocation: Invocation
    private let flags: FlagTable
    private var arguments: [String] = []
    private var globalWords = ["--request-timeout=3s"]
    /// The flag whose value is to be completed.
    private var openFlag: String?

    /// Prints the candidates for the last word. A failure gives none, since there is no place to show it.
    static func answer(_ words: [String]) async {
        let last = words.last ?? ""
        let (flag, value) = last.hasPrefix("--") ? last.cut(at: "=") : (last, nil)
        let completions = Completions(words.dropLast() + (value == nil ? [] : [flag]))
        let found = (try? await completions.candidates(for: value ?? last)) ?? []
        StandardTerminal().write(
            lines: found.map { value == nil ? $0 : "\(flag)=\($0)" }.filter { $0.hasPrefix(last) }.distinct
        )
    }

    private init(_ words: [String]) {
        self.invocation = Invocation(words)
        let command = self.invocation.command
        self.flags = command.configuration.subcommands.isEmpty ? FlagTable(command) : .global
        for word in self.invocation.words {
            if let flag = self.openFlag.take() {
                if FlagTable.global.takesValue[flag] != nil { self.globalWords.append("--\(flag)=\(word)") }
            } else if word.hasPrefix("-") {
                self.openFlag = self.flags.awaitingValue(word)
                if self.openFlag == nil, FlagTable.global.awaitingValue(word.cut(at: "=").head) != nil {
                    self.globalWords.append(word)
                }
            } else {
                self.arguments.append(word)
            }
        }
    }

    private func candidates(for word: String) async throws -> [String] {
        let options = try GlobalOptions.parse(self.globalWords)
        let path = self.invocation.path
        let entry = self.openFlag ?? (path.first == "config" && !word.hasPrefix("-") ? path.last?.parts("-").last : nil)
        if let section = entry.flatMap(KubeconfigChain.Section.init) {
            return try KubeconfigChain(explicit: options.kubeconfig).names(of: section)
        }
        switch self.openFlag {
        case "namespace"?: return try await Self.names(of: "namespaces", options)
        case "output"?: return OutputFormat.names
        case .some: return []
        case nil: break
        }
        if word.hasPrefix("-") { return self.flags.takesValue.keys.sorted().map { "--" + $0 } }
        let commands = self.invocation.named.configuration.subcommands.filter { $0.configuration.shouldDisplay }.map {
            $0._commandName
        }
        guard self.invocation.command.configuration.subcommands.isEmpty else { return commands }
        let implied = Self.impliedTypes[path.joined(separator: " ")]
        guard implied != nil || Self.typedCommands.contains(path.first ?? "") else { return commands }
        let isPast = ["history", "undo"].contains(path.first)
        if case (let type, .some) = word.cut(at: "/") {
            return try await Self.names(of: type, withDeleted: isPast, options).map { "\(type)/\($0)" }
        }
        if path == ["why"], self.arguments.first == "connect" { return ["deployment/", "pod/", "service/"] }
        if let type = implied ?? self.arguments.first {
            return try await Self.names(of: type, withDeleted: isPast, options).filter {
                !self.arguments.dropFirst().contains($0)
            }
        }
        let verbs = commands + (path == ["why"] ? ["connect"] : [])
        return try await Session.with(options) { try await $0.discover().resources.map(\.plural).sorted() } + verbs
    }

    private static func names(of type: String, withDeleted: Bool = false, _ options: GlobalOptions) async throws
        -> [String]
    {
        try await Session.with(options) { session in
            let resource = try await session.discover().resource(named: type)
            let names = try await session.metadata(of: resource, namespace: session.namespace).map(\.name)
            guard withDeleted else { return names }
            var request = APIRequest(
                .list,
                resource.groupVersionResource,
                namespace: resource.isNamespaced ? session.namespace : nil
            )
            request.query = [("history", "true"), ("limit", "100")]
            let changes = (try? await session.client.json(request))?.list("changes") ?? []
            return names + changes.compactMap { PastChange(resource: resource, json: $0).previous?.name }
        }
    }
}
