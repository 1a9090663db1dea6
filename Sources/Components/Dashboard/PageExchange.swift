internal import Core
internal import Documents
internal import KubernetesAPI
internal import NIOCore
internal import Transport
internal import Wire

/// A browser's request and the way to answer it. Every answer has the headers that confine the pages.
struct PageExchange: Sendable {
    /// The API server takes no larger body either.
    private static let bodyBytesMax = 3 << 20
    private static let confinement: HTTPHeaders = [
        "content-security-policy": "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
            + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
            + "require-trusted-types-for 'script'; trusted-types 'none'",
        "x-content-type-options": "nosniff", "referrer-policy": "no-referrer", "cache-control": "no-store",
        "cross-origin-opener-policy": "same-origin", "cross-origin-resource-policy": "same-origin",
    ]

    let request: HTTPServerRequest
    let response: HTTPResponseWriter
    /// The path and the query below the dashboard's root, as they were sent.
    let target: String

    init(request: HTTPServerRequest, response: HTTPResponseWriter, root: String) {
        self.request = request
        self.response = response
        self.target = String(decoding: request.head.path.utf8.dropFirst(root.utf8.count), as: UTF8.self)
    }

    var path: String { String(decoding: self.target.utf8.prefix { $0 != UInt8(ascii: "?") }, as: UTF8.self) }

    var query: TextMap<String> {
        Self.form(String(decoding: self.target.utf8.drop { $0 != UInt8(ascii: "?") }.dropFirst(), as: UTF8.self))
    }

    /// Parses `application/x-www-form-urlencoded`. Empty values count as missing.
    static func form(_ text: String) -> TextMap<String> {
        var values = TextMap<String>()
        for pair in text.split(separator: "&").map({ $0.split(separator: "=", maxSplits: 1) }) where pair.count == 2 {
            values[String(pair[0])] = PercentEncoding.decode(pair[1], plusIsSpace: true)
        }
        return values
    }

    /// There can be several of one name, since other servers on the same host can set cookies, too.
    func cookies(named name: String) -> [String] {
        self.request.head.headers.all("cookie").flatMap { $0.split(separator: ";") }.compactMap { cookie in
            let pair = cookie.drop { $0 == " " }.split(separator: "=", maxSplits: 1).map(String.init)
            return pair.count == 2 && pair[0] == name ? pair[1] : nil
        }
    }

    func body(upTo limit: Int = 64 << 10) async throws -> ByteBuffer {
        do {
            return try await self.request.collectBody(upTo: limit)
        } catch {
            throw StatusError.badRequest("the request's body is incomplete, or larger than \(limit) bytes")
        }
    }

    func objectBody() async throws -> ByteBuffer { try await self.body(upTo: Self.bodyBytesMax) }

    func json() async throws -> JSONValue {
        let bytes = Array(buffer: try await self.body())
        guard let value = try? JSONParser.parse(bytes) else { throw StatusError.badRequest("the body is not JSON") }
        return value
    }

    func sendHead(status: Int = 200, type: String, headers: HTTPHeaders = [:]) async throws {
        try await self.response.sendHead(status: status, headers: Self.headers(headers, type: type))
    }

    func send(_ body: ByteBuffer, status: Int = 200, type: String = "application/json", headers: HTTPHeaders = [:])
        async throws
    {
        try await self.response.respond(status: status, headers: Self.headers(headers, type: type), body: body)
    }

    func send(json: JSONValue, headers: HTTPHeaders = [:]) async throws {
        try await self.send(ByteBuffer(bytes: json.encoded), headers: headers)
    }

    func redirect(to location: String, headers: HTTPHeaders = [:]) async throws {
        var headers = headers
        headers.append("location", location)
        try await self.send(ByteBuffer(), status: 302, type: "text/plain", headers: headers)
    }

    /// Answers with a `Status`, or breaks the response off if it has begun.
    func fail(_ error: any Error) async {
        let failure = StatusError(relaying: error)
        do {
            try await self.send(ByteBuffer(bytes: failure.json), status: failure.code)
        } catch {
            self.response.reset()
        }
    }

    private static func headers(_ own: HTTPHeaders, type: String) -> HTTPHeaders {
        var headers = Self.confinement
        headers.append("content-type", type)
        for (name, value) in own { headers.append(name, value) }
        return headers
    }
}

extension StatusError {
    /// The error itself if it is a `Status`. Any other one is the failure to reach a server.
    init(relaying error: any Error) {
        switch error {
        case let error as StatusError: self = error
        case let error as WebSocketUpgrade.HandshakeError: self = .badRequest(error.message)
        default: self = StatusError(.serviceUnavailable, "\(error)", code: 502)
        }
    }

    var json: [UInt8] { MessageJSONEncoder.encode(self.status.underlying) }
}
