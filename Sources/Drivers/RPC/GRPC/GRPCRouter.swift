internal import NIOCore
internal import Synchronization
package import Transport

/// Serves gRPC: finds the method a request is for, runs its handler and answers with its messages and status.
package final class GRPCRouter: HTTPHandler {
    typealias Route = @Sendable (GRPCServerCall) async throws -> Void
    /// Answers a call with one encoded message. Called on an event loop; see `registerDirect`.
    package typealias DirectRoute = @Sendable ([UInt8], GRPCDirectCall) throws -> Void

    private struct Method {
        let counts: GRPCMethodCounts
        let route: Route
        var direct: DirectRoute?
    }

    private let methods = Mutex<[String: Method]>([:])
    private let messageBytesMax: Int
    private let priority: TaskPriority?
    private let admit: @Sendable (RPCContext) async throws -> Void

    /// Creates a router without methods that accepts request messages of up to `messageBytesMax` bytes. If `admit`
    /// throws, the call fails with that status. Direct calls bypass `admit`.
    /// - Parameter priority: that of the handlers' tasks; nil for the usual one.
    package init(
        messageBytesMax: Int = 4 * 1024 * 1024,
        priority: TaskPriority? = nil,
        admit: @escaping @Sendable (RPCContext) async throws -> Void = { _ in }
    ) {
        self.messageBytesMax = messageBytesMax
        self.priority = priority
        self.admit = admit
    }

    package func priority(of request: HTTPServerRequest) -> TaskPriority? { self.priority }

    /// Adds a method by its path, with its messages as bytes. A later method with the same path replaces an earlier
    /// one.
    func add(_ path: String, kind: GRPCMethodCounts.Kind, route: @escaping Route) {
        let method = Method(counts: GRPCMethodCounts(path: path, kind: kind), route: route)
        self.methods.withLock { $0[path] = method }
    }

    /// The call metrics of each method, sorted by path.
    package var counts: [GRPCMethodCounts] {
        self.methods.withLock { $0.values.map(\.counts) }.sorted { $0.path < $1.path }
    }

    /// Serves a unary method with encoded messages, without a task per call. `handler` runs on the connection's event
    /// loop: it must not block, but may keep the call and finish it later from any thread. An error that it throws
    /// becomes the call's status.
    package func registerDirect(_ path: String, _ handler: @escaping DirectRoute) {
        self.add(path, kind: .unary) { call in
            let bytes = try await call.unaryMessage()
            let answer = try await GRPCDirectCall.answer(to: bytes, of: call.context, by: handler)
            try await call.finish(withFramed: answer)
        }
        self.methods.withLock { $0[path]?.direct = handler }
    }

    package func directAnswer(to request: HTTPServerRequest) -> HTTPDirectAnswer? {
        guard let method = self.methods.withLock({ $0[request.head.path] }), let route = method.direct,
            Self.rejectionStatus(of: request) == nil
        else { return nil }
        let headers = request.head.headers
        // Unusual calls are left to `handle`, which reports the error.
        if let timeout = headers.first("grpc-timeout"), GRPCTimeout.parse(timeout) == nil { return nil }
        if let encoding = headers.first("grpc-encoding"), encoding != "identity" { return nil }
        request.connection?.didAuthenticate()
        let messageBytesMax = self.messageBytesMax
        return { body, response in
            let call = GRPCDirectCall(request: request, response: response, counts: method.counts)
            method.counts.didStart()
            do {
                let message = try GRPCDeframer.only(body, messageBytesMax: messageBytesMax)
                method.counts.didReceive()
                try route(message, call)
            } catch {
                call.fail(error)
            }
        }
    }

    package func handle(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async {
        do {
            if let rejectionStatus = Self.rejectionStatus(of: request) {
                return try await response.respond(status: rejectionStatus, headers: ["content-type": "text/plain"])
            }
            // A gRPC port that does not require client certificates is open to everyone who reaches it.
            request.connection?.didAuthenticate()
            try await self.answer(request, response)
        } catch {
            // The response cannot be sent any more: the client is gone or has its own deadline.
            response.reset()
        }
    }

    /// Answers a call with the status that an error stands for, without looking at its messages.
    package func refuse(_ response: HTTPResponseWriter, with error: any Error) async {
        do {
            var head: HTTPHeaders = ["content-type": "application/grpc"]
            for (name, value) in GRPCServerCall.trailers(GRPCStatus(mapping: error)) { head.append(name, value) }
            try await response.respond(status: 200, headers: head)
        } catch {
            response.reset()
        }
    }

    /// Returns the HTTP status for a request that is not a gRPC call; nil if it is one.
    private static func rejectionStatus(of request: HTTPServerRequest) -> Int? {
        guard request.head.headers.first("content-type")?.hasPrefix("application/grpc") == true else { return 415 }
        return request.head.method == "POST" ? nil : 405
    }

    /// The status for an unknown method or an unknown service.
    private func unknown(_ path: String) -> GRPCStatus {
        let parts = path.dropFirst().split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count > 1, let method = parts.last else {
            return GRPCStatus(.unimplemented, "malformed method name: \"\(path)\"")
        }
        let service = path.dropFirst().dropLast(method.count + 1)
        let isKnown = self.methods.withLock { methods in
            methods.keys.contains { $0.dropFirst().hasPrefix(service + "/") }
        }
        return GRPCStatus(
            .unimplemented,
            isKnown ? "unknown method \(method) for service \(service)" : "unknown service \(service)"
        )
    }

    private func answer(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async throws {
        let headers = request.head.headers
        let timeout = headers.first("grpc-timeout").map(GRPCTimeout.parse)
        let context = RPCContext(
            method: request.head.path,
            metadata: RPCMetadata(received: headers),
            peer: request.peer,
            timeout: timeout ?? nil
        )
        let method = self.methods.withLock { $0[request.head.path] }
        let call = GRPCServerCall(
            request.body,
            response,
            context: context,
            messageBytesMax: self.messageBytesMax,
            counts: method?.counts
        )
        if let timeout, timeout == nil {
            return try await call.finish(GRPCStatus(.internal, "grpc-timeout cannot be parsed"))
        }
        if let encoding = headers.first("grpc-encoding"), encoding != "identity" {
            context.appendInitial("grpc-accept-encoding", "identity")
            return try await call.finish(GRPCStatus(.unimplemented, "message encoding \(encoding) is not supported"))
        }
        guard let method else {
            return try await call.finish(self.unknown(request.head.path))
        }
        if let timeout = context.timeout {
            response.cancelHandler(after: timeout)
        }
        try await self.run(method, call: call, response: response)
    }

    private func run(_ method: Method, call: GRPCServerCall, response: any GRPCResponse) async throws {
        method.counts.didStart()
        defer { call.didEnd(.cancelled) }
        do {
            try await self.admit(call.context)
            try await method.route(call)
        } catch  where !response.isOver {
            try await call.finish(response.isExpired ? .deadlineExceeded : GRPCStatus(mapping: error))
        }
    }

    /// Calls a method in-process with encoded messages, for code that serves it over another protocol. `deliver`
    /// receives the response messages in order. Throws `GRPCStatus` if the call fails.
    package func call(
        _ context: RPCContext,
        _ requests: [[UInt8]],
        deliver: @escaping @Sendable ([UInt8]) async throws -> Void
    ) async throws {
        guard let method = self.methods.withLock({ $0[context.method] }) else { throw self.unknown(context.method) }
        var body = ByteBuffer()
        for request in requests { body.writeImmutableBuffer(GRPCDeframer.frame(request)) }
        let response = GRPCLocalResponse(deliver: deliver)
        let call = GRPCServerCall(
            HTTPBody(body),
            response,
            context: context,
            messageBytesMax: self.messageBytesMax,
            counts: method.counts
        )
        try await self.run(method, call: call, response: response)
        if let status = response.status { throw status }
    }
}
