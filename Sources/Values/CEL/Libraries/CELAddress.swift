internal import Core

/// An IP address: what `ip(x)` gives.
struct CELAddress: CELObject, Equatable {
    static let typeName = "net.IP"

    let address: IPAddress

    var typeName: String { Self.typeName }
    var size: Int { self.address.bytes.count }
    var text: String? { self.address.description }

    func equals(_ other: any CELObject) -> Bool { (other as? CELAddress) == self }

    func call(_ method: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        guard arguments.isEmpty else { throw .noSuchOverload }
        switch method {
        case "family": return .int(self.address.isIPv4 ? 4 : 6)
        case "isUnspecified": return .bool(self.address.specialRange == .unspecified)
        case "isLoopback": return .bool(self.address.specialRange == .loopback)
        case "isLinkLocalMulticast": return .bool(self.address.specialRange == .linkLocalMulticast)
        case "isLinkLocalUnicast": return .bool(self.address.specialRange == .linkLocal)
        case "isGlobalUnicast": return .bool(self.address.isGlobalUnicast)
        default: throw .noSuchOverload
        }
    }
}
