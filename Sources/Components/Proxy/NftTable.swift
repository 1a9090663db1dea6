/// The desired content of an nftables table, in nft's syntax.
///
/// The host's nft reads these tables too, and 1.0.6 has crashed on some that the bundled 1.1.3 wrote. Before you use
/// a new kind of set or map, run `make test-release` on Debian 12, where the two meet.
package struct NftTable: Hashable, Sendable {
    /// A chain: what it hooks into, if anything, and its rules.
    package struct Chain: Hashable, Sendable {
        /// `type nat hook prerouting priority dstnat; policy accept;`, or nil for a chain that others jump to.
        package var hook: String?
        /// The rules, in order.
        package var rules: [String]

        /// Makes a chain.
        package init(hook: String? = nil, rules: [String] = []) {
            self.hook = hook
            self.rules = rules
        }
    }

    /// A set, or a map when its elements have values.
    package struct Collection: Hashable, Sendable {
        /// The kind of a collection's elements, which also tells who writes them.
        enum Content {
            /// Single keys, which are in `elements`.
            case keys
            /// Ranges of keys, which are in `elements`.
            case ranges
            /// Single keys, which come in an `NftBatch`.
            case bulk
            /// Keys that rules add from the packet path. They time out, and belong to the kernel alone.
            case dynamic
        }

        /// Expressions of the key's type, as in `ip daddr . tcp dport`, for a map with `: verdict` behind them.
        /// Rules may look up any other address or port.
        package var type: String
        /// Keys with their values; the values of a set are empty.
        package var elements: [String: String]
        /// True for a map, false for a set.
        package var isMap: Bool
        var content = Content.keys

        /// True if `elements` has all of the elements.
        var isListed: Bool { self.content == .keys || self.content == .ranges }

        /// Makes a set of elements.
        package init(setOf type: String, _ elements: Set<String> = []) {
            self.type = type
            self.elements = Dictionary(uniqueKeysWithValues: elements.map { ($0, "") })
            self.isMap = false
        }

        /// Makes a set that rules fill.
        package init(dynamicSetOf type: String) {
            self.init(setOf: type)
            self.content = .dynamic
        }

        /// Makes a map.
        package init(mapOf type: String, _ elements: [String: String] = [:]) {
            self.type = type
            self.elements = elements
            self.isMap = true
        }
    }

    /// An address family of nftables.
    package enum Family: String, Hashable, Sendable {
        /// IPv4.
        case ip
        /// IPv4 and IPv6.
        case inet
    }

    /// A rule in front of a chain's others that passes all packets to a `PacketQueue`. The chain must never change.
    struct Queue: Hashable, Sendable {
        var chain: String
        var number: UInt16
    }

    /// The table's name.
    package var name: String
    /// The address family, which decides the packets that the table's hooks see.
    package var family: Family
    /// The sets and maps by name.
    package var collections: [String: Collection] = [:]
    /// The chains by name.
    package var chains: [String: Chain] = [:]
    var queue: Queue?

    /// An empty table.
    package init(name: String, family: Family = .ip) {
        self.name = name
        self.family = family
    }

    /// The names of the collections whose elements come in an `NftBatch`.
    var bulkCollections: [String] { self.collections.filter { $0.value.content == .bulk }.keys.sorted() }

    /// Adds a chain that looks up a field in a map of disjoint ranges, and returns its name. That follows from the
    /// content, so that the ranges never change in place.
    mutating func addLookup(of field: String, in verdicts: [String: String], prefix: String) -> String {
        let name = "\(prefix)-\(NftText.fingerprint(verdicts))"
        var map = Collection(mapOf: "\(field) : verdict", verdicts)
        map.content = .ranges
        self.collections[name] = map
        self.chains[name] = Chain(rules: ["\(field) vmap @\(name)"])
        return name
    }

    /// This table with the chains and collections that only `previous` has.
    func keepingLeftovers(of previous: NftTable) -> NftTable {
        var table = self
        table.chains.merge(previous.chains) { own, _ in own }
        table.collections.merge(previous.collections) { own, _ in own }
        return table
    }
}
