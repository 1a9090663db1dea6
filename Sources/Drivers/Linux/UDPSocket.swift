internal import CLinux

/// A bound UDP socket that never blocks. Any thread may send by it.
package struct UDPSocket: Sendable {
    /// An address and a port, as a value that needs no allocation.
    package struct Endpoint: Hashable, Sendable {
        /// The IPv6 address as a number. An IPv4 address is IPv4-mapped (`::ffff:0:0/96`).
        package var address: UInt128
        package var port: UInt16
        /// The interface of a link-local address.
        var scope: UInt32 = 0

        package init(address: UInt128, port: UInt16) {
            self.address = address
            self.port = port
        }

        fileprivate init(_ envelope: martlet_datagram) {
            self.address = UInt128(envelope.address_high) << 64 | UInt128(envelope.address_low)
            self.port = envelope.port
            self.scope = envelope.scope
        }

        fileprivate func envelope(size: Int) -> martlet_datagram {
            martlet_datagram(
                address_high: UInt64(self.address >> 64),
                address_low: UInt64(truncatingIfNeeded: self.address),
                scope: self.scope,
                port: self.port,
                size: UInt16(clamping: size)
            )
        }
    }

    /// The descriptor to poll.
    package let descriptor: Descriptor
    /// The bound port.
    package let port: UInt16

    /// Binds the socket; port 0 picks a free port. `SO_REUSEADDR` is not set, because it would let a second server take
    /// the first one's datagrams.
    /// - Parameter name: the address as shown in errors.
    package init(at place: Endpoint, name: String) throws(SyscallError) {
        var envelope = place.envelope(size: 0)
        let number = try checked(martlet_bind_udp(&envelope), call: "bind", object: name)
        self.descriptor = Descriptor(takingOwnership: number)
        self.port = envelope.port
    }

    /// Sends one datagram. What cannot be sent is lost, as any datagram may be.
    package func send(_ bytes: [UInt8], to peer: Endpoint) {
        var envelope = peer.envelope(size: bytes.count)
        martlet_send_datagrams(self.descriptor.number, &envelope, 1, bytes, 0)
    }
}

/// Buffers in which a server receives many datagrams by one system call, and sends their replies by another.
/// Nothing is allocated after `init`. For one thread.
package struct DatagramBatch: ~Copyable {
    /// The maximum number of datagrams in a batch.
    package static let countMax = Int(MARTLET_DATAGRAMS_MAX)

    private let stride: Int
    private let envelopes = UnsafeMutablePointer<martlet_datagram>.allocate(capacity: Self.countMax)
    private let payloads: UnsafeMutablePointer<UInt8>
    /// The number of datagrams that the last `receive` got.
    package private(set) var count = 0

    /// - Parameter sizeBytesMax: the size to which datagrams and replies are cut.
    package init(sizeBytesMax: UInt16) {
        self.stride = Int(sizeBytesMax)
        self.payloads = .allocate(capacity: Self.countMax * Int(sizeBytesMax))
    }

    deinit {
        self.envelopes.deallocate()
        self.payloads.deallocate()
    }

    /// Replaces the batch with the pending datagrams, if any.
    package mutating func receive(from socket: UDPSocket) {
        let number = socket.descriptor.number
        let count = Int32(Self.countMax)
        let stride = UInt16(self.stride)
        self.count = max(0, Int(martlet_receive_datagrams(number, self.envelopes, count, self.payloads, stride)))
    }

    /// Moves a datagram from the batch into `bytes`, reusing its storage, and returns the sender.
    package mutating func take(at index: Int, into bytes: inout [UInt8]) -> UDPSocket.Endpoint {
        precondition(index >= 0 && index < self.count, "the datagram is of the batch")
        let size = Int(self.envelopes[index].size)
        bytes.removeAll(keepingCapacity: true)
        bytes.append(contentsOf: UnsafeBufferPointer(start: self.payloads + index * self.stride, count: size))
        self.envelopes[index].size = 0
        return UDPSocket.Endpoint(self.envelopes[index])
    }

    /// Puts the reply in the place of a datagram that was taken.
    package mutating func reply(at index: Int, with bytes: [UInt8]) {
        precondition(index >= 0 && index < self.count, "the datagram is of the batch")
        let size = min(bytes.count, self.stride)
        (self.payloads + index * self.stride).update(from: bytes, count: size)
        self.envelopes[index].size = UInt16(size)
    }

    /// Sends the replies, once every datagram has been taken.
    package func sendReplies(by socket: UDPSocket) {
        let number = socket.descriptor.number
        let stride = UInt16(self.stride)
        martlet_send_datagrams(number, self.envelopes, Int32(self.count), self.payloads, stride)
    }
}
