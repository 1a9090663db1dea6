/// A match on requests, and the weighted actions among which the matching requests are split.
struct RoutingRule: Hashable, Codable, Sendable {
    /// A match on the path.
    enum Path: Hashable, Codable, Sendable {
        case exact(String)
        /// Whole segments, without a slash at the end: the empty prefix matches all.
        case prefix(String)

        init(prefix text: String) { self = .prefix(text.withoutTrailingSlashes) }

        var text: String {
            switch self {
            case .exact(let text), .prefix(let text): text
            }
        }
    }

    /// A match on anything but host and path.
    enum Condition: Hashable, Codable, Sendable {
        case method(String)
        case header(name: String, value: String)
        case query(name: String, value: String)
        case cookie(name: String, value: String)
        case pathSuffix(String)
        /// These three match the whole value, and tell upper from lower case.
        case pathPattern(RoutingPattern)
        case headerPattern(name: String, RoutingPattern)
        case queryPattern(name: String, RoutingPattern)
    }

    /// An action with its share of the requests.
    struct Choice: Hashable, Codable, Sendable {
        var weight = 1
        var action: RoutingAction
    }

    /// The limit on conditions, because a line of HAProxy's configuration has at most 64 words.
    static let conditionsMax = 40

    var host = HostPattern.any
    var path = Path.prefix("")
    var conditions: [Condition] = []
    var choices: [Choice]
    /// The scopes whose narrower hosts the rule may serve: its namespace's and, for a route, its Gateway's.
    var scopes: [RoutingScope]?
    /// A match on the start of the path, in any case, as in nginx. A host's patterns are tried in their order, before
    /// its other rules. It replaces `path`, which is then only an approximation.
    var pattern: RoutingPattern?
}

extension String {
    var withoutTrailingSlashes: String {
        String(decoding: self.utf8.reversed().drop { $0 == UInt8(ascii: "/") }.reversed(), as: UTF8.self)
    }
}
