/// A text with nginx's variables, such as `https://$host$request_uri`, which is expanded for each request.
struct RequestTemplate: Hashable, Codable, Sendable {
    /// A piece of the text.
    enum Part: Hashable, Codable, Sendable {
        case text(String)
        case variable(Variable)
        case header(String)
        /// A group of the path's pattern, from 1 to 9.
        case capture(Int)
    }

    /// A property of the request as the client sent it.
    enum Variable: String, Codable, Sendable {
        case host, scheme, uri, args
        case authority = "http_host"
        case target = "request_uri"
        case escapedTarget = "escaped_request_uri"
        case queryMark = "is_args"
        case method = "request_method"
        case client = "remote_addr"
        case user = "remote_user"
        case port = "server_port"
        case id = "request_id"
    }

    /// A header field with such a value. An empty value removes the field.
    struct Header: Hashable, Codable, Sendable {
        var name: String
        var value: RequestTemplate
        /// True to keep the fields that have the same name.
        var isAdded = false
        /// True to leave out responses with an error status, as nginx's `add_header` does without `always`.
        var skipsErrors = false
    }

    private static let synonyms = [
        "best_http_host": "http_host", "server_name": "host", "pass_access_scheme": "scheme", "req_id": "request_id",
        "pass_port": "server_port", "query_string": "args", "proxy_add_x_forwarded_for": "http_x_forwarded_for",
    ]
    private static let partsMax = 32

    var parts: [Part]

    init(parts: [Part]) { self.parts = parts }

    init(literal text: String) { self.parts = text.isEmpty ? [] : [.text(text)] }

    init(_ text: String, hasCaptures: Bool = false, at field: String) throws(FieldProblem) {
        try TableBuilder.check(value: text, at: field)
        let pieces = text.split(separator: "$", omittingEmptySubsequences: false)
        self.init(literal: String(pieces.first ?? ""))
        for piece in pieces.dropFirst() {
            let isBraced = piece.hasPrefix("{")
            let word = piece.dropFirst(isBraced ? 1 : 0).prefix {
                $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_")
            }
            let number = Int(word.prefix(1))
            let name = Self.synonyms[String(word)] ?? String(word)
            if let number, number > 0, hasCaptures {
                self.parts.append(.capture(number))
            } else if let variable = Variable(rawValue: name) {
                self.parts.append(.variable(variable))
            } else if name.hasPrefix("http_") {
                self.parts.append(.header(name.dropFirst(5).replacing("_", with: "-")))
            } else {
                throw .unsupported(field, "the variable $\(word) is not supported")
            }
            let length = (number == nil ? word.count : 1) + (isBraced ? 2 : 0)
            self.parts += Self(literal: String(piece.dropFirst(length))).parts
        }
        guard self.parts.count <= Self.partsMax else { throw .unsupported(field, "has too many variables") }
    }
}
