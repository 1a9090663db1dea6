internal import Glibc
package import Linux
internal import Reporting

/// A child that may outlive this process, and a socket to it. The caller must have a single thread.
package struct DetachedProcess {
    /// The child's PID.
    package let pid: Int32
    /// This process's end of the socket.
    package let channel: Descriptor

    /// Runs `body` in the child, which gets the other end of the socket. It prints its error itself.
    /// - Parameter kept: the only descriptor that the child inherits beside the standard streams.
    package init(keeping kept: Descriptor? = nil, _ body: (Descriptor) throws -> Void) throws {
        let (outer, inner) = try UnixSocket.pair()
        if let pid = try CurrentProcess.fork() {
            self.pid = pid
            self.channel = outer
            return
        }
        // It must keep neither the command's locks nor a pipe of the command's caller open.
        let numbers = try Files.names(in: "/proc/self/fd").compactMap { Int32($0) }
        for number in numbers where number > STDERR_FILENO && ![inner.number, kept?.number].contains(number) {
            close(number)
        }
        // The parent must see the channel's end only after the error, and `outer` must not be closed twice.
        withExtendedLifetime((outer, inner)) { () -> Never in
            do { try body(inner) } catch { ExitStatus.exit(with: error) }
            CurrentProcess.exit(EXIT_SUCCESS)
        }
    }
}

extension Descriptor {
    /// Tells the other side of a `DetachedProcess`'s channel to go on.
    func sendByte() throws { try self.writeAll([0]) }

    /// Waits for that. If the other side has ended instead, it has printed why.
    package func waitForByte() throws {
        guard try !self.read(upTo: 1).isEmpty else { throw ExitStatus(EXIT_FAILURE) }
    }

    /// Lets go of the command's terminal, and tells the other side to go on.
    package func detach() throws {
        CurrentProcess.redirectStandard(to: try Descriptor(path: "/dev/null", .readWrite))
        try self.sendByte()
    }
}
