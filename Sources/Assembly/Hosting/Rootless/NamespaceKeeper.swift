internal import CCrash
internal import Core
internal import Glibc
internal import Linux

/// The process that makes the namespaces of a user's cluster, and connects their network to the host's for as long as
/// their first process lives. All of it runs on the only thread of its process.
struct NamespaceKeeper {
    /// The program that connects the networks.
    static let connector = "slirp4netns"

    let files: RootlessFiles
    /// True if this process's cgroup is delegated to the user.
    let hasCgroup: Bool

    /// Starts the keeper, and returns when the namespaces can be entered.
    /// - Throws: `ExitStatus` if the keeper has failed; it has then printed its error.
    func start() throws {
        let ids = try SubordinateIDs()
        let keeper = try Self.fork(self.run)
        try Self.waitForByte(from: keeper.channel)
        try ids.map(into: keeper.pid)
        try keeper.channel.writeAll([0])
        try Self.waitForByte(from: keeper.channel)
    }

    private func run(starter: Descriptor) throws {
        CurrentProcess.setName("martlet-user")
        CurrentProcess.leaveSession()
        chdir("/")
        umask(0o022)
        try Self.explainingRefusal { try CurrentProcess.unshare(.users) }
        try starter.writeAll([0])
        try Self.waitForByte(from: starter)
        try Self.explainingRefusal { try CurrentProcess.unshare([.mounts, .processes]) }
        let first = try Self.fork(self.runFirstProcess)
        try Self.waitForByte(from: first.channel)
        try self.files.firstProcess.write(RootlessCluster.identity(of: first.pid))
        // The bundled connector runs only at the path at which the node has it.
        try LinuxSystemCalls().mount(Mount(source: self.files.data + "/var/lib", target: "/var/lib", flags: .bind))
        try Self.connect(first.pid)
        try Self.leaveStarter(starter)
        while wait(nil) != first.pid {
            // The node publishes its ports again by itself.
            repeat {
                if try ProcessHandle(pid: first.pid)?.waitForExit(milliseconds: 1000) != false { return }
            } while (try? Self.connect(first.pid)) == nil
        }
    }

    private func runFirstProcess(keeper: Descriptor) throws {
        CurrentProcess.setName("martlet-init")
        martlet_end_with_parent()
        try CurrentProcess.unshare([.mounts, .network, .hostname, .ipc, .cgroups])
        try Self.explainingRefusal { try self.files.enterRoot(hasCgroup: self.hasCgroup) }
        try Self.leaveStarter(keeper)
        CurrentProcess.reapForEver()
    }

    /// Starts the connector, and returns when the network is up.
    private static func connect(_ first: Int32) throws {
        let log = RootlessNetwork.directory + "/\(Self.connector).log"
        let arguments = [
            "--configure", "--mtu=65520", "--disable-host-loopback", "--enable-sandbox", "--enable-seccomp",
            "--api-socket=\(RootlessNetwork.socket)", "--ready-fd=0", "--netns-type=path", "/proc/\(first)/ns/net",
            "tap0",
        ]
        func start() throws -> (pid: Int32, ready: Descriptor) {
            let (reading, writing) = try Descriptor.pipe()
            var child = try Program.required(Self.connector).child(arguments)
            child.standard = (writing, nil, try Descriptor(path: log, [.writeOnly, .create, .truncate]))
            return (try child.start(), reading)
        }
        try Files.remove(RootlessNetwork.socket)
        let (pid, ready) = try start()
        guard try ready.read(upTo: 1).isEmpty else { return }
        _ = try Child.wait(pid: pid)
        let complaint = (Files.line(log) ?? "").parts("\n").joined(separator: "; ")
        throw BootstrapError(.process, "\(Self.connector) cannot connect the cluster's network: \(complaint)")
    }

    /// Runs a step that needs the rights of a user namespace, which distributions withhold in several ways.
    private static func explainingRefusal(_ step: () throws -> Void) throws {
        do {
            try step()
        } catch let error as SyscallError where [EPERM, EACCES, ENOSPC, EINVAL].contains(error.errno) {
            let switches = [
                (name: "kernel.apparmor_restrict_unprivileged_userns", off: "1", on: "0"),
                (name: "kernel.unprivileged_userns_clone", off: "0", on: "1"),
                (name: "user.max_user_namespaces", off: "0", on: "16384"),
            ]
            let cause = switches.first { Files.line("/proc/sys/" + $0.name.replacing(".", with: "/")) == $0.off }
            let remedy = cause.map { "run `sudo sysctl -w \($0.name)=\($0.on)`" } ?? "give a container --privileged"
            throw BootstrapError(
                .notPermitted,
                "a cluster without root needs user namespaces, which are restricted here (\(error)): \(remedy), "
                    + "or start the cluster with sudo"
            )
        }
    }

    // MARK: Talking to the parent

    /// Runs `body` in a child that may outlive this process. Each of them gets one end of a socket pair.
    private static func fork(_ body: (Descriptor) throws -> Void) throws -> (pid: Int32, channel: Descriptor) {
        let (outer, channel) = try UnixSocket.pair()
        if let pid = try CurrentProcess.fork() { return (pid, outer) }
        // It must keep neither the command's lock nor a pipe of the command's caller open.
        let numbers = try Files.names(in: "/proc/self/fd").compactMap { Int32($0) }
        for number in numbers where number > STDERR_FILENO && number != channel.number { close(number) }
        // The parent must see the channel's end only after the error, and `outer` must not be closed twice.
        withExtendedLifetime((outer, channel)) { () -> Never in
            do { try body(channel) } catch { ExitStatus.exit(with: error) }
            CurrentProcess.exit(EXIT_SUCCESS)
        }
    }

    /// Waits for a byte. If the other side has ended instead, it has printed why.
    private static func waitForByte(from channel: Descriptor) throws {
        guard try !channel.read(upTo: 1).isEmpty else { throw ExitStatus(EXIT_FAILURE) }
    }

    /// Lets go of the command's terminal, and reports success.
    private static func leaveStarter(_ channel: Descriptor) throws {
        CurrentProcess.redirectStandard(to: try Descriptor(path: "/dev/null", .readWrite))
        try channel.writeAll([0])
    }
}
