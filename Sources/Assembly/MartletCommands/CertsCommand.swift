internal import ArgumentParser
internal import ClusterPKI
internal import Core
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting

/// `martlet certs`: a node's certificates and the cluster's CA.
struct CertsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "certs",
        abstract: "Check and renew certificates, rotate CAs and keys, and upload what further control planes need.",
        subcommands: [
            CheckExpiration.self, Renew.self, RotateCA.self, RotateStoreCA.self, RotateAccountKey.self, Upload.self,
        ]
    )

    struct CheckExpiration: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "check-expiration",
            abstract: "List this node's certificates and when they expire."
        )

        @OptionGroup var node: InstalledNodeFlag

        func run() async throws {
            let rows = NodeCertificates(try self.node.nodeOptions()).expirationRows
            for line in TextColumns(rows: rows, gap: 3).lines { Console().line(line) }
        }
    }

    struct Renew: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "renew",
            abstract: "Renew a control plane's certificates now.",
            discussion: """
                They renew themselves after two thirds of their life. A running node shows the new ones within half a \
                minute, without closing a connection.
                """
        )

        @Argument(help: "Names from `check-expiration`, or `all`.") var names = ["all"]
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            try await NodeCertificates(self.node.nodeOptions()).renew(self.names, logger: self.logging.logger())
        }
    }

    private static let rotationDiscussion = """
        In each stage all control planes restart their components, which interrupts the API for some seconds; \
        containers go on. After an interruption, the command finishes that stage and does not begin the next. \
        It needs a cluster of `martlet init`, which a cluster of `martlet up` can become.
        """

    /// Performs the next stage of a rotation, and prints the description that `text` returns for it.
    private static func rotate(
        _ subject: KeyRotation.Subject,
        of options: ClusterOptions,
        text: (KeyRotation.Stage) -> String
    ) async throws {
        let rotation = try KeyRotation(options)
        try await NodeOperation.run(subject.operation, in: options.dataDirectory) { operation in
            try await rotation.advance(subject, as: operation, now: SystemWallClock().now()) { stage in
                let again =
                    stage == .retire
                    ? " Make a new backup now: older ones have the old key." : " Then run this command again."
                Console().line("Stage \(stage.rawValue) of \(KeyRotation.Stage.allCases.count): \(text(stage))\(again)")
            }
        }
    }

    struct RotateCA: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-ca",
            abstract: "Replace the cluster's CA and its key on all nodes, in three stages: run it once for each.",
            discussion: CertsCommand.rotationDiscussion
        )

        @OptionGroup var node: InstalledNodeFlag

        func run() async throws {
            let options = try self.node.nodeOptions()
            let renewal = NamedClusterRecord.current == nil ? "" : " \(command: .up()) renews your own context."
            try await CertsCommand.rotate(.clusterAuthority, of: options) { stage in
                switch stage {
                case .trust:
                    "all nodes trust the new CA beside the old one. Restart the pods that talk to the API server, and "
                        + "copy \(options.kubeconfig) again to where it is used.\(renewal)"
                case .sign:
                    "all nodes have certificates from the new CA. Copy \(options.kubeconfig) again, and have other "
                        + "client certificates issued anew. Join commands from before this rotation no longer work."
                        + renewal
                case .retire: "the old CA is no longer trusted."
                }
            }
        }
    }

    struct RotateStoreCA: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-store-ca",
            abstract: "Replace the store's CA and its key, in three stages: run it once for each.",
            discussion: CertsCommand.rotationDiscussion
        )

        @OptionGroup var node: InstalledNodeFlag

        func run() async throws {
            let options = try self.node.nodeOptions()
            let directory = "\(ClusterLayout(options).pki)/etcd"
            try await CertsCommand.rotate(.storeAuthority, of: options) { stage in
                switch stage {
                case .trust:
                    "all control planes trust the new CA beside the old one. Give \(directory)/ca.crt to the etcd "
                        + "clients of your own, if you have any."
                case .sign: "all control planes have certificates from the new CA. Renew those of your etcd clients."
                case .retire: "the old CA is no longer trusted."
                }
            }
        }
    }

    struct RotateAccountKey: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-sa-key",
            abstract: "Replace the key that signs service account tokens, in three stages: run it once for each.",
            discussion: CertsCommand.rotationDiscussion
        )

        @OptionGroup var node: InstalledNodeFlag

        func run() async throws {
            try await CertsCommand.rotate(.serviceAccountKey, of: self.node.nodeOptions()) { stage in
                switch stage {
                case .trust:
                    "all API servers accept the new key beside the old one. If other systems verify these tokens, "
                        + "let them read /openid/v1/jwks again."
                case .sign:
                    "new tokens are signed with the new key. Kubelets renew the tokens of pods within an hour, or a "
                        + "day for those that last longer: wait so long, or restart the pods. Replace the tokens in "
                        + "Secrets and those from `kubectl create token`."
                case .retire: "tokens that the old key has signed are no longer accepted."
                }
            }
        }
    }

    struct Upload: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "upload",
            abstract: "Upload the shared certificates for two hours, and print the command that joins a control plane."
        )

        @Option(help: "The key to encrypt them with; by default a random one.") var certificateKey: String?
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            let certificates = NodeCertificates(try self.node.nodeOptions())
            let join = try await certificates.upload(key: self.certificateKey, logger: self.logging.logger())
            Console().emit(ConsoleEvent(command: join))
        }
    }
}
