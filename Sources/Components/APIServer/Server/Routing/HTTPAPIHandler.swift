internal import Core
internal import KubernetesAPI
internal import Logging
internal import NIOCore
internal import Synchronization
internal import Transport

/// Adapts the HTTP transport to the router.
struct HTTPAPIHandler: HTTPHandler {
    /// The maximum length of an audit ID chosen by a client.
    private static let auditIDMax = 64
    private static let urgentPaths = ["/healthz", "/livez", "/readyz", "/apis/coordination.k8s.io/"]

    let router: APIRouter
    let metrics: RequestMetrics
    let dashboard: (any HTTPHandler)?
    /// Request timeout; watches and streams are exempt.
    let timeout: Duration
    let clock: any WallClock
    let logger: Logger
    let makeUID: @Sendable () -> String

    func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        if let dashboard, (request.head.path + "/").hasPrefix(APIServer.dashboardPath) {
            return await dashboard.handle(request, response)
        }
        let apiRequest = self.request(request)
        // This breaks the reference cycle from the audit record through the request and its notes.
        defer { apiRequest.notes.audit(nil) }
        let began = self.clock.steady()
        let labels = self.metrics.begin(apiRequest)
        if !apiRequest.info.isLongRunning || apiRequest.info.verb == "watch" { response.limitStalls() }
        let answer = await Self.run(apart: apiRequest.info.isLongRunning) {
            await self.answer(apiRequest, from: request, to: response)
        }
        defer { if let ticket = answer.ticket { self.router.flow?.leave(ticket) } }
        let audit = apiRequest.notes.audit
        if let audit, apiRequest.info.isLongRunning, answer.status < 400 { self.router.audit?.started(audit, answer) }
        var sent = answer
        do {
            if case .forwarded(let forward) = answer.body {
                do {
                    sent.status = try await forward(request, response)
                } catch {
                    // The other server could not even begin to answer.
                    sent = StatusResponse.make(error, for: apiRequest)
                    try await self.send(sent, for: apiRequest, to: response)
                }
            } else {
                try await self.send(answer, for: apiRequest, to: response)
                try await response.waitUntilTaken()
            }
        } catch {
            // The peer is gone, does not read, or the stream can no longer be completed: the transport ends it.
            self.logger.debug(
                "response aborted",
                metadata: [LogKey.path: "\(apiRequest.info.path)", LogKey.error: "\(error)"]
            )
            response.reset()
        }
        self.metrics.end(apiRequest, as: labels, sent, duration: self.clock.steady() - began)
        if apiRequest.notes.isRejected || sent.status == 504 && response.isExpired {
            self.metrics.countTermination(labels, code: sent.status)
        }
        if let audit { self.router.audit?.complete(audit, sent) }
    }

    /// A task keeps its deepest stack until it ends. For a watch that would be 18 KiB which only its start needs.
    /// - Parameter apart: true to run `body` in a child task.
    private static func run(apart: Bool, _ body: @escaping @Sendable () async -> ServerResponse) async -> ServerResponse
    {
        guard apart else { return await body() }
        async let answer = body()
        return await answer
    }

    /// Gives health checks and leases priority over large lists. If they time out, processes are killed and nodes are
    /// considered dead.
    func priority(of request: HTTPServerRequest) -> TaskPriority? {
        Self.urgentPaths.contains(where: request.head.path.hasPrefix) ? .high : nil
    }

    private func request(_ request: HTTPServerRequest) -> ServerRequest {
        let body = request.body
        let chosen = request.head.headers.first("audit-id").flatMap { $0.isEmpty ? nil : $0 }
        let notes = RequestNotes(auditID: chosen.map { String($0.prefix(Self.auditIDMax)) } ?? self.makeUID())
        return ServerRequest(
            method: request.head.method,
            target: request.head.path,
            headers: request.head.headers,
            time: self.clock.now(),
            notes: notes
        ) {
            let bytes = try await body.collect(upTo: RequestBody.sizeBytesMax)
            let array = Array(bytes.readableBytesView)
            notes.audit?.read(array)
            return array
        }
    }

    private func answer(
        _ apiRequest: ServerRequest,
        from request: HTTPServerRequest,
        to response: HTTPResponseWriter
    ) async -> ServerResponse {
        if PercentEncoding.decode(request.head.path[...]).hasTooManyMarks
            || request.head.headers.contains(where: { $0.value.hasTooManyMarks })
        {
            let text = "the request's URL or a header has more than \(String.marksInRowMax) combining marks in a row"
            return StatusResponse.make(StatusError.badRequest(text), for: apiRequest)
        }
        if !apiRequest.info.isLongRunning {
            do {
                response.cancelHandler(after: try RequestDeadline.duration(of: apiRequest, limit: self.timeout))
            } catch {
                return StatusResponse.make(error, for: apiRequest)
            }
        }
        let answer = await self.router.respond(apiRequest, peer: request.peer, on: request.connection)
        return answer.carried(for: apiRequest)
    }

    /// Returns a response's headers, including those that every response has.
    private func headers(of answer: ServerResponse) -> HTTPHeaders {
        var headers = answer.headers
        if headers.first("cache-control") == nil { headers.append("cache-control", "no-cache, private") }
        headers.append("date", TimeText.httpDate(self.clock.now()))
        return headers
    }

    private func send(_ answer: ServerResponse, for request: ServerRequest, to response: HTTPResponseWriter)
        async throws
    {
        var answer = answer
        answer.headers = self.headers(of: answer)
        switch answer.body {
        case .forwarded: throw TransportError(.misuse, "a proxied exchange cannot be sent as a response")
        case .whole(let bytes):
            var bytes = bytes
            var headers = answer.headers
            let isPlain = headers.first("content-encoding") == nil
            if isPlain, ContentCoding.compresses(request, bytes: bytes.readableBytes) {
                bytes = ContentCoding.compress(bytes)
                ContentCoding.tell(&headers)
            }
            // RFC 9110 §8.6: an answer that can have no content has no length either.
            if answer.status != 204 { headers.set("content-length", String(bytes.readableBytes)) }
            let isHead = request.method == "HEAD"
            try await response.respond(status: answer.status, headers: headers, body: isHead ? nil : bytes)
        case .pieces(let pieces): try await self.send(pieces, of: answer, for: request, to: response)
        case .stream(_, let write):
            try await response.sendHead(status: answer.status, headers: answer.headers)
            do {
                try await write(HTTPResponseStream(response: response))
            } catch  where response.isExpired {
                // The stream has timed out, which ends the response normally.
            }
            try await response.finish()
        }
    }

    private func send(
        _ pieces: any ResponsePieces,
        of answer: ServerResponse,
        for request: ServerRequest,
        to response: HTTPResponseWriter
    ) async throws {
        var pieces = pieces
        var headers = answer.headers
        let isCompressed = ContentCoding.compresses(request)
        if isCompressed { ContentCoding.tell(&headers) }
        try await response.sendHead(status: answer.status, headers: headers)
        if request.method == "HEAD" {
            // Only the headers are sent.
        } else if isCompressed {
            try await ContentCoding.compress(pieces, into: response)
        } else {
            while let piece = try await pieces.next() { try await response.write(piece) }
        }
        try await response.finish()
    }

}

extension HTTPAPIHandler {
    /// A stream of an answer that goes out over HTTP.
    struct HTTPResponseStream: ResponseStream {
        let response: HTTPResponseWriter

        func write(_ bytes: ByteBuffer) async throws {
            try await self.response.write(bytes)
        }

        func write(contentsOf chunks: [ByteBuffer]) async throws {
            try await self.response.write(contentsOf: chunks)
        }

        func cancel(after timeout: Duration) {
            self.response.cancelHandler(after: timeout)
        }
    }
}

extension HTTPAPIHandler {
    /// The timeout of a request.
    enum RequestDeadline {
        /// The client's `timeout` parameter, capped at the server's limit; the limit if it is absent.
        static func duration(of request: ServerRequest, limit: Duration) throws -> Duration {
            guard let text = request.query["timeout"] else { return limit }
            guard let nanoseconds = DurationText.decode(text) else {
                throw StatusError.badRequest(
                    "invalid timeout specified in the request URL - time: invalid duration \(GoSyntax.quoted(text))"
                )
            }
            let wanted = Duration.nanoseconds(nanoseconds)
            return wanted > .zero && wanted < limit ? wanted : limit
        }
    }
}
