package import Core

/// HAProxy's answer to `show stat`, as metrics under the names of its own Prometheus exporter. That exporter is not
/// used, because HAProxy would not start if it were built without it, or if the port were taken.
struct HAProxyStatistics {
    private typealias Row = [Substring: Substring]

    private static let columns: [(column: Substring, name: String, kind: MetricsWriter.Kind, help: String)] = [
        ("bin", "bytes_in_total", .counter, "Bytes of requests."),
        ("bout", "bytes_out_total", .counter, "Bytes of responses."),
        ("econ", "connection_errors_total", .counter, "Failed connections to endpoints."),
        ("scur", "current_sessions", .gauge, "Open sessions."),
        ("req_tot", "http_requests_total", .counter, "HTTP requests."),
        ("ereq", "request_errors_total", .counter, "Invalid requests."),
        ("eresp", "response_errors_total", .counter, "Invalid or aborted responses."),
        ("stot", "sessions_total", .counter, "Sessions."),
    ]
    private static let codes = ["1xx", "2xx", "3xx", "4xx", "5xx", "other"]
    /// The command for the rows of frontends and backends, without those of servers.
    static let command = "show stat -1 3 -1"

    private var rows: [Row] = []

    /// Parses the CSV text, whose first line names the columns.
    /// - Parameter prefix: the start of the names of the wanted rows.
    init(_ text: String, prefix: String = "") {
        let lines = text.split(separator: "\n").filter { $0.hasPrefix("#") || $0.hasPrefix(prefix) }.map {
            $0.split(separator: ",", omittingEmptySubsequences: false)
        }
        guard let names = lines.first, names.first == "# pxname" else { return }
        self.rows = lines.dropFirst().map { Row(zip(names, $0)) { first, _ in first } }
    }

    /// Writes the sums over the backends of each Ingress and route.
    func writeOrigins(to writer: inout MetricsWriter) {
        let rows = self.rows.compactMap { row -> (labels: String, row: Row)? in
            guard let parts = row["# pxname"]?.split(separator: ":").map({ String($0) }), parts.count == 4 else {
                return nil
            }
            let service = String(parts[3].split(separator: "_").dropFirst(2).first ?? "")
            return (
                MetricsWriter.labels(["kind": parts[0], "name": parts[2], "namespace": parts[1], "service": service]),
                row
            )
        }
        func sums(_ column: Substring, labels: String = "") -> [(labels: String, UInt64)] {
            let values = rows.map { (labels + $0.labels, $0.row[column].flatMap { UInt64($0) } ?? 0) }
            return Dictionary(values, uniquingKeysWith: &+).map { ($0, $1) }
        }
        let responses = Self.codes.flatMap { sums("hrsp_\($0)"[...], labels: "code=\"\($0)\",") }
        writer.add("martlet_ingress_requests_total", .counter, "Requests, or TCP connections.", sums("stot"))
        writer.add("martlet_ingress_requests_in_flight", .gauge, "Requests that have not ended.", sums("scur"))
        writer.add("martlet_ingress_responses_total", .counter, "HTTP responses, by class.", responses)
        writer.add("martlet_ingress_request_bytes_total", .counter, "Bytes of requests.", sums("bin"))
        writer.add("martlet_ingress_response_bytes_total", .counter, "Bytes of responses.", sums("bout"))
    }

    func write(to writer: inout MetricsWriter) {
        self.writeOrigins(to: &writer)
        for side in ["frontend", "backend"] {
            let rows = self.rows.filter { $0["svname"]?.lowercased() == side }
            func values(_ column: Substring, labels: String = "") -> [(labels: String, UInt64)] {
                rows.compactMap { row in
                    guard let name = row["# pxname"], let value = row[column].flatMap({ UInt64($0) }) else {
                        return nil
                    }
                    return (labels + MetricsWriter.label("proxy", String(name)), value)
                }
            }
            for (column, name, kind, help) in Self.columns {
                writer.add("haproxy_\(side)_\(name)", kind, help, values(column))
            }
            let responses = Self.codes.flatMap { code in
                values("hrsp_\(code)"[...], labels: "code=\"\(code)\",")
            }
            writer.add("haproxy_\(side)_http_responses_total", .counter, "HTTP responses, by class.", responses)
            let times = values("rtime").map { ($0.labels, Double($0.1) / 1000) }
            let help = "Average response time of the last 1024 requests."
            writer.add("haproxy_\(side)_response_time_average_seconds", .gauge, help, times)
        }
    }
}

extension HAProxyProcess {
    /// Readers take turns, or they could occupy all threads while HAProxy hangs.
    private static let statisticsLock = KeyedLock()

    /// Returns HAProxy's metrics, and the PID of the worker with whose start the counters began.
    /// - Parameter origin: `KIND:NAMESPACE:NAME:` for only the sums of one Ingress or route.
    package func metrics(of origin: String?) async throws -> (page: MetricsWriter, worker: String) {
        try await Self.statisticsLock.with(self.directory) {
            try Task.checkCancellation()
            let text = try await self.run(commands: [HAProxyStatistics.command, "show info"])
            return try await offloaded {
                let statistics = HAProxyStatistics(text, prefix: origin ?? "")
                let info = text.suffix(8000).split(separator: "\n")
                func value(_ name: String) -> Int {
                    info.last { $0.hasPrefix(name) }.flatMap { Int($0.dropFirst(name.count)) } ?? 0
                }
                var page = MetricsWriter()
                if origin == nil { statistics.write(to: &page) } else { statistics.writeOrigins(to: &page) }
                page.add(
                    "haproxy_process_dropped_logs_total",
                    .counter,
                    "Lost lines of the access log.",
                    value("DroppedLogs: ")
                )
                return (page, "\(value("Pid: "))")
            }
        }
    }
}
