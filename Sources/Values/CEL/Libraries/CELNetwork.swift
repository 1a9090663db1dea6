internal import Core

/// A CIDR that keeps the address it was written with: the result of `cidr(x)`.
struct CELNetwork: CELObject, Equatable {
    static let typeName = "net.CIDR"

    private let range: CIDR

    private init(range: CIDR) {
        self.range = range
    }

    /// Parses a CIDR; nil if it is invalid or has an IPv4-mapped address.
    init?(_ text: String) {
        guard let range = CIDR(strict: text), !range.address.isMapped else { return nil }
        self.range = range
    }

    // MARK: a value of the language

    var typeName: String { Self.typeName }
    var text: String? { self.range.description }
    var size: Int { (self.range.prefixLength + 7) / 8 }

    func equals(_ other: any CELObject) -> Bool { (other as? CELNetwork) == self }

    func call(_ method: String, _ arguments: [CELValue]) throws(CELEvaluationError) -> CELValue {
        switch (method, arguments.first) {
        case ("ip", nil): return .object(CELAddress(address: self.range.address))
        case ("prefixLength", nil): return .int(Int64(self.range.prefixLength))
        case ("masked", nil): return .object(CELNetwork(range: self.range.masked))
        case ("containsIP", let other?):
            var value = other
            if case .string = other { value = try CELNetworks.call("ip", other) }
            guard case .object(let object) = value, let ip = object as? CELAddress else { throw .noSuchOverload }
            return .bool(self.range.contains(ip.address))
        case ("containsCIDR", let other?):
            var value = other
            if case .string = other { value = try CELNetworks.call("cidr", other) }
            guard case .object(let object) = value, let network = object as? CELNetwork else { throw .noSuchOverload }
            return .bool(self.range.contains(network.range))
        default: throw .noSuchOverload
        }
    }

    func cost(of method: String, _ arguments: [CELValue]) -> UInt64 {
        guard method == "containsIP" || method == "containsCIDR", let other = arguments.first else { return 1 }
        let size = UInt64(self.size)
        var cost = CELCosts.tenths(size, times: 2)
        if method == "containsCIDR" { cost += CELCosts.tenths(size) + 1 }
        if case .string = other { cost += CELCosts.tenths(UInt64(other.size)) }
        return cost
    }
}
