internal import Core
package import Linux
package import Machines
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import Supervision

/// One node of a `LocalCluster`: a `Machine` on the cluster's bridge, on which the ordinary commands run.
package struct LocalNode: Sendable {
    /// The state of the machine, whatever runs on it.
    enum State: String {
        case running, paused, disconnected, off
        /// Its record is damaged, or cannot be read.
        case unknown
    }

    package let options: ClusterOptions
    /// The number in its name, from 1 on.
    let number: Int
    package let isControlPlane: Bool
    /// The networks of all nodes, whose first addresses are the host's.
    let networks: [CIDR]
    /// The link of its machine to the bridge.
    package let port: BridgePort

    /// Returns the name of the node with a number.
    package static func name(_ number: Int) -> String { "node-\(number)" }

    /// Returns the number of the node with a name; nil if no node can have that name.
    static func number(named name: String) -> Int? {
        guard let number = UInt8(name.drop { !$0.isNumber }).map(Int.init), number > 0 else { return nil }
        return Self.name(number) == name ? number : nil
    }

    package var name: String { self.options.nodeName }
    /// The namespaces in which it runs.
    package var machine: Machine { Machine(record: self.record, recordOutlivesBoot: false) }
    private var record: String { ClusterLayout(self.options).machineRecord }

    /// True once `init` or `join` has come far enough for `martlet up` to start it.
    package var isSetUp: Bool {
        let layout = ClusterLayout(self.options)
        return !layout.settings.isBlank
            && (self.options.isControlPlaneSetUp || Files.exists(layout.kubeletKubeconfig))
    }

    /// - Parameter links: the host's links. Without them the machine counts as connected.
    func state(_ links: HostLinks? = nil) -> State {
        switch self.machine.state {
        case .off: .off
        case .unknown: .unknown
        case .on(let holder) where holder.isPaused: .paused
        case .on: links.map(self.port.isConnected) == false ? .disconnected : .running
        }
    }

    /// True if the machine runs, and Martlet on it.
    package func isServing(_ links: HostLinks?) -> Bool { self.state(links) == .running && self.supervisor != nil }

    /// The PID that the node's supervisor has on the machine; nil if it is stopped.
    private var supervisor: Int32? { ProcessLock.holder(path: ClusterLayout(self.options).pidFile) }

    /// Returns a path of the program that the node runs, even if its file has been replaced.
    /// - Throws: `BootstrapError` if it does not run.
    func runningProgram() throws -> String {
        guard let root = try self.machine.holder()?.root, let supervisor else {
            throw BootstrapError(
                .notReady,
                "\(self.name) has just stopped: \(command: .startNode(self.name)) starts it"
            )
        }
        return "\(root)/proc/\(supervisor)/exe"
    }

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
        if try self.machine.holder() == nil {
            // The host does this, since the node's PID namespace hides the processes that must move.
            try ControlGroups.delegateNamespaceRoot()
            try await self.powerOff()
            try Files.makeDirectories(Files.parent(self.options.stateDirectory), mode: 0o711)
            let pid = try await self.machine.start(
                hostname: self.name,
                readyMark: "\(self.options.stateDirectory).ready"
            )
            try await self.port.make(
                for: pid,
                addresses: zip(self.options.nodeAddresses, self.networks).map { ($0, $1) }
            )
        }
        try await self.port.connect()
        try self.machine.resume()
    }

    /// Ends all of the machine's processes at once, and removes what a reboot would.
    package func powerOff() async throws {
        try self.machine.powerOff(waitingMilliseconds: 10_000)
        await self.port.remove()
        for name in [self.options.cgroupName, self.options.systemCgroupName] { try await ControlGroups.remove(name) }
        for component in self.options.components { try await component.removeFromHost(self.options) }
        try Files.removeTree(self.options.stateDirectory)
        try Files.remove(self.record)
    }

    /// The arguments of `nsenter` that run a command on the machine.
    /// - Parameter onlyNetwork: true to leave the command with the host's files and working directory.
    package func entering(_ command: [String], onlyNetwork: Bool = false) throws -> [String] {
        guard let arguments = try self.machine.entering(command, onlyNetwork: onlyNetwork) else {
            throw BootstrapError(.notReady, "\(self.name) is off: \(command: .startNode(self.name)) starts it")
        }
        return arguments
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
}
