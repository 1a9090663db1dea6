internal import Glibc

/// A packet(7) socket that sends and receives Ethernet frames on one link, and never blocks.
///
/// Closing one waits for the kernel for some milliseconds: keep it for as long as there is something to send.
package struct LinkSocket: Sendable {
    /// The address of all stations on a link.
    package static let broadcast = [UInt8](repeating: 255, count: 6)
    private static let payloadBytesMax = 1500

    private let descriptor: Descriptor
    private let index: UInt32

    /// Opens a socket that receives other stations' frames of one EtherType. With 0, it receives nothing.
    package init(on link: HostLinks.Link, receiving etherType: UInt16 = 0) throws(SyscallError) {
        let number = socket(AF_PACKET, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue), 0)
        guard number >= 0 else { throw SyscallError(call: "socket", object: "packet", errno: errno) }
        self.descriptor = Descriptor(takingOwnership: number)
        self.index = link.index
        guard self.withAddress(Self.broadcast, etherType: etherType, { bind(number, $0, $1) }) == 0 else {
            throw SyscallError(call: "bind", object: "packet", errno: errno)
        }
    }

    /// Sends one frame to a hardware address.
    package func send(_ payload: [UInt8], etherType: UInt16, to station: [UInt8]) throws(SyscallError) {
        let sent = self.withAddress(station, etherType: etherType) {
            sendto(self.descriptor.number, payload, payload.count, 0, $0, $1)
        }
        guard sent == payload.count else { throw SyscallError(call: "sendto", object: "packet", errno: errno) }
    }

    /// The payload of the oldest frame that has arrived; nil if there is none.
    package func receive() throws(SyscallError) -> [UInt8]? {
        var buffer = [UInt8](repeating: 0, count: Self.payloadBytesMax)
        let count = recv(self.descriptor.number, &buffer, buffer.count, 0)
        if count >= 0 { return Array(buffer.prefix(count)) }
        guard errno == EAGAIN else { throw SyscallError(call: "recv", object: "packet", errno: errno) }
        return nil
    }

    /// Calls `body` with a `struct sockaddr_ll`.
    private func withAddress<Result>(
        _ station: [UInt8],
        etherType: UInt16,
        _ body: (UnsafePointer<sockaddr>?, socklen_t) -> Result
    ) -> Result {
        let parts: [[UInt8]] = [
            Netlink.bytes(UInt16(AF_PACKET)), Netlink.bytes(etherType.bigEndian), Netlink.bytes(self.index),
            [0, 0, 0, 6], station, [0, 0],
        ]
        return parts.flatMap(\.self).withUnsafeBytes { raw in
            body(raw.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t(raw.count))
        }
    }
}
