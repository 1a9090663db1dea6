internal import Core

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
    /// The command for the rows of frontends and backends, without those of servers.
    static let command = "show stat -1 3 -1"

    private var rows: [Row] = []

    /// Parses the CSV text, whose first line names the columns.
    init(_ text: String) {
        let lines = text.split(separator: "\n").map { $0.split(separator: ",", omittingEmptySubsequences: false) }
        guard let names = lines.first, names.first == "# pxname" else { return }
        self.rows = lines.dropFirst().map { Row(zip(names, $0)) { first, _ in first } }
    }

    func write(to writer: inout MetricsWriter) {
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
            let responses = ["1xx", "2xx", "3xx", "4xx", "5xx", "other"].flatMap { code in
                values("hrsp_\(code)"[...], labels: "code=\"\(code)\",")
            }
            writer.add("haproxy_\(side)_http_responses_total", .counter, "HTTP responses, by class.", responses)
            let times = values("rtime").map { ($0.labels, Double($0.1) / 1000) }
            let help = "Average response time of the last 1024 requests."
            writer.add("haproxy_\(side)_response_time_average_seconds", .gauge, help, times)
        }
    }
}
