internal import ArgumentParser
internal import ClusterPKI
internal import Controllers
internal import Core
internal import DesiredObjects
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Node
internal import NodeConfiguration
internal import Reporting
internal import Settings

/// `martlet token`: bootstrap tokens, with kubeadm's subcommands and flags.
struct TokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token",
        abstract: "Manage the bootstrap tokens with which nodes join.",
        subcommands: [Create.self, List.self, Delete.self, Generate.self]
    )

    struct Connection: ParsableArguments {
        @Option(name: .customLong("kubeconfig"), help: "The admin kubeconfig; by default that of this node.")
        var chosenKubeconfig: String?
        @OptionGroup var logging: LoggingFlags

        var kubeconfig: String {
            self.chosenKubeconfig ?? (try? InstalledNode.options(in: SettingsFile.dataDirectory))?.kubeconfig
                ?? NodeSettings.defaults.kubeconfig
        }

        func withClient<Value: Sendable>(_ body: @escaping @Sendable (KubernetesClient) async throws -> Value)
            async throws -> Value
        {
            try await KubernetesClient.with(kubeconfig: self.kubeconfig, logger: self.logging.logger(), body)
        }

        /// Prints the lines that `body` returns.
        func report(_ body: @escaping @Sendable (KubernetesClient) async throws -> [String]) async throws {
            try await self.withClient(body).forEach(Console().line)
        }
    }

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "create", abstract: "Create a bootstrap token.")

        @Argument(help: "The token; by default a random one.") var token: String?
        @Option(help: "Time until the token expires, such as 30m; 0 for never.") var ttl = "24h"
        @Option(help: "A note on the token's purpose.") var description = ""
        @Option(help: "Name of an existing node whose identity the token may take, as after its certificate expired.")
        var nodeName: String?
        @Flag(help: "Print the whole `martlet join` command instead of the token.") var printJoinCommand = false
        @OptionGroup var connection: Connection

        func run() async throws {
            var record = try BootstrapToken.Record(token: self.token, ttl: self.ttl, description: self.description)
            if let name = self.nodeName {
                if let problem = NameRules.dnsSubdomain(name).first {
                    throw BootstrapError(.badOption, "--node-name \(name): \(problem)")
                }
                record.extraGroups.append(CertificateApprovalController.rejoinGroup(ofNode: name))
            }
            let join = try await self.connection.withClient { [record] client in
                // If nobody can join the cluster, the command fails before it creates a token.
                _ = try await ClusterInfo(client)
                try await client.create(record.secret)
                return try await ClusterInfo.joinCommand(for: record, client)
            }
            guard self.printJoinCommand else { return Console().line(record.token.text) }
            Console().emit(ConsoleEvent(command: join + (self.nodeName.map { ["--node-name", $0] } ?? [])))
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(commandName: "list", abstract: "List the bootstrap tokens.")

        @OptionGroup var connection: Connection

        func run() async throws {
            try await self.connection.report { client in
                let selection = ListOptions(fieldSelector: "type=\(CoreV1.SecretType.bootstrapToken)")
                let secrets = try await client.list(CoreV1.Secret.self, namespace: BootstrapToken.namespace, selection)
                let rows = secrets.items.compactMap(\.bootstrapToken).map { Self.row($0, now: SystemWallClock().now()) }
                guard !rows.isEmpty else { return [] }
                let table = [["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"]] + rows
                return TextColumns(rows: table, gap: 3).lines
            }
        }

        private static func row(_ record: BootstrapToken.Record, now: Instant) -> [String] {
            let ttl = record.expiration.map { TextColumns.age(max(0, $0 - now.secondsSinceEpoch)) }
            let cells: [String] = [
                record.token.text, ttl ?? "<forever>",
                record.expiration.map { TimeText.encode(seconds: $0) } ?? "<never>",
                record.usages.map(\.rawValue).joined(separator: ","), record.description,
                record.extraGroups.joined(separator: ","),
            ]
            return cells.map { $0.isEmpty ? "<none>" : $0 }
        }
    }

    struct Delete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "delete",
            abstract: "Delete bootstrap tokens; joined nodes stay."
        )

        @Argument(help: "Tokens, or their IDs.") var tokens: [String]
        @OptionGroup var connection: Connection

        func run() async throws {
            for id in self.tokens.map({ String($0.prefix { $0 != "." }) }) {
                try await self.connection.report { client in
                    let name = BootstrapToken.secretName(id: id)
                    try await client.delete(CoreV1.Secret.self, namespace: BootstrapToken.namespace, name: name)
                    return ["bootstrap token \"\(id)\" deleted"]
                }
            }
        }
    }

    struct Generate: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "generate",
            abstract: "Print a random token without creating it."
        )

        func run() { Console().line(BootstrapToken().text) }
    }
}
