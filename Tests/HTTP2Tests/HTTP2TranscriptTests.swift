import HTTP2
import NIOCore
import TestSupport
import Testing
import TransportTestSupport

struct HTTP2TranscriptTests {
    @Test(arguments: try Transcript.all()) func plays(_ transcript: Transcript) async throws {
        var connection: ScriptedConnection?
        try await transcript.play { command in
            guard command.name == "server" || command.name == "client" else {
                return try #require(connection).execute(command)
            }
            connection = try ScriptedConnection(command)
            return try #require(connection).drain()
        }
    }
}

/// One session, whose peer is the transcript. `server` or `client` starts over, past the prefaces unless `fresh`.
///
/// A command in capitals is a frame from the peer: `TYPE STREAM BYTES… [flags=A,B] [fields="name=value …"]`, where the
/// field `GET` or `POST` stands for a request's pseudo-headers. Other commands are calls. In the output, `sends` is a
/// frame to the peer, and the rest are events.
private final class ScriptedConnection {
    private static let types = [
        "DATA", "HEADERS", "PRIORITY", "RST_STREAM", "SETTINGS", "PUSH_PROMISE", "PING", "GOAWAY", "WINDOW_UPDATE",
        "CONTINUATION",
    ]
    private static let flags: [Substring: UInt8] = [
        "END_STREAM": 1, "ACK": 1, "END_HEADERS": 4, "PADDED": 8, "PRIORITY": 32,
    ]
    private static let codes = [
        "NO_ERROR", "PROTOCOL_ERROR", "INTERNAL_ERROR", "FLOW_CONTROL_ERROR", "SETTINGS_TIMEOUT", "STREAM_CLOSED",
        "FRAME_SIZE_ERROR", "REFUSED_STREAM", "CANCEL", "COMPRESSION_ERROR", "CONNECT_ERROR", "ENHANCE_YOUR_CALM",
    ]

    private var session: HTTP2Session

    init(_ command: Transcript.Command) throws {
        var configuration = HTTP2Configuration()
        configuration.acceptsAnyAuthority = command.words.contains("any-authority")
        configuration.isLenient = command.words.contains("lenient")
        let limits: [String: WritableKeyPath<HTTP2Configuration, Int>] = [
            "streams": \.concurrentStreamsMax, "window": \.streamWindowBytes,
            "connection-window": \.connectionWindowBytes,
            "header-bytes": \.headerBytesMax, "control-frames": \.controlFramesMax, "settings": \.settingsEntriesMax,
        ]
        for (name, limit) in limits {
            if let value = try command.option(name, as: Int.self) { configuration[keyPath: limit] = value }
        }
        let isServer = command.name == "server"
        self.session = try HTTP2Session(isServer ? .server : .client, configuration)
        guard !command.words.contains("fresh") else { return }
        _ = try self.drain()
        try self.receive((isServer ? HTTP2Bytes.preface : []) + HTTP2Bytes.frame(4) + HTTP2Bytes.frame(4, flags: 1))
        _ = try self.drain()
        self.session.refillControlFrames()
    }

    func execute(_ command: Transcript.Command) throws -> [String] {
        if command.name == "unsent" { return ["\(self.session.unsentBytes) bytes"] }
        do {
            try self.call(command)
        } catch let error as HTTP2Error {
            return ["error: \(error.code)"] + (try self.drain())
        }
        return try self.drain()
    }

