internal import Core
internal import KubernetesAPI
internal import Linux
internal import Transport

/// `/metrics` and `/metrics/slis`: what the server counts, by Kubernetes' names. Also `/statusz` and `/flagz`.
struct MetricsEndpoint: Sendable {
    let registry: MetricRegistry
    let requests: RequestMetrics
    let counts: ObjectCounts
    let budget: CacheBudget
    let flow: FlowController?
    let audit: AuditTrail?
    let files: ReloadedFiles
    let pages: ComponentPages

    func respond(_ request: ServerRequest, health: HealthEndpoint) async -> ServerResponse? {
        guard request.method == "GET" || request.method == "HEAD" else { return nil }
        if let page = self.pages.page(at: request.info.path, accept: request.headers.first("accept")) {
            var response = ServerResponse.text(page.text, status: page.status)
            response.headers.set("content-type", page.contentType)
            for (name, value) in page.fields { response.headers.set(name, value) }
            return response
        }
        var writer = MetricsWriter()
        switch request.info.path {
        case "/metrics": self.write(to: &writer)
        case "/metrics/slis":
            await health.probe()
            writer.addIndicators(health.metrics)
        default: return nil
        }
        var response = ServerResponse.text(writer.text)
        response.headers.set("content-type", MetricsWriter.contentType)
        return response
    }

    private func write(to writer: inout MetricsWriter) {
        self.requests.prune()
        self.registry.write(to: &writer)
        writer.add(
            "apiserver_resource_objects",
            .gauge,
            "Stored objects by resource, as of the last count.",
            self.counts.all.map {
                (MetricsWriter.labels(["group": $0.key.group, "resource": $0.key.resource]), $0.value)
            }
        )
        self.budget.write(to: &writer)
        if let flow = self.flow { FlowMetrics.write(flow.snapshot(), to: &writer) }
        if let audit = self.audit { Self.write(audit, to: &writer) }
        self.files.writeMetrics(to: &writer)
        writer.addBuildInfo()
        writer.addProcess()
    }

    private static func write(_ audit: AuditTrail, to writer: inout MetricsWriter) {
        let counts = audit.log.counts
        writer.add("apiserver_audit_event_total", .counter, "Events that were written.", counts.written)
        writer.add(
            "apiserver_audit_error_total",
            .counter,
            "Events that were lost: the disk was too slow, or failed.",
            [(MetricsWriter.label("plugin", "log"), counts.dropped + counts.failed)]
        )
    }
}
