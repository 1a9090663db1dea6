import Core
import Documents
import NIOCore
import Streams
import Testing
import Transport

/// Watches and logs over WebSocket, as dashboards in browsers and Java's clients read them.
@Suite(.timeLimit(.minutes(1))) struct WebSocketStreamTests {
    /// A client's side of such a stream.
    private struct Messages {
        let subprotocol: String?
        private let tunnel: ClientTunnel
        private var decoder = WebSocketDecoder(sender: .server)
        private var events: [WebSocketEvent] = []
        /// The first byte of the first frame, which says whether it is text.
        private(set) var first: UInt8?

        init(_ client: HTTPClient, _ path: String, _ subprotocol: String, accept: String) async throws {
            var headers: HTTPHeaders = [
                "connection": "Upgrade", "upgrade": "websocket", "sec-websocket-version": "13",
                "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==", "origin": "http://localhost", "accept": accept,
            ]
            if !subprotocol.isEmpty { headers.append("sec-websocket-protocol", subprotocol) }
            let exchange = try await client.open(HTTPRequestHead(method: "GET", path: path, headers: headers))
            let response = try await exchange.response()
            guard response.status == 101 else { throw TestFailure("answered with \(response.status)") }
            self.subprotocol = response.headers.first("sec-websocket-protocol")
            self.tunnel = ClientTunnel(exchange, response)
        }

        /// The next whole message; nil when the server has closed in good order.
        mutating func next() async throws -> [UInt8]? {
            var message: [UInt8] = []
            while true {
                while !self.events.isEmpty {
                    switch self.events.removeFirst() {
                    case .data(let bytes, _, let ends):
                        message += Array(bytes.readableBytesView)
                        if ends { return message }
                    case .close(let code):
                        #expect(code == 1000)
                        return nil
                    case .ping, .pong: break
                    }
                }
                guard let bytes = try await self.tunnel.read() else { throw TestFailure("no close frame came") }
                self.first = self.first ?? bytes.getInteger(at: bytes.readerIndex)
                self.events += try self.decoder.receive(bytes)
            }
        }

        func close() async throws {
            try await self.tunnel.write(WebSocketFrame.close(.normal, mask: 1))
        }
    }

    private static func withClient(_ server: TestServer, _ body: (HTTPClient) async throws -> Void) async throws {
        let client = try server.adminClient(version: .http1)
        do {
            try await body(client)
        } catch {
            await client.shutdown()
            throw error
        }
        await client.shutdown()
    }

    @Test(arguments: ["", "binary.k8s.io", "base64.binary.k8s.io"])
    func eachEventIsATextMessage(subprotocol: String) async throws {
        let path = "/api/v1/namespaces/default/configmaps"
        try await TestServer.run { server in
            try await server.make(path, #"{"metadata":{"name":"a"}}"#)
            try await Self.withClient(server) { client in
                let watch = path + "?watch=true"
                var messages = try await Messages(client, watch, subprotocol, accept: "application/json")
                #expect(messages.subprotocol == (subprotocol.isEmpty ? nil : subprotocol))
                let added = try JSONParser.parse(try await messages.next() ?? [])
                #expect(messages.first == 0x81)
                #expect(added["type"] == "ADDED")
                #expect(added["object"]?["metadata"]?["name"] == "a")
                #expect(try await server.send("DELETE", path + "/a").status == 200)
                let deleted = try JSONParser.parse(try await messages.next() ?? [])
                #expect(deleted["type"] == "DELETED")
                // Whoever closes is answered so.
                try await messages.close()
                #expect(try await messages.next() == nil)
            }
        }
    }

    @Test func eventsInProtobufAreBinaryAndWithoutLength() async throws {
        let path = "/api/v1/namespaces/default/configmaps"
        try await TestServer.run { server in
            try await server.make(path, #"{"metadata":{"name":"a"}}"#)
            try await Self.withClient(server) { client in
                let accept = "application/vnd.kubernetes.protobuf"
                // The server ends what has lasted long enough, and says so.
                let watch = path + "?watch=true&timeoutSeconds=1"
                var messages = try await Messages(client, watch, "", accept: accept)
                let event = try await messages.next() ?? []
                #expect(messages.first == 0x82)
                #expect(event.starts(with: [0x0a, 5] + Array("ADDED".utf8)))
                #expect(try await messages.next() == nil)
            }
        }
    }

    @Test(arguments: ["", "binary.k8s.io", "base64.binary.k8s.io"])
    func logsAreBytes(subprotocol: String) async throws {
        try await FakeKubelet.run { server in
            try await server.make(
                "/api/v1/namespaces/default/pods",
                #"{"metadata":{"name":"p"},"spec":{"nodeName":"n","containers":[{"name":"c","image":"i"}]}}"#
            )
            try await Self.withClient(server) { client in
                let path = "/api/v1/namespaces/default/pods/p/log?follow=true"
                var messages = try await Messages(client, path, subprotocol, accept: "*/*")
                #expect(messages.subprotocol == (subprotocol.isEmpty ? nil : subprotocol))
                #expect(try await messages.next() == [])
                let isBase64 = subprotocol.hasPrefix("base64")
                #expect(messages.first == (isBase64 ? 0x81 : 0x82))
                var log: [UInt8] = []
                while let message = try await messages.next() {
                    log += isBase64 ? Base64.decode(String(decoding: message, as: UTF8.self)).bytes ?? [] : message
                }
                #expect(log == Array("kube-apiserver\n/containerLogs/default/p/c?follow=true\n".utf8))
            }
        }
    }

    @Test func whatIsNoStreamStaysWithHTTP() async throws {
        try await TestServer.run { server in
            try await Self.withClient(server) { client in
                let headers: HTTPHeaders = ["connection": "Upgrade", "upgrade": "websocket"]
                let answer = try await TestServer.send(client, "GET", "/api/v1/nodes", headers: headers)
                #expect(answer.status == 200)
                #expect(answer["kind"] == "NodeList")
                // A handshake without a key is none.
                let watch = try await TestServer.send(client, "GET", "/api/v1/nodes?watch=1", headers: headers)
                #expect(watch.status == 400)
            }
        }
    }
}
