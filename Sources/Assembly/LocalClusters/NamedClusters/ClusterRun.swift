internal import Glibc
internal import Linux
internal import Machines
internal import Reporting
internal import Supervision

/// A command that gets a new cluster for as long as it runs (`martlet cluster run`). It needs a single thread.
package struct ClusterRun {
    /// The status of a shell that does not find a command.
    private static let notFound: Int32 = 127
    /// The variable by which the command's processes are found, even after all of their ancestors have been killed.
    static let variable = "MARTLET_RUN"

    private let request: ClusterRequest
    private let command: [String]
    /// The directory in which a failure leaves its support bundle.
    private let bundleDirectory: String
    private let console = Console(standardError: true)

    package init(_ request: ClusterRequest, command: [String], bundleDirectory: String) {
        self.request = request
        self.command = command
        self.bundleDirectory = bundleDirectory
    }

    /// Returns the command's exit status, after the cluster has been removed.
    package func run(in home: ClusterHome) throws -> Int32 {
        guard let program = UserProgram(self.command.first ?? "") else {
            self.console.emit(ConsoleEvent(.failure, "\(self.command.first ?? "") is not a program on the PATH"))
            return Self.notFound
        }
        let name = "run-" + RandomText.token(length: 7)
        let creation = try ClusterCreation(self.request, name: name, in: home, console: self.console)
        return try creation.provisionally(prefersUsualPorts: false) { cluster in
            let status = try self.execute(program, on: cluster)
            Self.killProcesses(of: cluster)
            // Somebody who presses Ctrl-C does not want to wait, and knows why it has ended.
            if status != 0, status != 128 + Signal.interrupt { self.explain(status, on: cluster) }
            return status
        }
    }

    private func execute(_ program: UserProgram, on cluster: NamedCluster) throws -> Int32 {
        let addresses = try cluster.addresses()
        let variables = [
            "KUBECONFIG": cluster.kubeconfig, NamedCluster.variable: cluster.name, Self.variable: cluster.name,
            ClusterHome.variable: Files.parent(cluster.home.directory), "MARTLET_REGISTRY": addresses.registry,
            "MARTLET_HTTP_PORT": addresses.httpPort.map(String.init),
            "MARTLET_HTTPS_PORT": addresses.httpsPort.map(String.init),
        ]
        let reaper = try Reaper(signals: [Signal.terminate, Signal.interrupt, Signal.hangUp, Signal.child])
        let child = try ForkedProcess.start {
            for case (let name, let value?) in variables { setenv(name, value, 1) }
            try program.replaceProcess(Array(self.command.dropFirst()))
        }
        // A terminal sends Ctrl-C to the command, too, and a second one would cut its own cleanup short.
        let isInForeground = tcgetpgrp(STDERR_FILENO) == getpgrp()
        return try reaper.wait(for: child, withholding: isInForeground ? [Signal.interrupt] : [])
    }

    /// Kills the processes that the command of a cluster has left running.
    static func killProcesses(of cluster: NamedCluster) {
        let mark = Array("\(Self.variable)=\(cluster.name)".utf8)
        // A run within this one needs its janitor.
        for process in ProcessTree.all where process.pid != getpid() && process.name != ClusterHome.janitorName {
            let handle = try? ProcessHandle(pid: process.pid)
            let environment = (try? Files.read("/proc/\(process.pid)/environ")) ?? []
            if environment.split(separator: 0).contains(mark[...]) { _ = try? handle?.signal(Signal.kill) }
        }
    }

    /// Prints what is wrong in the cluster, and keeps a support bundle. A failure must not hide the command's.
    private func explain(_ status: Int32, on cluster: NamedCluster) {
        self.console.line("The command has ended with status \(status). `mctl why -A` says:")
        do {
            let why = ["mctl", "--kubeconfig", cluster.kubeconfig, "--request-timeout", "10s", "why", "-A"]
            for event in try cluster.outcome(of: why).events { self.console.line("  " + event.line) }
            let inside = "/var/log/support.tar"
            try cluster.martlet(["support-bundle", inside])
            let path = Files.absolute("\(self.bundleDirectory)/martlet-support-\(cluster.name).tar")
            try Files.makeDirectories(Files.parent(path))
            try Files.write(try Files.read(cluster.files.data + inside, upTo: 1 << 30), to: path, mode: 0o600)
            // A CI job that has called sudo uploads the file as its own user.
            if let caller = CurrentProcess.environment("SUDO_UID").flatMap({ uid_t($0) }) { lchown(path, caller, .max) }
            self.console.line("The support bundle is \(path)")
        } catch {
            self.console.warning("no support bundle was kept: \(error)")
        }
    }
}
