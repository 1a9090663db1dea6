internal import Core
internal import NIOCore
internal import Synchronization

/// Decides whose queries are answered: those from the machine itself and from the given CIDRs.
///
/// A server that answers anybody is an open resolver, which attackers use to flood others (RFC 5358). State: `Mutex`.
final class QueryPermission: Sendable {
    /// Cache TTL of the machine's own addresses, checked when an unknown address queries.
    private static let ownAddressesAge = TimeAmount.seconds(1)

    private struct Own {
        var addresses: Set<UInt128> = []
        var readAt: NIODeadline?
    }

    static let loopback = ["127.0.0.0/8", "::1/128"].compactMap { CIDR($0) }

    private let blocks: [(network: UInt128, hostBits: Int)]
    private let readOwnAddresses: @Sendable () -> [SocketAddress]
    private let own = Mutex(Own())

    init(_ blocks: [CIDR], readOwnAddresses: @escaping @Sendable () -> [SocketAddress] = machineAddresses) {
        self.blocks = blocks.map { (UInt128(mapping: $0.address.bytes), $0.hostBits) }
        self.readOwnAddresses = readOwnAddresses
    }

    /// - Parameter client: an address as `UInt128(mapping:)` has it.
    func includes(_ client: UInt128, now: @autoclosure () -> NIODeadline = .now()) -> Bool {
        self.blocks.contains { ($0.network ^ client) >> $0.hostBits == 0 } || self.isOwn(client, now: now())
    }

    /// True for one of the machine's own addresses. They change, so an unknown one causes a rate-limited reread.
    private func isOwn(_ address: UInt128, now: NIODeadline) -> Bool {
        self.own.withLock { own in
            if own.addresses.contains(address) { return true }
            if let readAt = own.readAt, now - readAt < Self.ownAddressesAge { return false }
            own.addresses = Set(self.readOwnAddresses().compactMap(UInt128.init(mapping:)))
            own.readAt = now
            return own.addresses.contains(address)
        }
    }

    private static func machineAddresses() -> [SocketAddress] {
        ((try? System.enumerateDevices()) ?? []).compactMap(\.address)
    }
}
