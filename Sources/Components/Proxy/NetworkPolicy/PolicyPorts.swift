internal import KubernetesAPI

/// The ports that a NetworkPolicy rule allows.
struct PolicyPorts: Hashable, Sendable {
    /// The protocol of a port. The raw value is its name in nft.
    enum Transport: String, CaseIterable, Sendable {
        case tcp, udp, sctp

        /// Parses the API's protocol name. The default is TCP.
        init?(api name: CoreV1.PortProtocol?) {
            self.init(rawValue: name.flatMap { $0.isEmpty ? nil : $0.rawValue.lowercased() } ?? "tcp")
        }
    }

    /// A named port, whose number the destination pod defines.
    struct Name: Hashable, Sendable {
        var transport: Transport
        var text: String
    }

    private static let range = 0..<65536

    /// True for every port of every protocol, ICMP included.
    private(set) var isEverything = false
    private(set) var numbers: [Transport: RangeSet<Int>] = [:]
    private(set) var names: Set<Name> = []

    /// Creates an empty set of ports.
    init() {}

    /// The ports of a rule; a rule without any allows everything.
    init(_ ports: [NetworkingV1.NetworkPolicyPort]) {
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
    var size: Int { max(1, self.numbers.values.reduce(self.names.count) { $0 + $1.ranges.count }) }

    mutating func formUnion(_ other: PolicyPorts) {
        guard !self.isEverything else { return }
        guard !other.isEverything else {
            self = other
            return
        }
        self.numbers.merge(other.numbers) { $0.union($1) }
        self.names.formUnion(other.names)
    }

    /// The ports with each name replaced by the destination's numbers for it; a name that it lacks allows nothing.
    func resolved(by declared: [Name: [Int]]) -> PolicyPorts {
        var ports = self
        ports.names = []
        for name in self.names {
            for number in declared[name] ?? [] where Self.range.contains(number) {
                ports.numbers[name.transport, default: RangeSet()].insert(contentsOf: number..<number + 1)
            }
        }
        return ports
    }

    func contains(_ number: Int, of transport: Transport) -> Bool {
        self.isEverything || self.numbers[transport]?.contains(number) == true
    }
}