    private func call(_ command: Transcript.Command) throws {
        func stream() throws -> HTTP2StreamID { HTTP2StreamID(rawValue: try command.word(0, as: Int32.self)) }
        func number() throws -> Int { try command.word(1, as: Int.self) }
        let fields = Self.fields(command.options["fields"] ?? "")
        let hasBody = command.words.contains("body")
        switch command.name {
        case "preface": try self.receive(HTTP2Bytes.preface)
        case "bytes": try self.receive(command.bytes())
        case "request":
            let head = HTTP2Head(method: try command.word(0), scheme: "http", authority: "a", path: "/", fields: fields)
            _ = try self.session.request(head, hasBody: hasBody)
        case "inform": try self.session.inform(stream(), HTTP2Head(status: number(), fields: fields))
        case "respond":
            try self.session.respond(stream(), HTTP2Head(status: number(), fields: fields), hasBody: hasBody)
        case "send": try self.session.send(stream(), ByteBuffer(bytes: command.bytes(from: 1)))
        case "finish": try self.session.finish(stream(), trailers: fields)
        case "reset": try self.session.reset(stream(), .cancel)
        case "consume": try self.session.consume(stream().rawValue == 0 ? nil : stream(), number())
        case "ping": self.session.ping(try command.word(0, as: UInt64.self))
        case "announce-shutdown": self.session.announceShutdown()
        case "go-away": self.session.goAway()
        case "terminate": self.session.terminate(.internalError)
        case "refill": self.session.refillControlFrames()
        default:
            guard let type = Self.types.firstIndex(of: command.name) else { throw command.notUnderstood }
            let flags = try command.options["flags", default: ""].split(separator: ",").map {
                try #require(Self.flags[$0])
            }
            let payload = try command.bytes(from: 1) + fields.flatMap { HTTP2Bytes.field($0.name, $0.value) }
            let id = try command.word(0, as: UInt32.self)
            try self.receive(HTTP2Bytes.frame(UInt8(type), flags: flags.reduce(0, |), stream: id, payload))
        }
    }

    private func receive(_ bytes: [UInt8]) throws { try self.session.receive(ByteBuffer(bytes: bytes)) }

    private static func fields(_ text: String) -> [HTTP2Field] {
        text.split(separator: " ").flatMap { word in
            guard let sign = word.firstIndex(of: "=") else {
                return Self.fields(":method=\(word) :scheme=http :authority=a :path=/")
            }
            return [HTTP2Field(name: String(word[..<sign]), value: String(word[sign...].dropFirst()))]
        }
    }

    /// The events of the input, the frames to send, and the events of sending them.
    func drain() throws -> [String] {
        var lines = self.session.takeEvents().map(Self.text)
        var output = try self.session.nextOutput(upTo: .max).flatMap(\.readableBytesView)[...]
        if output.starts(with: HTTP2Bytes.preface) {
            output.removeFirst(HTTP2Bytes.preface.count)
            lines.append("sends the preface")
        }
        while !output.isEmpty { lines.append("sends \(Self.takeFrame(&output))") }
        lines += self.session.takeEvents().map(Self.text)
        return self.session.isOver ? lines + ["the connection is over"] : lines
    }

    /// Leaves out what is nghttp2's own choice: the packing of fields, and the debug data of GOAWAY.
    private static func takeFrame(_ output: inout ArraySlice<UInt8>) -> String {
        func take(_ count: Int) -> Int { (0..<count).reduce(0) { sum, _ in sum << 8 | Int(output.removeFirst()) } }
        let length = take(3)
        let type = Self.types[take(1)]
        let flags = take(1)
        let stream = take(4)
        let rest = output.dropFirst(length)
        var words = [type, "\(stream)"]
        switch type {
        case "DATA", "PING": words.append(Transcript.spell(output.prefix(length)))
        case "RST_STREAM": words.append(Self.codes[take(4)])
        case "SETTINGS": words += (0..<length / 6).map { _ in "\(take(2))=\(take(4))" }
        case "GOAWAY": words.append("last=\(take(4)) \(Self.codes[take(4)])")
        case "WINDOW_UPDATE": words.append("+\(take(4))")
        default: break
        }
        if flags & 1 != 0 { words.append(stream == 0 ? "ACK" : "END_STREAM") }
        output = rest
        return words.joined(separator: " ")
    }

    private static func text(_ event: HTTP2Event) -> String {
        switch event {
        case .head(let id, let head) where head.isOversized: "head \(id.rawValue) oversized"
        case .head(_, let head):
            (event.summary.split(separator: " ") + head.fields.map { "\($0.name)=\($0.value)" }).joined(separator: " ")
        case .data(let id, let bytes): "data \(id.rawValue) \(Transcript.spell(bytes.readableBytesView))"
        case .closed(let id, let code): "closed \(id.rawValue) \(Self.codes[Int(code.rawValue)])"
        case .goAway(let last, let code): "goaway last=\(last.rawValue) \(Self.codes[Int(code.rawValue)])"
        case .settings(let streams): "settings\(streams.map { " streams=\($0)" } ?? "")"
        case .trailers, .end, .endSent, .pong, .sent: event.summary
        }
    }
}
