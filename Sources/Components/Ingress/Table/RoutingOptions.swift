/// The parts of an action that most actions lack. A node ignores those that it does not know, so none may guard a
/// backend.
struct RoutingOptions: Hashable, Codable, Sendable {
    /// Cross-origin resource sharing. The proxy answers preflight requests itself.
    struct CORS: Hashable, Codable, Sendable {
        /// Origins such as `https://*.example:8443`, or `*`.
        var origins: [String]
        var methods: [String] = []
        var headers: [String] = []
        var exposedHeaders: [String] = []
        var allowsCredentials = false
        var maxAgeSeconds = 5
        /// True for ingress-nginx's meaning: `*` is sent as it is, a wildcard stands for one label, and every OPTIONS
        /// request is a preflight. In the Gateway API's, `*` is answered with what the client asked for.
        var followsNginx = false
    }

    /// A cookie that keeps a client with one endpoint, on every node, and with one of a rule's weighted actions.
    struct Affinity: Hashable, Codable, Sendable {
        var cookie: String
        var path = "/"
        /// The cookie's lifetime; nil for a session cookie.
        var maxAgeSeconds: Int?
        /// Further attributes, such as `SameSite=Lax`. `Secure` is added over HTTPS in any case.
        var attributes: [String] = []
    }

    /// Limits for each client address, which each node counts for itself. Zero means no limit.
    struct Limits: Hashable, Codable, Sendable {
        static let countMax = 100_000
        static let burstFactorMax = 60

        /// The name under which actions share their counters.
        var zone = ""
        var connections = 0
        var perSecond = 0
        var perMinute = 0
        var burstFactor = 5
        var exemptSources: [String] = []
    }

    /// A new path and query, or a URL to redirect to, made of the captures of the rule's pattern.
    struct Rewrite: Hashable, Codable, Sendable {
        var pattern: RoutingPattern
        var target: RequestTemplate
    }

    /// A redirect that takes the place of the backend.
    struct Redirect: Hashable, Codable, Sendable {
        var location: RequestTemplate
        var status: Int
    }

    /// A Service that answers in the place of a backend that has no endpoints, or that has sent one of the statuses.
    struct ErrorPages: Hashable, Codable, Sendable {
        var service: ServiceBackend
        var statuses: [Int]
        var headers: [RequestTemplate.Header]
    }

    /// The replacement of a prefix in a response's header field.
    struct Replacement: Hashable, Codable, Sendable {
        /// The text that is changed.
        enum Place: String, Codable, Sendable { case location, cookiePath, cookieDomain }

        var place: Place
        var old: String
        var new: RequestTemplate
    }

    var cors: CORS?
    var affinity: Affinity?
    /// The key by which endpoints are chosen, with consistent hashing.
    var hashKey: RequestTemplate?
    var limits: Limits?
    var bodyBytesMax: Int?
    var connectMilliseconds: Int?
    /// The time for which a WebSocket may be idle.
    var tunnelMilliseconds: Int?
    var rewrite: Rewrite?
    var redirect: Redirect?
    var errorPages: ErrorPages?
    var requestHeaders: [RequestTemplate.Header]?
    /// True to send `X-Request-ID`, `X-Scheme` and `X-Forwarded-Scheme`, as ingress-nginx does.
    var sendsNginxHeaders: Bool?
    var responseHeaders: [RequestTemplate.Header]?
    var replacements: [Replacement]?
    /// The value of `Strict-Transport-Security`, which is sent over HTTPS only.
    var strictTransport: String?
    /// The CIDRs whose clients need not authenticate.
    var admittedSources: [String]?
}
