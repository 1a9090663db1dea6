internal import Core
internal import NIOCore
internal import Transport

/// A request on its way through the server, independent of its transport.
struct ServerRequest: Sendable {
    var method: String
    /// Path and query as sent.
    var target: String
    var info: RequestInfo
    var query: QueryParameters
    var headers: HTTPHeaders
    /// The requesting user, once authenticated.
    var user = User.anonymous
    /// The warnings to send to the client with the response.
    let notes: RequestNotes
    /// The time the request was received.
    var time: Instant
    /// Reads the whole body, up to the limit.
    var body: @Sendable () async throws -> [UInt8]

    init(
        method: String,
        target: String,
        headers: HTTPHeaders = [:],
        time: Instant,
        notes: RequestNotes = RequestNotes(),
        body: @escaping @Sendable () async throws -> [UInt8] = { [] }
    ) {
        let parts = target.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        self.query = parts.count > 1 ? QueryParameters(parts[1]) : QueryParameters()
        let path = PercentEncoding.decode(parts.first ?? "/")
        self.info = RequestInfo(method: method, path: path, query: self.query)
        self.method = method
        self.target = target
        self.notes = notes
        self.headers = headers
        self.time = time
        self.body = body
    }
}
