internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Transport

/// Counts requests, for `/metrics`.
struct RequestMetrics: Sendable {
    /// The metric labels of a request; never client-chosen names, since each would create a permanent series.
    struct Labels {
        fileprivate static let names = ["group", "resource", "scope", "subresource", "verb", "version"]

        private var group = ""
        private var resource = ""
        private var scope = ""
        private var subresource = ""
        fileprivate let verb: String
        private var version = ""
        fileprivate var dryRun = ""

        init(_ request: ServerRequest, _ resources: ResourceRegistry) {
            let info = request.info
            self.verb = RequestMetrics.verb(of: request)
            let name = GroupVersionResource(group: info.group, version: info.version, resource: info.resource)
            guard info.isResourceRequest, let definition = resources.resource(name),
                info.subresource.isEmpty || definition.subresource(info.subresource) != nil
            else {
                // Only the first segment is used, because a client can name any health check.
                let root = info.path.split(separator: "/").first.map { "/\($0)" } ?? ""
                if HealthEndpoint.serves(root) || info.path == "/metrics" { self.subresource = root }
                if ComponentPages.paths.contains(info.path) { self.resource = String(root.dropFirst()) }
                return
            }
            self.group = info.group
            self.version = info.version
            self.resource = info.resource
            self.subresource = info.subresource
            self.scope =
                !info.name.isEmpty || info.verb == "create"
                ? "resource" : info.namespace.isEmpty ? "cluster" : "namespace"
            if request.query["dryRun"] == "All" { self.dryRun = "All" }
        }

        /// Returns `first`, followed by the values for `names`.
        fileprivate func values(after first: String...) -> [String] {
            first + [self.group, self.resource, self.scope, self.subresource, self.verb, self.version]
        }
    }

    private static let component = "apiserver"
    private static let indicatorBounds = [
        0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60,
    ]

    private let catalog: ResourceCatalog
    private let total: Metric<Int>
    private let terminations: Metric<Int>
    private let inflight: Metric<Int>
    private let longRunning: Metric<Int>
    private let durations: Metric<Histogram>
    private let indicators: Metric<Histogram>
    private let sizes: Metric<Histogram>

    init(catalog: ResourceCatalog, in registry: MetricRegistry) {
        self.catalog = catalog
        self.total = registry.counter(
            "apiserver_request_total",
            help: "Requests by verb, resource and code.",
            labels: ["code", "component", "dry_run"] + Labels.names
        )
        self.terminations = registry.counter(
            "apiserver_request_terminations_total",
            help: "Requests that the server ended to protect itself: rejected or timed out.",
            labels: ["code", "component"] + Labels.names
        )
        self.inflight = registry.gauge(
            "apiserver_current_inflight_requests",
            help: "Requests in flight, except long-running ones.",
            labels: ["request_kind"]
        )
        self.longRunning = registry.gauge(
            "apiserver_longrunning_requests",
            help: "Watches, logs and connections that are open.",
            labels: ["component"] + Labels.names
        )
        self.durations = registry.histogram(
            "apiserver_request_duration_seconds",
            help: "Request latency, except for long-running requests.",
            labels: ["component", "dry_run"] + Labels.names,
            bounds: [0.005, 0.025] + Self.indicatorBounds
        )
        self.indicators = registry.histogram(
            "apiserver_request_sli_duration_seconds",
            help: "Request latency without the time in admission webhooks and in the queues of flow control.",
            labels: ["component"] + Labels.names,
            bounds: Self.indicatorBounds
        )
        self.sizes = registry.histogram(
            "apiserver_response_sizes",
            help: "Response sizes of reads, in bytes.",
            labels: ["component"] + Labels.names,
            bounds: Histogram.bounds(from: 1000, factor: 10, count: 7)
        )
        for kind in ["mutating", "readOnly"] { self.inflight.add(0, to: [kind]) }
    }

    /// Counts a request as started. Returns its labels, which stay the same even if the served resources change.
    func begin(_ request: ServerRequest) -> Labels {
        let labels = Labels(request, self.catalog.resources)
        self.change(request, labels, by: 1)
        return labels
    }

    /// Counts a request whose response is complete or was aborted.
    func end(_ request: ServerRequest, as labels: Labels, _ response: ServerResponse, duration: Duration) {
        self.change(request, labels, by: -1)
        self.total.add(to: labels.values(after: response.status.description, Self.component, labels.dryRun))
        guard !request.info.isLongRunning else { return }
        self.durations.record(duration, for: labels.values(after: Self.component, labels.dryRun))
        let values = labels.values(after: Self.component)
        if labels.dryRun.isEmpty { self.indicators.record(duration - request.notes.excusedTime, for: values) }
        if case .whole(let bytes) = response.body, labels.verb == "GET" || labels.verb == "LIST" {
            self.sizes.record(Double(bytes.readableBytes), for: values)
        }
    }

    /// Counts a request that flow control has rejected, or whose time ran out.
    func countTermination(_ labels: Labels, code: Int) {
        self.terminations.add(to: labels.values(after: code.description, Self.component))
    }

    /// Drops the series of long-running requests that have all ended.
    func prune() { self.longRunning.removeAll { _, count in count == 0 } }

    private func change(_ request: ServerRequest, _ labels: Labels, by difference: Int) {
        guard !request.info.isLongRunning else {
            return self.longRunning.add(difference, to: labels.values(after: Self.component))
        }
        let isMutating = !["get", "list", "watch", "head", "options"].contains(request.info.verb)
        self.inflight.add(difference, to: [isMutating ? "mutating" : "readOnly"])
    }

    /// Returns the verb as Kubernetes' metrics name it: the HTTP method, except for LIST, WATCH, DELETECOLLECTION,
    /// APPLY and CONNECT.
    private static func verb(of request: ServerRequest) -> String {
        let info = request.info
        guard info.isResourceRequest else {
            return ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"].contains(request.method)
                ? request.method : "OTHER"
        }
        if ["exec", "attach", "portforward", "proxy"].contains(info.subresource) { return "CONNECT" }
        switch info.verb {
        case "create": return "POST"
        case "update": return "PUT"
        case "patch":
            let isApply = request.headers.first("content-type")?.hasPrefix("application/apply-patch") == true
            return isApply ? "APPLY" : "PATCH"
        case "get", "list", "watch", "delete", "deletecollection": return info.verb.uppercased()
        default: return "OTHER"
        }
    }
}
