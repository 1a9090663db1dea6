internal import Core

/// A destination of clients that a Service port claims: address, protocol and port.
struct Frontend: Hashable, Sendable {
    var family: IPFamily
    /// The address; nil for a node port, which is open on all addresses of the node.
    var address: IPAddress?
    var transport: ServicePort.TransportProtocol
    var port: UInt16

    /// The key in the verdict maps: `address . protocol . port`.
    var key: [UInt8] { (self.address?.bytes ?? []) + [self.transport.number, 0, 0, 0] + self.port.nftField }
}

extension Frontend {
    /// Reads a key of the verdict maps.
    init?(key: [UInt8], family: IPFamily) {
        let fields = Array(key.suffix(8))
        guard fields.count == 8,
            let transport = ServicePort.TransportProtocol.allCases.first(where: { $0.number == fields[0] })
        else { return nil }
        let address = IPAddress(bytes: Array(key.dropLast(8)))
        self.init(
            family: family,
            address: address,
            transport: transport,
            port: UInt16(fields[4]) << 8 | UInt16(fields[5])
        )
    }
}

extension UInt16 {
    /// A port as a field of a concatenation: in network order, padded to four bytes.
    var nftField: [UInt8] { [UInt8(self >> 8), UInt8(self & 0xFF), 0, 0] }
}
