internal import Synchronization

/// The listening sockets that this process was started with. The first server that listens at the port of one takes it
/// over, with the connections that are queued there. State: `Mutex`.
package enum InheritedListeners {
    private static let descriptors = Mutex<[Int: Int32]>([:])

    /// Hands over a file descriptor that listens at a TCP port.
    package static func add(descriptor: Int32, port: Int) { self.descriptors.withLock { $0[port] = descriptor } }

    /// True if a descriptor for a port waits for its server.
    package static func has(port: Int) -> Bool { self.descriptors.withLock { $0[port] != nil } }

    static func take(port: Int) -> Int32? { self.descriptors.withLock { $0.removeValue(forKey: port) } }
}
