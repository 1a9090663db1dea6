internal import ClusterPKI
internal import Core
internal import Glibc
internal import HighAvailability
internal import Identity
internal import Linux
internal import Logging
internal import NodeConfiguration
internal import Reporting
internal import Supervision
internal import Synchronization

/// The privileged half of a process that has given up root. It does what `FileGrants` and `PrivilegedTask` list, has no
/// port, and ends with that process. The supervisor does not do this itself, since it must never wait for a disk.
///
/// State: confined to the only thread of its process.
struct HelperProcess {
    /// The number of denials that are logged, so that a process cannot fill the disk with them.
    private static let denialsMax = 20

    private let options: ClusterOptions
    private let role: ProcessRole
    private let supervisor: Int32
    private var grants: FileGrants
    private let log: LogRotation
    private let logger: Logger
    private var virtualIP: VirtualIPHolder?
    private var denials = 0

    /// True if one of this process's helpers has ended.
    static var isAnyGone: Bool {
        [PrivilegedHelper.current, PrivilegedTask.virtualIPHelper.withLock(\.self)].contains { $0?.isGone == true }
    }

    /// Forks the helpers of this process, which must have a single thread.
    /// - Parameter listener: the API server's socket, if it has inherited one, which a helper must not keep open.
    static func start(for process: NodeProcess, options: ClusterOptions, log: LogRotation, listener: Int32?) throws {
        let helper = HelperProcess(
            options: options,
            role: process.role,
            supervisor: getppid(),
            grants: FileGrants(options, role: process.role),
            log: log,
            logger: process.logger.of("privileged-helper"),
            virtualIP: options.controlPlane.virtualIP.map {
                VirtualIPHolder(address: $0, nodeAddress: options.nodeAddress)
            }
        )
        if process.role == .api, options.controlPlane.virtualIP != nil {
            let holder = try helper.fork(as: "martlet-vip", closing: listener)
            PrivilegedTask.virtualIPHelper.withLock { $0 = holder }
        }
        PrivilegedHelper.current = try helper.fork(as: process.role.helperName, closing: listener)
    }

    private func fork(as name: String, closing listener: Int32?) throws -> PrivilegedHelper {
        let (own, other) = try UnixSocket.pair()
        guard try CurrentProcess.fork() == nil else { return PrivilegedHelper(own) }
        CurrentProcess.setName(name)
        // A terminal signals all processes, and the other one needs its helper until it has stopped.
        for number in [SIGINT, SIGTERM, SIGPIPE] { signal(number, SIG_IGN) }
        for number in [own.number] + [listener].compactMap(\.self) { close(number) }
        var helper = self
        withExtendedLifetime(own) { PrivilegedHelper.serve(other) { try helper.answer($0) } }
        CurrentProcess.exit(EXIT_SUCCESS)
    }

    private mutating func answer(_ request: PrivilegedHelper.Request) throws -> PrivilegedHelper.Reply {
        if request.action == .task, let task = PrivilegedTask(rawValue: request.path),
            self.role == .api || task == .wakeSupervisor
        {
            do {
                return PrivilegedHelper.Reply(file: try self.run(task, with: request.bytes))
            } catch {
                return PrivilegedHelper.Reply(bytes: Array("\(error)".utf8))
            }
        }
        guard self.grants.allows(request) else { throw self.denial(of: request) }
        // This process writes to the log, too.
        if request.action == .open, request.path == self.log.path { try? self.log.reopenIfRotated() }
        return try Self.grant(request)
    }

    private static func grant(_ request: PrivilegedHelper.Request) throws -> PrivilegedHelper.Reply {
        let path = request.path
        let flags = OpenFlags(rawValue: request.flags)
        // No other user gains access to a file, whatever mode is asked for.
        let mode = request.mode & 0o750
        switch request.action {
        case .status: return PrivilegedHelper.Reply(bytes: try Files.statusBytes(of: path, flags: request.flags))
        case .connect: return PrivilegedHelper.Reply(file: try UnixSocket.connectAtOnce(to: path))
        case .open:
            // Opening a named pipe would wait for its writer.
            let safe = flags.contains(.append) ? flags : flags.union(.nonblocking)
            return PrivilegedHelper.Reply(file: try Descriptor(path: path, safe, mode: mode))
        case .replace: try Files.replace(path, with: request.bytes, mode: mode, durable: request.flags != 0)
        case .remove: try Files.remove(path)
        case .makeDirectories: try Files.makeDirectories(path, mode: mode)
        case .rename:
            // The next audit log gets the owner and mode of this one, which its writer could not give it.
            let old = try FileStatus(of: Descriptor(path: path, .pathOnly))
            try Files.rename(path, to: String(decoding: request.bytes, as: UTF8.self))
            try Files.write([], to: path, mode: 0o600)
            try Files.setOwner(path, user: old.user, group: old.group)
            try Files.setMode(path, old.permissions & 0o666)
        case .task: break
        }
        return PrivilegedHelper.Reply()
    }

    private mutating func run(_ task: PrivilegedTask, with bytes: [UInt8]) throws -> Descriptor? {
        switch task {
        case .wakeSupervisor: kill(self.supervisor, SIGUSR1)
        case .listen: return try IPAddress(self.options.anyAddress)?.listen(at: self.options.apiServer.port)
        case .holdVirtualIP: try self.virtualIP?.hold()
        case .releaseVirtualIP: self.virtualIP?.release()
        case .saveKubeconfig:
            let texts = bytes.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
            guard texts.count == 3 else { throw BootstrapError(.process, "a kubeconfig needs three texts") }
            let pair = KeyPair(certificatePEM: texts[1], privateKeyPEM: texts[2])
            try AdministratorFile(path: self.options.kubeconfig)
                .write(port: self.options.apiServer.port, caPEM: texts[0], pair: pair)
        }
        return nil
    }

    private mutating func denial(of request: PrivilegedHelper.Request) -> SyscallError {
        let error = SyscallError(call: "\(request.action)", object: request.path, errno: ErrorNumber.denied)
        // A file that does not exist is no secret, and its absence may be what the process wants to know.
        if [.open, .connect, .remove].contains(request.action), Files.kind(of: request.path) == nil {
            return SyscallError(call: error.call, object: error.object, errno: ErrorNumber.noEntry)
        }
        self.denials += 1
        guard self.denials <= Self.denialsMax else { return error }
        self.logger.warning(
            "refused access to a file",
            metadata: ["process": "\(self.role.processName)", LogKey.error: "\(error)"]
        )
        return error
    }
}
