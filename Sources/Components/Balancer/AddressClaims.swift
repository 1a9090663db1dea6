internal import Core

/// The heartbeat that a node broadcasts on its link: its claims to load balancers' addresses.
///
///     "MLB1" | name length (1) | node name | { kind (1) | address length (1) | address }…
///
/// It is as trustworthy as ARP, with which any station of the link can take an address.
struct AddressClaims: Equatable, Sendable {
    /// The kind of one claim. Zero is the padding of a short frame.
    enum Kind: UInt8, Sendable {
        case candidate = 1
        case holder
        case resigned
    }

    /// IEEE 802's first EtherType for local use. No router forwards it, and no port or firewall rule is needed.
    static let etherType: UInt16 = 0x88B5
    private static let magic = Array("MLB1".utf8)
    /// The number of claims per frame. Even with the longest name, a frame stays below the minimum MTU of IPv6.
    private static let claimsPerFrame = 50

    let node: String
    var claims: [IPAddress: Kind] = [:]

    init(node: String) { self.node = node }

    /// Parses a frame; returns nil if it is not a valid heartbeat.
    init?(frame: [UInt8]) {
        var rest = frame.dropFirst(Self.magic.count)
        guard frame.starts(with: Self.magic), let name = Self.field(from: &rest) else { return nil }
        self.node = String(decoding: name, as: UTF8.self)
        while let kind = rest.popFirst().flatMap(Kind.init) {
            guard let address = Self.field(from: &rest).flatMap(IPAddress.init(bytes:)) else { return nil }
            self.claims[address] = kind
        }
    }

    private static func field(from rest: inout ArraySlice<UInt8>) -> [UInt8]? {
        guard let length = rest.popFirst().map(Int.init), length <= rest.count else { return nil }
        defer { rest = rest.dropFirst(length) }
        return Array(rest.prefix(length))
    }

    /// The frames that carry the claims; empty if there are no claims.
    var frames: [[UInt8]] {
        let name = Array(self.node.utf8.prefix(255))
        let entries = self.claims.map { [$0.value.rawValue, UInt8($0.key.bytes.count)] + $0.key.bytes }
            .sorted { $0.lexicographicallyPrecedes($1) }
        let head = Self.magic + [UInt8(name.count)] + name
        return stride(from: 0, to: entries.count, by: Self.claimsPerFrame).map { start in
            head + entries.dropFirst(start).prefix(Self.claimsPerFrame).joined()
        }
    }
}
