internal import Core
internal import Jail
package import Linux
internal import Synchronization

/// HAProxy in master-worker mode, as a daemon that outlives this process and is found again by its directory.
package struct HAProxyProcess: Sendable {
    /// The error for an HAProxy that does not answer.
    struct Hung: Error, CustomStringConvertible {
        let seconds: Int

        var description: String { "haproxy has not answered for \(self.seconds) s" }
    }

    /// The seconds without an answer after which HAProxy is considered hung. It has more of them while it computes or
    /// waits for a processor, as in a large reload or on an overloaded node.
    private static let timeout = (idle: 5, busy: 60)
    /// The time that a process gets to end.
    private static let timeoutMilliseconds: Int32 = 30_000
    /// The number of commands per line, limited so that a line fits into HAProxy's buffer.
    private static let commandsPerLineMax = 50

    /// Neither systemd nor Debian gives this ID out. That of the account `haproxy` may also be an image's.
    private static let user = ServiceUser(id: 60_899, group: 60_899)

    /// The IDs that HAProxy runs with. Network policies recognize the ingress by them.
    package static var account: (user: UInt32, group: UInt32) { (Self.user.id, Self.user.group) }

    let directory: String
    /// The name of HAProxy's cgroup; nil to use this process's.
    private let cgroup: String?

    private var configurationPath: String { "\(self.directory)/haproxy.cfg" }
    private var candidatePath: String { "\(self.directory)/candidate.cfg" }
    private var socketPath: String { "\(self.directory)/master.sock" }
    private var pidPath: String { "\(self.directory)/haproxy.pid" }
    /// The file with a line for each part of the table that HAProxy does not serve. It outlasts the directory.
    package var omissionsPath: String { self.directory + ".omissions" }
    /// The named pipe of the access log.
    var logPipe: String { "\(self.directory)/access.pipe" }

    /// The HAProxy whose files are in a directory, whether it runs or not.
    package init(directory: String, cgroup: String?) {
        self.directory = directory
        self.cgroup = cgroup
    }

    /// A link to the program. The master executes it at each reload, and so becomes the HAProxy of a newer bundle.
    private var programLink: String { "\(self.directory)/haproxy" }

    /// The version of the installed configuration; nil if there is none.
    package var configurationVersion: FileVersion? { FileVersion(of: self.configurationPath) }

    /// Returns a function that tells the TCP ports at which the installed configuration listens. It reads that file,
    /// which may be large, only when it has changed.
    package func watchPorts() -> @Sendable () -> Set<Int> {
        let known = Mutex<(version: FileVersion?, ports: Set<Int>)>((nil, []))
        return {
            let version = self.configurationVersion
            return known.withLock { known in
                if known.version != version { known = (version, self.ports) }
                return known.ports
            }
        }
    }

    private var ports: Set<Int> {
        let prefix = "bind 0.0.0.0:"
        let lines = (Files.line(self.configurationPath) ?? "").split(separator: "\n").map { $0.drop { $0 == " " } }
        return Set(
            lines.filter { $0.hasPrefix(prefix) }.compactMap { Int($0.trimmingPrefix(prefix).prefix { $0 != " " }) }
        )
    }

    /// Kills HAProxy and removes its files, which hold private keys.
    package func stop() async throws {
        guard Files.exists(self.directory) else { return }
        try await self.kill()
        try Files.removeTree(self.directory)
    }

    /// Kills all of HAProxy's processes at once.
    package func kill() async throws {
        try await offloaded {
            // A master that is reloading may fork once more.
            for _ in 0..<3 {
                let processes = self.processes.compactMap { try? ProcessHandle(pid: $0) }
                for process in processes { try process.signal(Signal.kill) }
                for process in processes { _ = try process.waitForExit(milliseconds: Self.timeoutMilliseconds) }
            }
        }
    }

    /// True if HAProxy is running. A reloading master briefly lacks its PID file and its command line.
    package var isRunning: Bool {
        if Files.line(self.pidPath).flatMap({ Int32($0) }).map(self.isOwn) == true { return true }
        // One search can miss both a worker that ends meanwhile and its successor; a second finds the successor.
        return !self.processes.isEmpty || !self.processes.isEmpty
    }

    private var processes: [Int32] {
        ((try? Files.names(in: "/proc")) ?? []).compactMap { Int32($0) }.filter(self.isOwn)
    }

    /// True if a thread of HAProxy is running or waits for a processor.
    private var isBusy: Bool {
        self.processes.contains { pid in
            ((try? Files.names(in: "/proc/\(pid)/task")) ?? []).contains {
                Files.line("/proc/\(pid)/task/\($0)/stat")?.contains(") R ") == true
            }
        }
    }

    /// True if the running HAProxy could not read new files: an earlier release has started it as the account
    /// `haproxy`.
    var runsAsAnotherUser: Bool {
        guard let master = Files.line(self.pidPath).flatMap({ Int32($0) }), self.isOwn(master) else { return false }
        return Self.user(of: master) != Self.user.id
    }

    /// True if the PID is this HAProxy's master or one of its workers. Anybody can choose a command line, and a pod can
    /// choose its user, so neither is enough.
    func isOwn(_ pid: Int32) -> Bool {
        let words = ((try? Files.read("/proc/\(pid)/cmdline")) ?? []).split(separator: 0)
        guard words.first?.suffix(8).elementsEqual("/haproxy".utf8) == true,
            words.contains(where: { $0.elementsEqual(self.configurationPath.utf8) }), let user = Self.user(of: pid)
        else { return false }
        let isOnHost = Files.linkTarget("/proc/\(pid)/ns/pid") == Files.linkTarget("/proc/self/ns/pid")
        return isOnHost && ([0, Self.user.id].contains(user) || user == ServiceUser(named: "haproxy")?.id)
    }

    private static func user(of pid: Int32) -> UInt32? { try? FileStatus("/proc/\(pid)").user }

    /// Writes a configuration for the next start or reload, unless HAProxy rejects it.
    /// - Returns: HAProxy's error message; nil on success.
    func install(_ text: String, files: [String: String]) async throws -> String? {
        try await offloaded {
            try self.writeCandidate(text, files: files)
            if let errorOutput = try self.run(["-c", "-f", self.candidatePath]) { return errorOutput }
            try Files.rename(self.candidatePath, to: self.configurationPath)
            try self.removeFiles(except: files)
            return nil
        }
    }

    /// Installs a configuration without the check, which takes as long as a reload. The former one is restored if
    /// `verify` throws.
    func install(_ text: String, files: [String: String], verify: () async throws -> Void) async throws {
        let former = try await offloaded {
            let former = try Files.read(self.configurationPath)
            try self.writeCandidate(text, files: files)
            try Files.rename(self.candidatePath, to: self.configurationPath)
            return former
        }
        do {
            try await verify()
        } catch  where !Task.isCancelled {
            try await offloaded { try self.write(former, to: self.configurationPath) }
            throw error
        }
        try await offloaded { try self.removeFiles(except: files) }
    }

    private func writeCandidate(_ text: String, files: [String: String]) throws {
        let program = try Program.required("haproxy")
        try Files.makeDirectories(self.directory, mode: 0o700)
        try Files.setOwner(self.directory, user: 0, group: Self.user.group)
        // HAProxy can read root's files, and can add its sockets. It cannot replace the files.
        try Files.setMode(self.directory, 0o1770)
        if Files.linkTarget(self.programLink) != program.path {
            // Like the files, it is made where HAProxy cannot write.
            try Files.replaceLink(self.directory + ".link", with: program.path)
            try Files.rename(self.directory + ".link", to: self.programLink)
        }
        for (name, content) in files.merging(["candidate.cfg": text], uniquingKeysWith: { $1 }) {
            try self.write(Array(content.utf8), to: "\(self.directory)/\(name)")
        }
    }

    /// The file is made outside of the directory, where HAProxy cannot have put one of its own in its place.
    private func write(_ bytes: [UInt8], to path: String) throws {
        let temporary = self.directory + ".next"
        defer { try? Files.remove(temporary) }
        try Files.write(bytes, to: temporary, mode: 0o600)
        try Files.setOwner(temporary, user: 0, group: try FileStatus(self.directory).group)
        try Files.setMode(temporary, 0o640)
        try Files.rename(temporary, to: path)
    }

    private func removeFiles(except files: [String: String]) throws {
        for name in try Files.names(in: self.directory)
        where files[name] == nil && [".pem", ".map", ".list"].contains(where: name.hasSuffix) {
            try Files.remove("\(self.directory)/\(name)")
        }
    }

    /// Starts HAProxy with the installed configuration.
    func start() async throws {
        let arguments = [
            "-W", "-D", "-f", self.configurationPath, "-p", self.pidPath, "-S", "\(self.socketPath),mode,600",
            // A thread's cache holds only a few of the large buffers. The others go to a shared pool, not to malloc.
            "-dMglobal",
        ]
        try await offloaded {
            // HAProxy cannot replace these if an earlier release has left them, since they belong to another user.
            let sockets = try Files.names(in: self.directory).filter { $0.hasSuffix(".sock") }
            for path in [self.pidPath] + sockets.map({ "\(self.directory)/\($0)" }) { try Files.remove(path) }
            guard let errorOutput = try self.run(arguments, in: self.makeGroups()) else { return }
            throw IngressError("start haproxy: \(errorOutput)")
        }
    }

    /// Has the master start a worker with the installed configuration, which takes over the listening sockets.
    func reload() async throws { _ = try await self.ask("reload") }

    /// The master's list of processes, followed by the newest worker's `show info`.
    func status() async throws -> String { try await self.ask("show proc; @1; show info; quit") }

    /// Runs commands of the run-time API in the newest worker, and returns its answers.
    @discardableResult
    func run(commands: [String]) async throws -> String {
        var answers = ""
        for start in stride(from: 0, to: commands.count, by: Self.commandsPerLineMax) {
            let some = commands[start...].prefix(Self.commandsPerLineMax)
            answers += try await self.ask((["@1"] + some + ["quit"]).joined(separator: "; "))
        }
        return answers
    }

    private func ask(_ line: String) async throws -> String {
        try await offloaded {
            let socket = try UnixSocket.connect(to: self.socketPath)
            try socket.writeAll(Array((line + "\n").utf8))
            var answer = [UInt8]()
            var chunk = [UInt8](repeating: 0, count: 16 << 10)
            // Waits are counted and not timed, so that a pause of the whole machine is not taken for a hang.
            var seconds = 0
            var wasBusy = false
            while true {
                var poller = Poller()
                _ = poller.add(socket, for: .reading)
                guard try poller.wait(milliseconds: 1000) > 0 else {
                    seconds += 1
                    let isBusy = self.isBusy
                    let limit = isBusy || wasBusy ? Self.timeout.busy : Self.timeout.idle
                    guard seconds < limit else { throw Hung(seconds: seconds) }
                    wasBusy = isBusy
                    continue
                }
                let count = try chunk.withUnsafeMutableBytes { try socket.read(into: $0) }
                guard count > 0 else { return String(decoding: answer, as: UTF8.self) }
                answer += chunk[..<count]
            }
        }
    }

    /// Creates HAProxy's cgroups where that is possible, and returns their directories.
    private func makeGroups() -> [String] {
        guard let cgroup = self.cgroup, let layout = try? CgroupLayout.current()
        else { return [] }
        let directories = ["cpu", "memory", "pids", "name=systemd"].compactMap {
            layout.directory(cgroup, controller: $0)
        }
        // With hybrid cgroups, systemd tracks the processes of a service in the version 2 tree.
        let tracked = layout.unified.map { ["\($0)/\(cgroup)"] } ?? []
        return Set(directories + tracked).sorted().filter { (try? Files.makeDirectories($0)) != nil }
    }

    /// Runs the program until it has ended or become a daemon; returns its alerts if it fails.
    private func run(_ arguments: [String], in groups: [String] = []) throws -> String? {
        // The link leads nowhere once the bundle that it points into has been removed.
        let program = Files.exists(self.programLink) ? self.programLink : try Program.required("haproxy").path
        if !Files.exists(self.logPipe) { try Files.makeFIFO(self.logPipe) }
        // HAProxy must inherit neither our cgroups nor our protection from the OOM killer.
        let script = """
            exec \(AccessLog.descriptor)<> "$1"; shift
            while [ "$1" != -- ]; do echo 0 > "$1/cgroup.procs"; shift; done; shift
            echo 0 > /proc/self/oom_score_adj; exec "$@" 2>&1
            """
        let command = JailLauncher.command([program] + arguments, as: Self.user, in: self.directory)
        let words = ["-c", script, "sh", self.logPipe] + groups + ["--"] + command
        let outcome = try Child(path: Program.shell, arguments: words, directory: self.directory, newSession: true)
            .run(silenceMilliseconds: 4 * Self.timeoutMilliseconds)
        guard outcome.status != 0 else { return nil }
        let lines = String(decoding: outcome.output, as: UTF8.self).split(separator: "\n")
        return lines.filter { !$0.hasPrefix("[NOTICE]") && !$0.hasPrefix("[WARNING]") }.prefix(20).joined(
            separator: "; "
        )
    }
}
