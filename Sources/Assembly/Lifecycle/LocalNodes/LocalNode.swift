internal import Core
internal import Glibc
internal import Identity
package import Linux
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import Supervision

/// A machine made of namespaces (network, mounts, PIDs, hostname, IPC), which runs a node like any other machine.
///
/// `unshare` holds the namespaces, and its child is their first process: when that ends the kernel ends all others, as
/// a power cut would.
package struct LocalNode: Sendable {
    /// The state of the machine, whatever runs on it.
    enum State: String {
        case running, paused, disconnected, off
    }

    package let options: ClusterOptions
    /// The number in its name, from 1 on.
    let number: Int
    package let isControlPlane: Bool
    /// The networks of all nodes, whose first addresses are the host's.
    let networks: [CIDR]
    let bridge: String
    /// The host's end of the node's veth pair.
    let link: String

    /// Returns the name of the node with a number.
    package static func name(_ number: Int) -> String { "node-\(number)" }

    package var name: String { self.options.nodeName }
    private var pidFile: String { "\(self.options.stateDirectory).pid" }

    /// True once `init` or `join` has come far enough for `martlet up` to start it.
    package var isSetUp: Bool {
        let layout = ClusterLayout(self.options)
        return !layout.settings.isBlank
            && (self.options.isControlPlaneSetUp || Files.exists(layout.kubeletKubeconfig))
    }

    /// The PID of `unshare`; nil while the machine is off.
    package var holder: Int32? {
        let words = (Files.line(self.pidFile) ?? "").parts("\n")
        guard words.count == 2, let pid = Int32(words[0]), ProcessHandle.startTime(ofPID: pid) == UInt64(words[1]),
            Files.exists("/proc/\(pid)/ns/net")
        else { return nil }
        return pid
    }

    /// - Parameter links: the host's links; nil if they cannot be read, and the machine then counts as connected.
    func state(_ links: HostLinks?) -> State {
        guard let pid = self.holder else { return .off }
        // The state follows the name in parentheses (proc(5)).
        if Files.line("/proc/\(pid)/stat")?.contains(") T ") == true { return .paused }
        return links.map { $0.links[self.link]?.bridge == self.bridge } ?? true ? .running : .disconnected
    }

    /// True if the machine runs, and Martlet on it.
    package func isServing(_ links: HostLinks?) -> Bool { self.state(links) == .running && self.supervisor != nil }

    /// The PID that the node's supervisor has on the machine; nil if it is stopped.
    private var supervisor: Int32? { ProcessLock.holder(path: ClusterLayout(self.options).pidFile) }

    /// A path of the program that a serving node runs, even if its file has been replaced.
    package var runningProgram: String { "/proc/\(self.holder ?? 0)/root/proc/\(self.supervisor ?? 0)/exe" }

    /// The settings that `join` and `restore` need as arguments. The node gets the others from the cluster.
    var ownArguments: [String] {
        self.options.document.filter { $0.scope == .node || $0.scope == .controlPlane && self.isControlPlane }.arguments
    }

    /// Returns the arguments that give this node the values of some of its cluster's settings.
    func arguments(for settings: Set<SettingDescriptor>) -> [String] {
        let usable = settings.filter { !$0.isAt("localNodes") && (self.isControlPlane || !$0.scope.excludesWorkers) }
        return self.options.document.filter(usable.contains).arguments
    }

    /// Creates the machine if it is off, resumes it if it is paused, and connects it to the bridge.
    func powerOn() async throws {
        let ip = try Program.required("ip")
        if self.holder == nil {
            // The host does this, since the node's PID namespace hides the processes that must move.
            try ControlGroups.delegateNamespaceRoot()
            try await self.powerOff()
            let pid = try await self.makeNamespaces()
            try await ip.run(["link", "add", self.link, "type", "veth", "peer", "name", "eth0", "netns", "\(pid)"])
            var commands = "link set lo up\nlink set eth0 up\n"
            for (address, network) in zip(self.options.nodeAddresses, self.networks) {
                commands += "address add \(address)/\(network.prefixLength) dev eth0\n"
                commands += "route add default via \(network.address(at: 1)?.description ?? "")\n"
            }
            try await Program.required("nsenter").run(
                ["--net=/proc/\(pid)/ns/net", ip.path, "-batch", "-"],
                input: commands
            )
        }
        try await ip.run(["link", "set", self.link, "master", self.bridge, "up"])
        for pid in self.processes { kill(pid, SIGCONT) }
    }

    private func makeNamespaces() async throws -> Int32 {
        // The host's stub resolver listens on the host's loopback, which the node cannot reach. A shell that waits
        // reaps orphans. Duplicate address detection would block IPv6 on the new link for two seconds. Only the
        // machine's own root may write the hostname to /proc.
        let script = """
            echo \(self.name) > /proc/sys/kernel/hostname || hostname \(self.name)
            mount --make-rshared / || exit
            [ ! -e /run/systemd/resolve/resolv.conf ] || mount --bind /run/systemd/resolve/resolv.conf /etc/resolv.conf
            dad=/proc/sys/net/ipv6/conf/default/accept_dad; [ ! -w $dad ] || echo 0 > $dad
            : > "$0"; while :; do sleep 1000000; done
            """
        let ready = "\(self.options.stateDirectory).ready"
        try Files.makeDirectories(Files.parent(ready), mode: 0o711)
        try Files.remove(ready)
        let namespaces = ["--net", "--mount", "--pid", "--uts", "--ipc", "--fork", "--kill-child", "--mount-proc"]
        let pid = try Child(
            path: try Program.required("unshare").path,
            arguments: namespaces + [Program.shell, "-c", script, ready],
            environment: Program.searchEnvironment,
            directory: "/",
            newSession: true
        ).start()
        try KeyFile.write("\(pid)\n\(ProcessHandle.startTime(ofPID: pid) ?? 0)\n", to: self.pidFile, mode: 0o600)
        while !Files.exists(ready) {
            guard self.holder != nil else {
                throw BootstrapError(.process, "unshare made no namespaces for \(self.name)")
            }
            try await SystemWallClock().sleep(for: .milliseconds(5))
        }
        return pid
    }

    /// Ends all of the machine's processes at once, and removes what a reboot would.
    package func powerOff() async throws {
        let processes = self.processes.compactMap { try? ProcessHandle(pid: $0) }
        for process in processes { try process.signal(SIGKILL) }
        for process in processes { _ = try process.waitForExit(milliseconds: 10_000) }
        // The kernel takes its time to remove a namespace's links.
        if if_nametoindex(self.link) != 0 { try? await Program.required("ip").run(["link", "delete", self.link]) }
        for name in [self.options.cgroupName, self.options.systemCgroupName] { try await ControlGroups.remove(name) }
        for component in self.options.components { try await component.removeFromHost(self.options) }
        try Files.removeTree(self.options.stateDirectory)
        try Files.remove(self.pidFile)
    }

    /// Stops all of the machine's processes by SIGSTOP; its kernel goes on accepting connections.
    package func pause() {
        var stopped: Set<Int32> = []
        // A process may have started another one before it was stopped.
        while case let more = self.processes.subtracting(stopped), !more.isEmpty {
            for pid in more { kill(pid, SIGSTOP) }
            stopped.formUnion(more)
        }
    }

    /// Cuts the machine off from the network by taking its link out of the bridge.
    package func disconnect() async throws {
        try await Program.required("ip").run(["link", "set", self.link, "nomaster"])
    }

    /// The arguments of `nsenter` that run a command on the machine.
    /// - Parameter onlyNetwork: true to leave the command with the host's files and working directory.
    package func entering(_ command: [String], onlyNetwork: Bool = false) throws -> [String] {
        guard let pid = self.holder else {
            throw BootstrapError(.notReady, "\(self.name) is off: \(command: .startNode(self.name)) starts it")
        }
        let others = ["--mount", "--uts", "--ipc", "--pid=/proc/\(pid)/ns/pid_for_children"]
        return ["--target", "\(pid)", "--net"] + (onlyNetwork ? [] : others) + ["--"] + command
    }

    /// Runs this program on the machine, and returns its events.
    /// - Throws: `BootstrapError` with the command's own error if it fails.
    @discardableResult
    package func martlet(_ arguments: [String], onlyNetwork: Bool = false) async throws -> [ConsoleEvent] {
        let command = try self.entering([Program.ownFile] + arguments, onlyNetwork: onlyNetwork)
        let outcome = try await Program.required("nsenter").events(of: command)
        guard let failure = outcome.failure else { return outcome.events }
        // A start in the background only says that the node has exited. The node itself has recorded why.
        let record = FindingRecord(ClusterLayout(self.options), .start)
        if arguments.first == "up", let finding = record.findings.first {
            throw BootstrapError(.process, finding.on(self.name))
        }
        throw BootstrapError(.process, "\(self.name): \(failure.text)")
    }

    private var processes: Set<Int32> { self.holder.map { ProcessTree.families(of: [$0]) } ?? [] }
}
