internal import Documents
internal import NIOCore
internal import RPC
internal import Transport

/// Serves etcd's methods as JSON over plain HTTP, as etcd's gRPC gateway does: `POST /v3/kv/range {"key":"Zm9v"}`.
///
/// A call goes through the same services as one over gRPC, with the same checks. The body is read whole before the call
/// is made; stream responses are sent as they arrive, one per line.
struct EtcdGateway: Sendable {
    let router: GRPCRouter
    /// The maximum body size, which fits the largest request in base64.
    let bodyBytesMax: Int

    /// Answers a request whose path has a route.
    func answer(_ request: HTTPServerRequest, route: GatewayRoute, to response: HTTPResponseWriter) async throws {
        guard request.head.method == "POST" else {
            return try await self.respond(response, PlainResponse.error(405, "Method Not Allowed\n"))
        }
        let requests: [[UInt8]]
        do {
            requests = try await self.requests(of: request, route)
        } catch {
            return try await self.refuse(response, error)
        }
        let context = RPCContext(
            method: route.method,
            metadata: Self.metadata(request.head.headers),
            peer: request.peer
        )
        switch route.kind {
        case .unary: try await self.answer(context, requests: requests, route: route, to: response)
        case .serverStream, .bidirectional:
            try await self.stream(context, requests: requests, route: route, response: response)
        }
    }

    private func requests(of request: HTTPServerRequest, _ route: GatewayRoute) async throws(GRPCStatus) -> [[UInt8]] {
        let body: ByteBuffer
        do {
            body = try await request.collectBody(upTo: self.bodyBytesMax)
        } catch {
            throw GRPCStatus(.resourceExhausted, "\(error)")
        }
        let isStream = route.kind == .bidirectional
        do {
            let schema = route.request
            let messages = try GatewayDecoding.messages(Array(body.readableBytesView), schema, max: isStream ? .max : 1)
            return messages.isEmpty && !isStream ? [[]] : messages.map { $0.protobuf() }
        } catch {
            throw GRPCStatus(isStream ? .unknown : .invalidArgument, error.message)
        }
    }

    private func answer(
        _ context: RPCContext,
        requests: [[UInt8]],
        route: GatewayRoute,
        to response: HTTPResponseWriter
    ) async throws {
        let answer = Answer()
        do {
            try await self.router.call(context, requests) { await answer.set($0) }
            let text = try Self.json(await answer.bytes, route).text
            try await self.respond(response, PlainResponse(status: 200, type: Self.type, body: text))
        } catch {
            try await self.refuse(response, error)
        }
    }

    private func stream(
        _ context: RPCContext,
        requests: [[UInt8]],
        route: GatewayRoute,
        response: HTTPResponseWriter
    ) async throws {
        let start = StreamStart(
            response: response,
            headers: PlainResponse(status: 200, type: Self.type, body: "").headers
        )
        do {
            try await self.router.call(context, requests) { bytes in
                try await start.begin()
                let line = JSONValue.object(JSONObject([("result", try Self.json(bytes, route))]))
                try await response.write(ByteBuffer(string: line.text + "\n"))
            }
        } catch {
            guard await start.hasBegun else { return try await self.refuse(response, error) }
            let status = GRPCStatus(mapping: error)
            let line = JSONValue.object(JSONObject([("error", Self.streamError(status))]))
            try await response.write(ByteBuffer(string: line.text + "\n"))
        }
        try await start.begin()
        try await response.finish()
    }

    private static let type = "application/json"

    private static func json(_ bytes: [UInt8], _ route: GatewayRoute) throws -> JSONValue {
        GatewayEncoding.json(try Message(route.response, protobuf: bytes))
    }

    private func refuse(_ response: HTTPResponseWriter, _ error: any Error) async throws {
        let status = GRPCStatus(mapping: error)
        let body = JSONObject([
            ("error", .string(status.message)), ("code", .integer(Int64(status.code.rawValue))),
            ("message", .string(status.message)),
        ])
        let text = JSONValue.object(body).text
        try await self.respond(
            response,
            PlainResponse(status: status.code.gatewayStatus.code, type: Self.type, body: text)
        )
    }

    private static func streamError(_ status: GRPCStatus) -> JSONValue {
        let (code, reason) = status.code.gatewayStatus
        return .object(
            JSONObject([
                ("grpc_code", .integer(Int64(status.code.rawValue))), ("http_code", .integer(Int64(code))),
                ("message", .string(status.message)), ("http_status", .string(reason)),
            ])
        )
    }

    private func respond(_ response: HTTPResponseWriter, _ answer: PlainResponse) async throws {
        try await response.respond(
            status: answer.status,
            headers: answer.headers,
            body: ByteBuffer(string: answer.body)
        )
    }

    /// The gRPC metadata from a request's headers: `Authorization`, and all with the gateway's prefix.
    private static func metadata(_ headers: HTTPHeaders) -> RPCMetadata {
        let prefix = "grpc-metadata-"
        var metadata = RPCMetadata()
        for (name, value) in headers {
            if name.hasPrefix(prefix) { metadata.append(String(name.dropFirst(prefix.count)), value) }
            if name == "authorization" { metadata.append(name, value) }
        }
        return metadata
    }

    /// The response of a unary call.
    private actor Answer {
        private(set) var bytes: [UInt8] = []

        func set(_ bytes: [UInt8]) { self.bytes = bytes }
    }

    /// Delays the response head until the first message, so that an earlier error can set the HTTP status.
    private actor StreamStart {
        private let response: HTTPResponseWriter
        private let headers: HTTPHeaders
        private(set) var hasBegun = false

        init(response: HTTPResponseWriter, headers: HTTPHeaders) {
            self.response = response
            self.headers = headers
        }

        func begin() async throws {
            guard !self.hasBegun else { return }
            self.hasBegun = true
            try await self.response.sendHead(status: 200, headers: self.headers)
        }
    }
}

extension GRPCCode {
    /// The HTTP status that the gateway of etcd 3.5 has for a code.
    var gatewayStatus: (code: Int, reason: String) {
        switch self {
        case .ok: (200, "OK")
        case .cancelled: (408, "Request Timeout")
        case .invalidArgument, .failedPrecondition, .outOfRange: (400, "Bad Request")
        case .deadlineExceeded: (504, "Gateway Timeout")
        case .notFound: (404, "Not Found")
        case .alreadyExists, .aborted: (409, "Conflict")
        case .permissionDenied: (403, "Forbidden")
        case .unauthenticated: (401, "Unauthorized")
        case .resourceExhausted: (429, "Too Many Requests")
        case .unimplemented: (501, "Not Implemented")
        case .unavailable: (503, "Service Unavailable")
        case .unknown, .internal, .dataLoss: (500, "Internal Server Error")
        }
    }
}
