internal import ArgumentParser
internal import Core
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Wire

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
        static let configuration = CommandConfiguration(abstract: "List this node's certificates and when they expire.")

        @OptionGroup var node: InstalledNode

        func run() async throws {
            let options = try self.node.options()
            let pki = ClusterLayout(options).pki
            var rows = [["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY"]]
            if options.isWorker {
                rows += ["kubelet-client", "kubelet-server"].map {
                    [$0] + Self.expiration("\(pki)/\($0)-current.pem") + [ClusterAuthority.cluster.rawValue]
                }
            } else {
                rows += ClusterCertificate.allCases.map {
                    [$0.path] + Self.expiration("\(pki)/\($0.path).crt") + [$0.authority.rawValue]
                }
                rows += [[], ["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME"]]
                rows += ClusterAuthority.allCases.map { [$0.rawValue] + Self.expiration("\(pki)/\($0.rawValue).crt") }
            }
            for line in TextColumns(rows: rows, gap: 3).lines { Console().line(line) }
        }

        private static func expiration(_ path: String) -> [String] {
            guard let end = Files.line(path).flatMap({ try? PeerCertificate(pem: $0) })?.notAfter else {
                return ["<missing>", ""]
            }
            let rest = end.secondsSinceEpoch - SystemWallClock().now().secondsSinceEpoch
            return [TimeText.encode(seconds: end.secondsSinceEpoch), rest < 0 ? "<expired>" : TextColumns.age(rest)]
        }
    }

    struct Renew: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Renew a control plane's certificates now.",
            discussion: """
                They renew themselves after two thirds of their life. A running node shows the new ones within half a \
                minute, without closing a connection.
                """
        )

        @Argument(help: "Names from `check-expiration`, or `all`.") var names = ["all"]
        @OptionGroup var node: InstalledNode
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            let options = try self.node.options()
            guard !options.isWorker else {
                throw BootstrapError(.badOption, "a worker renews its certificates itself, and when it joins again")
            }
            let chosen = try self.names.flatMap { name in
                let found = ClusterCertificate.allCases.filter { name == "all" || $0.path == name }
                if !found.isEmpty { return found }
                throw BootstrapError(
                    .badOption,
                    "there is no certificate \(name): see `martlet certs check-expiration`"
                )
            }
            // Without its keys `prepare` would make a new CA.
            _ = try SharedKeys(directory: ClusterLayout(options).pki)
            let (now, logger) = (SystemWallClock().now(), self.logging.logger())
            let identity = try await ClusterIdentity.prepare(options, now: now, logger: logger)
            for certificate in chosen {
                try identity.reissue(certificate, now: now)
                Console().line("certificate \(certificate.path) renewed")
            }
            try identity.writeKubeconfig()
        }
    }

    private static let rotationDiscussion = """
        In each stage all control planes restart their components, which interrupts the API for some seconds; \
        containers go on. After an interruption, the command finishes that stage and does not begin the next. \
        It needs a cluster of `martlet init`, which a cluster of `martlet up` can become.
        """

    /// Carries out a stage, and prints what `text` says about it.
    private static func rotate(
        _ subject: KeyRotation.Subject,
        of options: ClusterOptions,
        text: (KeyRotation.Stage) -> String
    ) async throws {
        try await KeyRotation(options).advance(subject, now: SystemWallClock().now()) { stage in
            let again =
                stage == .retire
                ? " Make a new backup now: older ones have the old key." : " Then run this command again."
            Console().line("Stage \(stage.rawValue) of \(KeyRotation.Stage.allCases.count): \(text(stage))\(again)")
        }
    }

    struct RotateCA: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rotate-ca",
            abstract: "Replace the cluster's CA and its key on all nodes, in three stages: run it once for each.",
            discussion: CertsCommand.rotationDiscussion
        )

        @OptionGroup var node: InstalledNode

        func run() async throws {
            let options = try self.node.options()
            try await CertsCommand.rotate(.clusterAuthority, of: options) { stage in
                switch stage {
                case .trust:
                    "all nodes trust the new CA beside the old one. Restart the pods that talk to the API server, and "
                        + "copy \(options.kubeconfigPath) again to where it is used."
                case .sign:
                    "all nodes have certificates from the new CA. Copy \(options.kubeconfigPath) again, and have other "
                        + "client certificates issued anew. Join commands from before this rotation no longer work."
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

        @OptionGroup var node: InstalledNode

        func run() async throws {
            let options = try self.node.options()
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

        @OptionGroup var node: InstalledNode

        func run() async throws {
            try await CertsCommand.rotate(.serviceAccountKey, of: self.node.options()) { stage in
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
            abstract: "Upload the shared certificates for two hours, and print the command that joins a control plane."
        )

        @Option(help: "The key to encrypt them with; by default a random one.") var certificateKey: String?
        @OptionGroup var node: InstalledNode
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            let options = try self.node.options()
            let keys = try SharedKeys(directory: ClusterLayout(options).pki)
            let key = try self.certificateKey.map(CertificateKey.parse) ?? CertificateKey()
            let record = try BootstrapToken.Record(token: nil, ttl: "2h", description: "For control planes.")
            let logger = self.logging.logger()
            let command = try await KubernetesClient.with(kubeconfig: options.kubeconfigPath, logger: logger) {
                client in
                // A cluster that nobody can join is refused before anything is uploaded.
                _ = try await ClusterInfo(client)
                try await UploadedCertificates.upload(keys, sealedWith: key, client)
                try await client.create(record.secret)
                return try await ClusterInfo.joinCommand(for: record, client)
            }
            Console().line("\(command) \(UploadedCertificates.joinFlags(key))")
        }
    }
}
