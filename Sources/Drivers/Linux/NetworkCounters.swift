internal import CLinux

/// The traffic counters of one network interface since its creation.
package struct NetworkCounters: Hashable, Sendable {
    /// The counters for one direction, receive or transmit.
    package struct Direction: Hashable, Sendable {
        package var bytes: UInt64
        package var packets: UInt64 = 0
        package var errors: UInt64
        package var drops: UInt64 = 0

        /// Sets the remaining, unknown counters to 0.
        package init(bytes: UInt64, errors: UInt64) {
            self.bytes = bytes
            self.errors = errors
        }

        /// The first columns of one half of a line of /proc/net/dev.
        fileprivate init(_ columns: ArraySlice<UInt64>) {
            let columns = Array(columns)
            self.init(bytes: columns[0], errors: columns[2])
            self.packets = columns[1]
            self.drops = columns[3]
        }
    }

    package var name: String
    package var received: Direction
    package var sent: Direction

    /// The counters of an interface.
    package init(name: String, received: Direction, sent: Direction) {
        self.name = name
        self.received = received
        self.sent = sent
    }

    /// A line of /proc/net/dev (proc(5)): `eth0: bytes packets errs drop fifo frame compressed multicast bytes …`.
    private init?(line: Substring) {
        let halves = line.split(separator: ":", maxSplits: 1)
        guard halves.count == 2, let name = halves[0].split(separator: " ").first else { return nil }
        let numbers = halves[1].split(separator: " ").compactMap { UInt64($0) }
        guard numbers.count >= 12 else { return nil }
        self.init(name: String(name), received: Direction(numbers[0..<4]), sent: Direction(numbers[8..<12]))
    }

    /// Every interface in the text of /proc/net/dev.
    package static func all(_ text: String) -> [NetworkCounters] {
        text.split(separator: "\n").compactMap(NetworkCounters.init(line:))
    }

    /// Every interface of the network namespace at a path.
    package static func read(networkNamespace path: String) throws(SyscallError) -> [NetworkCounters] {
        let file = Descriptor(takingOwnership: try checked(martlet_open_interfaces(path), call: "setns", object: path))
        return Self.all(String(decoding: try Files.read(file, "/proc/net/dev"), as: UTF8.self))
    }
}
