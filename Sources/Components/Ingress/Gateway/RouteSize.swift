internal import Documents
internal import KubernetesClient

/// An upper bound on what a route adds to the routing table for each of its hosts.
///
/// Matches, backends and filters multiply, so that a small route can stand for gigabytes. The bound is therefore taken
/// from the document, before its rules are read. It is computed in floating point, which cannot overflow.
struct RouteSize {
    /// A list in a route, which is measured once, when it is decoded.
    struct List<Element: Codable & Sendable>: Codable, RandomAccessCollection {
        private let elements: [Element]
        fileprivate let bytes: Double

        init(from decoder: any Decoder) throws {
            self.elements = try [Element](from: decoder)
            self.bytes = RouteSize.bytes(of: try decoder.singleValueContainer().decode(JSONValue.self))
        }

        var startIndex: Int { self.elements.startIndex }
        var endIndex: Int { self.elements.endIndex }
        subscript(index: Int) -> Element { self.elements[index] }

        func encode(to encoder: any Encoder) throws { try self.elements.encode(to: encoder) }
    }

    /// The overhead of one value of a document in the table, in bytes.
    private static let valueBytes = 80.0
    /// The bytes of a rule without its host, its scopes and its match.
    private static let ruleBytes = 150.0
    /// The bytes of an action's TLS settings towards one side, or of its cookie.
    private static let optionBytes = 600.0

    private var rules = 0.0
    private var bytes = 0.0

    /// - Parameter verified: the namespaces that have a BackendTLSPolicy.
    init(_ route: GatewayAPI.Route, verified: Set<String>, verifiesClients: Bool) {
        let origin = Self.valueBytes + Double("\(route.key)".utf8.count)
        for rule in route.spec?.rules ?? [] {
            let backends = rule.backendRefs ?? []
            let matches = max(Self.count(rule.matches), 1)
            let choices = max(Double(backends.count), 1)
            let filters = choices * Self.count(rule.filters) + backends.reduce(0) { $0 + Self.count($1.filters) }
            let isVerified = backends.contains { verified.contains($0.namespace ?? route.key.namespace) }
            let options = [isVerified, verifiesClients, rule.sessionPersistence != nil].count { $0 }
            let frame = Double(TableBuilder.actionBytes) + origin + Double(options) * Self.optionBytes
            let action = frame + Self.bytes(of: rule.filters)
            let actions = choices * action + backends.reduce(0) { $0 + Self.bytes(of: $1.filters) }
            self.rules += matches
            // A filter that rewrites a prefix repeats the path of its match.
            self.bytes += matches * (Self.ruleBytes + actions) + (1 + filters) * Self.bytes(of: rule.matches)
        }
    }

    /// The size with these hosts. A route without any is still read once, for its conditions.
    /// - Parameter scopeBytes: the length of the names of its scopes.
    func total(hosts: [HostPattern], scopeBytes: Int) -> (rules: Int, bytes: Int) {
        let copies = Double(max(hosts.count, 1))
        let names = Double(hosts.reduce(0) { $0 + $1.domain.utf8.count + scopeBytes })
        let most = Double(Int32.max)
        return (Int(min(copies * self.rules, most)), Int(min(copies * self.bytes + names * self.rules, most)))
    }

    private static func count<Element>(_ list: List<Element>?) -> Double { Double(list?.count ?? 0) }

    private static func bytes<Element>(of list: List<Element>?) -> Double { list?.bytes ?? 0 }

    private static func bytes(of value: JSONValue) -> Double {
        switch value {
        case .array(let elements): elements.reduce(Self.valueBytes) { $0 + Self.bytes(of: $1) }
        case .object(let object): object.members.reduce(0) { $0 + Self.bytes(of: $1.value) }
        case .string(let text): Self.valueBytes + Double(PublishedTable.size(ofText: text))
        case .null, .bool, .integer, .double: Self.valueBytes
        }
    }
}
