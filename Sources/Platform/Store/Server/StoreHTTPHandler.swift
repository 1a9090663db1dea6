internal import Core
internal import NIOCore
internal import RPC
internal import Transport

/// The handler for a store's client port: etcd's gRPC services, their JSON gateway, and a few plain HTTP paths.
struct StoreHTTPHandler: HTTPHandler {
    let member: StoreMember
    let router: GRPCRouter
    let gateway: EtcdGateway

    private var requirement: LeaderRequirement { LeaderRequirement(presence: self.member.status.leaderPresence) }

    func directAnswer(to request: HTTPServerRequest) -> HTTPDirectAnswer? {
        self.requirement.refuses(request) ? nil : self.router.directAnswer(to: request)
    }

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        if request.head.headers.first("content-type")?.hasPrefix("application/grpc") == true {
            guard !self.requirement.refuses(request) else {
                return await self.router.refuse(response, with: LeaderRequirement.error)
            }
            return await self.router.handle(request, response)
        }
        do {
            if let route = GatewayRoute.of(HTTPTarget(request.head.path).path), request.head.method != "OPTIONS" {
                request.connection?.didAuthenticate()
                return try await self.gateway.answer(request, route: route, to: response)
            }
            let answer = await self.answer(request.head)
            let body = ByteBuffer(string: answer.body)
            try await response.respond(status: answer.status, headers: answer.headers, body: body)
        } catch {
            // The client is gone.
            response.reset()
        }
    }

    /// Answers a request that is neither gRPC nor for the gateway.
    func answer(_ request: HTTPRequestHead) async -> PlainResponse {
        // An OPTIONS request is a browser's CORS preflight.
        if request.method == "OPTIONS" { return PlainResponse(status: 200, type: "", body: "") }
        let target = HTTPTarget(request.path)
        switch target.path {
        case "/health", "/version", "/livez", "/readyz":
            return request.method == "GET" ? await self.answer(target) : .methodNotAllowed
        case "/metrics":
            do {
                let text = try self.member.metrics(calls: self.router.counts)
                return PlainResponse(status: 200, type: MetricsWriter.contentType, body: text)
            } catch {
                return PlainResponse(status: 503, type: PlainResponse.text, body: "\(error)\n")
            }
        default:
            return .error(404, target.path.hasPrefix("/v3") ? "Not Found\n" : "404 page not found\n")
        }
    }

    private func answer(_ target: HTTPTarget) async -> PlainResponse {
        let json = "application/json"
        let health = StoreHealth(member: self.member)
        switch target.path {
        case "/health":
            let reason = await health.reason(
                excluding: target.values("exclude"),
                isSerializable: target.values("serializable") == ["true"]
            )
            let text = #"{"health":"\#(reason == nil)","reason":"\#(reason ?? "")"}"#
            return PlainResponse(status: reason == nil ? 200 : 503, type: json, body: text)
        case "/version":
            let version = EtcdMaintenanceService.version
            let cluster = EtcdMaintenanceService.clusterVersion
            return PlainResponse(
                status: 200,
                type: json,
                body: #"{"etcdserver":"\#(version)","etcdcluster":"\#(cluster)"}"#
            )
        default:
            let checks: [StoreHealth.Check] = target.path == "/livez" ? [.serializableRead] : StoreHealth.Check.allCases
            let report = await health.report(checks, excluding: target.values("exclude"))
            guard report.isGood else { return PlainResponse(status: 503, type: PlainResponse.text, body: report.text) }
            return PlainResponse(
                status: 200,
                type: PlainResponse.text,
                body: target.values("verbose").isEmpty ? "ok\n" : report.text + "ok\n"
            )
        }
    }
}

extension StoreHTTPHandler {
    /// A request's path and query, as far as the store's few plain paths need them.
    struct HTTPTarget {
        let path: Substring
        private let query: Substring

        init(_ target: String) {
            let parts = target.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
            self.path = parts[0]
            self.query = parts.count > 1 ? parts[1] : ""
        }

        /// Returns a query parameter's values, in order. A parameter without `=` has an empty value.
        func values(_ name: String) -> [Substring] {
            self.query.split(separator: "&").compactMap { parameter in
                let parts = parameter.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                return parts[0] == name ? (parts.count > 1 ? parts[1] : "") : nil
            }
        }
    }
}
