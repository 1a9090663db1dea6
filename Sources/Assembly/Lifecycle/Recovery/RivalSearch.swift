internal import Backup
internal import Blocking
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import Identity
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision
internal import Transport

/// The search for a backup's cluster before the backup is restored. A restored store is newer than all others, so the
/// control planes that find it stand down, also if they are sound and have a quorum.
struct RivalSearch {
    private static let timeLimit = Duration.seconds(2)

    let archive: BackupArchive
    /// The options of the restored node.
    let options: ClusterOptions
    /// The options of the node that is on this machine now, if there is one.
    let installed: ClusterOptions?
    let logger: Logger

    /// Throws if the cluster is running on other machines, and would find the restored store.
    func check() async throws {
        async let watcher = self.controlPlaneThatKnowsThisMachine()
        let isServed = await self.options.isEndpointServed(
            trusting: self.archive.keys.caPEM,
            logger: self.logger
        )
        let (place, advice): (String, String)
        if let address = await watcher {
            place = address
            advice = BootstrapError.joiningAdvice
        } else if isServed, let endpoint = self.options.endpoint {
            let rehearsal = "To try the backup beside it, give this machine's address as --control-plane-endpoint"
            place = "\(endpoint)"
            advice = self.installed?.isWorker == false ? BootstrapError.joiningAdvice : rehearsal
        } else {
            return
        }
        guard await !self.isMember() else { return }
        throw BootstrapError.rival(runningAt: place, advice: advice)
    }

    /// True if this machine is a control plane of the cluster that runs, which the restore deals with itself. The
    /// store of an earlier trial has a quorum too, but another endpoint.
    private func isMember() async -> Bool {
        guard let installed, installed.endpoint == self.options.endpoint,
            let membership = try? StoreMembership(installed, logger: self.logger)
        else { return false }
        return await membership.hasQuorum()
    }

    /// Returns the address of an API server that has a quorum, and lists a control plane with this machine's address.
    private func controlPlaneThatKnowsThisMachine() async -> String? {
        guard let former = try? ClusterOptions(self.archive.record), former.role != .single else { return nil }
        let peers = self.archive.file.peers.compactMap { HTTPURL(origin: $0.url)?.host }
        let servers = ([former.nodeAddress] + peers).map { ControlPlaneEndpoint(host: $0, port: former.apiServer.port) }
        let others = ([former.endpoint].compactMap(\.self) + servers).filter { $0.host != self.options.nodeAddress }
        let answers = await others.mapAtOnce { server in
            // A server that does not answer, or has other keys by now, cannot be told from one that is gone.
            let nodes = (try? await self.nodes(at: server)) ?? []
            let urls = nodes.compactMap { $0.storePeer(port: self.options.store.port)?.url }
            return urls.contains(self.options.storeClientURL) ? "\(server)" : nil
        }
        return answers.compactMap(\.self).first
    }

    private func nodes(at server: ControlPlaneEndpoint) async throws -> [CoreV1.Node] {
        let keys = self.archive.keys
        let authority = try CertificateAuthority(
            certificatePEM: keys.caPEM,
            privateKeyPEM: keys.files["ca.key"] ?? ""
        )
        let pair = try authority.issue(
            ClusterCertificate.administrator.profile(self.options),
            now: SystemWallClock().now()
        )
        let tls = TLSClientConfiguration(
            trust: .authorities(pem: keys.caPEM),
            certificateChainPEM: pair.certificatePEM,
            privateKeyPEM: pair.privateKeyPEM,
            serverName: "kubernetes"
        )
        let configuration = ClientConfiguration(
            endpoint: .tcp(host: server.host, port: server.port),
            tls: tls,
            userAgent: UserAgent.of("restore")
        )
        let client = try KubernetesClient(configuration, logger: self.logger)
        return try await client.shutdown {
            try await withTimeLimit(Self.timeLimit) { try await client.list(CoreV1.Node.self).items }
        }
    }
}
