internal import Core
internal import DNSMessages

/// The inline entries of a Corefile's `hosts` plugin.
struct HostTable: Equatable, Sendable {
    var timeToLiveSeconds: UInt32 = 3600
    /// False with the option `no_reverse`.
    var answersForAddresses = true
    private var addresses: [WireName: [IPAddress]] = [:]
    /// The names by their addresses, as `UInt128(mapping:)` has those.
    private var names: [UInt128: [WireName]] = [:]

    mutating func add(_ address: IPAddress, names: [WireName]) {
        for name in names { self.addresses[name, default: []].append(address) }
        self.names[UInt128(mapping: address.bytes), default: []] += names
    }

    /// Adds the records of a query's name. Returns false if the table does not have that name.
    func answer(_ query: borrowing DNSQuery, into reply: inout DNSReply) -> Bool {
        guard !self.addresses.isEmpty else { return false }
        if query.type == .ptr, self.answersForAddresses, let address = UInt128(reverseName: query.name),
            let names = self.names[address]
        {
            for name in names { reply.add(.ptr, seconds: self.timeToLiveSeconds) { $0 += name.bytes + [0] } }
            return true
        }
        guard let addresses = self.addresses[query.name] else { return false }
        for address in addresses {
            reply.add(address: address.bytes[...], for: query.type, seconds: self.timeToLiveSeconds)
        }
        return true
    }
}
