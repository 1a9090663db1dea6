internal import ClusterPKI
internal import Core
internal import Glibc
internal import Identity
internal import Lifecycle
internal import Linux
internal import Machines
internal import Node
internal import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import StateFiles
internal import Supervision

/// A cluster of `martlet cluster`: an `IsolatedCluster` with a name, a context, and ports that were chosen for it.
///
/// Inside its namespaces it has the default paths and addresses, and the ordinary commands run it. So the copy of its
/// directory is a cluster, too. All calls block, and need a process with a single thread.
package struct NamedCluster {
    /// The variable that makes a command work on a named cluster, as `--cluster` does.
    package static let variable = "MARTLET_CLUSTER"
    /// The names whose contexts are those of `martlet up`.
    static let reservedNames = ["local", "rootless"]

    package let name: String
    let home: ClusterHome

    var files: IsolatedFiles { IsolatedFiles(directory: "\(self.home.clusters)/\(self.name)", in: self.home) }
    var context: String { NamedClusterRecord(name: self.name).context }
    /// The path of a kubeconfig that has only this cluster. An edit locks its directory, so it has one of its own.
    var kubeconfig: String { self.files.data + "/.kube/config" }

    /// The file that marks a cluster which ends with the command that has locked its directory.
    static let provisionalMark = "/provisional"
    var isProvisional: Bool { Files.exists(self.files.data + Self.provisionalMark) }

    /// Returns the layouts of the host and of all local nodes, in a cluster's directory or in a copy of it.
    static func layouts(below directory: String) throws -> [ClusterLayout] {
        try ClusterLayout(below: directory).withLocalNodes()
    }

    /// The settings of its last start.
    var settings: NodeSettings { self.files.layout.lastSettings }

    func record() throws -> NamedClusterRecord { try self.files.record() ?? NamedClusterRecord(name: self.name) }

    /// True while one of its nodes runs, or the host of its local nodes.
    var isRunning: Bool {
        guard case .on(let holder) = self.files.machine.state else { return false }
        return Self.runsNode(on: holder)
    }

    /// True if a node or a host of local nodes runs in the namespaces of this holder.
    static func runsNode(on holder: Machine.Holder) -> Bool {
        let layouts = (try? Self.layouts(below: holder.root)) ?? []
        return layouts.contains { ProcessLock.holder(path: $0.pidFile) != nil }
    }

    // MARK: Starting and stopping

    /// Starts the cluster unless it runs, gives the invoking user its context, and says how to reach it.
    /// - Parameters:
    ///   - arguments: flags of `martlet up` that change its settings.
    ///   - podTimeout: the longest wait for its pods.
    package func start(_ arguments: [String], podTimeout: Duration, console: Console) throws {
        try self.withLock { try self.boot(arguments, podTimeout: podTimeout, console: console) }
        try self.announce(on: console)
    }

    /// Runs `body` while no other command starts or saves the cluster.
    func withLock(_ body: () throws -> Void) throws {
        try Descriptor(path: self.files.data + "/turn", [.readOnly, .create], mode: 0o600).whileLocked(body)
    }

    /// Starts the cluster, writes its own kubeconfig, and waits for the pods that it has. It prints only warnings.
    func boot(_ arguments: [String], podTimeout: Duration, console: Console) throws {
        if !self.isRunning { try self.home.checkHasRoom(or: "\(self.name) was not started") }
        try self.replaceTakenPorts()
        try self.martlet(["up", "--detach"] + arguments).filter { $0.kind == .warning || $0.kind == .note }.forEach(
            console.emit
        )
        _ = try self.addContext(to: UserKubeconfig(path: self.kubeconfig, context: self.context), self.addresses())
        guard podTimeout > .zero, let root = try self.files.machine.holder()?.root else { return }
        let pods = try ResumingPods(kubeconfig: self.kubeconfig, host: ClusterLayout(below: root))
        try ForkedProcess.run { [name] in
            ChosenCluster.name = name
            try await pods.wait(atMost: podTimeout, console: console)
        }
    }

    /// Gives a stopped cluster other ports for those of its automatic ones that are taken, or were lost.
    private func replaceTakenPorts() throws {
        guard try self.files.machine.holder() == nil else { return }
        try self.home.withLock {
            var record = try self.record()
            var choice = try PortChoice(in: self.home)
            // Images are named by the registry's port, so only the user may change that one.
            let registry = self.settings.localRegistry.port
            let ports = try record.ports.map { port in
                port.nodePort == registry || PortChoice.isFree(port.port) ? port : try choice.next(to: port.nodePort)
            }
            guard ports != record.ports || ports.isEmpty else { return }
            record.ports = ports.isEmpty ? try choice.forServers(of: self.settings, prefersUsual: false) : ports
            try NamedClusterRecord.file(below: self.files.data).write(record)
        }
    }

    /// Gives the invoking user the context, and says how to reach the cluster. It runs even if the context fails.
    func announce(on console: Console) throws {
        let addresses = try self.addresses()
        var advice = "export KUBECONFIG=\(self.kubeconfig)"
        if var file = UserKubeconfig.invoking {
            file.context = self.context
            do {
                try self.checkContextIsFree(in: file)
                // The record comes first, so that the context of a cluster whose creation is killed is removed with it.
                try file.note(in: self.files.layout)
                advice = try self.addContext(to: file, addresses)
            } catch {
                console.warning("the cluster could not be added to \(file.path): \(error)")
            }
        }
        console.line("The cluster \(self.name) is ready after \(console.elapsed): \(advice)")
        let rows = [("API", addresses.api.url), ("ingress", addresses.ingress), ("registry", addresses.registry)]
        let table = TextColumns(rows: rows.compactMap { title, address in address.map { [title, $0] } })
        for line in table.lines { console.line("  " + line) }
    }

    /// Throws if a file has this context, but not from this cluster. Root's clusters and those of the user who calls
    /// sudo have their contexts in one file.
    func checkContextIsFree(in file: UserKubeconfig) throws {
        let context = self.context
        let known = UserKubeconfig.all(in: self.files.layout).map(\.path) + [self.kubeconfig]
        guard !known.contains(file.path), (try? Kubeconfig(path: file.path))?.contexts[context] != nil else { return }
        let remedy = "choose another name or, if that cluster is gone, run `kubectl config delete-context \(context)`"
        throw BootstrapError(.badOption, "\(file.path) has a context \(context) for another cluster: \(remedy)")
    }

    private func addContext(to file: UserKubeconfig, _ addresses: Addresses) throws -> String {
        try file.add(Kubeconfig(path: self.files.data + NodeSettings.defaults.kubeconfig), at: addresses.api)
    }

    /// Stops the pods with their grace periods, and then all processes. The data stay.
    package func stop() throws {
        try OperationJournal(dataDirectory: self.files.layout.dataDirectory).checkIsIdle()
        let isOn = try self.files.machine.holder() != nil
        do {
            if isOn { try self.martlet(["stop", "--all"]) }
        } catch {
            Console(standardError: true).warning("the pods are killed, since they could not be stopped.")
        }
        try withExtendedLifetime(self.files.takeLock()) { try self.powerOff() }
    }

    /// Ends the namespaces, with which the kernel removes all processes, mounts, links and rules. The caller has the
    /// lock.
    private func powerOff() throws {
        guard try self.files.machine.powerOff(waitingMilliseconds: 60_000) else {
            throw BootstrapError(.process, "a process of the cluster \(self.name) does not end: it may wait for a disk")
        }
        try self.files.cgroup?.remove()
    }

    /// True if one of its local volumes holds data.
    package var hasVolumes: Bool { !ResetPlan.volumes(in: self.files.layout).isEmpty }

    /// Removes the cluster with its volumes and contexts. Its images stay in the cache. It can be run again.
    package func delete() throws {
        let lock: Descriptor
        do {
            lock = try self.files.takeLock()
        } catch let error as SyscallError where error.isNotFound {
            return
        }
        defer { withExtendedLifetime(lock) {} }
        try self.powerOff()
        if let damage = self.files.layout.userKubeconfigs.damage {
            let remedy = "`kubectl config delete-context \(self.context)` removes it"
            Console(standardError: true).warning("\(damage), so the context may stay in a kubeconfig: \(remedy).")
        }
        for file in UserKubeconfig.all(in: self.files.layout) { self.removeContext(from: file) }
        try self.home.discard(self.files.data)
    }

    private func removeContext(from recorded: UserKubeconfig) {
        // What an ordinary user's cluster has recorded by itself names its own root.
        var file = getuid() == 0 ? recorded : UserKubeconfig(path: recorded.path, context: self.context)
        file.context = self.context
        do {
            try file.remove()
        } catch {
            Console(standardError: true).warning("the context \(self.context) stays in \(file.path): \(error)")
        }
    }

    // MARK: Commands inside

    /// Runs a command of this program on the cluster, and returns its events. It is killed with this one.
    /// - Throws: `ExitStatus` if it fails, after those have been printed.
    @discardableResult
    func martlet(_ arguments: [String]) throws -> [ConsoleEvent] {
        let outcome = try self.outcome(of: arguments)
        guard let failure = outcome.failure else { return outcome.events }
        (outcome.events.isEmpty ? [failure] : outcome.events).forEach(Console(standardError: true).emit)
        throw ExitStatus(EXIT_FAILURE)
    }

    /// The same, but it neither prints nor throws if the command fails.
    func outcome(of arguments: [String]) throws -> MartletOutcome {
        func start() throws -> (pid: Int32, output: Descriptor) {
            let (reading, writing) = try Descriptor.pipe()
            let pid = try ForkedProcess.start {
                CurrentProcess.redirectStandard(to: writing)
                dup2(try Descriptor(path: "/dev/null", .readOnly).duplicate(), STDIN_FILENO)
                chdir("/")
                unsetenv(ClusterRun.variable)
                setenv(Self.variable, self.name, 1)
                setenv(EventStream.variable, "\(EventStream.version)", 1)
                setenv(ClusterHome.variable, Files.parent(self.home.directory), 1)
                // The node then leaves the user's kubeconfig to this command, which can see it wherever it is.
                setenv("KUBECONFIG", NodeSettings.defaults.kubeconfig, 1)
                try UserProgram.own.replaceProcess(arguments)
            }
            return (pid, reading)
        }
        let (pid, pipe) = try start()
        let output = try Files.read(pipe, "the output of martlet", upTo: EventStream.bytesMax)
        let status = try Child.wait(pid: pid)
        let silence = "martlet \(arguments[0]) has ended with status \(status)"
        return MartletOutcome(status: status, output: output, failureText: silence)
    }
}
