internal import KubernetesAPI

/// Writes the chains and verdict maps of one direction into a table.
///
/// Chains are named by a fingerprint of what they stand for, so that equal ones are shared, and a new pod changes
/// elements alone. Ranges lie in anonymous sets, which are replaced with their rule and never changed.
struct IsolationWriter {
    private static let verdicts = "ipv4_addr : verdict"

    private let isolation: PodIsolation
    private let name: String
    /// The packet's fields with the address of the node's pod, and of its peer.
    private let field: (pod: String, peer: String)
    private var portVerdicts: [PolicyPorts: String] = [:]
    private(set) var table: NftTable

    init(_ isolation: PodIsolation, table: NftTable) {
        self.isolation = isolation
        self.name = isolation.direction.rawValue
        self.field = isolation.direction == .ingress ? ("ip daddr", "ip saddr") : ("ip saddr", "ip daddr")
        self.table = table
    }

    /// - Parameter peers: the addresses of all pods of the cluster.
    mutating func write(peers: [PolicyPod.Identity: [Int]]) {
        let (pods, classes) = (self.podVerdicts(), self.peerVerdicts(peers))
        self.table.collections["\(self.name)-pods"] = .init(mapOf: Self.verdicts, pods)
        self.table.collections["\(self.name)-peers"] = .init(mapOf: Self.verdicts, classes)
        // An address that is not known is in no map, and neither is IPv6, for which pods have link-local addresses.
        self.table.chains[self.name] = .init(rules: [
            "\(self.field.pod) vmap @\(self.name)-pods",
            "\(self.field.peer) vmap @\(self.name)-peers",
            "ct status dnat ip saddr . ip daddr @hairpins accept",
            "drop",
        ])
    }

    /// For each pod of the node: `accept` if it is not isolated, else the chain of its address blocks, if it has any.
    private mutating func podVerdicts() -> [String: String] {
        var verdicts: [String: String] = [:]
        for address in self.isolation.open { verdicts[NftText.address(address)] = "accept" }
        for group in self.isolation.groups {
            let entries = Self.disjointBlocks(of: group.grants).compactMap { range, ports in
                self.verdict(for: ports).map { "\(NftText.range(range, NftText.address)) : \($0)" }
            }
            guard !entries.isEmpty else { continue }
            let chain = "\(self.name)-blocks-\(NftText.fingerprint(entries))"
            self.table.chains[chain] = .init(rules: ["\(self.field.peer) vmap { \(entries.joined(separator: ", ")) }"])
            for address in group.addresses { verdicts[NftText.address(address)] = "jump \(chain)" }
        }
        return verdicts
    }

    /// The address blocks cut where they overlap, which nftables refuses: each piece has the ports of all it lies in.
    private static func disjointBlocks(of grants: ParsedPolicy.Grants) -> [(Range<Int>, PolicyPorts)] {
        var ranges: [PolicyPorts: [Range<Int>]] = [:]
        for case (.addresses(let addresses), let ports) in grants { ranges[ports, default: []] += addresses.ranges }
        let layers = Array(ranges)
        // The ranges of one layer neither overlap nor touch, so each of their bounds switches it on or off.
        var switches: [Int: Set<Int>] = [:]
        for (index, layer) in layers.enumerated() {
            for range in RangeSet(layer.value).ranges {
                for bound in [range.lowerBound, range.upperBound] { switches[bound, default: []].insert(index) }
            }
        }
        let bounds = switches.keys.sorted()
        var active: Set<Int> = []
        return zip(bounds, bounds.dropFirst()).map { start, end in
            active.formSymmetricDifference(switches[start] ?? [])
            return (start..<end, active.reduce(into: PolicyPorts()) { $0.formUnion(layers[$1].key) })
        }
    }

    /// For each pod that a rule names: the chain of its class, the pods that the same peers match.
    private mutating func peerVerdicts(_ pods: [PolicyPod.Identity: [Int]]) -> [String: String] {
        var verdicts: [String: String] = [:]
        var selectors: [String: [PodIsolation.Selector]] = [:]
        // A named port in an egress rule with an ipBlock is that of the pods in the block.
        let blocks = self.isolation.blocks.filter(\.peer.hasNamedPorts)
        for (pod, addresses) in pods {
            let candidates = selectors[pod.namespace] ?? self.isolation.selectors(in: pod.namespace)
            selectors[pod.namespace] = candidates
            let selected = candidates.filter { $0.pods.matches(pod.labels) }.map(\.peer)
            let parts = Dictionary(grouping: addresses) { address in
                blocks.isEmpty ? [] : blocks.indices.filter { blocks[$0].addresses.contains(address) }
            }
            for (indices, members) in parts {
                let peers = selected + indices.map { blocks[$0].peer }
                guard !peers.isEmpty else { continue }
                let verdict = "jump " + self.classChain(of: peers, declared: pod.ports)
                for address in members { verdicts[NftText.address(address)] = verdict }
            }
        }
        return verdicts
    }

    /// Writes the chain of a class, and its map from the node's pods to the ports they allow it; returns their name.
    private mutating func classChain(of peers: [PodIsolation.Peer], declared: [PolicyPorts.Name: [Int]]) -> String {
        let declared = peers.contains(where: \.hasNamedPorts) ? declared : [:]
        let name = "\(self.name)-class-\(NftText.fingerprint([declared.hashValue] + peers.map(\.id).sorted()))"
        guard self.table.chains[name] == nil else { return name }
        var verdicts: [String: String] = [:]
        for (group, ports) in self.isolation.ports(for: peers, declared: declared) {
            guard let verdict = self.verdict(for: ports) else { continue }
            for address in self.isolation.groups[group].addresses { verdicts[NftText.address(address)] = verdict }
        }
        self.table.collections[name] = .init(mapOf: Self.verdicts, verdicts)
        self.table.chains[name] = .init(rules: ["\(self.field.pod) vmap @\(name)"])
        return name
    }

    /// The verdict that accepts packets to these port numbers; nil if there are none.
    private mutating func verdict(for ports: PolicyPorts) -> String? {
        guard !ports.isEverything else { return "accept" }
        guard !ports.numbers.isEmpty else { return nil }
        if let known = self.portVerdicts[ports] { return known }
        let rules = PolicyPorts.Transport.allCases.compactMap { transport in
            ports.numbers[transport].map { numbers in
                let ranges = numbers.ranges.map { NftText.range($0) { "\($0)" } }
                return "meta l4proto \(transport.rawValue) th dport { \(ranges.joined(separator: ", ")) } accept"
            }
        }
        let chain = "ports-\(NftText.fingerprint(rules))"
        self.table.chains[chain] = .init(rules: rules)
        self.portVerdicts[ports] = "jump \(chain)"
        return "jump \(chain)"
    }
}

/// Values in nft's words.
enum NftText {
    static func address(_ number: Int) -> String {
        "\(number >> 24).\(number >> 16 & 255).\(number >> 8 & 255).\(number & 255)"
    }

    static func range(_ range: Range<Int>, _ text: (Int) -> String) -> String {
        range.count == 1 ? text(range.lowerBound) : "\(text(range.lowerBound))-\(text(range.upperBound - 1))"
    }

    /// A part of a name. Swift's hashes have a secret key for each process, so that no tenant can craft a policy whose
    /// chain takes the name of another's; a new process replaces the table whole.
    static func fingerprint(_ value: some Hashable) -> String {
        String(UInt(bitPattern: value.hashValue), radix: 36)
    }
}
