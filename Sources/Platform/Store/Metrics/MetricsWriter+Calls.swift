internal import Core
internal import RPC

extension MetricsWriter {
    /// Adds the call metrics of every method, with the standard gRPC server names and labels, which etcd uses too.
    /// Counters that are still 0 are included, so that rates can be computed from the first increment.
    mutating func add(calls methods: [GRPCMethodCounts]) {
        let labelled = methods.map { ($0, Self.labels(of: $0)) }
        self.add(
            "grpc_server_handled_total",
            .counter,
            "Completed RPCs, by status.",
            labelled.flatMap { counts, labels in
                GRPCCode.allCases.map { ("grpc_code=\"\($0.name)\",\(labels)", counts.handled($0)) }
            }
        )
        self.add(
            "grpc_server_msg_received_total",
            .counter,
            "Messages received.",
            labelled.map { ($0.1, $0.0.received) }
        )
        self.add("grpc_server_msg_sent_total", .counter, "Messages sent.", labelled.map { ($0.1, $0.0.sent) })
        self.add("grpc_server_started_total", .counter, "Started RPCs.", labelled.map { ($0.1, $0.0.started) })
    }

    private static func labels(of counts: GRPCMethodCounts) -> String {
        let parts = counts.path.split(separator: "/")
        let service = parts.first ?? ""
        let method = parts.last ?? ""
        return "grpc_method=\"\(method)\",grpc_service=\"\(service)\",grpc_type=\"\(counts.kind.rawValue)\""
    }
}
