/// The ports that a NetworkPolicy rule allows.
package struct PolicyPorts: Hashable, Sendable {
    /// The protocol of a port. The raw value is its name in nft.
    package enum Transport: String, CaseIterable, Sendable {
        case tcp, udp, sctp

        /// Parses the API's protocol name. The default is TCP.
        package init?(api name: CoreV1.PortProtocol?) {
            self.init(rawValue: name.flatMap { $0.isEmpty ? nil : $0.rawValue.lowercased() } ?? "tcp")
        }
    }

    /// A named port, whose number the destination pod defines.
    package struct Name: Hashable, Sendable {
        package var transport: Transport
        package var text: String

        package init(transport: Transport, text: String) {
            self.transport = transport
            self.text = text
        }
    }

    private static let range = 0..<65536

    /// True for every port of every protocol, ICMP included.
    package private(set) var isEverything = false
    package private(set) var numbers: [Transport: RangeSet<Int>] = [:]
    package private(set) var names: Set<Name> = []

    /// Creates an empty set of ports.
    package init() {}

    /// The ports of a rule; a rule without any allows everything.
    package init(_ ports: [NetworkingV1.NetworkPolicyPort]) {
        self.isEverything = ports.isEmpty
        var ranges: [Transport: [Range<Int>]] = [:]
        for entry in ports {
            guard let transport = Transport(api: entry.protocol) else { continue }
            guard let port = entry.port else {
                ranges[transport, default: []].append(Self.range)
                continue
            }
            let first = Int(port.intVal)
            let last = Int(entry.endPort ?? port.intVal)
            if !port.strVal.isEmpty {
                self.names.insert(Name(transport: transport, text: port.strVal))
            } else if first <= last, Self.range.contains(first), Self.range.contains(last) {
                ranges[transport, default: []].append(first..<last + 1)
            }
        }
        self.numbers = ranges.mapValues { RangeSet($0) }
    }

    /// The number of ranges and names that describe the ports; at least one.
    package var size: Int { max(1, self.numbers.values.reduce(self.names.count) { $0 + $1.ranges.count }) }

    /// Adds the ports of another rule.
    package mutating func formUnion(_ other: PolicyPorts) {
        guard !self.isEverything else { return }
        guard !other.isEverything else {
            self = other
            return
        }
        self.numbers.merge(other.numbers) { $0.union($1) }
        self.names.formUnion(other.names)
    }

    /// The ports with each name replaced by the destination's numbers for it; a name that it lacks allows nothing.
    package func resolved(by declared: [Name: [Int]]) -> PolicyPorts {
        var ports = self
        ports.names = []
        for name in self.names {
            for number in declared[name] ?? [] where Self.range.contains(number) {
                ports.numbers[name.transport, default: RangeSet()].insert(contentsOf: number..<number + 1)
            }
        }
        return ports
    }

    /// True if the port is allowed. Names count only once they are resolved.
    package func contains(_ number: Int, of transport: Transport) -> Bool {
        self.isEverything || self.numbers[transport]?.contains(number) == true
    }
}
