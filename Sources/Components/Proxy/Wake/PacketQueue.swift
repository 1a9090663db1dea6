internal import CLinux
internal import Core
internal import Dispatch
internal import Glibc
internal import Linux
internal import Synchronization

/// A netfilter queue (NFQUEUE), in which the kernel keeps packets until this process gives its verdict. The packets
/// are dropped when the queue is closed.
///
/// State: `Mutex` for the packets that Dispatch has read; all else is confined to the task that owns the queue.
final class PacketQueue {
    /// A packet that waits for its verdict.
    struct Packet: Hashable, Sendable {
        var id: UInt32
        /// Nil if the headers cannot be read.
        var destination: Frontend?
    }

    /// `NF_DROP`, and `NF_REPEAT`, which passes a packet through the same chains again.
    enum Verdict: UInt32 { case drop = 0, retry = 4 }

    /// The numbers of `linux/netfilter/nfnetlink_queue.h` and `nf_tables_compat.h`.
    private enum Number {
        static let message = (packet: 0x300, verdict: 0x301, configuration: 0x302)
        static let attribute = (packetHeader: 1, verdictHeader: 2, payload: 10)
        static let configuration = (command: 1, parameters: 2, length: 3)
        static let target = (name: 1, revision: 2, information: 3)
        static let bind: UInt8 = 1
        static let copyPacket: UInt8 = 2
    }

    private final class Inbox: Sendable { let packets = Mutex<[Packet]>([]) }

    /// The number of waiting packets beyond which the kernel drops new ones.
    static let capacity = 8192
    /// The bytes of a packet that are read: the longest IP header, and the ports.
    private static let copiedBytes: UInt32 = 64

    private let socket: Descriptor
    /// The `struct nfgenmsg` that names the queue.
    private let header: [UInt8]
    private let inbox: Inbox
    private let source: any DispatchSourceRead

    /// Binds the queue of a number. Throws `EPERM` if another process has it.
    init(number: UInt16, onArrival: @escaping @Sendable () -> Void) throws {
        let type = Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        let opened = Glibc.socket(AF_NETLINK, type, NETLINK_NETFILTER)
        guard opened >= 0 else { throw SyscallError(call: "socket", object: "netlink", errno: errno) }
        let socket = Descriptor(takingOwnership: opened)
        let inbox = Inbox()
        let header = [0, 0] + Netlink.bytes(number.bigEndian)
        var body = header + Netlink.attribute(Number.configuration.command, bytes: [Number.bind, 0, 0, 0])
        let parameters = Netlink.bytes(Self.copiedBytes.bigEndian) + [Number.copyPacket]
        body += Netlink.attribute(Number.configuration.parameters, bytes: parameters)
        body += Netlink.attribute(Number.configuration.length, UInt32(Self.capacity).bigEndian)
        try socket.writeAll(Netlink.message(type: Number.message.configuration, body: body))
        if case let failure = Self.read(socket, into: inbox), failure != 0 {
            throw SyscallError(call: "bind", object: "netfilter queue \(number)", errno: failure)
        }
        self.socket = socket
        self.header = header
        self.inbox = inbox
        self.source = DispatchSource.makeReadSource(fileDescriptor: opened)
        self.source.setEventHandler {
            // A verdict fails if the kernel has dropped the packet meanwhile, which leaves nothing to do.
            _ = Self.read(socket, into: inbox)
            onArrival()
        }
        // The descriptor must stay open until Dispatch has let go of it.
        self.source.setCancelHandler { withExtendedLifetime(socket) {} }
        self.source.activate()
    }

    deinit { self.source.cancel() }

    /// Returns the packets that have arrived since the last call.
    func take() -> [Packet] { self.inbox.packets.withLock { exchange(&$0, with: []) } }

    func decide(_ verdict: Verdict, on id: UInt32) throws {
        let value = Netlink.bytes(verdict.rawValue.bigEndian) + Netlink.bytes(id)
        let body = self.header + Netlink.attribute(Number.attribute.verdictHeader, bytes: value)
        try self.socket.writeAll(Netlink.message(type: Number.message.verdict, body: body))
    }

    /// Reads the socket's messages, of which each is a datagram. Returns the last error number among them, or 0.
    private static func read(_ socket: Descriptor, into inbox: Inbox) -> Int32 {
        var buffer = [UInt8](repeating: 0, count: 1024)
        var failure = Int32(0)
        for _ in 0..<Self.capacity {
            guard let count = buffer.withUnsafeMutableBytes({ try? socket.read(into: $0) }) else { break }
            let type = Netlink.number(buffer[4..<6])
            let body = buffer[..<count].dropFirst(MemoryLayout<nlmsghdr>.size)
            if type == NLMSG_ERROR { failure = 0 &- Int32(bitPattern: Netlink.number(body.prefix(4))) }
            let attributes = NetlinkAttributes(body.dropFirst(4))
            guard type == Number.message.packet, let head = attributes.value(Number.attribute.packetHeader) else {
                continue
            }
            let destination = Frontend(packet: Array(attributes.value(Number.attribute.payload) ?? []))
            inbox.packets.withLock { $0.append(Packet(id: Netlink.number(head.prefix(4)), destination: destination)) }
        }
        return failure
    }

    /// Returns the transaction that makes a chain begin with a rule that queues all packets.
    ///
    /// The rule is iptables' NFQUEUE target, which `nft` cannot write. Some kernels lack nftables' own `queue`.
    static func insertion(of queue: NftTable.Queue, into table: NftTable) -> [UInt8] {
        let target =
            Netlink.attribute(Number.target.name, "NFQUEUE") + Netlink.attribute(Number.target.revision, 0)
            + Netlink.attribute(Number.target.information, bytes: Netlink.bytes(queue.number) + [0, 0, 0, 0, 0, 0])
        let expression =
            Netlink.attribute(Int(NFTA_EXPR_NAME.rawValue), "target")
            + Netlink.attribute(Int(NFTA_EXPR_DATA.rawValue), bytes: target)
        let rule =
            NftRequest.body(for: table) + Netlink.attribute(NFTA_RULE_CHAIN, queue.chain)
            + Netlink.attribute(NFTA_RULE_EXPRESSIONS, bytes: Netlink.attribute(NFTA_LIST_ELEM, bytes: expression))
        return NftBatch.beginning + Netlink.message(type: NftRequest.addRule.type, flags: NLM_F_CREATE, body: rule)
            + NftBatch.end
    }
}

extension Frontend {
    /// Reads the destination of an IP packet; nil if the packet is too short or has IPv6 extension headers.
    init?(packet: [UInt8]) {
        guard let first = packet.first else { return nil }
        let isIPv4 = first >> 4 == 4
        let (length, transport, address) = isIPv4 ? (max(Int(first & 0xF) * 4, 20), 9, 16..<20) : (40, 6, 24..<40)
        guard packet.count >= length + 4 else { return nil }
        let rest: [UInt8] = [packet[transport], 0, 0, 0, packet[length + 2], packet[length + 3], 0, 0]
        self.init(key: Array(packet[address]) + rest, family: isIPv4 ? .ipv4 : .ipv6)
    }
}
