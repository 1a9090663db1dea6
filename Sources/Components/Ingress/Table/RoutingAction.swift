/// The handling of a request that a rule has matched.
struct RoutingAction: Hashable, Codable, Sendable {
    /// The source of the response.
    enum Target: Hashable, Codable, Sendable {
        case service(ServiceBackend)
        /// A host of nil is the request's; a port of nil is the scheme's.
        case redirect(isTLS: Bool, host: String?, port: Int?, status: Int)
        case status(Int)
    }

    /// A step before the target, or on its response.
    enum Filter: Hashable, Codable, Sendable {
        /// Refuses clients outside these CIDRs.
        case allowSources([String])
        case requestHeader(HeaderChange)
        case responseHeader(HeaderChange)
        case replacePath(String)
        /// Replaces a path prefix. Neither string ends with a slash.
        case replacePrefix(String, with: String)
        case mirror(ServiceBackend, numerator: Int, denominator: Int)
    }

    /// A change of a header field.
    enum HeaderChange: Hashable, Codable, Sendable {
        case set(name: String, value: String)
        case add(name: String, value: String)
        case remove(name: String)
    }

    /// Retries beyond those that all actions get.
    struct Retry: Hashable, Codable, Sendable {
        /// The response codes on which HAProxy can retry.
        static let possibleStatuses: Set = [401, 403, 404, 408, 425, 500, 501, 502, 503, 504]
        static let attemptsMax = 10

        var attempts: Int
        var statuses: [Int] = []
        /// True if, as in nginx, a POST, PATCH or LOCK is not repeated once it has been sent.
        var isOnlyIdempotent: Bool?
    }

    /// Options on the heap, where they do not enlarge every action.
    final class StoredOptions: Hashable, Codable, Sendable {
        let value: RoutingOptions

        init(_ value: RoutingOptions) { self.value = value }
        init(from decoder: any Decoder) throws { self.value = try RoutingOptions(from: decoder) }

        static func == (left: StoredOptions, right: StoredOptions) -> Bool { left.value == right.value }
        func hash(into hasher: inout Hasher) { hasher.combine(self.value) }
        func encode(to encoder: any Encoder) throws { try self.value.encode(to: encoder) }
    }

    /// The longest timeout that HAProxy accepts, nearly 25 days. It stands for no timeout.
    static let timeoutMillisecondsMax = Int(Int32.max)

    var target: Target
    var filters: [Filter] = []
    /// The time for which the backend may be silent; nil: the default.
    var timeoutMilliseconds: Int?
    var retry: Retry?
    var origin: RoutingOrigin?
    /// The guards, which are added with `require(_:)`.
    var guards: [RoutingGuard]?
    /// The storage of `options`; nil while none is set, so that they take no room in the table.
    var storedOptions: StoredOptions?

    var options: RoutingOptions {
        get { self.storedOptions?.value ?? RoutingOptions() }
        set { self.storedOptions = newValue == RoutingOptions() ? nil : StoredOptions(newValue) }
    }

    mutating func require(_ check: RoutingGuard) {
        self.guards = (self.guards ?? []) + [check]
    }
}

/// A port of a Service, to whose endpoints requests go.
struct ServiceBackend: Hashable, Codable, Sendable {
    /// The application protocol of the endpoints.
    enum Scheme: String, Codable, Sendable {
        case http
        /// HTTP/2 without TLS, by prior knowledge.
        case h2c
        /// HTTP/2 or HTTP/1.1, as ALPN has it.
        case https
        case tcp
    }

    /// A DNS name or an IP address, which each node resolves, and a port.
    struct External: Hashable, Codable, Sendable {
        var host: String
        var port: Int
        /// The `namespace/name` of the Service that has this name in the cluster's DNS; its endpoints are used.
        var service: String?
    }

    var namespace: String
    var name: String
    /// The port's name, by which EndpointSlices know it.
    var port: String
    var scheme = Scheme.http
    /// The destination that takes the place of endpoints, as for a Service of type ExternalName.
    var external: External?
    /// The cluster IP and port of a Service that wakes on request, at which connections wait while no pod is ready.
    var wakeAddress: External?

    /// True for the host of a URL, such as an authentication service's, which an Ingress of this cluster may serve.
    var mayBeIngress: Bool { self.external != nil && self.name.isEmpty }
}
