internal import Core
internal import Identity
internal import Logging
internal import Store
internal import Synchronization
internal import Transport

/// The store's member in this process, from its opening to its end. State: `Mutex`.
final class EmbeddedStore: Sendable {
    private let state = Mutex<(member: StoreMember?, wasOpen: Bool)>((nil, false))

    /// The open member; nil while the store starts or restarts.
    var member: StoreMember? { self.state.withLock(\.member) }

    fileprivate var wasOpen: Bool { self.state.withLock(\.wasOpen) }

    fileprivate func set(_ member: StoreMember?) { self.state.withLock { $0 = (member, true) } }
}

extension ControlPlaneNode {
    private static let voterPollInterval = Duration.milliseconds(20)

    /// Opens the store and runs `body` once it has a quorum; returns or throws when either ends.
    func withStore(_ body: @escaping @Sendable (StoreMember) async throws -> Void) async throws {
        let member = try await self.console.step("store") { try await self.openStore() }
        self.store.set(member)
        let (peerFailure, failed) = AsyncThrowingStream.makeStream(of: Void.self)
        // An unstructured task outlives cancellation: requests that the API server is finishing need the other members.
        let peers = Task {
            guard self.options.isMultiNode else { return }
            do { try await self.servePeers(of: member) } catch { failed.finish(throwing: error) }
        }
        let result = await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("store") { try await member.waitForEnd() }
            group.addPart("store's peers") { for try await _ in peerFailure {} }
            group.addPart("quota watch") { try await self.watchQuota(of: member) }
            if self.options.isMultiNode {
                let watch = FullDiskWatch(options: self.options, member: member)
                group.addPart("disk watch") { try await watch.run(clock: self.clock, logger: self.logger.of("store")) }
            }
            group.addTask {
                if self.options.isMultiNode {
                    try await self.console.step("quorum") { try await self.becomeVoter(member) }
                }
                try await self.prepareEncryption(for: member)
                try await body(member)
            }
            defer { group.cancelAll() }
            return await group.nextResult()
        }
        await member.resign()
        peers.cancel()
        await peers.value
        self.store.set(nil)
        await member.shutdown()
        if case .failure(let error as StoreError) = result, error.isOfRemovedMember {
            let remedy = "to bring it back, run `martlet stop` and the line that `martlet certs upload` prints there"
            throw BootstrapError(.notReady, "this control plane was removed from its cluster: \(remedy)")
        }
        try result?.get()
    }

    /// Lets a store that was full take writes again, once objects were deleted or its quota was raised.
    private func watchQuota(of member: StoreMember) async throws {
        let logger = self.logger.of("store")
        while true {
            await Self.attempt(logger) {
                if try await member.disarmSpaceAlarmIfThereIsRoom() { logger.notice("the store has room again") }
            }
            try await self.clock.tick(every: .seconds(10))
        }
    }

    /// Makes the keys for Secrets if the cluster is new, and throws if those that it has do not fit the store.
    func prepareEncryption(for store: any KeyValueStore) async throws {
        try await StoreError.retrying(clock: self.clock, logger: self.logger) {
            try await EncryptionKeys.prepare(self.layout.encryption, for: store)
            try await EncryptionKeys.checkChange(in: self.layout, to: self.options.userEncryptionPath, for: store)
        }
    }

    private func openStore() async throws -> StoreMember {
        guard self.layout.hasStore || !self.options.hasStore else {
            throw BootstrapError(
                .file,
                "\(self.layout.store) holds no store: run `martlet join --control-plane` again or, if there is no "
                    + "other control plane, `martlet restore` with a backup"
            )
        }
        var configuration = StoreMemberConfiguration(dataDirectory: self.layout.store)
        configuration.quotaBytes = self.options.storeQuotaBytes ?? configuration.quotaBytes
        // This applies only to the first opening, because members may have joined by the time the store restarts.
        configuration.forcesNewCluster = self.options.forcesNewCluster && !self.store.wasOpen
        // The internal flags of a background process come last, and are not part of what the user typed.
        let typed = CommandLine.arguments.prefix { $0 != "--ready-descriptor" }
        configuration.startCommand = typed.joined(separator: " ")
        if self.options.isMultiNode { configuration.cluster = StoreClusterConfiguration(self.identity) }
        return try await StoreMember.open(configuration, logger: self.logger.of("store"))
    }

    /// Waits for a quorum as long as it takes; a member that has just joined is promoted when it has caught up.
    private func becomeVoter(_ member: StoreMember) async throws {
        var said = self.clock.steady()
        while true {
            do {
                return try await member.becomeVoter(peerURLs: [self.options.storePeerURL])
            } catch {
                if self.clock.steady() - said > .seconds(5) {
                    said = self.clock.steady()
                    let remedy =
                        "start the other control planes, and open port \(self.options.storePeerPort) on all of them; "
                        + "if one was restored from a backup, has a new address or has not finished its join, stop it "
                        + "and join it anew; if they are lost for good, run `martlet recover`"
                    self.logger.warning("waiting for a quorum: \(remedy)", metadata: [LogKey.error: "\(error)"])
                }
                try await self.clock.sleep(for: Self.voterPollInterval)
            }
        }
    }

    private var storeServerTLS: TLSServerConfiguration {
        TLSServerConfiguration(
            certificate: self.identity.certificate(.store),
            clientCAPEM: self.identity.storeAuthority.certificatePEM,
            clientCertificates: .required
        )
    }

    private func servePeers(of member: StoreMember) async throws {
        var configuration = StoreServer.Configuration(listen: [])
        configuration.listenToPeers = [.tcp(host: self.options.nodeAddress, port: self.options.storePeerPort)]
        configuration.peerTLS = self.storeServerTLS
        try await StoreServer.servePeers(configuration, member: member, logger: self.logger.of("store"))
    }

    /// Serves the etcd API on the loopback address and, for other control planes, on the node's address.
    func runStoreServer(_ member: StoreMember) async throws {
        let hosts = ["127.0.0.1"] + (self.options.role == .single ? [] : [self.options.nodeAddress])
        var configuration = StoreServer.Configuration(
            listen: hosts.map { .tcp(host: $0, port: self.options.storePort) },
            tls: self.storeServerTLS
        )
        if let host = self.options.metrics.address {
            configuration.listenForMetrics = [.tcp(host: host, port: MetricsListener.storePort)]
        }
        configuration.name = self.options.nodeName
        configuration.advertisedURLs = hosts.suffix(1).map { "https://\($0.asURLHost):\(self.options.storePort)" }
        let server = try StoreServer(configuration, member: member, logger: self.logger.of("store"))
        try await server.bind()
        try await member.publish(name: configuration.name, clientURLs: configuration.advertisedURLs)
        try await server.run()
    }
}

extension StoreClusterConfiguration {
    /// Creates the configuration of a control plane's member. Unless it is changed, it starts a new cluster.
    init(_ identity: ClusterIdentity) {
        let (name, urls) = (identity.options.nodeName, [identity.options.storePeerURL])
        let clientURLs = [identity.options.storeClientURL]
        self.init(
            name: name,
            peerURLs: urls,
            clientURLs: clientURLs,
            initialMembers: [.init(name: name, peerURLs: urls)]
        )
        // A cluster that is restored at the same address must not be taken for the old one by its members.
        self.token = BootstrapToken().text
        identity.options.storeTiming.apply(to: &self)
        self.tls = identity.storeTLS(showing: .store)
    }
}
