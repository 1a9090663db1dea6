internal import ArgumentParser
internal import ClientSession
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

extension ClientConfigCommand {
    struct UseContext: Action {
        static let configuration = CommandConfiguration(abstract: "Make a context the current one.", aliases: ["use"])

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The context.") var name: String

        func run(_ chain: inout KubeconfigChain) throws -> String {
            guard chain.names(of: .context).contains(self.name) else {
                throw CommandError("no context exists with the name: \"\(self.name)\"")
            }
            try chain.write(currentContext: self.name)
            return "Switched to context \"\(self.name)\".\n"
        }
    }

    struct SetContext: Action {
        static let configuration = CommandConfiguration(
            abstract: "Add or change a context: its --cluster, --user and --namespace."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The context.") var name: String?
        @Flag(help: "Change the current context.") var current = false

        func run(_ chain: inout KubeconfigChain) throws -> String {
            guard self.current == (self.name == nil) else {
                throw CommandError("give either a context's name or --current")
            }
            guard let name = self.name ?? chain.currentContext.nonEmpty else {
                throw CommandError("no current context is set")
            }
            let isNew = !chain.names(of: .context).contains(name)
            var entry = chain.entry(.context, name) ?? ["cluster": "", "user": ""]
            if let cluster = self.global.cluster { entry[at: "cluster"] = .string(cluster) }
            if let user = self.global.user.last { entry[at: "user"] = .string(user) }
            if let namespace = self.global.namespace {
                entry[at: "namespace"] = namespace.nonEmpty.map(JSONValue.string)
            }
            try chain.write(.context, name, entry: entry)
            return "Context \"\(name)\" \(isNew ? "created" : "modified").\n"
        }
    }

    struct SetCluster: Action {
        static let configuration = CommandConfiguration(
            abstract: "Add or change a cluster: its --server and what to trust."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The cluster.") var name: String
        @Flag(help: "Store the CA certificate instead of its path.") var embedCerts = false

        func run(_ chain: inout KubeconfigChain) throws -> String {
            var entry = chain.entry(.cluster, self.name, isResolved: self.embedCerts) ?? ["server": ""]
            self.global.override(cluster: &entry)
            if self.global.proxyUrl == "" { entry[at: "proxy-url"] = nil }
            if self.embedCerts { try KubeconfigChain.embed(in: &entry) }
            try chain.write(.cluster, self.name, entry: entry)
            return "Cluster \"\(self.name)\" set.\n"
        }
    }

    struct SetCredentials: Action {
        static let configuration = CommandConfiguration(
            abstract: "Add or change a user: a --token, a certificate or a plugin."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The user.") var name: String
        @Flag(help: "Store the certificate and the key instead of their paths.") var embedCerts = false
        @Option(help: "The credential plugin's program.") var execCommand: String?
        @Option(help: "The API version of its ExecCredential.") var execApiVersion: String?
        @Option(help: "An argument for it; may be repeated.") var execArg: [String] = []
        @Option(help: "A variable for it as KEY=VALUE, or KEY- to remove one.") var execEnv: [String] = []
        @Option(help: "Its need of a terminal: Never, IfAvailable or Always.") var execInteractiveMode: String?

        func run(_ chain: inout KubeconfigChain) throws -> String {
            var entry = chain.entry(.user, self.name, isResolved: self.embedCerts) ?? [:]
            self.global.override(user: &entry)
            if self.embedCerts { try KubeconfigChain.embed(in: &entry) }
            if let command = self.execCommand {
                if !entry.has("exec") { entry[at: "exec"] = ["env": nil, "provideClusterInfo": false] }
                entry[at: "exec.command"] = .string(command)
                entry[at: "exec.args"] = .null
            }
            if let version = self.execApiVersion { entry[at: "exec.apiVersion"] = .string(version) }
            if let mode = self.execInteractiveMode { entry[at: "exec.interactiveMode"] = .string(mode) }
            if !self.execArg.isEmpty { entry[at: "exec.args"] = JSONValue(strings: self.execArg.splitAtCommas) }
            if !self.execEnv.isEmpty {
                let present = entry.list("exec.env").map(CoreV1.EnvVar.init(viewing:))
                let variables = try EnvironmentChange(self.execEnv).apply(to: present)
                entry[at: "exec.env"] = .array(
                    variables.map { ["name": .string($0.name), "value": .string($0.value)] }
                )
            }
            try chain.write(.user, self.name, entry: entry)
            return "User \"\(self.name)\" set.\n"
        }
    }

