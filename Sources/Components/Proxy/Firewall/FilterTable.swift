internal import Core

/// Another program's table of packet filter rules, reduced to what decides where Martlet's rule belongs. Pure.
struct FilterTable: Hashable, Sendable {
    /// A rule, by what it does and to how many packets.
    struct Rule: Hashable, Sendable {
        /// The effect on the packets that match.
        enum Effect: Hashable, Sendable {
            case none
            case log
            case accept
            /// A drop or a reject.
            case deny
            case `return`
            /// A jump, or a goto if it does not return. The name is empty if a map chooses the verdict.
            case jump(String, returns: Bool)
        }

        /// The share of all packets that match.
        enum Scope: Comparable, Sendable {
            case all
            /// Whole classes of packets: of one protocol or state, or up to a rate.
            case broad
            /// Packets of certain addresses, links or ports.
            case narrow
        }

        var effect: Effect
        var scope = Scope.all
        /// The comment, if it is that of a Martlet cluster's rule.
        var tag: String?
        /// The number by which nftables knows the rule.
        var handle: UInt64 = 0

        /// Finds the comment of a Martlet cluster in a rule as the kernel encodes it.
        static func tag(in bytes: ArraySlice<UInt8>) -> String? {
            let start = bytes.indices.first { bytes[$0...].starts(with: FilterTable.tagPrefix.utf8) }
            return start.map { String(decoding: bytes[$0...].prefix { $0 != 0 }, as: UTF8.self) }
        }
    }

    /// A chain through which the kernel sends packets.
    struct Entrance: Hashable, Sendable {
        var chain: String
        /// True for packets to the machine itself, false for forwarded ones.
        var isInput: Bool
        var dropsByPolicy: Bool
    }

    /// A chain in which packets that no rule has decided on are refused.
    struct Place: Hashable, Sendable {
        var chain: String
        /// The indices where Martlet's rule follows all specific denials, and precedes the rejection and its logging.
        var indices: ClosedRange<Int>
    }

    /// A change of Martlet's rules. An index counts from 0.
    enum Edit: Hashable, Sendable {
        case insert(chain: String, index: Int)
        case remove(chain: String, index: Int)
    }

    /// The beginning of the comment of Martlet's rules, which the cluster's name follows.
    static let tagPrefix = "traffic of the cluster "
    private static let depthMax = 8

    var name: String
    /// The IP family; nil for both.
    var family: IPFamily?
    /// True for a table of iptables-legacy, false for one of nftables.
    var isLegacy = false
    /// True if the kernel lets only the table's creator change it.
    var isOwned = false
    var entrances: [Entrance] = []
    var chains: [String: [Rule]] = [:]

    var isFirewalld: Bool { self.name == "firewalld" }

    /// The places at which the packets of an entrance are refused; none if it is open.
    func places(behind entrance: Entrance) -> [Place] {
        self.walk(entrance.chain, dropsAtEnd: entrance.dropsByPolicy, depth: 0).places
    }

    /// The places of all entrances, one for each chain.
    var places: [Place] {
        var seen: Set<String> = []
        return self.entrances.flatMap(self.places).filter { seen.insert($0.chain).inserted }
    }

    /// Returns the removals of the rules with this tag that are not at one of the places or, if there are none, the
    /// insertions of those that are missing. The edits of one result do not move each other's indices.
    func edits(tag: String, places: [Place]) -> [Edit] {
        var removals = [Edit]()
        var missing = places
        for (chain, rules) in self.chains.sorted(by: { $0.key < $1.key }) {
            for index in rules.indices.reversed() where rules[index].tag == tag {
                if let found = missing.firstIndex(where: { $0.chain == chain && $0.indices.contains(index) }) {
                    missing.remove(at: found)
                } else {
                    removals.append(.remove(chain: chain, index: index))
                }
            }
        }
        return removals.isEmpty ? missing.map { .insert(chain: $0.chain, index: $0.indices.upperBound) } : removals
    }

    /// Follows a packet that matches no narrow rule through a chain, and tells whether it is refused there.
    private func walk(_ chain: String, dropsAtEnd: Bool, depth: Int) -> (places: [Place], refuses: Bool) {
        guard depth < Self.depthMax else { return ([], false) }
        let rules = self.chains[chain] ?? []
        var places: [Place] = []
        // The index after the last specific denial, and that of the first general log or denial after it.
        var first = 0
        var last = Int?.none
        func end(at index: Int, refuses: Bool) -> ([Place], Bool) {
            (places + (refuses ? [Place(chain: chain, indices: first...(last ?? index))] : []), refuses)
        }
        for (index, rule) in rules.enumerated() where rule.tag == nil {
            switch (rule.effect, rule.scope) {
            case (.deny, .all): return end(at: index, refuses: true)
            case (.accept, .all): return end(at: index, refuses: false)
            case (.return, .all): return end(at: index, refuses: dropsAtEnd)
            case (.deny, .broad), (.log, .all), (.log, .broad): last = last ?? index
            // A chain that lets some packets go on is a test that they must pass, such as that for a local address.
            case (.return, _) where depth > 0: return (places, false)
            case (.deny, .narrow), (.return, _):
                first = index + 1
                last = nil
            // That chain is the administrator's, and whatever it drops is meant to be dropped.
            case (.jump("DOCKER-USER", _), _):
                first = index + 1
                last = nil
            // A general denial that an acceptance follows, such as a rate limit, is not the chain's final one.
            case (.accept, _) where last != nil:
                first = index + 1
                last = nil
            case (.jump(let target, let returns), let scope):
                // firewalld addresses the rules that choose a zone or a policy by index: none may be added there.
                let leadsToZone = self.isFirewalld && (chain.hasSuffix("_ZONES") || target.hasSuffix("_ZONES"))
                let isGeneral = scope != .narrow && !leadsToZone && self.isGeneral(target, depth: depth + 1)
                // Administrators put into these two zones whom they want to ban.
                if scope == .all || leadsToZone && !target.hasSuffix("_drop") && !target.hasSuffix("_block") {
                    let inner = self.walk(target, dropsAtEnd: false, depth: depth + 1)
                    let isEntered = !isGeneral && !(self.isFirewalld && target.hasSuffix("_POLICIES"))
                    if isEntered { places += inner.places }
                    if scope == .all, inner.refuses {
                        return isEntered ? (places, true) : end(at: index, refuses: true)
                    }
                    if scope == .all, !returns { return end(at: index, refuses: dropsAtEnd) }
                }
                (first, last) = isGeneral ? (first, last ?? index) : (index + 1, nil)
            case (.none, _), (.accept, _), (.log, .narrow): break
            }
        }
        return end(at: rules.count, refuses: dropsAtEnd)
    }

    /// True if a chain singles out no packets, as one that only logs and rejects.
    private func isGeneral(_ chain: String, depth: Int) -> Bool {
        guard depth < Self.depthMax, let rules = self.chains[chain] else { return false }
        return rules.allSatisfy { rule in
            guard rule.scope != .narrow else { return rule.tag != nil }
            guard case .jump(let target, _) = rule.effect else { return true }
            return self.isGeneral(target, depth: depth + 1)
        }
    }
}
