import NIOCore
import Streams
import TestSupport
import Testing

struct StreamsTranscriptTests {
    @Test(arguments: try Transcript.all(in: "Transcripts/WebSocket"))
    func webSocket(_ transcript: Transcript) async throws {
        var socket = ScriptedWebSocket()
        try await transcript.play { command in
            do { return try socket.execute(command) } catch let error as WebSocketError { return ["error: \(error)"] }
        }
    }

    @Test(arguments: try Transcript.all(in: "Transcripts/SPDY"))
    func spdy(_ transcript: Transcript) async throws {
        let session = ScriptedSPDY()
        try await transcript.play { command in
            do { return try session.execute(command) } catch let error as SPDYError { return ["error: \(error)"] }
        }
    }
}

/// One end of a WebSocket. `from client|server [SUBPROTOCOL]` starts over and says whose bytes `receive` takes.
private struct ScriptedWebSocket {
    private var decoder = WebSocketDecoder(sender: .server)
    private var subprotocol: ChannelProtocol?
    private var channels: ChannelDecoder?

    mutating func execute(_ command: Transcript.Command) throws -> [String] {
        let mask = command.options["mask"].flatMap { UInt32($0, radix: 16) }
        switch command.name {
        case "from":
            self.decoder = WebSocketDecoder(sender: command.words.first == "client" ? .client : .server)
            self.subprotocol = command.words.last.flatMap(ChannelProtocol.init(name:))
            self.channels = self.subprotocol.map(ChannelDecoder.init)
            return []
        case "receive":
            return try self.decoder.receive(ByteBuffer(bytes: command.bytes())).compactMap { try self.text($0) }
        case "encode":
            let opcode = try #require(WebSocketFrame.Opcode.allCases.first { "\($0)" == command.words.first })
            return [WebSocketFrame.encode(opcode, ByteBuffer(bytes: try command.bytes(from: 1)), mask: mask).spelled]
        case "write":
            let (channel, bytes) = try (command.word(0, as: UInt8.self), ByteBuffer(bytes: command.bytes(from: 1)))
            return [try #require(self.subprotocol).encode(channel: channel, bytes, mask: mask).spelled]
        case "close":
            return [
                try #require(self.subprotocol).encodeClose(of: command.word(0, as: UInt8.self))?.spelled ?? "cannot"
            ]
        default: throw command.notUnderstood
        }
    }

    private mutating func text(_ event: WebSocketEvent) throws -> String? {
        switch event {
        case .data(let bytes, let begins, let ends) where self.channels == nil:
            "data \(bytes.spelled)\(begins ? " begins" : "")\(ends ? " ends" : "")"
        case .data(let bytes, let begins, let ends):
            switch try self.channels?.receive(bytes, begins: begins, ends: ends) {
            case .data(let channel, let bytes): "channel \(channel): \(bytes.spelled)"
            case .closed(let channel): "channel \(channel) is closed"
            case nil: nil
            }
        case .ping(let bytes): "ping \(bytes.spelled)"
        case .pong(let bytes): "pong \(bytes.spelled)"
        case .close(let code): "close \(code, default: "without a code")"
        }
    }
}

/// One SPDY session, whose peer is the transcript. `server` or `client` starts over. A command in capitals is a frame
/// from the peer, `TYPE NUMBER BYTES… [flags=FIN] [fields="name value …"]`; others are calls.
private final class ScriptedSPDY {
    private static let types = [
        "DATA", "SYN_STREAM", "SYN_REPLY", "RST_STREAM", "SETTINGS", "NOOP", "PING", "GOAWAY", "HEADERS",
        "WINDOW_UPDATE",
    ]
    private static let typesWithFields = ["SYN_STREAM", "SYN_REPLY", "HEADERS"]

    private var session = SPDYSession(role: .server)
    /// The start of the peer's zlib stream (RFC 1950), until it is sent.
    private var zlibHeader: [UInt8]?

