internal import APIServer
internal import CCrash
internal import Core
internal import Glibc
internal import HighAvailability
internal import Jail
internal import Linux
internal import Logging
internal import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

/// Takes root away from the API server's process and from that of the controllers.
package struct ProcessJail: Sendable {
    /// The facts about a directory whose change would cost the process its access.
    private struct Access: Equatable {
        var device: UInt64
        var inode: UInt64
        var isReachable: Bool

        init?(_ path: String) {
            guard let (device, inode) = Files.identity(of: path) else { return nil }
            self.device = device
            self.inode = inode
            self.isReachable = access(path, W_OK | X_OK) == 0
        }
    }

    /// The lowest port that needs no privilege.
    static let firstFreePort = 1024

    /// The process's own directories, as they were when it gave up root.
    private let directories: [(path: String, access: Access?)]

    /// Gives the process's directories to its user, and confines the process, which must have a single thread.
    static func enter(as role: ProcessRole, options: ClusterOptions, logger: Logger) throws -> ProcessJail {
        guard options.dropRoot, let numbers = role.userIDs else { return ProcessJail(directories: []) }
        let user = ServiceUser(amongUnused: numbers)
        let layout = ClusterLayout(options)
        let supervisor = getppid()
        var jail = ServerJail(user: user, directories: [])
        if role == .api {
            jail.directories = [layout.pki] + (options.runsStore ? [layout.store] : [])
            jail.bindsLowPorts =
                options.runsStore && min(options.store.port, options.store.peerPort) < Self.firstFreePort
            if options.dashboard.enabled { jail.program = ServedDashboard.program }
            try Self.prepare(options, for: user)
            for path in jail.directories { try Self.handOver(path + "/.", to: user) }
        }
        DescriptorLimit.raise()
        do {
            for gap in try jail.enter() {
                let metadata: Logger.Metadata = ["process": "\(role.processName)", "reason": "\(gap)"]
                logger.notice("a process runs with less confinement", metadata: metadata)
            }
        } catch {
            throw BootstrapError(.process, "cannot give up root (\(error)): to run without that, use --drop-root false")
        }
        // The kernel forgets this when a process changes its user.
        martlet_end_with_parent()
        guard getppid() == supervisor else { CurrentProcess.exit(EXIT_FAILURE) }
        return ProcessJail(directories: jail.directories.map { ($0, Access($0)) })
    }

    /// Throws if a directory was replaced, or closed to the process. Only a new process can be let into it.
    func check() throws {
        for (path, access) in self.directories where Access(path) != access {
            throw BootstrapError(.file, "\(path) was replaced or has other permissions, so this process starts anew")
        }
    }

    /// Makes the directories that the user cannot make, and lets it pass through the data directory.
    private static func prepare(_ options: ClusterOptions, for user: ServiceUser) throws {
        let layout = ClusterLayout(options)
        try Files.makeDirectories(layout.pki, mode: 0o700)
        // A store that is missing must stay so, since its directory may be about to be put back.
        if options.runsStore, StoreRecord(layout).failure(of: options) == nil {
            try Files.makeDirectories(layout.store, mode: 0o700)
        }
        let above = NodePlacement(options).enclosingDirectories
        // It then needs no helper to see that the audit log is still the file that it has open.
        let below = options.auditLogPath == layout.auditLog ? [Files.parent(layout.auditLog)] : []
        for path in below { try? Files.makeDirectories(path, mode: 0o700) }
        for path in (above + [options.dataDirectory] + below.filter(Files.exists)).map({ $0 + "/." }) {
            let status = try FileStatus(path)
            guard status.group != user.group || status.permissions & 0o070 != 0o010 else { continue }
            try Files.setOwner(path, user: status.user, group: user.group)
            try Files.setMode(path, status.permissions & ~0o070 | 0o010)
        }
    }

    /// Changes the owner of a tree, without following its links.
    private static func handOver(_ path: String, to user: ServiceUser) throws {
        guard let status = try? FileStatus(path), status.kind != .link else { return }
        if status.user != user.id { try Files.setOwner(path, user: user.id, group: user.group) }
        guard status.kind == .directory else { return }
        for name in try Files.names(in: path) { try Self.handOver("\(path)/\(name)", to: user) }
    }
}
