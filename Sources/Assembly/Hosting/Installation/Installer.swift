internal import Core
internal import Diagnostics
package import Lifecycle
internal import Linux
internal import LocalClusters
package import Logging
package import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Runtime
internal import Settings
internal import Supervision
internal import Systemd

/// Puts a released `martlet` on a machine as a service, and takes it off again.
package struct Installer {
    private static let packagedProgram = "/usr/bin/martlet"
    private static let lockPath = "/run/martlet-install.lock"

    private let options: ClusterOptions
    private let console: Console
    private let logger: Logger

    /// Lends the machine's only installer to `body`.
    /// - Throws: `BootstrapError` if another one is at work, or if a package manager is in charge of Martlet here.
    package static func using(
        _ options: ClusterOptions,
        logger: Logger,
        _ body: (Installer) async throws -> Void
    ) async throws {
        let lock = try Descriptor(path: Self.lockPath, [.readOnly, .create], mode: 0o600)
        guard try lock.lock(), lock.isStill(at: Self.lockPath) else {
            throw BootstrapError(.notReady, "another `martlet install` or `uninstall` is at work: wait for its end")
        }
        defer { withExtendedLifetime(lock) { _ = try? Files.remove(Self.lockPath) } }
        try await body(Installer(options, console: Console(), logger: logger))
    }

    private init(_ options: ClusterOptions, console: Console, logger: Logger) throws {
        guard Files.kind(of: Self.packagedProgram) != .file || InstalledFiles.areThere else {
            let remedy = "upgrade or remove it with the package manager"
            throw BootstrapError(.badOption, "\(Self.packagedProgram) is installed as a package: \(remedy)")
        }
        self.options = options
        self.console = console
        self.logger = logger
    }

    private var unit: ServiceUnit? { UnitManager.system.map { ServiceUnit(manager: $0, options: self.options) } }

    /// The path of the program that runs the node; nil if it is stopped.
    private var runningProgram: String? {
        let process = ProcessLock.holder(path: ClusterLayout(self.options).pidFile)
        return process.flatMap { Files.linkTarget("/proc/\($0)/exe") }?.replacing(" (deleted)", with: "")
    }

    /// Installs the files, and starts the node with them. After a failure, the machine is as it was.
    /// - Parameter flags: those for `martlet up`; nil to start nothing.
    package func install(startingWith flags: [String]?) async throws {
        // The step of an upgrade installs the files without a start.
        if flags != nil { try OperationJournal(dataDirectory: self.options.dataDirectory).checkIsIdle() }
        BundledFiles.prefersHostPrograms = self.options.preferHostPrograms
        let former = self.runningProgram
        let hadCluster = OwnedDirectory.all(self.options).contains { Files.exists($0.path) }
        var files = InstalledFiles()
        var hasBegunStart = false
        do {
            let items = try self.items()
            if flags != nil { try await self.checkCanStart(isRunning: former != nil) }
            try await self.console.step(InstalledFiles.program) { try files.install(items) }
            try ServiceUnit.setProvisionalProgram(nil)
            try await Self.reloadServices()
            hasBegunStart = flags != nil
            if let flags { try await self.start(InstalledFiles.program, flags) }
        } catch {
            if hasBegunStart, !hadCluster {
                self.console.line("Undoing the installation. To keep a node that fails, use \(command: .up(.detach)).")
                await self.undo { try await self.reset(ResetPlan(self.options), deletingVolumes: false) }
            }
            await self.undo { try files.rollBack() }
            await self.undo(Self.reloadServices)
            if hasBegunStart, let former {
                self.console.line("Going back to the program that ran before.")
                await self.undo { try await self.start(former, []) }
            }
            await self.undo { try BundleStore.shared.removeAll() }
            throw error
        }
        try files.commit()
        self.console.line(flags == nil ? "Installed. Go on with `martlet init`, `join` or `restore`." : self.summary)
    }

    private func checkCanStart(isRunning: Bool) async throws {
        try self.options.checkIsSameNode()
        guard isRunning else { return try await self.options.target.preflight.check() }
        guard LocalCluster(self.options) == nil else {
            let remedy = "run `martlet install --no-start`, and then \(command: .upgrade())"
            throw BootstrapError(.badOption, "the local nodes would keep their program: \(remedy)")
        }
    }

    /// Runs one step of a rollback. Its failure neither keeps the others from running, nor hides the first error.
    private func undo(_ step: () async throws -> Void) async {
        do { try await step() } catch { self.console.warning("a step could not be undone: \(error)") }
    }

    private var summary: String {
        guard self.unit == nil, !OpenRCService.isAvailable else { return "Installed. The node starts at each boot." }
        return "Installed. Neither systemd nor OpenRC runs here: have \(command: .up(.detach)) run at each boot, and "
            + "\(command: .stop(.shutdown)) before each shutdown."
    }

    /// Returns the files for this machine's init system and network manager.
    private func items() throws -> [InstalledFiles.Item] {
        guard let bundle = try BundledFiles.directory(restoringLostFiles: true) else {
            throw BootstrapError(.badOption, "this build does not carry the programs that it runs: use `make install`")
        }
        guard self.options.isMachinesOwn else {
            let remedy = "set dataDirectory and stateDirectory in \(SettingsFile.defaultPath) instead of by flags"
            throw BootstrapError(.badOption, "the service would not find this cluster: \(remedy)")
        }
        var trees = ["common"]
        if self.unit != nil { trees.append("systemd") }
        if OpenRCService.isAvailable { trees.append("openrc") }
        if Files.exists("/etc/NetworkManager") { trees.append("network-manager") }
        return try trees.flatMap { try InstalledFiles.items(in: "\(bundle)/install/\($0)") }
    }

    /// Starts a program in place of any that runs. The installed one hands the node over to the init system.
    private func start(_ path: String, _ flags: [String]) async throws {
        try await self.unit?.stop()
        try await ProcessLock.endHolder(path: ClusterLayout(self.options).pidFile)
        guard let program = UserProgram(path) else {
            throw BootstrapError(.file, "\(path) cannot run: it is gone, or its file system is mounted with `noexec`")
        }
        let status = try await abandonable { try program.run(["up", "--detach"] + flags) }
        guard status == 0 else { throw ExitStatus(status) }
        guard path == InstalledFiles.program else { return }
        if let unit = self.unit, !unit.isEnabled {
            // The unit only starts local nodes, and leaves those alone that run.
            let restartsNode = LocalCluster(self.options) == nil
            try await unit.takeOver(restartsNode: restartsNode, console: self.console, logger: self.logger)
        }
        try await OpenRCService(self.options)?.enable(console: self.console)
    }

    /// Has the machine's services read the files that were added or removed.
    private static func reloadServices() async throws {
        guard let manager = UnitManager.system else { return }
        try await manager.reload()
        // Each of these fails on a machine that does not run that service.
        for name in ["systemd-networkd", "NetworkManager"] { try? await manager.reload("\(name).service") }
        try? await manager.signal("systemd-logind.service", Signal.hangUp)
    }

    private static func checkIsInstalled() throws {
        guard !InstalledFiles.areThere else { return }
        let remedy =
            "\(command: .reset) removes a cluster; then delete the program and \(ClusterLayout.bundleDirectory)"
        throw BootstrapError(.badOption, "`martlet install` has installed nothing here: \(remedy)")
    }

    /// Stops the node, and removes the installation. The pods keep running, for a package to take them over.
    package func uninstallKeepingCluster(as operation: NodeOperation) async throws {
        try Self.checkIsInstalled()
        try await self.unit?.disable(console: self.console)
        try await OpenRCService(self.options)?.disable()
        try await self.teardown(ResetPlan(self.options), as: operation).stop(includingPods: false)
        _ = try await self.removeFiles()
        self.console.line("Martlet is uninstalled. Its cluster stays in \(self.options.dataDirectory).")
    }

    /// Removes the machine's cluster as `martlet reset` does, and then the installation.
    package func uninstall(_ removal: Removal, as operation: NodeOperation) async throws {
        try Self.checkIsInstalled()
        let named = try ClusterHome()
        try named.checkIsUnused()
        let plan = try ResetPlan(self.options)
        if plan.isEmpty { try SettingsFile.checkDefault() }
        let deletesVolumes = try removal.ask(about: plan, heading: "This removes for good:", console: self.console)
        try await self.teardown(plan, as: operation).leaveStore(force: removal.confirmation.force)
        try await self.reset(plan, deletingVolumes: deletesVolumes, as: operation)
        // The user may have taken a long time to answer.
        try named.checkIsUnused()
        try Files.removeTree(named.directory)
        let bundles = try await self.removeFiles()
        for path in bundles { self.console.line("\(path) stays: another cluster of this machine uses it.") }
        let settings = Files.parent(SettingsFile.defaultPath)
        if Files.exists(settings) { self.console.line("\(settings) stays: it has files of yours.") }
        self.console.line("Martlet is uninstalled.")
    }

    /// - Returns: the places of the bundles that are still in use.
    private func removeFiles() async throws -> [String] {
        try await self.console.step(InstalledFiles.program) {
            try Files.remove(LoginManager.overridePath)
            try InstalledFiles.removeAll()
            try await Self.reloadServices()
            try RuntimeReset.unloadAppArmorProfile()
            return try BundleStore.shared.removeAll()
        }
    }

    private func teardown(_ plan: ResetPlan, as operation: NodeOperation?) -> any Teardown {
        self.options.teardown(plan, as: operation, console: self.console, logger: self.logger)
    }

    private func reset(_ plan: ResetPlan, deletingVolumes: Bool, as operation: NodeOperation? = nil) async throws {
        try await self.unit?.disable(console: self.console)
        try await self.teardown(plan, as: operation).reset(deletingVolumes: deletingVolumes, keepsProgram: false)
    }
}
