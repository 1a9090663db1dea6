internal import CLinux
internal import Glibc

extension ProcessHandle {
    /// A duplicate of the socket with which a process listens at a TCP port; nil if it has none. For as long as
    /// the duplicate is open, connections are queued instead of refused, also after that process has ended.
    package static func listener(ofPID pid: Int32, port: Int) throws(SyscallError) -> Descriptor? {
        guard let process = try ProcessHandle(pid: pid) else { return nil }
        let directory = "/proc/\(pid)/fd"
        for name in try Files.names(in: directory) {
            guard let number = Int32(name), Files.linkTarget("\(directory)/\(name)")?.hasPrefix("socket:") == true
            else { continue }
            let copy = martlet_pidfd_getfd(process.descriptor.number, number)
            // It may have been closed meanwhile.
            guard copy >= 0 else { continue }
            let socket = Descriptor(takingOwnership: copy)
            if Self.listeningPort(of: socket) == port { return socket }
        }
        return nil
    }

    private static func listeningPort(of socket: Descriptor) -> Int? {
        var isListening = Int32(0)
        var size = socklen_t(MemoryLayout<Int32>.size)
        guard getsockopt(socket.number, SOL_SOCKET, SO_ACCEPTCONN, &isListening, &size) == 0, isListening != 0 else {
            return nil
        }
        return socket.localEndpoint?.port
    }
}
