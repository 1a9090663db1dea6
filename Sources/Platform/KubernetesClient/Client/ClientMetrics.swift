internal import Transport

/// The `rest_client_` metrics of client-go, for the requests to one server.
struct ClientMetrics: Sendable {
    private let host: String
    private let requests: Metric<Int>
    private let durations: Metric<Histogram>

    init(_ configuration: ClientConfiguration) {
        self.host = configuration.endpoint.description
        self.requests = configuration.metrics.counter(
            "rest_client_requests_total",
            help: "Requests to the API server, by status code and method.",
            labels: ["code", "host", "method"]
        )
        self.durations = configuration.metrics.histogram(
            "rest_client_request_duration_seconds",
            help: "Time until the API server begins to answer, except for watches.",
            labels: ["host", "verb"],
            bounds: [0.005, 0.025, 0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60]
        )
    }

    /// Counts a request that was sent at `start`. `status` is nil if no answer came.
    func count(_ request: APIRequest, status: Int?, start: Instant) {
        let method = request.verb.method
        self.requests.add(to: [status?.description ?? "<error>", self.host, method])
        guard !request.isLongRunning else { return }
        self.durations.record(SystemWallClock().steady() - start, for: [self.host, method])
    }
}
