internal import CCrash
internal import Core
internal import Glibc
internal import Lifecycle
internal import Linux
internal import Machines
internal import NodeConfiguration
internal import NodeState
internal import Reporting

/// The process that makes the namespaces of an `IsolatedCluster`, and connects their network to the host's for as long
/// as their first process lives. All of it runs on the only thread of its process.
struct NamespaceHolder {
    /// The program that connects the networks.
    static let connector = "slirp4netns"

    let files: IsolatedFiles
    /// True if this process's cgroup is delegated to the user.
    let hasCgroup: Bool

    /// Starts the holder, and returns when the namespaces can be entered.
    /// - Parameter lock: the cluster's lock. The holder shares it until then, in case this process is killed.
    /// - Throws: `ExitStatus` if the holder has failed; it has then printed its error.
    func start(holding lock: Descriptor) throws {
        let ids = getuid() == 0 ? nil : try SubordinateIDs()
        let holder = try DetachedProcess(keeping: lock) { try self.run(starter: $0, lock: lock, mapsUsers: ids != nil) }
        try ids?.map(into: holder)
        try holder.channel.waitForByte()
    }

    private func run(starter: Descriptor, lock: Descriptor, mapsUsers: Bool) throws {
        CurrentProcess.setName("martlet-user")
        CurrentProcess.leaveSession()
        chdir("/")
        umask(0o022)
        if mapsUsers { try SubordinateIDs.enterNamespace(mappedBy: starter) }
        try SubordinateIDs.explainingDenial { try CurrentProcess.unshare([.mounts, .processes]) }
        try self.files.mountShared()
        let first = try DetachedProcess(self.runFirstProcess)
        try first.channel.waitForByte()
        try self.files.machine.adopt(holder: first.pid)
        // The bundled connector runs only at the path at which the node has it.
        let own = Mount(source: self.files.data + "/var/lib", target: "/var/lib", flags: [.bind, .recursive])
        try LinuxSystemCalls().mount(own)
        try Self.connect(first.pid)
        try starter.detach()
        close(lock.number)
        while wait(nil) != first.pid {
            // The node publishes its ports again by itself.
            repeat {
                if try ProcessHandle(pid: first.pid)?.waitForExit(milliseconds: 1000) != false { return }
            } while (try? Self.connect(first.pid)) == nil
        }
    }

    private func runFirstProcess(holder: Descriptor) throws {
        CurrentProcess.setName("martlet-init")
        martlet_end_with_parent()
        try CurrentProcess.unshare([.mounts, .network, .hostname, .ipc, .cgroups])
        try SubordinateIDs.explainingDenial { try self.files.enterRoot(hasCgroup: self.hasCgroup) }
        // A node is named after its machine, and the copy of a cluster must have the same on any other.
        let name = LocalNode.name(1)
        if self.files.clusters != nil { sethostname(name, name.utf8.count) }
        try holder.detach()
        CurrentProcess.reapForEver()
    }

    /// Starts the connector, and returns when the network is up.
    private static func connect(_ first: Int32) throws {
        let log = ClusterLayout.privateNetworkDirectory + "/\(Self.connector).log"
        let arguments = [
            "--configure", "--mtu=65520", "--disable-host-loopback", "--enable-sandbox", "--enable-seccomp",
            "--api-socket=\(PrivateNetwork.socket)", "--ready-fd=0", "--netns-type=path", "/proc/\(first)/ns/net",
            "tap0",
        ]
        func start() throws -> (pid: Int32, ready: Descriptor) {
            let (reading, writing) = try Descriptor.pipe()
            var child = try Program.required(Self.connector).child(arguments)
            child.standard = (writing, nil, try Descriptor(path: log, [.writeOnly, .create, .truncate]))
            return (try child.start(), reading)
        }
        try Files.remove(PrivateNetwork.socket)
        let (pid, ready) = try start()
        guard try ready.read(upTo: 1).isEmpty else { return }
        _ = try Child.wait(pid: pid)
        let errorText = (Files.line(log) ?? "").parts("\n").joined(separator: "; ")
        throw BootstrapError(.process, "\(Self.connector) cannot connect the cluster's network: \(errorText)")
    }
}
