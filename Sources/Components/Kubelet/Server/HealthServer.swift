internal import Logging
internal import Transport

/// The kubelet's unauthenticated plain HTTP `/healthz` server, for probes by the process that supervises it.
struct HealthServer: Sendable {
    private let server: HTTPServer

    /// Returns nil if no health port is configured.
    init?(_ configuration: Kubelet.Configuration, logger: Logger) throws {
        guard let port = configuration.healthzPort else { return nil }
        self.server = try HTTPServer(
            addresses: [.tcp(host: configuration.healthzAddress, port: port)],
            logger: logger,
            handler: Handler()
        )
    }

    /// Starts listening and returns the bound addresses.
    func bind() async throws -> [HTTPEndpoint] { try await self.server.bind() }

    func run() async throws { try await self.server.run() }

    private struct Handler: HTTPHandler {
        func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
            let target = RequestTarget(request.head.path)
            do {
                switch target.segments {
                case ["healthz"] where target.query["verbose"] != nil:
                    try await KubeletHandler.reply(response, status: 200, text: "[+]ping ok\nhealthz check passed\n")
                case ["healthz"], ["healthz", "ping"]: try await KubeletHandler.reply(response, status: 200, text: "ok")
                default: try await KubeletHandler.reply(response, status: 404, text: "404 page not found\n")
                }
            } catch {
                response.reset()
            }
        }
    }
}
