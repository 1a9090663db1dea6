internal import Core
internal import KubernetesAPI

/// Writes the chain of one tier of admin policies, for one direction and family. The chain accepts, drops, or returns
/// for a Pass and if no rule matches.
///
/// The order of rules is resolved here, so that a packet costs three lookups and a port match however many rules there
/// are.
struct AdminWriter {
    private let rules: AdminRules
    private let words: PolicyWords
    /// The name of the tier's chain.
    let name: String
    private var verdicts: [AdminRules.Decision: String] = [:]
    private(set) var table: NftTable

    init(_ rules: AdminRules, tier: AdminPolicy.Tier, words: PolicyWords, table: NftTable) {
        self.rules = rules
        self.words = words
        self.name = "\(words.name)-\(tier.rawValue)"
        self.table = table
    }

    /// - Parameter peers: the addresses of all pods of the cluster.
    mutating func write(peers: [PolicyPod.Identity: [PolicyAddress]]) {
        let classes = self.peerVerdicts(peers)
        let networks = self.networkVerdicts()
        self.table.collections["\(self.name)-peers"] = .init(mapOf: self.words.verdictsType, classes)
        self.table.collections["\(self.name)-pods"] = .init(mapOf: self.words.verdictsType, networks)
        // A class is entered by `goto`, so its verdict is final. It already covers the networks that its pods lie in.
        self.table.chains[self.name] = .init(rules: [
            "\(self.words.peer) vmap @\(self.name)-peers", "\(self.words.pod) vmap @\(self.name)-pods",
        ])
    }

    /// Maps each pod that a selector matches to the chain of its class. A class is the pods that the same rules match.
    private mutating func peerVerdicts(_ pods: [PolicyPod.Identity: [PolicyAddress]]) -> [String: String] {
        var verdicts: [String: String] = [:]
        let hasNetworks = self.rules.rules.contains { !$0.networks.isEmpty }
        for (pod, addresses) in pods {
            let selecting = self.rules.indices(selecting: pod)
            guard !selecting.isEmpty else { continue }
            let own = addresses.filter(self.words.family.includes)
            for (containing, members) in Dictionary(
                grouping: own,
                by: { hasNetworks ? self.rules.indices(containing: $0) : [] }
            ) {
                let verdict = "goto " + self.classChain(of: selecting + containing, declared: pod.ports)
                for address in members { verdicts[NftText.address(address)] = verdict }
            }
        }
        return verdicts
    }

    private mutating func classChain(of matching: [Int], declared: [PolicyPorts.Name: [Int]]) -> String {
        let hasNames =
            self.words.direction == .egress && matching.contains { !self.rules.rules[$0].ports.names.isEmpty }
        let declared = hasNames ? declared : [:]
        let name =
            "\(self.name)-class-\(NftText.fingerprint([declared.hashValue] + matching.map { self.rules.ids[$0] }))"
        guard self.table.chains[name] == nil else { return name }
        var verdicts: [String: String] = [:]
        for group in self.rules.groups {
            guard let verdict = self.verdict(for: self.rules.decision(for: group, by: matching, declared: declared))
            else { continue }
            for address in self.words.texts(group.addresses) { verdicts[address] = verdict }
        }
        self.table.collections[name] = .init(mapOf: self.words.verdictsType, verdicts)
        self.table.chains[name] = .init(rules: ["\(self.words.pod) vmap @\(name)"])
        return name
    }

    /// Maps each pod of the node to the chain for the networks and nodes that its rules name, if they name any.
    private mutating func networkVerdicts() -> [String: String] {
        var verdicts: [String: String] = [:]
        let pieces = self.rules.rules.map(\.networks).disjointPieces(of: self.words.family)
        for group in self.rules.groups {
            var entries: [String: String] = [:]
            for (range, matching) in pieces {
                let decision = self.rules.decision(for: group, by: matching, declared: [:])
                entries[NftText.range(range, NftText.address)] = self.verdict(for: decision)
            }
            guard !entries.isEmpty else { continue }
            let chain = self.table.addLookup(of: self.words.peer, in: entries, prefix: "\(self.name)-networks")
            for address in self.words.texts(group.addresses) { verdicts[address] = "goto \(chain)" }
        }
        return verdicts
    }

    /// Returns the nft verdict for a decision; nil if it leaves everything to the next tier.
    private mutating func verdict(for decision: AdminRules.Decision) -> String? {
        guard !decision.ports.isEmpty else { return decision.otherwise == .pass ? nil : decision.otherwise.verdict }
        if let known = self.verdicts[decision] { return known }
        let rules =
            AdminPolicy.Action.allCases.flatMap { NftText.rules(for: decision.ports[$0] ?? [:], verdict: $0.verdict) }
            + [decision.otherwise.verdict]
        let chain = "decision-\(NftText.fingerprint(rules))"
        self.table.chains[chain] = .init(rules: rules)
        self.verdicts[decision] = "goto \(chain)"
        return "goto \(chain)"
    }
}

extension AdminPolicy.Action {
    /// The action as an nft verdict.
    var verdict: String {
        switch self {
        case .allow: "accept"
        case .deny: "drop"
        case .pass: "return"
        }
    }
}
