internal import KubernetesAPI

/// A piece of nginx's configuration, of which the directives that set header fields are understood.
struct NginxSnippet {
    /// The fields that the proxy writes itself: those of one connection, and the one by which it detects loops.
    private static let reservedFields = [
        "cdn-loop", "connection", "content-length", "keep-alive", "te", "transfer-encoding", "upgrade",
    ]
    static let headersMax = 64
    private static let needless = [
        "proxy_http_version", "proxy_buffer", "proxy_request_buffering", "proxy_cache_bypass", "server_tokens",
        "proxy_pass_header",
        "chunked_transfer_encoding", "large_client_header_buffers", "client_header_buffer_size",
    ]
    private static let guarding = [
        "allow", "include", "internal", "limit_except", "valid_referers", "secure_link", "ssl_verify_client",
    ]
    private static let identifying = ["cookie", "remote_addr", "auth", "ssl_client", "$http_x_", "$arg_", "referer"]

    private(set) var requestHeaders: [RequestTemplate.Header] = []
    private(set) var responseHeaders: [RequestTemplate.Header] = []
    /// The reason why a part of it is left out; nil if none is.
    private(set) var problem: FieldProblem?

    init(_ value: AnnotationValue) {
        let directives = Self.directives(in: value.text)
        var unknown: [[String]] = []
        for (words, isNested) in directives ?? [] where isNested || (try? self.add(words)) != true {
            unknown.append(words)
        }
        guard directives == nil || !unknown.isEmpty else { return }
        let diverts = unknown.contains { ["return", "rewrite"].contains($0[0]) }
        let guarding = unknown.first { Self.guards($0, diverts: diverts) }
        let text = (guarding ?? unknown.first).map { "\"\($0.joined(separator: " ").prefix(80))\" is not supported" }
        self.problem = .unsupported(value.field, (text ?? "a quote is not closed") + "; a snippet can only set headers")
        if directives == nil || guarding != nil { self.problem?.reason = AnnotationReader.unguarded }
    }

    /// True for any spelling of a field that annotations cannot change.
    static func isReserved(_ name: String) -> Bool {
        Self.reservedFields.contains(name.lowercased().replacing("_", with: "-").replacing(".", with: "-"))
    }

    /// True if a directive may keep clients out.
    /// - Parameter diverts: true if the snippet answers or redirects some requests.
    private static func guards(_ words: [String], diverts: Bool) -> Bool {
        switch words[0] {
        case "return": Int(words.dropFirst().first ?? "") ?? 0 >= 400
        case "location": diverts && !["well-known", "robots.txt"].contains(where: words.joined().contains)
        case "if": diverts && Self.identifying.contains(where: words.joined().contains)
        default:
            Self.guarding.contains(words[0]) || ["deny", "auth", "_by_lua"].contains(where: words[0].contains)
                || words[0] == "http-request"
        }
    }

    /// Carries out a directive; returns false or throws if it is not understood.
    private mutating func add(_ words: [String]) throws -> Bool {
        let isForRequest = words[0].hasSuffix("_set_header") || words[0].hasSuffix("_input_headers")
        var fields: [(name: String, value: String)]
        switch (words[0], words.count) {
        case ("proxy_set_header", 3), ("grpc_set_header", 3), ("add_header", 3...4): fields = [(words[1], words[2])]
        case ("more_set_headers", _), ("more_clear_headers", _), ("proxy_hide_header", 2),
            ("more_set_input_headers", _), ("more_clear_input_headers", _):
            guard !words.contains(where: { $0.hasPrefix("-") }) else { return false }
            fields = words.dropFirst().map { word in
                (String(word.prefix { $0 != ":" }).trimmed, String(word.drop { $0 != ":" }.dropFirst()).trimmed)
            }
        default: return Self.needless.contains(where: words[0].hasPrefix)
        }
        fields.removeAll { Self.isReserved($0.name) }
        for (name, text) in fields {
            try TableBuilder.check(name: name, at: "")
            guard self.requestHeaders.count + self.responseHeaders.count < Self.headersMax else { return false }
            var header = RequestTemplate.Header(name: name, value: RequestTemplate(literal: ""))
            // If the value is not understood, the field is removed, so that a client cannot supply it instead.
            defer {
                if isForRequest, name.lowercased() != "host" || !header.value.parts.isEmpty {
                    self.requestHeaders.append(header)
                }
            }
            header.value = try RequestTemplate(text, at: "")
            if words[0] == "add_header" {
                header.isAdded = true
                header.skipsErrors = words.count == 3
            }
            if !isForRequest { self.responseHeaders.append(header) }
        }
        return true
    }

    /// Splits the text into directives, each with at least one word. Returns nil if a quote is not closed.
    private static func directives(in text: String) -> [(words: [String], isNested: Bool)]? {
        var rest = ArraySlice((text + "\n;").utf8)
        var depth = 0
        var words = [String]()
        var all: [(words: [String], isNested: Bool)] = []
        while let byte = rest.popFirst() {
            var word: [UInt8] = []
            switch Unicode.Scalar(byte) {
            case " ", "\t", "\r", "\n": continue
            case "#":
                rest = rest.drop { $0 != UInt8(ascii: "\n") }
                continue
            case ";", "{", "}":
                if !words.isEmpty { all.append((words, depth != 0)) }
                words = []
                depth += byte == UInt8(ascii: "{") ? 1 : byte == UInt8(ascii: "}") ? -1 : 0
                continue
            case "\"", "'":
                while rest.first != byte {
                    if rest.first == UInt8(ascii: "\\") { rest.removeFirst() }
                    guard let next = rest.popFirst() else { return nil }
                    word.append(next == UInt8(ascii: "\n") ? UInt8(ascii: " ") : next)
                }
                rest.removeFirst()
            default:
                word = [byte]
                while let next = rest.first, !" \t\r\n;".utf8.contains(next),
                    next != UInt8(ascii: "{") || word.last == UInt8(ascii: "$")
                { word.append(rest.removeFirst()) }
            }
            words.append(String(decoding: word, as: UTF8.self))
        }
        return all
    }
}
