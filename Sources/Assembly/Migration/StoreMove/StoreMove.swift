internal import APIServer
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import KubernetesAPI
internal import Lifecycle
internal import Linux
package import Logging
package import Node
package import NodeConfiguration
internal import NodeProcesses
internal import NodeState
package import Reporting
internal import Settings
internal import Store
internal import Supervision
internal import Transport

/// Takes a cluster's objects from the built-in store to an external etcd, or back (`martlet move-store`).
///
/// This control plane stops for the copy, and its pods keep running. Saving the new settings decides the move: an
/// interruption before that leaves the source in charge. The source's data are never deleted.
package struct StoreMove {
    /// The options of the last start.
    private let source: ClusterOptions
    private let target: ClusterOptions
    private let configuration: ClusterConfiguration
    private let operation: NodeOperation
    private let console = Console()
    private let clock = SystemWallClock()
    private let logger: Logger

    private var layout: ClusterLayout { ClusterLayout(self.source) }

    /// - Parameter configuration: the node's settings, with those of the etcd unless `toBuiltIn`.
    /// - Throws: `BootstrapError` if the node is no control plane, or the settings name no target.
    package init(
        from source: ClusterOptions,
        to configuration: ClusterConfiguration,
        toBuiltIn: Bool,
        as operation: NodeOperation,
        logger: Logger
    ) throws {
        guard !source.isWorker else { throw BootstrapError(.badOption, "run this on a control plane") }
        var configuration = configuration
        let etcdSettings = configuration.settings.entries.keys.filter { $0.isAt("store.etcd") }.sorted()
        if toBuiltIn {
            if let setting = etcdSettings.first(where: configuration.isAsked) {
                throw configuration.settings.setting(setting).error("contradicts --built-in: remove it first")
            }
            configuration.settings.remove { $0.isAt("store.etcd") }
            configuration.record.hasStore = true
        } else if source.externalStore == nil, let setting = etcdSettings.first(where: configuration.isFromFile) {
            throw configuration.file.setting(setting)
                .error("would keep the node from starting if the move failed: remove it, and give its flag instead")
        }
        self.target = try configuration.options()
        guard toBuiltIn || self.target.externalStore != nil else {
            throw BootstrapError(.badOption, "name the target: --etcd-servers, or --built-in")
        }
        try self.target.componentProblems().check()
        try self.target.checkFitsExistingCluster()
        try self.target.checkCanRestart()
        self.source = source
        self.configuration = configuration
        self.operation = operation
        self.logger = logger
    }

    /// Says what will happen, asks for confirmation, moves the objects, and starts the node on its new store.
    package func run(_ confirmation: Confirmation) async throws {
        if let process = ProcessLock.holder(path: self.layout.pidFile) {
            guard NodeLaunch(of: process, self.source) != .foreground else {
                let remedy = "stop it where it was started, and run this command again"
                throw BootstrapError(.badOption, "the node runs in the foreground, as in a container: \(remedy)")
            }
        } else {
            // A reboot has removed that directory.
            try OwnedDirectory.state(self.source).claim(for: self.source.record)
        }
        switch (self.source.externalStore, self.target.externalStore) {
        case (nil, let external?): try await self.move(into: external, confirmation)
        case (let external?, nil): try await self.move(outOf: external, confirmation)
        case (nil, nil): self.console.line("The objects are in the built-in store already.")
        case (let present?, let wanted?) where present.servers == wanted.servers:
            self.console.line("The objects are in \(present.name) already.")
        case (let present?, _):
            let remedy =
                "\(command: .up()) takes new addresses of the same etcd. To reach another, move to --built-in first"
            throw BootstrapError(.badOption, "the objects are in \(present.name): \(remedy)")
        }
    }

    // MARK: Into etcd

    private func move(into external: ExternalStore, _ confirmation: Confirmation) async throws {
        // An interrupted move may have set the store aside already.
        guard self.layout.hasStore || self.layout.lastSettings.store.etcd.servers.isEmpty else {
            return try await self.start(on: external.name)
        }
        if let failure = StoreRecord(self.layout).failure(of: self.source) {
            throw BootstrapError(.file, await failure.finding(self.source, logger: self.logger))
        }
        try await self.checkIsOutside(external)
        let identity = try await ClusterIdentity.prepare(self.source, now: self.clock.now(), logger: self.logger)
        let consequence = "the other control planes cannot be removed from the store"
        let others = try self.layout.otherMembers.readOrRefuse(so: consequence).map(\.name).sorted()
        try await self.withClient(of: external) { etcd in
            let hasCopy = try await self.checkIsFree(etcd, of: external, id: identity.clusterID)
            if hasCopy { self.console.line("This replaces the cluster's outdated objects in \(external.name).") }
            self.console.line("The etcd must not run in a pod of this cluster, which could then never start again.")
            let warning = "\(others.abridged) are removed from the store first, and must join anew."
            try self.announce(external.name, warning: others.isEmpty ? nil : warning, confirmation)
            try await self.operation.begin("prepare the stores")
            try await StoreOwner(identity.clusterID, .filling).write(to: etcd)
            if !others.isEmpty { try await self.console.step("other members") { try await self.removeOthers() } }
            try await self.whileStopped {
                try await self.copy(to: etcd, identity)
                try await StoreOwner(identity.clusterID).write(to: etcd)
                try self.configuration.save()
            }
        }
        try await self.operation.begin("set the former store aside")
        let store = try StoreDirectory(self.layout)
        if let aside = try store.retire(keys: self.layout.pki, record: self.source.record, now: self.clock.now()) {
            self.console.line("The former store and its keys are kept in \(aside).")
        }
        try await self.start(on: external.name)
    }

    /// Throws if an etcd is at the address of a pod or a Service. After a reboot, it and the API would wait for each
    /// other. One in the host's network, or behind a node port, cannot be told from others.
    private func checkIsOutside(_ external: ExternalStore) async throws {
        let ranges = self.source.podRanges + self.source.serviceRanges
        for host in external.servers.compactMap({ HTTPURL(origin: $0)?.host }) {
            let addresses = (try? await NameLookups.shared.addresses(of: host)) ?? []
            guard let range = ranges.first(where: { range in addresses.contains { range.contains($0) } }) else {
                continue
            }
            let cause = "so the cluster could never start again: use an etcd outside of it. Nothing was changed"
            throw BootstrapError(.badOption, "the etcd at \(host) is in this cluster's own range \(range), \(cause)")
        }
    }

    /// Throws if an etcd has objects that may be in use.
    /// - Returns: true if it has some from an earlier or interrupted move of this cluster.
    private func checkIsFree(_ etcd: EtcdStore, of external: ExternalStore, id: String) async throws -> Bool {
        let read = try await etcd.get(StoreOwner.key)
        let count = try await etcd.count(start: APIServer.keys.start, end: APIServer.keys.end, revision: 0)
        guard let stored = read.value else {
            guard count > 0 else { return false }
            throw BootstrapError(.badOption, "\(external.name) holds Kubernetes objects: use an etcd without any")
        }
        let owner = StoreOwner(stored)
        guard owner.clusterID == id else {
            throw BootstrapError(.badOption, "\(external.name) holds another cluster: use an etcd of its own")
        }
        // A move writes the owner last, so that any later write is one of an API server.
        let isInUse = owner.state == .serving && stored.modRevision < read.revision
        guard !isInUse else {
            let remedy =
                "if a control plane still uses it, run \(command: .stop()) here, and the line that "
                + "\(command: .uploadCertificates) prints there. Otherwise use an etcd with a new data directory"
            throw BootstrapError(.badOption, "this cluster has been running on that etcd: \(remedy)")
        }
        return count > 0
    }

    /// Leaves this member as the only one. It then has all writes, and no other can take any more.
    private func removeOthers() async throws {
        guard ProcessLock.holder(path: self.layout.pidFile) != nil else {
            throw BootstrapError(.notReady, "this control plane is stopped: run \(command: .up(.detach)) first")
        }
        try await StoreMembership(self.source, logger: self.logger).removeOthers()
    }

    private func copy(to etcd: EtcdStore, _ identity: ClusterIdentity) async throws {
        var configuration = StoreMemberConfiguration.embedded(dataDirectory: self.layout.store)
        configuration.quotaBytes = self.source.store.quotaBytes
        if self.source.isMultiNode { configuration.cluster = StoreClusterConfiguration(identity) }
        let member = try await StoreMember.open(configuration, logger: self.logger)
        try await withCleanup(member.shutdown) {
            guard member.members.count < 2 else {
                throw BootstrapError(.notReady, "another control plane has joined: run this command again")
            }
            let count = try await self.console.step("copy") {
                try await ObjectTransfer(source: member, target: etcd).run()
            }
            self.console.line("Copied and verified \(count) objects.")
            let shift = SuccessorRevision.first(after: try await member.currentRevision(), now: self.clock.now())
            _ = try await etcd.put(ExternalStore.shiftKey, Array("\(shift)".utf8))
        }
        // Nobody is to see the cluster as it was in the middle of the copy.
        try await etcd.compact(at: etcd.currentRevision())
    }

    // MARK: Out of etcd

    private func move(outOf external: ExternalStore, _ confirmation: Confirmation) async throws {
        let id = try await ClusterIdentity.prepare(self.source, now: self.clock.now(), logger: self.logger).clusterID
        let left = StoreOwner(id, .left(for: self.source.nodeName))
        let store = try StoreDirectory(self.layout)
        try await self.withClient(of: external) { etcd in
            if try await StoreOwner.read(from: etcd) != left {
                try await external.claim(etcd, id: id, isNew: false)
            }
            try await self.checkIsOnlyServer(of: etcd)
            let warning = "Other control planes must be stopped, also those that cannot reach the etcd at the moment."
            try self.announce("the built-in store", warning: self.source.isMultiNode ? warning : nil, confirmation)
            try await self.operation.begin("prepare the settings")
            try self.detachEtcdFromFile()
            try await self.whileStopped {
                do {
                    // With this mark, no control plane starts on the etcd any more.
                    try await left.write(to: etcd)
                    try await self.checkIsOnlyServer(of: etcd)
                    try await self.console.step("copy") { try await self.stage(etcd, of: external, in: store) }
                    try store.retire(keys: "", record: self.source.record, now: self.clock.now())
                    try store.adoptStaged()
                } catch {
                    try? Files.removeTree(store.staging)
                    // If the mark stays, the next start says what to do.
                    try? await StoreOwner(id).write(to: etcd)
                    throw error
                }
                try self.configuration.save()
            }
        }
        self.console.line("A copy stays in \(external.name), which Martlet no longer uses.")
        try await self.start(on: "the built-in store")
    }

    /// Lets the node start on the etcd after a failure, although that has been removed from the configuration file.
    private func detachEtcdFromFile() throws {
        var applied = self.configuration.saved.appliedFile
        applied.settings.remove { $0.isAt("store.etcd") }
        try self.configuration.saved.write(applied)
    }

    private func checkIsOnlyServer(of etcd: EtcdStore) async throws {
        let others = try await ServerLeases(store: etcd, address: self.source.advertisedAddress).others()
        guard !others.isEmpty else { return }
        let names = others.map { $0.nodeName ?? $0.ip }.abridged
        let remedy = "run \(command: .stop()) there, which leaves their pods running, and try again"
        throw BootstrapError(.badOption, "\(names) would go on writing to the etcd: \(remedy)")
    }

    private func stage(_ etcd: EtcdStore, of external: ExternalStore, in store: StoreDirectory) async throws {
        let path = self.layout.unpackedSnapshot
        defer { try? Files.remove(path) }
        // A snapshot is of one member, which this read makes catch up first.
        let seen = try await ShiftedStore(etcd, by: external.shift(of: etcd)).currentRevision()
        let file = try Descriptor(path: path, [.writeOnly, .create, .truncate], mode: 0o600)
        try await etcd.snapshot { try file.writeAll($0) }
        try store.stage(path, as: self.target, dropsAuthentication: true, above: seen)
    }

    // MARK: Both ways

    private func withClient(of external: ExternalStore, _ body: (EtcdStore) async throws -> Void) async throws {
        let etcd = try external.client(CertificateFiles(self.logger), logger: self.logger)
        try await withCleanup(etcd.shutdown) {
            do {
                _ = try await etcd.currentRevision()
            } catch {
                let remedy = "check --etcd-servers and the files of its certificates. Nothing was changed"
                throw BootstrapError(.notReady, "cannot use \(external.name) (\(error)): \(remedy)")
            }
            try await body(etcd)
        }
    }

    private func announce(_ place: String, warning: String?, _ confirmation: Confirmation) throws {
        self.console.line("This moves all objects to \(place). The API is down meanwhile, and pods keep running.")
        self.console.line("The history of changes, which `mctl undo` uses, begins anew.")
        if let warning { self.console.line(warning) }
        try confirmation.ask(self.console, ifDeclined: "nothing was changed")
    }

    /// Runs `body` while the node is stopped, and starts the node as it was if that fails.
    private func whileStopped(_ body: () async throws -> Void) async throws {
        // A terminal that closes now must not leave the node without a process.
        Signal.ignore([Signal.hangUp, Signal.pipe])
        let saved = self.configuration.saved.record
        try await self.operation.begin("stop the node and copy")
        try await self.console.step("stop") { try await ProcessLock.endHolder(path: self.layout.pidFile) }
        do {
            try await ProcessLock(reserving: self.layout.pidFile).holding(body)
        } catch {
            self.console.line("The move has failed: \(error). Going on with the former store.")
            try self.configuration.saved.write(saved)
            // A journal that cannot be written is no reason to leave the node stopped.
            try? await self.operation.finish()
            try await self.source.startInBackground(console: self.console, logger: self.logger)
            if self.source.externalStore == nil { self.adviseJoining() }
            throw BootstrapError(.process, "the objects were not moved")
        }
    }

    private func start(on place: String) async throws {
        try self.layout.otherMembers.update([])
        try OwnedDirectory.data(self.target).claim(for: self.target.record)
        try await self.operation.finish()
        try await self.target.startInBackground(console: self.console, logger: self.logger)
        self.console.line("The objects are now in \(place).")
        self.adviseJoining()
    }

    private func adviseJoining() {
        guard self.source.isMultiNode else { return }
        self.console.line(
            "On any other control plane, run \(command: .stop()) and the line of \(command: .uploadCertificates)."
        )
    }
}
