internal import NIOCore

/// A reverse proxy for one request. It streams bodies both ways and relays upgraded connections.
package enum UpgradeProxy {
    /// Fields that concern one connection only (RFC 9110 §7.6.1), and those that the next server sets for itself.
    private static let dropped: Set<String> = [
        "connection", "host", "keep-alive", "proxy-connection", "transfer-encoding", "te", "trailer", "upgrade",
        "http2-settings",
    ]

    /// Changes the head of the answer before it goes out.
    package typealias Editor = @Sendable (inout HTTPResponseHead) -> Void
    /// Chooses a filter for a response's body from its head; nil leaves the body unchanged.
    package typealias FilterChoice = @Sendable (HTTPResponseHead) -> (any BodyFilter)?
    /// Changes the fields of the request before they go out.
    package typealias Preparation = (inout HTTPHeaders) -> Void

    /// Forwards the request through `client` with this method and path, and sends the response back. Bodies are
    /// streamed. Throws only before anything was answered.
    /// - Returns: the response's status.
    @discardableResult
    package static func forward(
        _ request: HTTPServerRequest,
        _ response: HTTPResponseWriter,
        to client: HTTPClient,
        method: String,
        path: String,
        without: Set<String> = [],
        prepare: Preparation = { _ in },
        edit: Editor = { _ in },
        filter: FilterChoice = { _ in nil }
    ) async throws -> Int {
        var headers: HTTPHeaders = [:]
        for (name, value) in request.head.headers where !Self.dropped.contains(name) && !without.contains(name) {
            headers.append(name, value)
        }
        prepare(&headers)
        let upgrade = Self.upgrade(request.head.headers)
        if let upgrade {
            headers.append("connection", "Upgrade")
            headers.append("upgrade", upgrade)
        }
        let head = HTTPRequestHead(method: method, path: path, headers: headers)
        guard upgrade != nil || Self.hasBody(request) else {
            let answer = try await client.execute(head)
            try await Self.answer(answer, to: response, edit: edit, filter: filter)
            return answer.status
        }
        // A new connection is made on the request's loop.
        let exchange = try await response.eventLoop.host { try await client.open(head) }
        guard upgrade == nil else {
            return try await Self.upgrade(exchange, request: request, response: response, edit: edit, filter: filter)
        }
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                while let bytes = try await request.body.next() { try await exchange.body.write(bytes) }
                try await exchange.body.finish()
            }
            let answer = try await exchange.response()
            try await Self.answer(answer, to: response, edit: edit, filter: filter)
            group.cancelAll()
            return answer.status
        }
    }

    /// The protocol that a request asks to switch to.
    package static func upgrade(_ headers: HTTPHeaders) -> String? {
        guard headers.items("connection").contains(where: { $0.lowercasedASCII() == "upgrade" }) else { return nil }
        return headers.first("upgrade")
    }

    private static func hasBody(_ request: HTTPServerRequest) -> Bool {
        let headers = request.head.headers
        if let length = headers.first("content-length") { return length != "0" }
        return headers.first("transfer-encoding") != nil
            || (request.version == .http2 && !["GET", "HEAD", "OPTIONS", "DELETE"].contains(request.head.method))
    }

    private static func upgrade(
        _ exchange: HTTPClientExchange,
        request: HTTPServerRequest,
        response: HTTPResponseWriter,
        edit: Editor,
        filter: FilterChoice
    ) async throws -> Int {
        let answer = try await exchange.response()
        guard answer.status == 101 else {
            try await Self.answer(answer, to: response, edit: edit, filter: filter)
            return answer.status
        }
        try await response.sendHead(status: 101, headers: answer.headers)
        await response.eventLoop.host { await relay(ServerTunnel(request, response), ClientTunnel(exchange, answer)) }
        return 101
    }

    private static func answer(
        _ answer: HTTPClientResponse,
        to response: HTTPResponseWriter,
        edit: Editor,
        filter choose: FilterChoice
    ) async throws {
        var head = HTTPResponseHead(status: answer.status)
        for (name, value) in answer.headers where !Self.dropped.contains(name) { head.headers.append(name, value) }
        edit(&head)
        var filter = choose(head)
        if filter != nil { head.headers.remove("content-length") }
        try await response.sendHead(status: head.status, headers: head.headers)
        do {
            for try await bytes in answer.body { try await response.write(filter?.receive(bytes) ?? bytes) }
            if let rest = filter?.finish() { try await response.write(rest) }
            try await response.finish()
        } catch {
            response.reset()
        }
    }
}
