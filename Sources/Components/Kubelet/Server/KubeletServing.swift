internal import Core
internal import Identity
internal import KubernetesClient
internal import Logging
internal import Transport

/// Runs the kubelet's server with a configured, self-signed or requested serving certificate. With a requested one, the
/// server starts once it is issued. New connections always get the newest certificate.
struct KubeletServing: Sendable {
    private static let renewalInterval = Duration.seconds(3600)

    private let port: Int
    private let server: KubeletServer?
    /// Reissues the self-signed certificate if it is due; nil for other kinds of certificate.
    private let renew: (@Sendable () throws -> Void)?
    private let requested: (manager: CertificateManager, pairs: AsyncStream<KeyPair>)?
    private let make: @Sendable (RenewableCertificate) throws -> KubeletServer
    private let clock: any WallClock
    private let logger: Logger

    /// Returns nil if the server is disabled, or has no source for a certificate.
    init?(context: KubeletContext, provider: StatsProvider, pods: PodManager, client: KubernetesClient?) throws {
        let configuration = context.configuration
        guard let port = configuration.port else { return nil }
        self.port = port
        self.clock = context.clock
        self.logger = context.logger
        self.make = {
            try KubeletServer(
                port: port,
                certificate: $0,
                context: context,
                provider: provider,
                pods: pods,
                client: client
            )
        }
        if let certificate = configuration.serverCertificate {
            context.metrics.reportKubeletCertificate("server", clock: context.clock) { certificate.current.chainPEM }
            self.server = try self.make(certificate)
            self.renew = nil
            self.requested = nil
            return
        }
        guard let directory = configuration.certificateDirectory else { return nil }
        guard configuration.requestsServerCertificate, let client else {
            let certificate = RenewableCertificate(try Self.selfSigned(in: directory, context))
            self.server = try self.make(certificate)
            self.renew = { try certificate.renew(Self.selfSigned(in: directory, context)) }
            self.requested = nil
            return
        }
        self.server = nil
        self.renew = nil
        self.requested = Self.request(from: client, in: directory, context)
    }

    /// Starts listening where that is possible at once; returns the port.
    func bind() async throws -> Int { try await self.server?.bind() ?? self.port }

    /// Serves until cancelled.
    func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            if let server = self.server { group.addPart("kubelet's server") { try await server.run() } }
            if let renew = self.renew { group.addPart("certificate renewal") { await self.repeatedly(renew) } }
            if let (manager, pairs) = self.requested {
                group.addLoop("serving certificate", timeout: LoopTable.longTimeout) { await manager.run() }
                group.addPart("kubelet's server") { try await self.serve(pairs) }
            }
            try await group.next()
        }
    }

    private func repeatedly(_ renew: () throws -> Void) async {
        while (try? await self.clock.sleep(for: Self.renewalInterval)) != nil {
            do {
                try renew()
            } catch {
                self.logger.error("failed to rotate serving certificate", metadata: [LogKey.error: "\(error)"])
            }
        }
    }

    /// Starts the server with the first certificate, and switches to each later one.
    private func serve(_ pairs: AsyncStream<KeyPair>) async throws {
        guard let first = await pairs.first(where: { _ in true }) else { return }
        let certificate = RenewableCertificate(first)
        let server = try self.make(certificate)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("kubelet's server") { try await server.run() }
            group.addPart("certificates") { for await pair in pairs { try certificate.renew(pair) } }
            try await group.next()
        }
    }

    // MARK: Certificates

    /// Returns the manager that requests serving certificates from the cluster's CA, and the stream of certificates.
    private static func request(
        from client: KubernetesClient,
        in directory: String,
        _ context: KubeletContext
    ) -> (CertificateManager, AsyncStream<KeyPair>) {
        var profile = KubeletCredentials.profile(nodeName: context.node.name)
        profile.usages = [.server]
        profile.dnsNames = [context.node.name]
        profile.ipAddresses = context.node.ips
        let (pairs, door) = AsyncStream.makeStream(of: KeyPair.self)
        let store = CertificateStore(directory: directory, name: "kubelet-server")
        let manager = CertificateManager(
            CertificateManager.Plan(profile: profile, signer: .serving, store: store),
            requester: CertificateRequester(client: client, clock: context.clock),
            logger: context.logger
        ) { door.yield($0) }
        if let pair = manager.current { door.yield(pair) }
        return (manager, pairs)
    }

    /// Returns a self-signed certificate. It is valid for a year, and is reissued when a third of that is left.
    private static func selfSigned(in directory: String, _ context: KubeletContext) throws -> KeyPair {
        let certificate = "\(directory)/kubelet.crt"
        let key = "\(directory)/kubelet.key"
        let now = context.clock.now()
        // A kill between the writes of the two files leaves half a pair, or halves of two.
        if let pair = try? KeyPair.read(certificatePath: certificate, keyPath: key), let found = pair.certificate {
            if found.isValid(at: now), found.isValid(at: now + (found.notAfter - found.notBefore) / 3) { return pair }
        }
        let time = now.secondsSinceEpoch
        let authority = try CertificateAuthority(commonName: "\(context.node.name)-ca@\(time)", now: now)
        let profile = CertificateProfile(
            commonName: "\(context.node.name)@\(time)",
            dnsNames: [context.node.name],
            ipAddresses: context.node.ips,
            usages: [.server]
        )
        var pair = try authority.issue(profile, now: now)
        pair.certificatePEM += authority.certificatePEM
        try pair.write(certificatePath: certificate, keyPath: key)
        return pair
    }
}
