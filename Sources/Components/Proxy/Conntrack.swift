internal import Core
internal import Glibc
internal import Linux

/// The kernel's table of connections, by ctnetlink (`linux/netfilter/nfnetlink_conntrack.h`).
enum Conntrack {
    /// An address with a port; 0 for a protocol that has none.
    struct Peer: Hashable {
        var address: IPAddress
        var port: UInt16
    }

    /// A tracked connection.
    struct Flow: Hashable {
        var source: Peer
        /// The destination that the client asked for.
        var destination: Peer
        /// The source of replies: the destination after DNAT.
        var responder: Peer
    }

    /// IPCTNL_MSG_CT_GET and _DELETE, with NFNL_SUBSYS_CTNETLINK in the upper byte.
    private static let (get, delete): (UInt16, UInt16) = (0x101, 0x102)
    /// The batch size, small enough for the socket to hold an error for each deletion.
    private static let deletionsPerDatagram = 64

    /// Deletes the connections of a family that `isStale` picks, in one pass over the table.
    /// - Returns: their number.
    @discardableResult
    static func delete(
        _ family: IPFamily,
        transport: ServicePort.TransportProtocol? = nil,
        where isStale: (Flow) -> Bool
    ) throws(SyscallError) -> Int {
        let header = [UInt8(family == .ipv4 ? AF_INET : AF_INET6), 0, 0, 0]
        var deletions: [[UInt8]] = []
        try Netlink.scan(.netfilter, type: Self.get, body: header + Self.filter(for: transport)) { entry in
            let attributes = NetlinkAttributes(entry.dropFirst(4))
            // CTA_TUPLE_ORIG and _REPLY. A kernel before 5.8 knows no filter.
            guard let original = attributes.nested(1), let request = Self.peers(of: original),
                let reply = attributes.nested(2).flatMap(Self.peers),
                transport == nil || original.nested(2)?.value(1)?.first == transport?.number,
                isStale(Flow(source: request.source, destination: request.destination, responder: reply.source))
            else { return }
            var body = header
            body.appendAttribute(1, isNested: true) { $0 += original.bytes }
            // CTA_ID and CTA_ZONE: this very entry, not a successor with the same tuple.
            for (type, value) in attributes where type == 12 || type == 18 {
                body += Netlink.attribute(type, bytes: Array(value))
            }
            deletions.append(Netlink.message(type: Self.delete, body: body))
        }
        guard !deletions.isEmpty else { return 0 }
        let channel = try Netlink.Channel(.netfilter)
        for start in stride(from: 0, to: deletions.count, by: Self.deletionsPerDatagram) {
            do {
                try channel.submit(Array(deletions[start...].prefix(Self.deletionsPerDatagram).joined()))
            } catch {
                // An entry may time out meanwhile; the others are deleted all the same.
                if !error.isNotFound { throw error }
            }
        }
        return deletions.count
    }

    /// A CTA_FILTER for CTA_PROTO_NUM of the original tuple.
    private static func filter(for transport: ServicePort.TransportProtocol?) -> [UInt8] {
        guard let transport else { return [] }
        var bytes: [UInt8] = []
        bytes.appendAttribute(1, isNested: true) { tuple in
            tuple.appendAttribute(2, isNested: true) { $0 += Netlink.attribute(1, bytes: [transport.number]) }
        }
        bytes.appendAttribute(25, isNested: true) { $0 += Netlink.attribute(1, 1 << 3) + Netlink.attribute(2, 0) }
        return bytes
    }

    /// Reads CTA_TUPLE_IP, whose attributes 1 and 2 are IPv4's and 3 and 4 IPv6's, and CTA_TUPLE_PROTO.
    private static func peers(of tuple: NetlinkAttributes) -> (source: Peer, destination: Peer)? {
        func peer(_ end: UInt16) -> Peer? {
            guard let addresses = tuple.nested(1), let bytes = addresses.value(end) ?? addresses.value(end + 2),
                let address = IPAddress(bytes: Array(bytes))
            else { return nil }
            let port = tuple.nested(2)?.value(end + 1) ?? []
            return Peer(address: address, port: port.reduce(0) { $0 << 8 | UInt16($1) })
        }
        guard let source = peer(1), let destination = peer(2) else { return nil }
        return (source, destination)
    }
}