    func execute(_ command: Transcript.Command) throws -> [String] {
        func number() throws -> UInt32 { try command.word(0, as: UInt32.self) }
        let ends = command.options["flags"] == "FIN"
        var events: [SPDYEvent] = []
        switch command.name {
        case "server", "client":
            let streamsMax = try command.option("streams", as: Int.self) ?? 100
            self.session = SPDYSession(role: command.name == "server" ? .server : .client, streamsMax: streamsMax)
            self.zlibHeader = [0x78, 0x01]
        case "open": _ = try self.session.open([:], ends: ends)
        case "reply": self.session.reply(try number())
        case "send": try self.session.send(number(), ByteBuffer(bytes: command.bytes(from: 1)), ends: ends)
        case "cancel": self.session.cancel(try number())
        case "ping": self.session.ping(try number())
        case "go-away": self.session.goAway(isError: command.words == ["error"])
        case "streams": return ["\(self.session.openStreams) open"]
        case "bytes": events = try self.session.receive(ByteBuffer(bytes: command.bytes()))
        default: events = try self.session.receive(self.frame(command, ends: ends))
        }
        return events.map(Self.text) + Self.frames(in: self.session.takeOutput() ?? ByteBuffer())
    }

    private func frame(_ command: Transcript.Command, ends: Bool) throws -> ByteBuffer {
        guard let type = Self.types.firstIndex(of: command.name) else { throw command.notUnderstood }
        let number = try command.word(0, as: UInt32.self)
        var body = command.name == "DATA" ? ByteBuffer() : ByteBuffer(integer: number)
        if command.name == "SYN_STREAM" { body.writeRepeatingByte(0, count: 6) }
        var content = ByteBuffer(bytes: try command.bytes(from: 1))
        if Self.typesWithFields.contains(command.name) {
            if content.readableBytes == 0 { content = Self.block(command.options["fields"] ?? "") }
            // A stored block (RFC 1951 §3.2.4) needs no compressor.
            body.writeBytes((self.zlibHeader.take() ?? []) + [0])
            body.writeInteger(UInt16(content.readableBytes), endianness: .little)
            body.writeInteger(~UInt16(content.readableBytes), endianness: .little)
        }
        body.writeBuffer(&content)
        var frame = ByteBuffer(integer: command.name == "DATA" ? number : 0x8003_0000 | UInt32(type))
        frame.writeInteger(UInt32(body.readableBytes) | (ends ? 0x0100_0000 : 0))
        frame.writeBuffer(&body)
        return frame
    }

    private static func block(_ fields: String) -> ByteBuffer {
        let texts = fields.split(separator: " ")
        var block = ByteBuffer(integer: UInt32(texts.count / 2))
        for text in texts {
            block.writeInteger(UInt32(text.utf8.count))
            block.writeSubstring(text)
        }
        return block
    }

    /// Leaves out header blocks, whose bytes are zlib's choice.
    private static func frames(in output: ByteBuffer) -> [String] {
        var output = output
        var lines = [String]()
        while let first: UInt32 = output.readInteger(), let second: UInt32 = output.readInteger(),
            var body = output.readSlice(length: Int(second & 0xff_ffff))
        {
            let type = first >> 16 == 0x8003 ? Self.types[Int(first & 0xffff)] : "DATA"
            let number = type == "DATA" ? first : body.readInteger() ?? 0
            let rest = Self.typesWithFields.contains(type) || body.readableBytes == 0 ? "" : " \(body.spelled)"
            lines.append("sends \(type) \(number)\(rest)\(second >> 24 == 1 ? " FIN" : "")")
        }
        return lines
    }

    private static func text(_ event: SPDYEvent) -> String {
        func list(_ headers: SPDYHeaders) -> String { headers.fields.map { " \($0.name)=\($0.value)" }.joined() }
        return switch event {
        case .opened(let id, let headers, let ends): "opened \(id)\(list(headers))\(ends ? " ends" : "")"
        case .replied(let id, let headers, let ends): "replied \(id)\(list(headers))\(ends ? " ends" : "")"
        case .data(let id, let bytes, let ends): "data \(id) \(bytes.spelled)\(ends ? " ends" : "")"
        case .reset(let id, let status): "reset \(id) status=\(status)"
        case .goAway: "goaway"
        }
    }
}

extension ByteBuffer {
    fileprivate var spelled: String { Transcript.spell(self.readableBytesView) }
}