    struct RenameContext: Action {
        static let configuration = CommandConfiguration(abstract: "Give a context another name.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The context.") var name: String
        @Argument(help: "Its new name.") var newName: String

        func run(_ chain: inout KubeconfigChain) throws -> String {
            let failure = "cannot rename the context \"\(self.name)\""
            guard let entry = chain.entry(.context, self.name) else {
                throw CommandError("\(failure), it's not in \(chain.defaultPath)")
            }
            guard !chain.names(of: .context).contains(self.newName) else {
                throw CommandError("\(failure), the context \"\(self.newName)\" already exists in \(chain.defaultPath)")
            }
            try chain.write(.context, self.newName, entry: entry, beside: self.name)
            if chain.currentContext == self.name { try chain.write(currentContext: self.newName) }
            try chain.write(.context, self.name, entry: .none)
            return "Context \"\(self.name)\" renamed to \"\(self.newName)\".\n"
        }
    }

    struct DeleteContext: Action {
        static let configuration = CommandConfiguration(abstract: "Remove a context.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The context.") var name: String

        func run(_ chain: inout KubeconfigChain) throws -> String {
            let report = try chain.delete(.context, self.name)
            guard chain.currentContext == self.name else { return report }
            let command = "\(ClientProgram.name) config use-context"
            StandardTerminal().writeError(
                "warning: this removed your active context, use \"\(command)\" to select a different one\n"
            )
            return report
        }
    }

    struct DeleteCluster: Action {
        static let configuration = CommandConfiguration(abstract: "Remove a cluster from the kubeconfig.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The cluster.") var name: String

        func run(_ chain: inout KubeconfigChain) throws -> String { try chain.delete(.cluster, self.name) }
    }

    struct DeleteUser: Action {
        static let configuration = CommandConfiguration(abstract: "Remove a user from the kubeconfig.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The user.") var name: String

        func run(_ chain: inout KubeconfigChain) throws -> String { try chain.delete(.user, self.name) }
    }

    struct SetProperty: Action {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Set one value, such as clusters.NAME.server."
        )

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The property.") var property: String
        @Argument(help: "Its value.") var value: String

        func run(_ chain: inout KubeconfigChain) throws -> String {
            try chain.write(property: self.property, value: self.value)
            return "Property \"\(self.property)\" set.\n"
        }
    }

    struct Unset: Action {
        static let configuration = CommandConfiguration(abstract: "Remove one value or entry, such as users.NAME.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The property.") var property: String

        func run(_ chain: inout KubeconfigChain) throws -> String {
            try chain.write(property: self.property, value: nil)
            return "Property \"\(self.property)\" unset.\n"
        }
    }
}

extension KubeconfigChain {
    private static let properties = TextSet(
        [
            "server", "proxy-url", "tls-server-name", "insecure-skip-tls-verify", "cluster", "user", "namespace",
            "token", "tokenFile",
        ]
            + Self.embeddableKeys.flatMap { [$0, $0 + "-data"] }
    )

    fileprivate mutating func delete(_ section: Section, _ name: String) throws -> String {
        guard self.names(of: section).contains(name) else {
            throw CommandError("cannot delete \(section) \(name), not in \(self.defaultPath)")
        }
        try self.write(section, name, entry: .none)
        return "deleted \(section) \(name) from \(self.defaultPath)\n"
    }

    /// Sets or removes `current-context`, `SECTION.NAME` or `SECTION.NAME.KEY`. The name may contain dots.
    fileprivate mutating func write(property: String, value: String?) throws {
        guard property != "current-context" else { return try self.write(currentContext: value ?? "") }
        var parts = property.parts(".")
        let key = parts.count > 2 && Self.properties.contains(parts[parts.count - 1]) ? parts.removeLast() : nil
        let name = parts.dropFirst().joined(separator: ".")
        guard let section = Section.allCases.first(where: { $0.list == parts.first }),
            value == nil ? self.names(of: section).contains(name) : key != nil
        else {
            throw CommandError("the kubeconfig has no property \(property)")
        }
        guard let key else { return try self.write(section, name, entry: .none) }
        var entry = self.entry(section, name, isResolved: false) ?? [:]
        entry[at: key] = value.map {
            key == "insecure-skip-tls-verify" ? .bool(GoSyntax.bool($0) == true) : .string($0)
        }
        try self.write(section, name, entry: entry)
    }
}
