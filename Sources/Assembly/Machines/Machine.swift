internal import Glibc
package import Linux
internal import Reporting
internal import Supervision

/// A machine made of namespaces, on which Martlet runs as on any other. One process holds them: when it ends, the
/// kernel ends all others and removes their mounts, links and rules, as a power cut would. Most calls block.
package struct Machine: Sendable {
    /// The file that identifies the holder.
    private let record: String
    private let recordOutlivesBoot: Bool

    /// Refers to a machine, which need not run.
    /// - Parameter recordOutlivesBoot: true if the file is on a disk, where it must also name the host's boot.
    package init(record: String, recordOutlivesBoot: Bool) {
        self.record = record
        self.recordOutlivesBoot = recordOutlivesBoot
    }

    /// The process that holds the namespaces; nil while the machine is off.
    package var holder: (pid: Int32, handle: ProcessHandle)? {
        let lines = (Files.line(self.record) ?? "").parts("\n")
        guard let pid = lines.first.flatMap({ Int32($0) }), let handle = try? ProcessHandle(pid: pid),
            lines == self.identity(of: pid), (try? handle.waitForExit(milliseconds: 0)) != true
        else { return nil }
        return (pid, handle)
    }

    /// Throws a `BootstrapError` if the record is damaged. The machine then seems to be off, but may be running.
    package func checkRecord() throws {
        guard Files.kind(of: self.record) != nil else { return }
        let text = String(decoding: try Files.read(self.record), as: UTF8.self)
        let numbers = text.parts("\n").prefix(2).compactMap { UInt64($0) }
        let isWhole = text.hasSuffix("\n") && text.parts("\n").count == (self.recordOutlivesBoot ? 3 : 2)
        guard !isWhole || numbers.count < 2 else { return }
        let remedy = "end its processes, as a reboot does, and then remove that file"
        throw BootstrapError(.file, "\(self.record) is damaged, so it is not known whether its machine runs: \(remedy)")
    }

    /// True while it has a holder, even if it is paused.
    package var isOn: Bool { self.holder != nil }

    /// The path at which the host sees the machine's root directory; nil while it is off.
    package var root: String? { self.holder.map { "/proc/\($0.pid)/root" } }

    /// True between `pause` and `resume`.
    package var isPaused: Bool { self.holder.map { ProcessTree.isStopped($0.pid) } ?? false }

    /// Records a process that has made new namespaces as their holder.
    package func adopt(holder pid: Int32) throws {
        try Files.replace(self.record, with: Array(self.identity(of: pid).map { $0 + "\n" }.joined().utf8))
    }

    /// Kills all of its processes at once.
    /// - Returns: false if one has not ended within that time, as when it waits for a disk.
    /// - Throws: the error of `checkRecord`.
    @discardableResult
    package func powerOff(waitingMilliseconds: Int32) throws -> Bool {
        try self.checkRecord()
        guard let (pid, handle) = self.holder else { return true }
        // The first process ends only after all others. It is the holder, or else the child that dies with that.
        let children = ProcessTree.all.filter { $0.parent == pid }.compactMap { try? ProcessHandle(pid: $0.pid) }
        try handle.signal(SIGKILL)
        return try ([handle] + children).allSatisfy { try $0.waitForExit(milliseconds: waitingMilliseconds) }
    }

    /// Stops all of its processes by SIGSTOP. Its kernel goes on accepting connections.
    package func pause() {
        var stopped: Set<Int32> = []
        // A process may have started another one before it was stopped.
        while case let more = self.processes.subtracting(stopped), !more.isEmpty {
            for pid in more { kill(pid, SIGSTOP) }
            stopped.formUnion(more)
        }
    }

    /// Lets its processes go on after a `pause`.
    package func resume() {
        for pid in self.processes { kill(pid, SIGCONT) }
    }

    /// Returns the arguments with which root's `nsenter` runs a command on the machine; nil while it is off.
    /// - Parameter onlyNetwork: true to leave the command with the host's files and working directory.
    package func entering(_ command: [String], onlyNetwork: Bool = false) -> [String]? {
        guard let pid = self.holder?.pid else { return nil }
        let others = ["--mount", "--uts", "--ipc", "--pid=/proc/\(pid)/ns/pid_for_children"]
        return ["--target", "\(pid)", "--net"] + (onlyNetwork ? [] : others) + ["--"] + command
    }

    private var processes: Set<Int32> { self.holder.map { ProcessTree.families(of: [$0.pid]) } ?? [] }

    /// Returns the lines by which a process is recognized, although PIDs are reused.
    private func identity(of pid: Int32) -> [String] {
        let boot = self.recordOutlivesBoot ? [Files.line("/proc/sys/kernel/random/boot_id") ?? ""] : []
        return ["\(pid)", "\(ProcessHandle.startTime(ofPID: pid) ?? 0)"] + boot
    }
}
