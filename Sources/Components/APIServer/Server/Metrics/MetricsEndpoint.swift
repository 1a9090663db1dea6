internal import Core
internal import Documents
internal import KubernetesAPI
internal import Store
internal import Transport

/// `/metrics` and `/metrics/slis`: what the server counts, by Kubernetes' names.
struct MetricsEndpoint: Sendable {
    let requests: RequestMetrics
    let counts: ObjectCounts
    let flow: FlowController?
    let audit: AuditTrail?
    let files: ReloadedFiles

    func respond(_ request: ServerRequest, health: HealthMetrics) -> ServerResponse? {
        guard request.method == "GET" || request.method == "HEAD" else { return nil }
        var writer = MetricsWriter()
        switch request.info.path {
        case "/metrics": self.write(to: &writer)
        case "/metrics/slis":
            health.write(to: &writer)
            if let usage = ProcessUsage() { Self.writeStart(usage, to: &writer) }
        default: return nil
        }
        var response = ServerResponse.text(writer.text)
        response.headers.set("content-type", "text/plain; version=0.0.4; charset=utf-8")
        return response
    }

    private func write(to writer: inout MetricsWriter) {
        self.requests.write(to: &writer)
        writer.add(
            "apiserver_storage_objects",
            .gauge,
            "Stored objects by resource, as of the last count.",
            self.counts.all.map { (MetricsWriter.label("resource", $0.key.description), $0.value) }
        )
        if let flow = self.flow { FlowMetrics.write(flow.snapshot(), to: &writer) }
        if let audit = self.audit { Self.write(audit, to: &writer) }
        self.files.writeMetrics(to: &writer)
        Self.writeProcess(to: &writer)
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

    private static func writeProcess(to writer: inout MetricsWriter) {
        let version = ServerVersion().json
        let labels = ["gitVersion", "major", "minor", "platform"].compactMap { key in
            version[key]?.string.map { (key, $0) }
        }
        writer.add(
            "kubernetes_build_info",
            .gauge,
            "Build information.",
            [
                (
                    labels.map { key, value in
                        let name = key == "gitVersion" ? "git_version" : key
                        return MetricsWriter.label(name, value)
                    }.joined(separator: ","), 1
                )
            ]
        )
        guard let usage = ProcessUsage() else { return }
        writer.add("process_cpu_seconds_total", .counter, "CPU time, in seconds.", usage.cpuSeconds)
        writer.add("process_resident_memory_bytes", .gauge, "Resident memory, in bytes.", usage.residentBytes)
        Self.writeStart(usage, to: &writer)
        writer.add("process_virtual_memory_bytes", .gauge, "Address space.", usage.virtualBytes)
    }

    private static func writeStart(_ usage: ProcessUsage, to writer: inout MetricsWriter) {
        writer.add("process_start_time_seconds", .gauge, "Start time, in Unix seconds.", usage.startSeconds)
    }
}
