internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Synchronization
internal import Transport

/// Counts requests, for `/metrics`. State: `Mutex`.
final class RequestMetrics: Sendable {
    /// The metric labels of a request; never client-chosen names, since each would create a permanent series.
    struct Labels: Hashable {
        private var group = ""
        private var resource = ""
        private var scope = ""
        private var subresource = ""
        fileprivate let verb: String
        private var version = ""
        fileprivate var code = 0
        private var isDryRun = false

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
                return
            }
            self.group = info.group
            self.version = info.version
            self.resource = info.resource
            self.subresource = info.subresource
            self.scope =
                !info.name.isEmpty || info.verb == "create"
                ? "resource" : info.namespace.isEmpty ? "cluster" : "namespace"
            self.isDryRun = request.query["dryRun"] == "All"
        }

        func text(code: Bool = false, dryRun: Bool = true, component: Bool = true) -> String {
            var text = code ? "code=\"\(self.code)\"," : ""
            if component { text += "component=\"apiserver\"," }
            if dryRun { text += "dry_run=\"\(self.isDryRun ? "All" : "")\"," }
            text += "group=\"\(self.group)\",resource=\"\(self.resource)\",scope=\"\(self.scope)\","
            text += "subresource=\"\(self.subresource)\",verb=\"\(self.verb)\",version=\"\(self.version)\""
            return text
        }
    }

    private struct State {
        var total: [Labels: Int] = [:]
        var durations: [Labels: Histogram] = [:]
        var sizes: [Labels: Histogram] = [:]
        var longRunning: [Labels: Int] = [:]
        var inflight: [Bool: Int] = [:]
    }

    private static let durationBounds = [
        0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60,
    ]
    private static let sizeBounds = [1_000, 10_000, 100_000, 1e6, 1e7, 1e8, 1e9]

    private let state = Mutex(State())
    private let catalog: ResourceCatalog

    init(catalog: ResourceCatalog) {
        self.catalog = catalog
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
        var labels = labels
        self.state.withLock { state in
            if !request.info.isLongRunning {
                state.durations[labels, default: Histogram(bounds: Self.durationBounds)].record(duration.seconds)
                if case .whole(let bytes) = response.body, labels.verb == "GET" || labels.verb == "LIST" {
                    let size = Double(bytes.readableBytes)
                    state.sizes[labels, default: Histogram(bounds: Self.sizeBounds)].record(size)
                }
            }
            labels.code = response.status
            state.total[labels, default: 0] += 1
        }
    }

    private func change(_ request: ServerRequest, _ labels: Labels, by difference: Int) {
        let isLong = request.info.isLongRunning
        let isMutating = !["get", "list", "watch", "head", "options"].contains(request.info.verb)
        self.state.withLock { state in
            if isLong {
                let count = state.longRunning[labels, default: 0] + difference
                state.longRunning[labels] = count == 0 ? nil : count
            } else {
                state.inflight[isMutating, default: 0] += difference
            }
        }
    }

    func write(to writer: inout MetricsWriter) {
        let state = self.state.withLock { $0 }
        writer.add(
            "apiserver_current_inflight_requests",
            .gauge,
            "Requests in flight, except long-running ones.",
            [(true, "mutating"), (false, "readOnly")].map {
                (MetricsWriter.label("request_kind", $0.1), state.inflight[$0.0] ?? 0)
            }
        )
        writer.add(
            "apiserver_longrunning_requests",
            .gauge,
            "Watches, logs and connections that are open.",
            state.longRunning.map { ($0.key.text(dryRun: false), $0.value) }
        )
        writer.add(
            "apiserver_request_duration_seconds",
            "Request latency, except for long-running requests.",
            state.durations.map { ($0.key.text(), $0.value) }
        )
        writer.add(
            "apiserver_request_total",
            .counter,
            "Requests by verb, resource and code.",
            state.total.map { ($0.key.text(code: true), $0.value) }
        )
        writer.add(
            "apiserver_response_sizes",
            "Response sizes of reads, in bytes.",
            state.sizes.map { ($0.key.text(dryRun: false), $0.value) }
        )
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
