internal import CLinux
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

    private static let get = UInt16(NFNL_SUBSYS_CTNETLINK) << 8 | UInt16(IPCTNL_MSG_CT_GET.rawValue)
    private static let delete = UInt16(NFNL_SUBSYS_CTNETLINK) << 8 | UInt16(IPCTNL_MSG_CT_DELETE.rawValue)
    /// The kernel's `CTA_FILTER_F_CTA_PROTO_NUM`, which its public headers lack.
    private static let filterByProtocol: UInt32 = 1 << 3
    /// The batch size, small enough for the socket to hold an error for each deletion.
    private static let deletionsPerDatagram = 64
    /// The TCP states SYN_SENT, LAST_ACK, TIME_WAIT and CLOSE, in which an entry outlives its connection.
    private static let closedStates: [UInt8] = [1, 6, 7, 8]

    /// Deletes the connections of a family that `isStale` picks, in one pass over the table.
    /// - Returns: their number.
    @discardableResult
    static func delete(
        _ family: IPFamily,
        transport: ServicePort.TransportProtocol? = nil,
        where isStale: (Flow) -> Bool
    ) throws(SyscallError) -> Int {
        let header = Self.header(for: family)
        var deletions: [[UInt8]] = []
        try Netlink.scan(.netfilter, type: Self.get, body: header + Self.filter(for: transport)) { entry in
            let attributes = NetlinkAttributes(entry.dropFirst(4))
            // A kernel before 5.8 knows no filter.
            guard let original = attributes.nested(CTA_TUPLE_ORIG), let flow = Self.flow(of: attributes),
                transport == nil || original.nested(CTA_TUPLE_PROTO)?.value(CTA_PROTO_NUM)?.first == transport?.number,
                isStale(flow)
            else { return }
            var body = header
            body.appendAttribute(CTA_TUPLE_ORIG, isNested: true) { $0 += original.bytes }
            // The ID and the zone select this very entry, not a successor with the same tuple.
            for (type, value) in attributes where type == CTA_ID.netlinkValue || type == CTA_ZONE.netlinkValue {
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

    /// Calls `visit` with each connection of a family, except for the TCP connections that are unanswered or closed.
    static func scanOpenFlows(_ family: IPFamily, visit: (Flow) -> Void) throws(SyscallError) {
        try Netlink.scan(.netfilter, type: Self.get, body: Self.header(for: family)) { entry in
            let attributes = NetlinkAttributes(entry.dropFirst(4))
            let state = attributes.nested(CTA_PROTOINFO)?.nested(Int(CTA_PROTOINFO_TCP.rawValue))?
                .value(Int(CTA_PROTOINFO_TCP_STATE.rawValue))?.first
            if !Self.closedStates.contains(state ?? 0), let flow = Self.flow(of: attributes) { visit(flow) }
        }
    }

    private static func header(for family: IPFamily) -> [UInt8] {
        [UInt8(family == .ipv4 ? AF_INET : AF_INET6), 0, 0, 0]
    }

    private static func flow(of entry: NetlinkAttributes) -> Flow? {
        guard let request = entry.nested(CTA_TUPLE_ORIG).flatMap(Self.peers),
            let reply = entry.nested(CTA_TUPLE_REPLY).flatMap(Self.peers)
        else { return nil }
        return Flow(source: request.source, destination: request.destination, responder: reply.source)
    }

    /// Returns the attributes that limit a dump to one protocol.
    private static func filter(for transport: ServicePort.TransportProtocol?) -> [UInt8] {
        guard let transport else { return [] }
        var bytes: [UInt8] = []
        bytes.appendAttribute(CTA_TUPLE_ORIG, isNested: true) { tuple in
            tuple.appendAttribute(CTA_TUPLE_PROTO, isNested: true) {
                $0 += Netlink.attribute(CTA_PROTO_NUM, bytes: [transport.number])
            }
        }
        bytes.appendAttribute(CTA_FILTER, isNested: true) {
            $0 += Netlink.attribute(CTA_FILTER_ORIG_FLAGS, Self.filterByProtocol)
            $0 += Netlink.attribute(CTA_FILTER_REPLY_FLAGS, 0)
        }
        return bytes
    }

    /// Reads the addresses and ports of a tuple.
    private static func peers(of tuple: NetlinkAttributes) -> (source: Peer, destination: Peer)? {
        func peer(ipv4: ctattr_ip, ipv6: ctattr_ip, port: ctattr_l4proto) -> Peer? {
            guard let addresses = tuple.nested(CTA_TUPLE_IP),
                let bytes = addresses.value(ipv4) ?? addresses.value(ipv6),
                let address = IPAddress(bytes: Array(bytes))
            else { return nil }
            let port = tuple.nested(CTA_TUPLE_PROTO)?.value(port) ?? []
            return Peer(address: address, port: port.reduce(0) { $0 << 8 | UInt16($1) })
        }
        guard let source = peer(ipv4: CTA_IP_V4_SRC, ipv6: CTA_IP_V6_SRC, port: CTA_PROTO_SRC_PORT),
            let destination = peer(ipv4: CTA_IP_V4_DST, ipv6: CTA_IP_V6_DST, port: CTA_PROTO_DST_PORT)
        else { return nil }
        return (source, destination)
    }
}
