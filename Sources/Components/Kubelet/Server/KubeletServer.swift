internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Logging
internal import NIOCore
internal import Transport

/// The kubelet's HTTPS server for logs, pods, health and usage. `KubeletAccess` decides who may request what.
final class KubeletServer: Sendable {
    private let server: HTTPServer
    private let authority: ClientAuthorityFile?

    /// Creates a server with the given serving certificate.
    init(
        port: Int,
        certificate: RenewableCertificate,
        context: KubeletContext,
        provider: StatsProvider,
        pods: PodManager,
        client: KubernetesClient?
    ) throws {
        let configuration = context.configuration
        let tls = TLSServerConfiguration(
            certificate: certificate,
            clientCAPEM: configuration.clientCAPEM,
            clientCertificates: configuration.clientCAPEM == nil ? .none : .optional
        )
        self.authority = configuration.clientCAPath.map {
            ClientAuthorityFile(path: $0, tls: tls, clock: context.clock, logger: context.logger)
        }
        self.server = try HTTPServer(
            addresses: [.tcp(host: configuration.address, port: port)],
            tls: tls,
            logger: context.logger,
            handler: KubeletHandler(
                context: context,
                provider: provider,
                pods: pods,
                streams: RuntimeStreams(logger: context.logger),
                access: KubeletAccess(
                    nodeName: context.node.name,
                    options: configuration.access,
                    client: client,
                    clock: context.clock,
                    logger: context.logger
                ),
                pages: ComponentPages(
                    name: "kubelet",
                    paths: ["/configz", "/healthz", "/metrics"],
                    clock: context.clock
                )
            )
        )
    }

    /// Starts listening; returns the port.
    func bind() async throws -> Int {
        for case .tcp(_, let port) in try await self.server.bind() { return port }
        return 0
    }

    func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await self.authority?.follow { try self.server.reload(tls: $0) } }
            defer { group.cancelAll() }
            try await self.server.run()
        }
    }
}
