internal import CEmbedded
internal import Core
internal import KubernetesAPI
internal import Linux
internal import NIOCore
internal import Transport

/// The files of the folder `Web`, and the libraries that they load.
struct WebFiles: Sendable {
    private static let types = [
        "css": "text/css", "html": "text/html", "js": "text/javascript", "svg": "image/svg+xml",
    ]

    /// The directory to read them from at each request; nil for those that are compiled in.
    let directory: String?

    func send(_ path: String, to exchange: PageExchange) async throws {
        guard let type = Self.types[String(path.split(separator: ".").last ?? "")] else {
            throw StatusError.unknownPath
        }
        try await exchange.send(ByteBuffer(string: try self.text(path)), type: type + "; charset=utf-8")
    }

    /// Sends `index.html` with a value in one of its `meta` elements.
    func sendPage(meta name: String, content: String, headers: HTTPHeaders = [:], to exchange: PageExchange)
        async throws
    {
        let escaped = content.replacing("&", with: "&amp;").replacing("\"", with: "&quot;").replacing("<", with: "&lt;")
        let start = "<meta name=\"\(name)\" content=\""
        let page = try self.text("index.html").replacing(start, with: start + escaped)
        try await exchange.send(ByteBuffer(string: page), type: "text/html; charset=utf-8", headers: headers)
    }

    private func text(_ path: String) throws(StatusError) -> String {
        if let directory, !path.hasPrefix("libraries/") {
            guard !path.contains(".."), let bytes = try? Files.read("\(directory)/\(path)") else { throw .unknownPath }
            return String(decoding: bytes, as: UTF8.self)
        }
        guard let text = martlet_dashboard_file(path) else { throw .unknownPath }
        return String(cString: text)
    }
}
