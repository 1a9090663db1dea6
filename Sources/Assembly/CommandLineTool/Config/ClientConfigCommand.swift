internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesClient

/// `mctl config`, which shows and edits kubeconfig files.
struct ClientConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "Show and edit kubeconfig files.",
        subcommands: [
            View.self, CurrentContext.self, GetContexts.self, GetClusters.self, GetUsers.self, UseContext.self,
            SetContext.self, SetCluster.self, SetCredentials.self, RenameContext.self, DeleteContext.self,
            DeleteCluster.self, DeleteUser.self, SetProperty.self, Unset.self,
        ]
    )

    /// A subcommand, which returns what to print.
    protocol Action: AsyncParsableCommand {
        var global: GlobalOptions { get }
        func run(_ chain: inout KubeconfigChain) throws -> String
    }

    struct View: Action {
        static let configuration = CommandConfiguration(abstract: "Print the merged kubeconfig, without its secrets.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @OptionGroup var printing: PrintOptions
        @Flag(help: "Keep only what the context uses.") var minify = false
        @Flag(help: "Print keys, certificates and tokens too.") var raw = false
        @Flag(help: "Like --raw, with the content of the files that entries name.") var flatten = false

        func run(_ chain: inout KubeconfigChain) throws -> String {
            let current = (self.minify ? self.global.context : nil) ?? chain.currentContext
            var used = chain.entry(.context, current)
            if self.minify, case .none = used {
                throw CommandError(
                    current.isEmpty
                        ? "current-context must exist in order to minify" : "cannot locate context \(current)"
                )
            }
            used?[at: "context"] = .string(current)
            var document = KubeconfigChain.empty
            document[at: "current-context"] = .string(current)
            for section in KubeconfigChain.Section.allCases {
                let names = chain.names(of: section).filter { !self.minify || $0 == used?.text(section.rawValue) }
                let entries = try names.map { name -> JSONValue in
                    [
                        "name": .string(name),
                        section.rawValue: try self.shown(chain.entry(section, name, isResolved: self.flatten) ?? [:]),
                    ]
                }
                if !entries.isEmpty { document[at: section.list] = .array(entries) }
            }
            var printer = try self.printing.printer(default: "yaml")
            return try printer.text(document, keepsOrder: true)
        }

        private func shown(_ entry: JSONValue) throws -> JSONValue {
            var entry = entry
            if self.flatten { try KubeconfigChain.embed(in: &entry) }
            guard !self.flatten, !self.raw else { return entry }
            for key in KubeconfigChain.embeddableKeys where entry.has(key + "-data") {
                entry[at: key + "-data"] = "DATA+OMITTED"
            }
            for key in ["token", "password"] where entry.has(key) { entry[at: key] = "REDACTED" }
            return entry
        }
    }

    struct CurrentContext: Action {
        static let configuration = CommandConfiguration(abstract: "Print the name of the current context.")

        @OptionGroup(title: "Connection") var global: GlobalOptions

        func run(_ chain: inout KubeconfigChain) throws -> String {
            guard !chain.currentContext.isEmpty else { throw CommandError("current-context is not set") }
            return chain.currentContext + "\n"
        }
    }

    struct GetContexts: Action {
        static let configuration = CommandConfiguration(abstract: "List the contexts.")

        @OptionGroup(title: "Connection") var global: GlobalOptions
        @Argument(help: "The contexts to list; by default all.") var names: [String] = []
        @Option(name: .shortAndLong, help: "Output format: name.") var output: String?
        @Flag(help: "Leave out the column titles.") var noHeaders = false

        func run(_ chain: inout KubeconfigChain) throws -> String {
            let rows = try (self.names.isEmpty ? chain.names(of: .context) : self.names.sorted()).map { name in
                guard let entry = chain.entry(.context, name) else { throw CommandError("context \(name) not found") }
                return [name == chain.currentContext ? "*" : " ", name]
                    + ["cluster", "user", "namespace"].map { entry.text($0) }
            }
            guard let output = self.output else {
                return TabWriter.table.format(
                    rows: (self.noHeaders ? [] : [["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"]]) + rows
                )
            }
            guard output == "name" else { throw CommandError("--output \(output) is not available here: use name") }
            return rows.map { $0[1] + "\n" }.joined()
        }
    }

    struct GetClusters: Action {
        static let configuration = CommandConfiguration(abstract: "List the clusters.")

        @OptionGroup(title: "Connection") var global: GlobalOptions

        func run(_ chain: inout KubeconfigChain) -> String {
            (["NAME"] + chain.names(of: .cluster)).map { $0 + "\n" }.joined()
        }
    }

    struct GetUsers: Action {
        static let configuration = CommandConfiguration(abstract: "List the users.")

        @OptionGroup(title: "Connection") var global: GlobalOptions

        func run(_ chain: inout KubeconfigChain) -> String {
            (["NAME"] + chain.names(of: .user)).map { $0 + "\n" }.joined()
        }
    }
}

extension ClientConfigCommand.Action {
    func run() async throws {
        var chain = try KubeconfigChain(explicit: self.global.kubeconfig)
        StandardTerminal().write(try self.run(&chain))
    }
}
