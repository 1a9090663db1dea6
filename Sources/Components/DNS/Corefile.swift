internal import Core

/// The settings that a Corefile, CoreDNS's configuration, gives this server. The guide's page on networking lists them.
struct Corefile: Equatable, Sendable {
    /// The `kubernetes` plugin.
    struct Kubernetes: Equatable, Sendable {
        /// The TTL of the cluster's records, and of negative answers for its names.
        var timeToLiveSeconds: UInt32 = 5
        var answersForPods = true
    }

    /// The `cache` plugin.
    struct Cache: Equatable, Sendable {
        struct Limits: Equatable, Sendable {
            var capacity = 9984
            var secondsMax: UInt32
        }

        var success = Limits(secondsMax: 3600)
        var denial = Limits(secondsMax: 1800)
    }

    /// A `forward` plugin, in one zone of its server block.
    struct Route: Equatable, Sendable {
        var zone = WireName()
        var exceptions: [WireName] = []
        var servers: [UpstreamServer] = []
        /// True if the servers of the node's resolv.conf come after `servers`.
        var usesResolverFile = false
        /// True if the servers are asked in order, not at random.
        var isSequential = false
        var forcesTCP = false
        /// The `cache` plugin of the block.
        var cache: Cache?
    }

    /// The records of a name in a `hosts` plugin.
    struct Host: Equatable, Sendable {
        var addresses: [IPAddress] = []
        var timeToLiveSeconds: UInt32
    }

    /// The address of the `prometheus` plugin; without a host it is that of the DNS server.
    struct MetricsAddress: Equatable, Sendable {
        var host: String?
        var port: Int
    }

    /// The settings without a ConfigMap: the node's own servers, cached for as long as kubeadm's Corefile says.
    static let standard = Corefile(routes: [
        Route(
            usesResolverFile: true,
            isSequential: true,
            cache: Cache(success: .init(secondsMax: 30), denial: .init(secondsMax: 30))
        )
    ])

    var kubernetes = Kubernetes()
    /// The routes, longest zone first.
    var routes: [Route] = []
    var hosts: [WireName: Host] = [:]
    /// The `rewrite name` rules, of which the first that matches counts.
    var rewrites: [NameRewrite] = []
    var templates: [AnswerTemplate] = []
    /// The zones of all server blocks.
    var zones: [WireName] = []
    var metrics: MetricsAddress?

    /// True if a name belongs to a server block: to one of its zones, and to no longer zone of another block.
    func isName(_ name: WireName, in block: [WireName]) -> Bool {
        guard let depth = block.compactMap(name.depth).min() else { return false }
        return !self.zones.contains { name.depth(below: $0) ?? depth < depth }
    }

    /// The index of the route for a name outside the cluster.
    func routeIndex(for name: WireName) -> Int? {
        self.routes.firstIndex { route in
            name.depth(below: route.zone) != nil && !route.exceptions.contains { name.depth(below: $0) != nil }
        }
    }
}
