internal import CLinux
internal import Glibc

/// A handle to a process that is not a child. It holds a pidfd, so it is safe against PID reuse.
package struct ProcessHandle: Sendable {
    /// The pidfd. It becomes readable when the process has exited.
    package let descriptor: Descriptor

    /// Nil when there is no such process.
    package init?(pid: Int32) throws(SyscallError) {
        let number = martlet_pidfd_open(pid)
        if number == -ESRCH { return nil }
        self.descriptor = Descriptor(takingOwnership: try checked(number, call: "pidfd_open", object: "\(pid)"))
    }

    /// Sends a signal; a process that has ended is no error.
    package func signal(_ number: Int32) throws(SyscallError) {
        let result = martlet_pidfd_send_signal(self.descriptor.number, number)
        if result == -ESRCH { return }
        try checked(result, call: "pidfd_send_signal")
    }

    /// Waits for the process to exit. Returns false on timeout.
    package func waitForExit(milliseconds: Int32) throws(SyscallError) -> Bool {
        var poller = Poller()
        let position = poller.add(self.descriptor, for: .reading)
        try poller.wait(milliseconds: milliseconds)
        return poller.readiness(at: position).contains(.reading)
    }

    /// A process's start time in clock ticks since boot; together with the PID it identifies the process uniquely.
    package static func startTime(ofPID pid: Int32) -> UInt64? {
        guard let line = Files.line("/proc/\(pid)/stat"), let end = line.lastIndex(of: ")") else { return nil }
        // Field 22, counted from 1; the name before it may hold spaces.
        let fields = line[line.index(after: end)...].split(separator: " ")
        return fields.count > 19 ? UInt64(fields[19]) : nil
    }
}
