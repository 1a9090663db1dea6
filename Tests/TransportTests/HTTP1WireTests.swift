import NIOCore
import Testing
import Transport
import TransportTestSupport

/// HTTP/1.1 as it looks on the wire, from the client's side.
@Suite(.timeLimit(.minutes(1))) struct HTTP1WireTests {
    @Sendable private static func echo(_ request: HTTPServerRequest, _ response: HTTPResponseWriter) async throws {
        let body = try await request.collectBody(upTo: 1 << 20)
        let text = "\(request.head.method) \(request.head.path) \(String(buffer: body))"
        try await response.respond(status: 200, body: ByteBuffer(string: text))
    }

    @Test func requestsSentAtOnceAreAnsweredInOrder() async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                let request = "POST /1 HTTP/1.1\r\nhost: x\r\ncontent-length: 2\r\n\r\nab"
                let chunked = "POST /2 HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n"
                let last = "GET /3 HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n"
                try await connection.send(request + chunked + last)
                let first = try await connection.read(until: "POST /1 ab")
                #expect(first?.contains("Content-Length: 10\r\n") == true)
                #expect(try await connection.read(until: "POST /2 abc") != nil)
                let end = try await connection.readToEnd()
                #expect(end.hasSuffix("GET /3 "))
                #expect(end.lowercased().contains("connection: close"))
            }
        }
    }

    @Test(arguments: [
        "NONSENSE\r\n\r\n", "GET / HTTP/1.1\r\nbad header\r\n\r\n", "GET / HTTP/7.3\r\n\r\n",
        "POST / HTTP/1.1\r\nhost: x\r\ncontent-length: nine\r\n\r\n",
        "POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 3\r\ntransfer-encoding: chunked\r\n\r\n0\r\n\r\n",
    ])
    func whatCannotBeParsedIsABadRequest(_ text: String) async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send(text)
                #expect(try await connection.readToEnd().hasPrefix("HTTP/1.1 400 "))
            }
        }
    }

    /// The request before it is none the worse.
    @Test func nonsenseAfterARequestEndsTheConnectionAfterItsAnswer() async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("GET / HTTP/1.1\r\nhost: x\r\n\r\nNONSENSE\r\n\r\n")
                #expect(try await connection.readToEnd().hasPrefix("HTTP/1.1 200 "))
            }
        }
    }

    /// As Go's net/http: it says why, and reads no further.
    @Test func aHeadBeyondTheLimitIsAnsweredAndEndsTheConnection() async throws {
        var limits = HTTPLimits()
        limits.headerBytesMax = 2_000
        try await TestServer.run(limits: limits, answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("GET / HTTP/1.1\r\nhost: x\r\n")
                for number in 0..<100 {
                    try? await connection.send("x-\(number): \(String(repeating: "v", count: 50))\r\n")
                }
                try? await connection.send("\r\n")
                let answer = try await connection.readToEnd()
                #expect(answer.hasPrefix("HTTP/1.1 431 Request Header Fields Too Large\r\n"), "\(answer)")
                #expect(answer.contains("Connection: close\r\n"))
                #expect(answer.hasSuffix("\r\n\r\n431 Request Header Fields Too Large"))
            }
        }
    }

    @Test func aSlowHeadEndsTheConnection() async throws {
        var limits = HTTPLimits()
        limits.headTimeout = .milliseconds(100)
        try await TestServer.run(limits: limits, answer: Self.echo) { (endpoint) async throws in
            for begin in ["", "G", "GET / HTTP/1.1\r\nho"] {
                try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                    if !begin.isEmpty { try? await connection.send(begin) }
                    #expect(try await connection.readToEnd() == "")
                }
            }
        }
        // Nor is a later head on the same connection waited for.
        limits.headTimeout = .seconds(2)
        try await TestServer.run(limits: limits, answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("GET / HTTP/1.1\r\nhost: x\r\n\r\n")
                #expect(try await connection.read(until: "GET / ") != nil)
                try await connection.send("GET")
                #expect(try await connection.readToEnd() == "")
            }
        }
    }

    @Test func anIdleConnectionIsClosed() async throws {
        var limits = HTTPLimits()
        // It runs before the first request, too.
        limits.idleTimeout = .seconds(3)
        try await TestServer.run(limits: limits, answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("GET / HTTP/1.1\r\nhost: x\r\n\r\n")
                #expect(try await connection.readToEnd().hasSuffix("GET / "))
            }
        }
    }

    @Test func aClientMayAskBeforeItSendsItsBody() async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send(
                    "POST / HTTP/1.1\r\nhost: x\r\nexpect: 100-continue\r\ncontent-length: 2\r\n\r\n"
                )
                #expect(try await connection.read(until: "\r\n\r\n") == "HTTP/1.1 100 Continue\r\n\r\n")
                try await connection.send("ab")
                #expect(try await connection.read(until: "POST / ab") != nil)
            }
        }
    }

    @Test func headAnswersHaveNoBody() async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("HEAD / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n")
                let answer = try await connection.readToEnd()
                #expect(answer.contains("Content-Length: 7"))
                #expect(answer.hasSuffix("\r\n\r\n"))
            }
        }
    }

    @Test func oldClientsGetTheirAnswerAndTheEnd() async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("GET / HTTP/1.0\r\n\r\n")
                let answer = try await connection.readToEnd()
                #expect(answer.hasPrefix("HTTP/1.0 200"))
                #expect(answer.hasSuffix("GET / "))
            }
        }
    }

    /// More than the socket takes at once, to a reader that comes late, on a connection that ends with the answer.
    @Test func theLastAnswerIsWholeBeforeTheConnectionCloses() async throws {
        let size = 16 << 20
        var limits = HTTPLimits()
        limits.writeBufferBytesMax = size * 2
        try await TestServer.run(limits: limits) { _, response in
            try await response.respond(status: 200, body: ByteBuffer(repeating: 65, count: size))
        } _: { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("GET / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n")
                #expect(try await connection.read(until: "\r\n\r\n") != nil)
                #expect(try await connection.readToEnd().utf8.count == size)
            }
        }
    }

    @Test func anAnswerBeforeTheEndOfTheRequestArrives() async throws {
        try await TestServer.run { _, response in
            try await response.respond(status: 413)
        } _: { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                try await connection.send("POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 10000000\r\n\r\n")
                let piece = String(repeating: "x", count: 100_000)
                for _ in 0..<20 { try? await connection.send(piece) }
                let answer = try await connection.readToEnd()
                #expect(answer.hasPrefix("HTTP/1.1 413 "))
                #expect(answer.lowercased().contains("connection: close\r\n"), "or the client asks on in vain")
            }
        }
    }

    @Test func anUpgradedConnectionCarriesBytes() async throws {
        try await TestServer.run { request, response in
            try await response.sendHead(status: 101, headers: ["upgrade": "websocket"])
            try await response.write(ByteBuffer(string: "hello "))
            for try await bytes in request.body { try await response.write(bytes) }
            try await response.finish()
        } _: { (endpoint) async throws in
            try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                let head = "GET /exec HTTP/1.1\r\nhost: x\r\nconnection: Upgrade\r\nupgrade: websocket\r\n\r\n"
                try await connection.send(head + "early ")
                let answer = try await connection.read(until: "\r\n\r\n")
                #expect(answer?.hasPrefix("HTTP/1.1 101 ") == true)
                #expect(answer?.lowercased().contains("connection: upgrade") == true)
                #expect(try await connection.read(until: "early ") == "hello early ")
                try await connection.send("late")
                #expect(try await connection.read(until: "late") == "late")
            }
        }
    }

    @Test func anUpgradeNobodyOffersIsIgnored() async throws {
        try await TestServer.run(answer: Self.echo) { (endpoint) async throws in
            for name in ["h2c", "websocket"] {
                try await RawConnection.open(endpoint) { (connection: inout RawConnection) async throws in
                    let upgrade = "connection: Upgrade, HTTP2-Settings\r\nupgrade: \(name)\r\nhttp2-settings: AAA\r\n"
                    try await connection.send("GET / HTTP/1.1\r\nhost: x\r\n\(upgrade)\r\n")
                    #expect(try await connection.readToEnd().hasSuffix("GET / "))
                }
            }
        }
    }

    @Test func clientAndServerCanUpgradeToo() async throws {
        try await TestServer.run { request, response in
            try await response.sendHead(status: 101, headers: ["upgrade": "SPDY/3.1"])
            for try await bytes in request.body { try await response.write(bytes) }
            try await response.finish()
        } _: { (endpoint) async throws in
            let client = try TestServer.client(endpoint, .http1)
            let headers: HTTPHeaders = ["connection": "Upgrade", "upgrade": "SPDY/3.1"]
            let exchange = try await client.open(HTTPRequestHead(method: "POST", path: "/exec", headers: headers))
            let response = try await exchange.response()
            #expect(response.status == 101)
            for text in ["one", "two"] {
                try await exchange.body.write(ByteBuffer(string: text))
                #expect(try await response.body.next().map { String(buffer: $0) } == text)
            }
            exchange.body.cancel()
            await client.shutdown()
        }
    }

    /// A peer may have said all it has to say before anybody has read that it switched protocols.
    @Test func whatComesWithTheSwitchIsRead() async throws {
        try await TestServer.run { _, response in
            try await response.sendHead(status: 101, headers: ["upgrade": "SPDY/3.1"])
            for text in ["one", "two"] { try await response.write(ByteBuffer(string: text)) }
            try await response.finish()
        } _: { (endpoint) async throws in
            let client = try TestServer.client(endpoint, .http1)
            let headers: HTTPHeaders = ["connection": "Upgrade", "upgrade": "SPDY/3.1"]
            for _ in 0..<20 {
                let exchange = try await client.open(HTTPRequestHead(method: "GET", path: "/log", headers: headers))
                let response = try await exchange.response()
                #expect(response.status == 101)
                var text = ""
                while let bytes = try await response.body.next() { text += String(buffer: bytes) }
                #expect(text == "onetwo")
            }
            await client.shutdown()
        }
    }

    /// A reset in answer to late input would destroy what the client has not read yet.
    @Test func anUpgradedConnectionLingersAtItsEnd() async throws {
        try await TestServer.run { _, response in
            try await response.sendHead(status: 101, headers: ["upgrade": "websocket"])
            try await response.write(ByteBuffer(string: "status"))
            try await response.finish()
        } _: { (endpoint) async throws in
            try await RawConnection.open(endpoint, allowsHalfClosure: true) { connection async throws in
                try await connection.send(
                    "GET / HTTP/1.1\r\nhost: x\r\nconnection: Upgrade\r\nupgrade: websocket\r\n\r\n"
                )
                #expect(try await connection.readToEnd().hasSuffix("status"))
                // More than the kernel's buffers hold.
                for _ in 0..<32 { try await connection.send([ByteBuffer(repeating: 0, count: 1 << 20)]) }
            }
        }
    }
}
