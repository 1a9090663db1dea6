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
            /// The zones whose answers of this kind are not cached.
            var exceptions: [WireName] = []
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

    /// The plugins of a server block that act before a query is forwarded, for one of its zones.
    struct ServerBlock: Equatable, Sendable {
        var zone = WireName()
        /// The `rewrite name` rules, of which the first that matches counts.
        var rewrites: [NameRewrite] = []
        var templates: [AnswerTemplate] = []
        var hosts = HostTable()
        /// The domains of the `kubernetes` plugin. The cluster's own is served even if it is not among them.
        var clusterDomains: [WireName] = []
        /// The `loadbalance` plugin.
        var shufflesAddresses = false
    }

    /// The address of the `prometheus` plugin; without a host it is that of the DNS server.
    struct MetricsAddress: Equatable, Sendable {
        var host: String?
        var port: Int
    }

    /// The settings without a ConfigMap: the node's own servers, cached for as long as kubeadm's Corefile says.
    static let standard = Corefile(
        routes: [
            Route(
                usesResolverFile: true,
                isSequential: true,
                cache: Cache(success: .init(secondsMax: 30), denial: .init(secondsMax: 30))
            )
        ],
        blocks: [ServerBlock(shufflesAddresses: true)]
    )

    var kubernetes = Kubernetes()
    /// The routes, longest zone first.
    var routes: [Route] = []
    /// The server blocks, longest zone first.
    var blocks: [ServerBlock] = []
    var metrics: MetricsAddress?

    /// The server block that a name belongs to.
    func block(for name: WireName) -> ServerBlock? {
        self.blocks.first { name.depth(below: $0.zone) != nil }
    }

    /// The index of the route for a name outside the cluster.
    func routeIndex(for name: WireName) -> Int? {
        self.routes.firstIndex { route in
            name.depth(below: route.zone) != nil && !route.exceptions.contains { name.depth(below: $0) != nil }
        }
    }
}
