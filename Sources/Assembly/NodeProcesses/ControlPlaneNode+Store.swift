internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import Identity
internal import Logging
internal import Node
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Store
internal import Supervision
internal import Synchronization
internal import Transport

/// The store's member in this process, from its opening to its end. State: `Mutex`.
final class EmbeddedStore: Sendable {
    private struct State {
        var member: StoreMember?
        var wasOpen = false
        var formerMembers: [KnownMember] = []
    }

    private let state = Mutex(State())

    /// The open member; nil while the store starts or restarts.
    var member: StoreMember? { self.state.withLock(\.member) }

    /// The control planes that have a Node but no member, as the others do after a restore.
    var formerMembers: [KnownMember] {
        get { self.state.withLock(\.formerMembers) }
        set { self.state.withLock { $0.formerMembers = newValue } }
    }

    fileprivate var wasOpen: Bool { self.state.withLock(\.wasOpen) }

    fileprivate func set(_ member: StoreMember?) { self.state.withLock { $0 = State(member: member, wasOpen: true) } }
}

extension ControlPlaneNode {
    typealias Body = @Sendable (StoreMember) async throws -> Void

    private static let voterPollInterval = Duration.milliseconds(20)

    private var rebuild: MemberRebuild {
        MemberRebuild(identity: self.identity, clock: self.clock, logger: self.logger.of("store"))
    }

    /// Only the first opening is forced, because members may have joined by the time the store restarts.
    private var forcesNextOpening: Bool { self.options.forcesNewCluster && !self.store.wasOpen }

    /// Opens the store and runs `body` once it has a quorum; returns or throws when either ends. A damaged store is
    /// rebuilt from its peers where that is safe. Any other `StoreFailure` is recorded for `martlet status`.
    func withStore(_ body: @escaping Body) async throws {
        let record = StoreRecord(self.layout)
        while true {
            var damagedKey: String?
            let isForced = self.forcesNextOpening
            do {
                return try await self.runStore(noting: &damagedKey) { member in
                    record.lastFailure = nil
                    try await body(member)
                }
            } catch {
                let reported = StoreFailure(error, wasForced: isForced)
                guard let failure = reported ?? self.failure(ofDamaged: damagedKey) else { throw error }
                if case .damaged(let cause, _) = failure, try await self.rebuildStore(because: cause) { continue }
                await self.logger.attempt { try record.noteIfFinal(failure) }
                record.lastFailure = failure
                throw BootstrapError(.file, await failure.finding(self.options, logger: self.logger))
            }
        }
    }

    /// Blames a damaged value for a start that has failed, since nobody can replace it through this node.
    private func failure(ofDamaged key: String?) -> StoreFailure? {
        let isOrdinaryStop = Task.isCancelled && self.process.processTable.supervisor.hasStarted
        guard let key, !isOrdinaryStop else { return nil }
        return .damaged("the value of \(key.debugDescription) is damaged, and a start needs it")
    }

    /// Returns false if the store has not been rebuilt. A failure is only logged, so that it does not hide the damage.
    private func rebuildStore(because cause: String) async throws -> Bool {
        guard !Task.isCancelled else { return false }
        do {
            return try await self.rebuild.run(because: cause)
        } catch {
            try Task.checkCancellation()
            self.logger.of("store").error("failed to rebuild the store", metadata: [LogKey.error: "\(error)"])
            return false
        }
    }

    /// - Parameter damagedKey: is set to a key whose value is damaged when the store ends, if there is one.
    private func runStore(noting damagedKey: inout String?, _ body: @escaping Body) async throws {
        let member = try await self.console.step("store") { try await self.openStore() }
        let record = StoreRecord(self.layout)
        guard [nil, member.clusterID].contains(record.clusterID) else {
            await member.shutdown()
            throw StoreFailure.exchanged
        }
        await self.logger.attempt { try record.noteOpening(clusterID: member.clusterID) }
        // A power cut just after the first join must not make this pass for the only control plane.
        if self.layout.otherMembers.readOrEmpty().isEmpty {
            await self.logger.attempt { try self.saveOthers(of: member) }
        }
        self.store.set(member)
        var failure: (any Error)?
        do {
            try await member.serve {
                if self.options.isMultiNode { try await self.servePeers(of: member) }
            } while: {
                try await self.watch(member, running: body)
            }
        } catch {
            failure = error
        }
        self.store.set(nil)
        damagedKey = member.damagedKeys.first
        await member.shutdown()
        if let failure { throw failure }
    }

