internal import Glibc
package import Linux
internal import Reporting
internal import Supervision

/// A machine made of namespaces, on which Martlet runs as on any other. One process holds them: when it ends, the
/// kernel ends all others and removes their mounts, links and rules, as a power cut would. Most calls block.
package struct Machine: Sendable {
    /// The process that holds the namespaces.
    package struct Holder {
        package let pid: Int32
        package let handle: ProcessHandle

        /// True between the machine's `pause` and `resume`.
        package var isPaused: Bool { ProcessTree.isStopped(self.pid) }
        /// The path at which the host sees the machine's root directory.
        package var root: String { "/proc/\(self.pid)/root" }
    }

    /// The state of a machine. One that is paused is on.
    package enum State {
        case off
        case on(Holder)
        /// Its record is damaged, or cannot be read.
        case unknown
    }

    /// The file that identifies the holder.
    private let record: String
    private let recordOutlivesBoot: Bool

    /// Refers to a machine, which need not run.
    /// - Parameter recordOutlivesBoot: true if the file is on a disk, where it must also name the host's boot.
    package init(record: String, recordOutlivesBoot: Bool) {
        self.record = record
        self.recordOutlivesBoot = recordOutlivesBoot
    }

    /// Returns the holder; nil while the machine is off.
    /// - Throws: `BootstrapError` if the record is damaged, or `SyscallError` if it cannot be read. The machine may
    ///   then be running.
    package func holder() throws -> Holder? {
        guard let (pid, identity) = try self.readRecord(), let handle = try? ProcessHandle(pid: pid),
            identity == self.identity(of: pid), (try? handle.waitForExit(milliseconds: 0)) != true
        else { return nil }
        return Holder(pid: pid, handle: handle)
    }

    /// Its state. Code that changes the machine asks for its `holder` instead, and so refuses an unknown one.
    package var state: State {
        do {
            return try self.holder().map(State.on) ?? .off
        } catch {
            return .unknown
        }
    }

    /// Records a process that has made new namespaces as their holder.
    package func adopt(holder pid: Int32) throws {
        try Files.replace(self.record, with: Array(self.identity(of: pid).map { $0 + "\n" }.joined().utf8))
    }

    /// Kills all of its processes at once.
    /// - Returns: false if one has not ended within that time, as when it waits for a disk.
    /// - Throws: the errors of `holder`.
    @discardableResult
    package func powerOff(waitingMilliseconds: Int32) throws -> Bool {
        guard let holder = try self.holder() else { return true }
        // The first process ends only after all others. It is the holder, or else the child that dies with that.
        let children = ProcessTree.all.filter { $0.parent == holder.pid }
        let handles = [holder.handle] + children.compactMap { try? ProcessHandle(pid: $0.pid) }
        try holder.handle.signal(SIGKILL)
        return try handles.allSatisfy { try $0.waitForExit(milliseconds: waitingMilliseconds) }
    }

    /// Stops all of its processes by SIGSTOP. Its kernel goes on accepting connections.
    /// - Throws: the errors of `holder`.
    package func pause() throws {
        var stopped: Set<Int32> = []
        // A process may have started another one before it was stopped.
        while case let more = try self.processes().subtracting(stopped), !more.isEmpty {
            for pid in more { kill(pid, SIGSTOP) }
            stopped.formUnion(more)
        }
    }

    /// Lets its processes go on after a `pause`.
    /// - Throws: the errors of `holder`.
    package func resume() throws {
        for pid in try self.processes() { kill(pid, SIGCONT) }
    }

    /// Returns the arguments with which root's `nsenter` runs a command on the machine; nil while it is off.
    /// - Parameter onlyNetwork: true to leave the command with the host's files and working directory.
    /// - Throws: the errors of `holder`.
    package func entering(_ command: [String], onlyNetwork: Bool = false) throws -> [String]? {
        guard let pid = try self.holder()?.pid else { return nil }
        let others = ["--mount", "--uts", "--ipc", "--pid=/proc/\(pid)/ns/pid_for_children"]
        return ["--target", "\(pid)", "--net"] + (onlyNetwork ? [] : others) + ["--"] + command
    }

    private func processes() throws -> Set<Int32> {
        try self.holder().map { ProcessTree.families(of: [$0.pid]) } ?? []
    }

    /// Returns what `adopt` has written; nil if there is no record.
    private func readRecord() throws -> (pid: Int32, identity: [String])? {
        let text: String
        do throws(SyscallError) {
            text = String(decoding: try Files.read(self.record), as: UTF8.self)
        } catch {
            guard error.isNotFound else { throw error }
            return nil
        }
        let lines = text.parts("\n")
        let isWhole = text.hasSuffix("\n") && lines.count == (self.recordOutlivesBoot ? 3 : 2)
        if isWhole, let pid = Int32(lines[0]), UInt64(lines[1]) != nil { return (pid, lines) }
        let remedy = "end its processes, as a reboot does, and then remove that file"
        throw BootstrapError(.file, "\(self.record) is damaged, so it is not known whether its machine runs: \(remedy)")
    }

    /// Returns the lines by which a process is recognized, although PIDs are reused.
    private func identity(of pid: Int32) -> [String] {
        let boot = self.recordOutlivesBoot ? [Files.line("/proc/sys/kernel/random/boot_id") ?? ""] : []
        return ["\(pid)", "\(ProcessHandle.startTime(ofPID: pid) ?? 0)"] + boot
    }
}
