internal import APIServer
internal import Archives
internal import ClusterPKI
internal import Core
internal import HighAvailability
internal import KubernetesClient
internal import Lifecycle
internal import Linux
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import Store
internal import Supervision

/// The start of a control plane from the etcd snapshot and the keys of a kubeadm or k3s cluster (`martlet migrate`).
///
/// The snapshot is first restored in a temporary directory and examined there, so nothing is written to the node's
/// directories before the user has seen the report.
package struct ClusterMigration {
    /// The former cluster's files.
    package struct Source {
        let snapshot: String
        let pki: String
        let encryptionProviderConfig: String?
        let dryRun: Bool

        /// Takes the arguments of `martlet migrate` that have these names.
        package init(snapshot: String, pki: String, encryptionProviderConfig: String?, dryRun: Bool) {
            self.snapshot = snapshot
            self.pki = pki
            self.encryptionProviderConfig = encryptionProviderConfig
            self.dryRun = dryRun
        }
    }

    /// The prefix that is put before the keys of values that cannot be decoded, so that lists do not fail on them.
    static let asidePrefix = "/martlet/unreadable"
    /// The limit for a zipped snapshot: twice the largest size that etcd recommends.
    private static let snapshotBytesMax = 16 << 30

    private let source: Source
    private let confirmation: Confirmation
    private let console = Console()
    private let logger: Logger

    /// Takes the choices of the command line. Nothing is read before `run`.
    package init(_ source: Source, confirmation: Confirmation, logger: Logger) {
        self.source = source
        self.confirmation = confirmation
        self.logger = logger
    }

    /// Prints the report, asks for confirmation, and starts the control plane in the background.
    /// - Throws: `BootstrapError` if the machine has a cluster, or the snapshot and the keys cannot be used together.
    package func run(_ configuration: ClusterConfiguration) async throws {
        var configuration = configuration
        try Self.checkHasNoCluster(configuration)
        try configuration.assume(.controlPlane)
        let own = try configuration.options()
        guard own.externalStore == nil else {
            throw own.store.etcd.$servers.error("cannot be used: the objects move into the built-in store")
        }
        let keys = try await FormerKeys(directory: self.source.pki, now: SystemWallClock().now())
        let parent = CurrentProcess.environment("TMPDIR")?.nonEmpty ?? "/var/tmp"
        let scratch = "\(parent)/martlet-migrate-\(RandomText.token(length: 12))"
        try Files.makeRestricted(scratch)
        defer { try? Files.removeTree(scratch) }
        let (snapshot, report) = try await self.examine(in: scratch, keys: keys, own: own)
        let adopted = report.former.settings.filter { !configuration.isAsked($0) }
        for line in report.findings(adopted: adopted) { self.console.line(line) }
        configuration.settings.merge(adopted)
        if !configuration.isAsked(\.node.$ips), NodeAddress.isOnMachine(report.former.address) {
            configuration.settings[\.node.$ips] = report.former.address.flatMap { IPAddress($0) }.map { [$0] }
        }
        let options = try Self.options(configuration, for: report)
        for line in report.differences(options) + [""] { self.console.line(line) }
        guard !self.source.dryRun else { return self.console.line("Nothing was changed.") }
        let shared = try keys.shared(encryptionPath: report.encryptionPath)
        try self.confirmation.ask(self.console, ifDeclined: "nothing was changed")
        // As for a machine that joins, the ranges are not the user's choice.
        try await Preflight(options: options, isJoining: true).checkAndClaim()
        configuration.adopt(options.record, insteadOf: options.document)
        configuration.record.hasStore = true
        try await NodeOperation.run(.migration, in: options.dataDirectory) { operation in
            try await operation.begin("import the store")
            try await self.install(snapshot, keys: shared, report: report, configuration: configuration, as: options)
            try await options.startInBackground(console: self.console, logger: self.logger)
        }
        if let advice = try? HostFirewall.examine(options).advice { self.console.line("\n\(advice)") }
    }

    private static func checkHasNoCluster(_ configuration: ClusterConfiguration) throws {
        let options = try configuration.options()
        let layout = ClusterLayout(options)
        let isUsed = !configuration.saved.record.isEmpty || Files.exists(layout.pki) || layout.hasStore
        guard isUsed || ProcessLock.holder(path: layout.pidFile) != nil else { return }
        throw BootstrapError(
            .badOption,
            "this machine has a Martlet cluster, which `migrate` never replaces: use another machine, or give the new "
                + "cluster its own --data-dir, --state-dir, --kubeconfig and ports"
        )
    }

    // MARK: Reading

    /// Returns the path of the uncompressed snapshot, and what it holds.
    private func examine(in scratch: String, keys: FormerKeys, own: ClusterOptions) async throws
        -> (snapshot: String, report: MigrationReport)
    {
        let snapshot = try self.unpackedSnapshot(in: scratch)
        var restore = StoreRestore(path: snapshot, dataDirectory: "\(scratch)/store")
        restore.dropsAuthentication = true
        do {
            _ = try restore.run()
        } catch {
            let remedy = "It must be the whole file that `etcdctl snapshot save` or k3s has written."
            throw BootstrapError(
                .file,
                "\(self.source.snapshot) cannot be restored as an etcd snapshot: \(error)\n\(remedy)"
            )
        }
        let report = try await self.withStore(in: restore.dataDirectory) { store in
            let given = self.source.encryptionProviderConfig ?? own.apiServer.encryptionConfigFile
            let first = try await self.makeInventory(store, encryptionPath: given, keys: keys, own: own)
            // Only the objects tell where the configuration is that decrypts the rest of them.
            guard given == nil, let path = keys.encryptionPath(named: first.former.encryptionPath) else {
                return first
            }
            return try await self.makeInventory(store, encryptionPath: path, keys: keys, own: own)
        }
        try Files.removeTree(restore.dataDirectory)
        try self.check(report, keys: keys)
        return (snapshot, report)
    }

    private func unpackedSnapshot(in scratch: String) throws -> String {
        let path = self.source.snapshot
        guard Files.kind(of: "\(path)/.") != .directory else {
            throw BootstrapError(.badOption, "\(path) is a directory: name a snapshot in it")
        }
        let start = try Descriptor(path: path, .readOnly).read(upTo: 16)
        guard !start.starts(with: "SQLite format 3".utf8) else {
            throw BootstrapError(
                .badOption,
                "\(path) is an SQLite database: restart k3s with --cluster-init, which moves its objects to etcd, "
                    + "and run `k3s etcd-snapshot save`"
            )
        }
        guard start.starts(with: ZipFile.signature) else { return path }
        let output = try Descriptor(path: "\(scratch)/snapshot.db", [.writeOnly, .create, .truncate, .noFollow])
        try ZipFile.unpack(path, to: output, sizeBytesMax: Self.snapshotBytesMax)
        return "\(scratch)/snapshot.db"
    }

    private func makeInventory(_ store: StoreMember, encryptionPath: String?, keys: FormerKeys, own: ClusterOptions)
        async throws -> MigrationReport
    {
        if let encryptionPath { _ = try RequiredFile.encryptionKeyNames(in: encryptionPath) }
        var cluster = FormerCluster(nodeName: own.nodeName)
        let clock = SystemWallClock()
        let inventory = try await StoreInventory(
            store,
            encryptionPath: encryptionPath,
            clock: clock,
            logger: self.logger
        ) {
            cluster.add($0)
        }
        return MigrationReport(
            distribution: keys.distribution,
            inventory: inventory,
            cluster: cluster,
            former: try FormerSettings(
                cluster,
                of: keys.distribution,
                serverNames: keys.serverNames,
                ranges: inventory.ranges
            ),
            encryptionPath: encryptionPath
        )
    }

    /// Throws unless the snapshot is of a Kubernetes cluster to which the keys belong.
    private func check(_ report: MigrationReport, keys: FormerKeys) throws {
        if let bundle = report.cluster.caPEM, try !keys.sharesAuthority(with: bundle) {
            throw BootstrapError(
                .badOption,
                "the CA in --pki \(self.source.pki) is not the one in the snapshot's ConfigMap kube-root-ca.crt: "
                    + "name the keys of the same cluster"
            )
        }
        guard report.inventory.undecryptable.isEmpty else {
            let file = report.encryptionPath.map { " with \($0)" } ?? ""
            throw BootstrapError(
                .badOption,
                "some objects cannot be decrypted\(file), so nothing was changed. Name the cluster's "
                    + "EncryptionConfiguration with --encryption-provider-config, and start its KMS plugins if it has "
                    + "any:\(MigrationReport.list(report.inventory.undecryptable))"
            )
        }
        guard report.inventory.counts["namespaces"] != nil else {
            throw BootstrapError(.badOption, "\(self.source.snapshot) has no Kubernetes namespaces below /registry")
        }
    }

    /// Returns the options of the new control plane. Throws if they do not fit the addresses that objects have.
    private static func options(_ configuration: ClusterConfiguration, for report: MigrationReport) throws
        -> ClusterOptions
    {
        let options: ClusterOptions
        do {
            options = try configuration.options()
            try options.componentProblems().check()
        } catch {
            let remedy = "Copy the files that the settings above name, or override a setting on the command line."
            throw BootstrapError(.badOption, "\(error)\n\(remedy)")
        }
        if let former = report.former.settings[\.networking.$serviceCIDRs], former != options.serviceRanges {
            let problem: SettingPhrase = "cannot be used: the cluster's Services have addresses in \(former.flagText)"
            throw options.networking.$serviceCIDRs.error(problem)
        }
        for (name, ranges) in report.cluster.nodes.sorted(by: { $0.key < $1.key }) {
            for range in ranges where !options.podRanges.contains(where: { $0.contains(range) }) {
                let text = "the node \(name) has the pod CIDR \(range): give a --pod-cidr that contains it"
                throw BootstrapError(.badOption, text)
            }
        }
        try options.checkIsOnNetwork()
        return options
    }

    // MARK: Writing

    private func install(
        _ snapshot: String,
        keys: SharedKeys,
        report: MigrationReport,
        configuration: ClusterConfiguration,
        as options: ClusterOptions
    ) async throws {
        let layout = ClusterLayout(options)
        let store = try StoreDirectory(layout)
        try await ProcessLock(reserving: layout.pidFile).holding {
            // Another command may have made a cluster while this one waited for its confirmation.
            guard !layout.hasStore else { throw BootstrapError(.badOption, "\(layout.store) holds a store by now") }
            defer { try? Files.removeTree(store.staging) }
            try await self.console.step("objects") {
                try store.stage(snapshot, as: options, dropsAuthentication: true)
                guard !report.inventory.undecodable.isEmpty else { return }
                try await self.withStore(in: store.staging) { member in
                    for problem in report.inventory.undecodable { try await Self.setAside(problem.key, in: member) }
                }
            }
            // With these flags `martlet up` refuses to start until the store is there.
            try configuration.save()
            try keys.write(to: layout.pki)
            try StoreRecord(layout).expectAnotherStore()
            try store.adoptStaged()
        }
    }

    private static func setAside(_ key: [UInt8], in store: StoreMember) async throws {
        // An event may have expired since the inventory was taken.
        guard let stored = try await store.get(key).value else { return }
        _ = try await store.put(Array(Self.asidePrefix.utf8) + key, stored.value)
        _ = try await store.delete(key, expectedModRevision: stored.modRevision)
    }

    private func withStore<Value>(in directory: String, _ body: (StoreMember) async throws -> Value) async throws
        -> Value
    {
        // The routine messages of a temporary store would only obscure the report.
        var logger = self.logger
        logger.logLevel = max(logger.logLevel, .warning)
        let member = try await StoreMember.open(dataDirectory: directory, logger: logger)
        return try await withCleanup(member.shutdown) { try await body(member) }
    }
}
