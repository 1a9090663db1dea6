internal import ArgumentParser
internal import ClusterPKI
internal import Core
internal import DesiredObjects
internal import Identity
internal import Lifecycle
internal import NodeConfiguration
internal import Reporting
internal import Supervision

/// `martlet join`: makes this machine a worker or a further control plane. Nothing is written before the cluster is
/// verified, and a join that was interrupted later can be repeated.
struct JoinCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Join a cluster, with the command that `martlet init` printed.",
        discussion: """
            The node runs in the background; after a reboot or `martlet stop`, `martlet up` starts it again. Address \
            ranges, DNS domain and feature gates are the cluster's. A worker can also join a cluster of kubeadm's, \
            and --config also takes a configuration file of kubeadm's.
            """
    )

    @Argument(help: "HOST:PORT of an API server.") var endpoint: ControlPlaneEndpoint?
    @Option(help: "Bootstrap token.") var token: String?
    @Option(help: "Hash of the cluster CA's public key, as sha256:HEX; may be repeated.")
    var discoveryTokenCaCertHash: [String] = []
    @Flag(help: "Run an API server and a member of the store, too.") var controlPlane = false
    @Option(help: "With --control-plane: the key of the uploaded certificates.") var certificateKey: String?
    @Flag(help: "Join although the cluster's CA is not the one that this node knows, as after a restore.")
    var trustNewCa = false
    @OptionGroup var node: NodeFlags
    @Flag(help: "Run the checks, print the node's settings, and change nothing.") var dryRun = false
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let file = try self.node.kubeadmFile(for: .join)
        let command = try file.map { try Self.parse($0.arguments + CommandLine.arguments.dropFirst(2)) } ?? self
        try await command.join(self.node.configuration(kubeadm: file, setsUpAnew: true))
    }

    private func join(_ configuration: ClusterConfiguration) async throws {
        let hashes = self.discoveryTokenCaCertHash.flatMap { $0.lowercased().split(separator: ",").map(String.init) }
        guard let endpoint, let token = try self.token.map(BootstrapToken.parse), !hashes.isEmpty else {
            throw ValidationError(
                "HOST:PORT, --token and --discovery-token-ca-cert-hash are needed, or --config: run the line that "
                    + "`martlet token create --print-join-command` prints on a control plane"
            )
        }
        guard self.controlPlane == (self.certificateKey != nil) else {
            throw ValidationError("--control-plane and --certificate-key go together: see `martlet certs upload`")
        }
        try await BootstrapError.advising {
            try await NodeJoin(
                key: self.certificateKey.map(CertificateKey.parse),
                trustNewCa: self.trustNewCa,
                dryRun: self.dryRun,
                logger: self.logging.logger()
            ).run(configuration, at: endpoint, token: token, hashes: hashes)
        }
    }
}
