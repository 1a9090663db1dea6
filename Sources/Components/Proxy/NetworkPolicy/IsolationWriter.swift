internal import Core
internal import KubernetesAPI

/// Writes the chains and verdict maps of NetworkPolicies, for one direction and family, into a table.
///
/// Chains are named by a fingerprint of what they stand for, so that equal ones are shared, and a new pod changes
/// elements alone. Ranges lie in anonymous sets, which are replaced with their rule and never changed.
struct IsolationWriter {
    private let isolation: PodIsolation
    private let words: PolicyWords
    private var portVerdicts: [PolicyPorts: String] = [:]
    private(set) var table: NftTable

    init(_ isolation: PodIsolation, words: PolicyWords, table: NftTable) {
        self.isolation = isolation
        self.words = words
        self.table = table
    }

    private var name: String { self.words.name }

    /// - Parameters:
    ///   - peers: the addresses of all pods of the cluster.
    ///   - tiers: the chains of admin policies, which come first.
    mutating func write(peers: [PolicyPod.Identity: [PolicyAddress]], after tiers: [String]) {
        let pods = self.podVerdicts()
        let classes = self.peerVerdicts(peers)
        self.table.collections["\(self.name)-pods"] = .init(mapOf: self.words.verdictsType, pods)
        self.table.collections["\(self.name)-peers"] = .init(mapOf: self.words.verdictsType, classes)
        let hairpin =
            "ct status dnat \(self.words.source) . \(self.words.destination) @hairpins\(self.words.suffix) accept"
        // An address that is not known is in no map, and neither is a link-local one.
        let own = ["\(self.words.pod) vmap @\(self.name)-pods", "\(self.words.peer) vmap @\(self.name)-peers", "drop"]
        self.table.chains[self.name] = .init(rules: [hairpin] + tiers.map { "jump \($0)" } + own)
    }

    /// Gives each address of a peer the ports that an `ipBlock` grants to any of them. Call it after `write`.
    mutating func equate(_ addresses: [PolicyAddress], of pod: PolicyPod.Identity) {
        let blocks = self.isolation.blocks.filter { addresses.contains(where: $0.addresses.contains) }
        guard !blocks.isEmpty else { return }
        let selectors = self.isolation.selectors(in: pod.namespace).filter { $0.pods.matches(pod.labels) }
        let verdict = "jump " + self.classChain(of: selectors.map(\.peer) + blocks.map(\.peer), declared: pod.ports)
        let map = "\(self.name)-peers"
        for address in self.words.texts(addresses) { self.table.collections[map]?.elements[address] = verdict }
    }

    /// For each pod of the node: `accept` if it is not isolated, else the chain of its address blocks, if it has any.
    private mutating func podVerdicts() -> [String: String] {
        var verdicts: [String: String] = [:]
        for address in self.words.texts(self.isolation.open) { verdicts[address] = "accept" }
        for group in self.isolation.groups {
            var entries: [String: String] = [:]
            for (range, ports) in self.disjointBlocks(of: group.grants) {
                entries[NftText.range(range, NftText.address)] = self.verdict(for: ports)
            }
            guard !entries.isEmpty else { continue }
            let chain = self.table.addLookup(of: self.words.peer, in: entries, prefix: "\(self.name)-blocks")
            for address in self.words.texts(group.addresses) { verdicts[address] = "jump \(chain)" }
        }
        return verdicts
    }

    /// Splits the address blocks into disjoint ranges, each with the ports of all blocks that contain it.
    private func disjointBlocks(of grants: ParsedPolicy.Grants) -> [(Range<PolicyAddress>, PolicyPorts)] {
        var ranges: [PolicyPorts: [Range<PolicyAddress>]] = [:]
        for case (.addresses(let addresses), let ports) in grants { ranges[ports, default: []] += addresses.ranges }
        let layers = Array(ranges)
        return layers.map { RangeSet($0.value) }.disjointPieces(of: self.words.family).map { range, indices in
            (range, indices.reduce(into: PolicyPorts()) { $0.formUnion(layers[$1].key) })
        }
    }

    /// Maps each pod that a rule names to the chain of its class. A class is the pods that the same peers match.
    private mutating func peerVerdicts(_ pods: [PolicyPod.Identity: [PolicyAddress]]) -> [String: String] {
        var verdicts: [String: String] = [:]
        var selectors: [String: [PodIsolation.Selector]] = [:]
        // A named port in an egress rule with an ipBlock is resolved against the pods in the block.
        let blocks = self.isolation.blocks.filter(\.peer.hasNamedPorts)
        for (pod, addresses) in pods {
            let candidates = selectors[pod.namespace] ?? self.isolation.selectors(in: pod.namespace)
            selectors[pod.namespace] = candidates
            let selected = candidates.filter { $0.pods.matches(pod.labels) }.map(\.peer)
            let parts = Dictionary(grouping: addresses.filter(self.words.family.includes)) { address in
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
            for address in self.words.texts(self.isolation.groups[group].addresses) { verdicts[address] = verdict }
        }
        self.table.collections[name] = .init(mapOf: self.words.verdictsType, verdicts)
        self.table.chains[name] = .init(rules: ["\(self.words.pod) vmap @\(name)"])
        return name
    }

    /// The verdict that accepts packets to these port numbers; nil if there are none.
    private mutating func verdict(for ports: PolicyPorts) -> String? {
        guard !ports.isEverything else { return "accept" }
        guard !ports.numbers.isEmpty else { return nil }
        if let known = self.portVerdicts[ports] { return known }
        let rules = NftText.rules(for: ports.numbers, verdict: "accept")
        let chain = "ports-\(NftText.fingerprint(rules))"
        self.table.chains[chain] = .init(rules: rules)
        self.portVerdicts[ports] = "jump \(chain)"
        return "jump \(chain)"
    }
}