    /// Runs `body` once the store has a quorum, until it ends or the store fails.
    private func watch(_ member: StoreMember, running body: @escaping Body) async throws {
        let record = StoreRecord(self.layout)
        let (firstLook, didLook) = AsyncStream.makeStream(of: Void.self)
        let successors = SuccessorWatch(self.identity, member: member, logger: self.logger.of("store"))
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addPart("store") { try await Self.waitForEnd(of: member) }
            group.addLoop("quota watch") { try await member.reclaimSpace(clock: self.clock) }
            group.addLoop("store syncs") { try await SyncWatch(self.layout, member: member).run(clock: self.clock) }
            group.addLoop("directory watch") {
                // The member notices deleted files by itself, but not a disk that was unmounted under it.
                while !record.isEmpty { try await self.clock.tick(every: NodeContext.reconcileInterval) }
                throw StoreFailure.missing
            }
            if self.options.isMultiNode {
                let watch = FullDiskWatch(options: self.options, member: member)
                group.addLoop("disk watch") { try await watch.run(clock: self.clock, logger: self.logger.of("store")) }
                group.addLoop("damage watch") { try await self.rebuild.watch(member) }
                group.addLoop("successor watch") {
                    var watch = successors
                    try await watch.run(clock: self.clock, formerMembers: { self.store.formerMembers }) {
                        didLook.finish()
                    }
                }
            }
            group.addTask {
                if self.options.isMultiNode {
                    try await self.console.step("quorum") {
                        try await self.becomeVoter(member)
                        try await successors.checkEndpoint()
                        for await _ in firstLook {}
                        try Task.checkCancellation()
                    }
                }
                try await self.prepareEncryption(for: member)
                try await body(member)
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// Saves the list of the store's other members.
    func saveOthers(of member: StoreMember) throws {
        try StoreMembership.save(member.members.filter { $0.id != member.memberID }, in: self.layout)
    }

    /// If the task is cancelled while there is no quorum, the member is shut down at once. The API server's last
    /// requests could not succeed, and would hold up the stop until they time out.
    private static func waitForEnd(of member: StoreMember) async throws {
        do {
            try await member.waitForEnd()
        } catch let error as CancellationError {
            if !member.hasLeader { await member.shutdown() }
            throw error
        }
    }

    /// Makes the keys for Secrets if the cluster is new, and throws if those that it has do not fit the store.
    func prepareEncryption(for store: any KeyValueStore) async throws {
        try await StoreError.retrying(clock: self.clock, logger: self.logger) {
            try await EncryptionKeys.prepare(self.layout.encryption, for: store)
            try await EncryptionKeys.checkChange(
                in: self.layout,
                to: self.options.apiServer.encryptionConfigFile,
                for: store
            )
        }
    }

    private func openStore() async throws -> StoreMember {
        var options = self.options
        options.forcesNewCluster = self.forcesNextOpening
        if let failure = StoreRecord(self.layout).failure(of: options) { throw failure }
        if options.forcesNewCluster, options.isMultiNode { try await self.checkOthersHaveNoQuorum() }
        if options.forcesNewCluster {
            try StoreRecord(self.layout).expectAnotherStore()
            // The earlier backups may have what a forced start discards.
            try BackupSeries.end(of: options)
        }
        var configuration = StoreMemberConfiguration.embedded(dataDirectory: self.layout.store)
        configuration.quotaBytes = self.options.store.quotaBytes
        configuration.forcesNewCluster = options.forcesNewCluster
        if self.options.isMultiNode { configuration.cluster = StoreClusterConfiguration(self.identity) }
        return try await StoreMember.open(configuration, logger: self.logger.of("store"))
    }

    /// A store that is forced to become a new cluster supersedes the others, which would then stand down.
    private func checkOthersHaveNoQuorum() async throws {
        let membership = try StoreMembership(self.options, logger: self.logger)
        let others = try membership.others(so: "the other control planes may still have a quorum")
        async let healthyCount = membership.healthyCount(of: others.map(\.url))
        try await self.options.checkHasNoSuccessor(logger: self.logger)
        guard await healthyCount > 0 else { return }
        let what = "--force-new-cluster would replace a store that has a quorum, so nothing was changed"
        throw BootstrapError(.badOption, Finding(.startRefused, what, steps: [Remedies(self.options).start]))
    }

    /// Waits for a quorum as long as it takes; a member that has just joined is promoted when it has caught up.
    private func becomeVoter(_ member: StoreMember) async throws {
        var said = self.clock.steady()
        while true {
            do {
                return try await member.becomeVoter(peerURLs: [self.options.storePeerURL])
            } catch {
                try Task.checkCancellation()
                if self.clock.steady() - said > .seconds(5) {
                    said = self.clock.steady()
                    let remedy =
                        "start the other control planes, and open port \(self.options.store.peerPort) on all of them; "
                        + "if one has a new address or has not finished its join, stop it and join it anew; if they "
                        + "are lost for good, run \(command: .recover)"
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
        configuration.listenToPeers = [.tcp(host: self.options.nodeAddress, port: self.options.store.peerPort)]
        configuration.peerTLS = self.storeServerTLS
        try await StoreServer.servePeers(configuration, member: member, logger: self.logger.of("store"))
    }

    /// Serves the etcd API on the loopback address and, for other control planes, on the node's address.
    func runStoreServer(_ member: StoreMember) async throws {
        let hosts = ["127.0.0.1"] + (self.options.role == .single ? [] : [self.options.nodeAddress])
        var configuration = StoreServer.Configuration(
            listen: hosts.map { .tcp(host: $0, port: self.options.store.port) },
            tls: self.storeServerTLS
        )
        if let host = self.options.metricsAddress {
            configuration.listenForMetrics = [.tcp(host: host, port: MetricsSection.storePort)]
        }
        configuration.name = self.options.nodeName
        configuration.advertisedURLs = hosts.suffix(1).map { "https://\($0.asURLHost):\(self.options.store.port)" }
        let server = try StoreServer(configuration, member: member, logger: self.logger.of("store"))
        // The port is bound only after this, since nothing would close it if the store ended meanwhile.
        try await member.publish(name: configuration.name, clientURLs: configuration.advertisedURLs)
        try await server.run()
    }
}
